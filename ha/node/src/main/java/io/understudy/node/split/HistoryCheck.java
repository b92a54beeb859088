package io.understudy.node.split;

import io.understudy.cluster.casting.SettledSplit;
import io.understudy.cluster.casting.SplitListener;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.host.process.StopMode;
import io.understudy.node.instance.InstanceParts;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Replica;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Keeps a host that was set back, as to a snapshot, from silently replacing newer data. The ledger
 * cannot tell, since it still lists that host as in sync. So the nodes compare their logs before
 * one leads or follows.
 */
public final class HistoryCheck implements SplitListener {

    private static final PeerEndpoint<Positions, Positions> POSITIONS =
            PeerEndpoint.nodeCall("/history/positions", Positions.class, Positions.class);
    private static final PeerEndpoint<Positions, Result> COMPARE =
            PeerEndpoint.nodeCall("/history/compare", Positions.class, Result.class);
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration COMPARE_LIMIT = Duration.ofMinutes(2);
    private static final long POLL_MILLIS = 200;

    private final Peering peering;
    private final LongSupplier nanos;
    private final Function<InstanceName, Optional<InstanceParts>> instances;
    private volatile SplitRecorder splits;

    /** A peer that asks again must not open another split. */
    private final Map<InstanceName, Instant> splitTimes = new ConcurrentHashMap<>();

    /** Not stored: after another revert, the peer may already keep a copy under its ID. */
    private volatile Optional<SettledSplit> lastWon = Optional.empty();

    /** On the wire. There are no positions in a question, or from a node that is still starting. */
    record Positions(String instance, String node, Map<String, String> byDatabase) {}

    /**
     * On the wire: when the primary recorded a split; null if it has all that the other copy has.
     */
    record Result(Instant splitAt) {}

    public HistoryCheck(
            Peering peering,
            LongSupplier nanos,
            Function<InstanceName, Optional<InstanceParts>> instances) {
        this.peering = peering;
        this.nanos = nanos;
        this.instances = instances;
    }

    /** Answers the other node from now on. Call it before any instance starts. */
    public void serve(PeerServer server, SplitRecorder recorder) {
        splits = recorder;
        server.handle(POSITIONS, request -> positions(InstanceName.of(request.body().instance())));
        server.handle(COMPARE, request -> compare(request.body()));
    }

    @Override
    public void won(SettledSplit split) {
        lastWon = Optional.of(split);
    }

    @Override
    public void lost(SettledSplit split) {
        lastWon = Optional.empty();
    }

    private NodeName self() {
        return peering.node().name();
    }

    private Positions positions(InstanceName instance) {
        return new Positions(
                instance.value(),
                self().value(),
                instances
                        .apply(instance)
                        .map(parts -> parts.history().sharedPositions())
                        .orElse(null));
    }

    /**
     * Returns why this node must not start its databases. A peer that cannot be asked is no reason.
     */
    public Optional<Phrase> beforeLeading(InstanceParts parts, NodeName peer)
            throws InterruptedException {
        InstanceName instance = parts.instance().name();
        Optional<Map<String, String>> positions =
                parts.history().isFirstStart() ? askPositions(instance, peer) : Optional.empty();
        Optional<String> database = positions.flatMap(parts.history()::findSetBack);
        if (positions.isPresent() && database.isEmpty()) {
            parts.history().verified();
        }
        return database.map(name -> Phrase.of("storage.set-back", name, self(), peer, instance));
    }

    private Optional<Map<String, String>> askPositions(InstanceName instance, NodeName peer)
            throws InterruptedException {
        long deadline = nanos.getAsLong() + LIMIT.toNanos();
        Positions question = new Positions(instance.value(), self().value(), null);
        while (peering.heartbeat().facts(peer).contact() == Contact.HEARD
                && nanos.getAsLong() - deadline < 0) {
            Optional<Positions> answer = peering.client().tryAsk(peer, POSITIONS, question, LIMIT);
            if (answer.isEmpty() || answer.get().byDatabase() != null) {
                return answer.map(Positions::byDatabase);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        return Optional.empty();
    }

    /**
     * Keeps this node's data as that of a lost split if the primary was set back.
     *
     * @throws IOException if the primary cannot be asked; this node must not follow yet
     */
    public void beforeFollowing(InstanceParts parts, NodeName peer, Epoch epoch)
            throws IOException, DatabaseException, InterruptedException {
        InstanceName instance = parts.instance().name();
        Optional<Instant> splitAt = askToCompare(instance, parts.history().sharedPositions(), peer);
        if (splitAt.isPresent()) {
            for (Replica replica : parts.replicas().values()) {
                replica.stop(epoch, StopMode.ORDERLY, LIMIT);
            }
            parts.files().keepDifferences();
            splits.lost(SettledSplit.of(splitAt.get(), peer, self(), Set.of(instance)));
        }
    }

    private Optional<Instant> askToCompare(
            InstanceName instance, Map<String, String> positions, NodeName peer)
            throws IOException {
        return positions.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(
                        peering.client()
                                .ask(
                                        peer,
                                        COMPARE,
                                        new Positions(instance.value(), self().value(), positions),
                                        COMPARE_LIMIT)
                                .splitAt());
    }

    private Result compare(Positions other) throws IOException {
        InstanceName instance = InstanceName.of(other.instance());
        InstanceParts parts =
                instances
                        .apply(instance)
                        .orElseThrow(() -> new PhrasedIOException("node-stopping", self()));
        if (parts.history().findSetBack(other.byDatabase()).isEmpty()) {
            return new Result(null);
        }
        NodeName peer = NodeName.of(other.node());
        Instant at = splitTimes.computeIfAbsent(instance, first -> splitTime(instance, peer));
        splits.wonAfterSetBack(SettledSplit.of(at, self(), peer, Set.of(instance)));
        return new Result(at);
    }

    /**
     * A revert can also set the casting vote back, which is settled as a split first. The data then
     * belongs to that split, so that there is one alarm and one ID.
     */
    private Instant splitTime(InstanceName instance, NodeName peer) {
        return lastWon.filter(
                        won -> won.loser().equals(peer) && !won.instances().contains(instance))
                .map(SettledSplit::partedAt)
                .orElseGet(splits.wall()::instant);
    }
}
