package io.understudy.core.explain;

import io.understudy.core.view.ClusterView;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether the standby of a served instance could take over. It counts as ready only on positive
 * evidence: a standby that has not read the ledger yet reports no lack of data either.
 */
final class StandbyReadiness {

    private static final List<String> FAULTS =
            List.of(
                    "FAILED_HERE",
                    "STOPPING",
                    "VOLUME_FAILED",
                    "ADDRESS_FAILED",
                    "PROCESS_FAILED",
                    "CONTAINER_FAILED",
                    "APPLICATION_FAILED");

    private static final List<String> NOT_YET =
            List.of("WATCHING", "LEDGER_UNKNOWN", "COPY_BUSY", "NO_MAJORITY", "PINNED");

    private StandbyReadiness() {}

    /** Whether something has failed on the standby. */
    static boolean isUnable(Observed o) {
        return !o.alone()
                && (FAULTS.stream().anyMatch(o::otherSays)
                        || o.serviceFailed(o.other())
                        || o.databaseFailed(o.other()));
    }

    /** Whether the standby's replica is being rebuilt. */
    static boolean isResyncing(Observed o) {
        return databases(o, o.other()).anyMatch(d -> "RESYNCING".equals(d.role()));
    }

    /** Whether the ledger or either node says that the replica may lack committed data. */
    static boolean lacksData(Observed o) {
        return !o.alone()
                && (hasData(o) && !o.instance().inSync().contains(o.other())
                        || o.otherSays("NOT_IN_SYNC")
                        || o.words().stream().anyMatch(w -> w.isStopped("SYNC")));
    }

    /** Whether the standby is heard, but has not reported yet that it could take over. */
    static boolean isPreparing(Observed o) {
        boolean reported =
                o.words().stream().anyMatch(w -> w.node().equals(o.other()) && w.phase() != null);
        boolean pinned = List.of(o.instance().active()).equals(o.instance().inSync());
        return !o.alone() && (!reported || pinned || NOT_YET.stream().anyMatch(o::otherSays));
    }

    /** Whether commits block, because they must wait for a replica that is not connected. */
    static boolean blocksWrites(Observed o) {
        return !o.alone()
                && "WAIT".equals(o.instance().withoutStandby())
                && databases(o, o.instance().active())
                        .anyMatch(
                                d -> "SYNCHRONOUS".equals(d.replication()) && !d.standbyAttached());
    }

    /** Whether the instance has data that is replicated or backed up to the standby. */
    static boolean hasData(Observed o) {
        return !"NONE".equals(o.instance().protection());
    }

    private static Stream<ClusterView.Database> databases(Observed o, String node) {
        return o.instance().databases().stream().filter(d -> d.node().equals(node));
    }
}
