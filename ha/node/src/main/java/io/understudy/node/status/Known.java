package io.understudy.node.status;

import io.understudy.cluster.ledger.EntryText;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Situation;
import io.understudy.node.report.NodeReport;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What this node knows of an instance's lease and ledger: from its own loop, or, where it has no
 * part in the instance, by the word of the two nodes that have. The ledger entry is the newest from
 * any of them, because a standby reads the ledger only every few seconds.
 */
record Known(Optional<LedgerEntry> ledger, Lease lease) {

    static Known of(
            Optional<Situation> own,
            Optional<NodeReport.OfInstance> home,
            Optional<NodeReport.OfInstance> backup) {
        Stream<LedgerEntry> reported =
                Stream.of(home, backup)
                        .flatMap(Optional::stream)
                        .map(NodeReport.OfInstance::ledger)
                        .filter(Objects::nonNull)
                        .map(EntryText::parse);
        Optional<LedgerEntry> newest =
                Stream.concat(own.flatMap(Situation::ledger).stream(), reported)
                        .max(Comparator.naturalOrder());
        if (own.isPresent()) {
            return new Known(newest, own.get().lease());
        }
        // Of one tenure, that it was released is later news than that it was held.
        Lease last =
                Stream.of(home, backup)
                        .flatMap(Optional::stream)
                        .map(Known::lease)
                        .max(
                                Comparator.comparing(Lease::epoch)
                                        .thenComparing(l -> l.holder().isEmpty()))
                        .orElse(Lease.NONE);
        return new Known(newest, last);
    }

    private static Lease lease(NodeReport.OfInstance told) {
        return new Lease(
                Optional.ofNullable(told.holder()).map(NodeName::of),
                new Epoch(told.leaseEpoch()),
                Duration.ZERO);
    }

    Optional<NodeName> holder() {
        return lease.holder();
    }

    Epoch epoch() {
        return Epoch.later(ledger.map(LedgerEntry::epoch).orElse(Epoch.NONE), lease.epoch());
    }
}
