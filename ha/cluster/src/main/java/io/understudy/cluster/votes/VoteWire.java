package io.understudy.cluster.votes;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.LeaseAnswer;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.lease.ListNumber;
import io.understudy.core.node.NodeName;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lists and answers as they travel: a length, then JSON. Durations are whole milliseconds, rounded
 * up: what is rounded so keeps a vote longer, and never lets a node serve longer.
 */
final class VoteWire {

    /** No list or answer is larger. */
    private static final int MOST = 2 * 1024 * 1024;

    private VoteWire() {}

    record Number(long life, long number) {
        static Number of(ListNumber number) {
            return new Number(number.life(), number.number());
        }

        ListNumber read() {
            return new ListNumber(life, number);
        }
    }

    /**
     * A list; its sender is known by the connection.
     *
     * @param entries null: those of the list before it on this connection
     */
    record Claims(Number list, List<Entry> entries, Proof proof, boolean asks) {}

    record Entry(InstanceName instance, Epoch epoch, long millis) {}

    /**
     * @param ageMillis since the proof was begun
     */
    record Proof(NodeName node, long life, long ageMillis) {}

    /** An answer; which voter gives it is known by the connection. */
    record Reply(
            long life,
            Number list,
            LeaseAnswer.Verdict verdict,
            Number newest,
            List<Life> lives,
            List<Refused> refused,
            Told told) {}

    record Life(NodeName member, long life) {}

    record Refused(InstanceName instance, NodeName holder, Epoch epoch, long freeMillis) {}

    record Told(boolean young, List<Vote> votes, List<Newest> newest, List<Life> ended) {}

    record Vote(
            InstanceName instance,
            NodeName holder,
            long life,
            Epoch epoch,
            long millis,
            long leftMillis) {}

    record Newest(NodeName member, Number list) {}

    /**
     * Writes a list. Its entries are left out where they are those of the list before, as with
     * every renewal.
     *
     * @param before the last list on this connection; empty for its first, and for a datagram
     */
    static void write(DataOutputStream out, LeaseList list, Optional<LeaseList> before)
            throws IOException {
        boolean same = before.filter(last -> last.entries().equals(list.entries())).isPresent();
        send(
                out,
                new Claims(
                        Number.of(list.number()),
                        same ? null : entries(list),
                        list.proof()
                                .map(p -> new Proof(p.node(), p.life(), millis(p.age())))
                                .orElse(null),
                        list.asks()));
    }

    private static List<Entry> entries(LeaseList list) {
        return list.entries().entrySet().stream()
                .map(
                        e ->
                                new Entry(
                                        e.getKey(),
                                        e.getValue().epoch(),
                                        millis(e.getValue().length())))
                .toList();
    }

    /**
     * @param before as for writing
     */
    static LeaseList readList(DataInputStream in, NodeName from, Optional<LeaseList> before)
            throws IOException {
        return receive(in, Claims.class, claims -> read(claims, from, before));
    }

    private static Map<InstanceName, LeaseList.Entry> entries(List<Entry> written) {
        Map<InstanceName, LeaseList.Entry> entries = new HashMap<>();
        for (Entry e : written) {
            entries.put(
                    e.instance(), new LeaseList.Entry(e.epoch(), Duration.ofMillis(e.millis())));
        }
        return entries;
    }

    private static LeaseList read(Claims claims, NodeName from, Optional<LeaseList> before) {
        return new LeaseList(
                from,
                claims.list().read(),
                claims.entries() == null
                        ? before.orElseThrow().entries()
                        : entries(claims.entries()),
                Optional.ofNullable(claims.proof())
                        .map(
                                p ->
                                        new LeaseList.Proof(
                                                p.node(),
                                                p.life(),
                                                Duration.ofMillis(p.ageMillis()))),
                claims.asks());
    }

    static void write(DataOutputStream out, LeaseAnswer answer) throws IOException {
        send(
                out,
                new Reply(
                        answer.life(),
                        Number.of(answer.list()),
                        answer.verdict(),
                        Number.of(answer.newest()),
                        lives(answer.lives()),
                        answer.refused().entrySet().stream()
                                .map(
                                        e ->
                                                new Refused(
                                                        e.getKey(),
                                                        e.getValue().holder().orElse(null),
                                                        e.getValue().epoch(),
                                                        millis(e.getValue().free())))
                                .toList(),
                        answer.told().map(VoteWire::told).orElse(null)));
    }

    private static Told told(LeaseAnswer.Told told) {
        return new Told(
                told.young(),
                told.votes().entrySet().stream()
                        .map(
                                e ->
                                        new Vote(
                                                e.getKey(),
                                                e.getValue().holder().orElse(null),
                                                e.getValue().life(),
                                                e.getValue().epoch(),
                                                millis(e.getValue().length()),
                                                millis(e.getValue().left())))
                        .toList(),
                told.newest().entrySet().stream()
                        .map(e -> new Newest(e.getKey(), Number.of(e.getValue())))
                        .toList(),
                lives(told.ended()));
    }

    static LeaseAnswer readAnswer(DataInputStream in, NodeName voter) throws IOException {
        return receive(in, Reply.class, reply -> read(reply, voter));
    }

    private static LeaseAnswer read(Reply reply, NodeName voter) {
        Map<InstanceName, LeaseAnswer.Refused> refused = new HashMap<>();
        reply.refused()
                .forEach(
                        r ->
                                refused.put(
                                        r.instance(),
                                        new LeaseAnswer.Refused(
                                                Optional.ofNullable(r.holder()),
                                                r.epoch(),
                                                Duration.ofMillis(r.freeMillis()))));
        return new LeaseAnswer(
                voter,
                reply.life(),
                reply.list().read(),
                reply.verdict(),
                reply.newest().read(),
                read(reply.lives()),
                refused,
                Optional.ofNullable(reply.told()).map(VoteWire::read));
    }

    private static LeaseAnswer.Told read(Told told) {
        Map<InstanceName, LeaseAnswer.Vote> votes = new HashMap<>();
        told.votes()
                .forEach(
                        v ->
                                votes.put(
                                        v.instance(),
                                        new LeaseAnswer.Vote(
                                                Optional.ofNullable(v.holder()),
                                                v.life(),
                                                v.epoch(),
                                                Duration.ofMillis(v.millis()),
                                                Duration.ofMillis(v.leftMillis()))));
        Map<NodeName, ListNumber> newest = new HashMap<>();
        told.newest().forEach(n -> newest.put(n.member(), n.list().read()));
        return new LeaseAnswer.Told(told.young(), votes, newest, read(told.ended()));
    }

    private static List<Life> lives(Map<NodeName, Long> lives) {
        return lives.entrySet().stream().map(e -> new Life(e.getKey(), e.getValue())).toList();
    }

    private static Map<NodeName, Long> read(List<Life> lives) {
        Map<NodeName, Long> all = new HashMap<>();
        lives.forEach(life -> all.put(life.member(), life.life()));
        return all;
    }

    private static long millis(Duration length) {
        return length.plusNanos(999_999).toMillis();
    }

    private static void send(DataOutputStream out, Object content) throws IOException {
        byte[] json = PeerJson.write(content);
        out.writeInt(json.length);
        out.write(json);
        out.flush();
    }

    private static <T, R> R receive(DataInputStream in, Class<T> type, Function<T, R> read)
            throws IOException {
        int length = in.readInt();
        if (length <= 0 || length > MOST) {
            throw new IOException("a message of " + length + " bytes about leases");
        }
        byte[] json = new byte[length];
        in.readFully(json);
        try {
            return read.apply(PeerJson.read(json, type));
        } catch (RuntimeException e) {
            throw new IOException("a message about leases that makes no sense", e);
        }
    }
}
