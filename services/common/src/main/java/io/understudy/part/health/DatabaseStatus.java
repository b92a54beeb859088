package io.understudy.part.health;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Tracks whether one task of a service can do its work in the database. Failures during a failover
 * are reported too; the node knows when to ignore them. Thread-safe.
 */
public final class DatabaseStatus {

    private static final int MIN_FAILED_REQUESTS = 3;

    /** Less than the node waits, so that the last requests before a failover raise no alarm. */
    private static final Duration UNREACHABLE_EXPIRY = Duration.ofSeconds(5);

    private static final Duration REFUSAL_EXPIRY = Duration.ofMinutes(10);

    private final LongSupplier nanos;
    private final boolean periodic;
    private ServiceFault latest;
    private long failedAt;
    private long failures;

    private DatabaseStatus(LongSupplier nanos, boolean periodic) {
        this.nanos = nanos;
        this.periodic = periodic;
    }

    /** For a task that is retried until it succeeds: its last attempt counts. */
    public static DatabaseStatus ofPeriodicTask() {
        return new DatabaseStatus(System::nanoTime, true);
    }

    /** For work that clients cause: several failures in a row count, until they are old. */
    public static DatabaseStatus ofRequests(LongSupplier nanos) {
        return new DatabaseStatus(nanos, false);
    }

    /** Clears the fault. */
    public synchronized void succeeded() {
        failures = 0;
    }

    /** Records a failed attempt. */
    public synchronized void failed(Throwable error) {
        // The message of a batch quotes its statement's values.
        Throwable cause =
                error instanceof SQLException sql && sql.getNextException() != null
                        ? sql.getNextException()
                        : error;
        String state = cause instanceof SQLException sql ? sql.getSQLState() : null;
        failures = isCurrent() ? failures + 1 : 1;
        failedAt = nanos.getAsLong();
        latest =
                new ServiceFault(
                        ServiceFault.Kind.DATABASE,
                        "",
                        Objects.toString(state, ""),
                        Map.of("error", ServiceFault.excerpt(cause.getMessage())));
    }

    /** Returns the fault, if the task is failing. */
    public synchronized Optional<ServiceFault> fault() {
        return isCurrent() && (periodic || failures >= MIN_FAILED_REQUESTS)
                ? Optional.of(latest)
                : Optional.empty();
    }

    private boolean isCurrent() {
        if (failures == 0 || periodic) {
            return failures > 0;
        }
        boolean unreachable = latest.cause().matches("|(01|08|25|57).*|53300");
        return nanos.getAsLong() - failedAt
                < (unreachable ? UNREACHABLE_EXPIRY : REFUSAL_EXPIRY).toNanos();
    }
}
