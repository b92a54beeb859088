package io.understudy.cluster.casting;

import io.understudy.cluster.ledger.EntryText;
import io.understudy.cluster.ledger.QuorumLedger;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerChannel;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.register.RegisterSnapshot;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.casting.CastingRecord;
import io.understudy.core.casting.LedgerMerge;
import io.understudy.core.casting.SplitResult;
import io.understudy.core.casting.Transition;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** Copies and merges the registers of two nodes before they begin or join a term. Blocks. */
record RegisterTransfer(
        NodeName self,
        NodeName peer,
        Peering peering,
        LeaseVotes leases,
        List<SplitListener> listeners) {

    static final PeerEndpoint<Void, PeerChannel> CHANNEL =
            PeerEndpoint.channel("/casting/registers");

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_BYTES = 32 * 1024 * 1024;

    /** A node's registers, read after its record. */
    record Message(CastingFile.Content casting, RegisterSnapshot registers) {}

    void send(PeerChannel channel, CastingFile.Content casting) throws IOException {
        byte[] json = PeerJson.write(new Message(casting, peering.registers().snapshot()));
        DataOutputStream out = new DataOutputStream(channel.out());
        out.writeInt(json.length);
        out.write(json);
        out.flush();
        // Closing first could discard data that the other node has not read yet.
        channel.limitSilence(TIMEOUT);
        channel.in().readNBytes(1);
    }

    private Message fetch(Predicate<CastingRecord> expected) throws IOException {
        try (PeerChannel channel = peering.client().channel(peer, CHANNEL)) {
            channel.limitSilence(TIMEOUT);
            DataInputStream in = new DataInputStream(channel.in());
            int length = in.readInt();
            if (length <= 0 || length > MAX_BYTES) {
                throw new IOException(
                        peer
                                + " sent "
                                + length
                                + " bytes of registers; the limit is "
                                + MAX_BYTES);
            }
            Message message = PeerJson.read(in.readNBytes(length), Message.class);
            channel.out().write(0);
            channel.out().flush();
            if (!expected.test(message.casting().record())) {
                throw new IOException("the casting record of " + peer + " has changed meanwhile");
            }
            return message;
        }
    }

    /** Does what must be on disk before the transition's record is. */
    void prepare(CastingFile.Content present, Transition transition) throws IOException {
        switch (transition.cause()) {
            case FOUNDED ->
                    peering.registers().adopt(fetch(theirs -> theirs.term() == 0).registers());
            case JOINED -> join(present, transition.next().term());
            case SPLIT_SETTLED -> merge(present.record());
            case GAVE,
                    RECEIVED,
                    WON,
                    ORDERED,
                    YIELDED,
                    SPLIT_FOUND,
                    SPLIT_WON,
                    SPLIT_LOST,
                    WELCOMED -> {}
        }
    }

    private void join(CastingFile.Content present, long term) throws IOException {
        RegisterSnapshot keepers = fetch(theirs -> theirs.term() == term).registers();
        if (present.record().split() == SplitResult.LOST) {
            SettledSplit split = SettledSplit.of(partedAt(present), peer, self, diverged(keepers));
            for (SplitListener listener : listeners) {
                listener.lost(split);
            }
            peering.events().resubmitDiverged(peer, self + "/split-" + split.id());
        }
        peering.registers().replace(keepers);
    }

    private Set<InstanceName> diverged(RegisterSnapshot merged) throws IOException {
        Map<String, String> entries = merged.values(QuorumLedger.SPACE);
        Set<InstanceName> instances = new HashSet<>();
        peering.registers()
                .snapshot()
                .values(QuorumLedger.SPACE)
                .forEach(
                        (key, own) -> {
                            if (LedgerMerge.diverged(
                                    EntryText.parse(own),
                                    EntryText.parse(entries.getOrDefault(key, own)),
                                    self)) {
                                instances.add(InstanceName.of(key));
                            }
                        });
        return instances;
    }

    private void merge(CastingRecord ours) throws IOException {
        Message loser = fetch(theirs -> theirs.split() == SplitResult.LOST);
        long parted = Math.min(ours.joined(), loser.casting().record().joined());
        SplitResolver resolver = new SplitResolver(self, peer, leases, peering.configuration());
        peering.registers().merge(loser.registers(), parted, resolver::resolve);
        SettledSplit split =
                SettledSplit.of(partedAt(loser.casting()), self, peer, resolver.diverged());
        for (SplitListener listener : listeners) {
            listener.won(split);
        }
    }

    private static Instant partedAt(CastingFile.Content loser) {
        return Objects.requireNonNullElse(loser.lastTogether(), loser.since());
    }
}
