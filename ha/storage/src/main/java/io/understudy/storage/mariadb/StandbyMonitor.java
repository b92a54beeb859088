package io.understudy.storage.mariadb;

import io.understudy.storage.replica.DatabasePlace;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Tells a primary whether its standby can be relied on. A replica whose applier has failed still
 * acknowledges, so the standby itself is asked, on another thread because it may hang.
 */
final class StandbyMonitor {

    private static final long CAUGHT_UP_BYTES = 1024 * 1024;

    /** With more to apply than this, a promotion would take too long. */
    private static final long MAX_SECONDS_BEHIND = 30;

    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final Duration MAX_AGE = Duration.ofSeconds(4);

    /** For so long commits may wait while nothing reaches the standby. */
    private static final Duration MAX_STALL = Duration.ofMillis(700);

    private final DatabasePlace place;
    private final Connections standby;
    private final Executor workers;
    private final LongSupplier nanos;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile Optional<Sample> sample = Optional.empty();
    private String progress = "";
    private long progressAt;

    /** The standby's answer, and how far it was behind when it was asked. */
    record Sample(ReplicaStatus status, long lagBytes, long takenAt) {
        boolean isCaughtUp() {
            return lagBytes <= CAUGHT_UP_BYTES && status.secondsBehind() <= MAX_SECONDS_BEHIND / 10;
        }
    }

    StandbyMonitor(DatabasePlace place, Connections standby, Executor workers, LongSupplier nanos) {
        this.place = place;
        this.standby = standby;
        this.workers = workers;
        this.nanos = nanos;
    }

    /** Returns the standby's state if it is attached, given the primary's status variables. */
    synchronized Optional<Sample> attached(
            Map<String, String> primary, ReplicationChannel.LogEnd end) {
        if (primary.get("Rpl_semi_sync_master_clients").equals("0")) {
            reset();
            return Optional.empty();
        }
        ask(end.file(), end.offset());
        long now = nanos.getAsLong();
        Optional<Sample> last = sample;
        String seen =
                primary.get("Rpl_semi_sync_master_yes_tx")
                        + " "
                        + last.map(one -> one.status().offset());
        if (primary.get("Rpl_semi_sync_master_wait_sessions").equals("0")
                || !seen.equals(progress)) {
            progress = seen;
            progressAt = now;
        }
        return last.filter(
                        one ->
                                now - one.takenAt() < place.overLink(MAX_AGE).toNanos()
                                        && now - progressAt < place.overLink(MAX_STALL).toNanos())
                .filter(one -> one.status().isReceiving() && one.status().isApplying())
                .filter(one -> one.status().secondsBehind() <= MAX_SECONDS_BEHIND);
    }

    /** Returns the standby's last answer, if it is connected. */
    Optional<ReplicaStatus> status() {
        return sample.map(Sample::status);
    }

    void reset() {
        sample = Optional.empty();
    }

    private void ask(String file, long offset) {
        if (!asking.compareAndSet(false, true)) {
            return;
        }
        try {
            workers.execute(() -> takeSample(file, offset));
        } catch (RejectedExecutionException busy) {
            asking.set(false);
        }
    }

    private void takeSample(String file, long offset) {
        try {
            sample =
                    ReplicaStatus.of(standby, ANSWER)
                            .map(
                                    status ->
                                            new Sample(
                                                    status,
                                                    ReplicaStatus.distance(
                                                            status.file(),
                                                            status.offset(),
                                                            file,
                                                            offset),
                                                    nanos.getAsLong()));
        } catch (SQLException e) {
            // The last sample ages out; the next attempt opens a new connection.
            standby.close();
        } finally {
            asking.set(false);
        }
    }
}
