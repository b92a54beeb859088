package io.understudy.core.explain;

import io.understudy.core.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** What a headline still says about an incident when the instance is served again. */
final class Aftermath {

    /** A member's restart after a hang ends within this time of the failover that it caused. */
    private static final long RESTART_MILLIS = TimeUnit.MINUTES.toMillis(3);

    private static final long OUTAGE_SHOWN_MILLIS = TimeUnit.HOURS.toMillis(1);

    private Aftermath() {}

    /** Returns the key of a more exact cause of the last move than the ledger's reason. */
    static Optional<String> cause(Observed o) {
        if (movedForDatabase(o)) {
            return database(o).map(name -> "why.database-failed");
        }
        Long hung = o.age(Observed.HUNG + o.other());
        Long moved = o.age("FAILOVER_ACTIVE");
        boolean afterHang =
                "PEER_DOWN".equals(o.instance().reason())
                        && hung != null
                        && moved != null
                        && Math.abs(moved - hung) < RESTART_MILLIS;
        return afterHang ? Optional.of("why.node-hung") : Optional.empty();
    }

    /** Whether the replica has not been in sync since its database failed and caused a move. */
    static boolean rebuildsFailedDatabase(Observed o) {
        Long failed = o.age("DATABASE_FAILED");
        return movedForDatabase(o)
                && failed != null
                && failed < o.ages().getOrDefault("IN_SYNC", Long.MAX_VALUE);
    }

    /** Returns the instance's database if it has only one: the ledger does not say which failed. */
    static Optional<String> database(Observed o) {
        List<String> names =
                o.instance().databases().stream()
                        .map(ClusterView.Database::name)
                        .distinct()
                        .toList();
        return names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty();
    }

    /** Returns how long ago a recent outage ended, rounded up. */
    static Optional<Long> minutesSinceOutage(Observed o) {
        long age =
                Math.min(
                        o.ages().getOrDefault("OUTAGE", Long.MAX_VALUE),
                        o.ages().getOrDefault("OUTAGE_UNSEEN", Long.MAX_VALUE));
        return age < OUTAGE_SHOWN_MILLIS
                ? Optional.of(TimeUnit.MILLISECONDS.toMinutes(age) + 1)
                : Optional.empty();
    }

    private static boolean movedForDatabase(Observed o) {
        return String.valueOf(o.instance().reason()).endsWith("DATABASE_FAILURE");
    }
}
