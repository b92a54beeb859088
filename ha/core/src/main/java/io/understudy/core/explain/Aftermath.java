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

    /** This node may notice a failure only after the move that it caused has begun. */
    private static final long NOTICED_MILLIS = 10_000;

    /** Snapshots are often taken at night. */
    private static final long PAUSE_SHOWN_MILLIS = TimeUnit.DAYS.toMillis(1);

    private Aftermath() {}

    /** Returns the key of a more exact cause of the last move than the ledger's reason. */
    static Optional<String> cause(Observed o) {
        if (movedForDatabase(o)) {
            return database(o).map(name -> "why.database-failed");
        }
        if (failedService(o).isPresent()) {
            return Optional.of("why.service-moved");
        }
        if (movedByPause(o)) {
            return Optional.of("why.node-paused");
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

    private static boolean movedByPause(Observed o) {
        return o.pause()
                .map(pause -> o.age(pause.code()))
                .filter(age -> age < o.ages().getOrDefault("TAKING_OVER", Long.MAX_VALUE))
                .isPresent();
    }

    /**
     * Returns the key of a next step, or its variant that advises a longer lease: for a day after a
     * failover by a pause, and for as long as the instance stays away because of it.
     */
    static String orLongerLease(Observed o, String key) {
        boolean advised =
                o.pause()
                        .filter(pause -> pause.isOpen(o.group().timers()))
                        .map(pause -> o.age(pause.code()))
                        .filter(age -> age < PAUSE_SHOWN_MILLIS || (o.away() && movedByPause(o)))
                        .isPresent();
        if (!advised) {
            return key;
        }
        return key.equals("next.waits-for-fallback")
                ? "next.longer-lease-then-failback"
                : "next.longer-lease";
    }

    /** Returns the service that caused the last move, if only one had failed before it. */
    static Optional<String> failedService(Observed o) {
        List<String> names =
                o.instance().services().stream()
                        .filter(
                                s ->
                                        !s.node().equals(o.instance().assigned())
                                                && !s.name().contains(":"))
                        .filter(s -> s.critical() || o.traits().onBoth().contains(s.name()))
                        .filter(s -> ServiceHealth.isDown(s) || s.endings() > 0)
                        .map(ClusterView.Service::name)
                        .filter(name -> !failedAfterMove(o, name))
                        .toList();
        boolean forService = String.valueOf(o.instance().reason()).contains("CRITICAL_SERVICE");
        return forService && names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty();
    }

    private static boolean failedAfterMove(Observed o, String service) {
        Long failed =
                o.ages()
                        .getOrDefault(
                                Observed.FAILING + service, o.age(Observed.RECOVERED + service));
        return failed != null && failed + NOTICED_MILLIS < o.ages().getOrDefault("TAKING_OVER", 0L);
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
