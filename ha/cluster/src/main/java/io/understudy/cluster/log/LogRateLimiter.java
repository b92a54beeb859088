package io.understudy.cluster.log;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.logging.LogRecord;

/**
 * Limits what each logger writes per minute. Stack traces are limited for all loggers. Whole
 * records are limited only for the loggers that requests can drive: those of the web layer, the app
 * server and libraries. Events and decisions are never dropped. Thread-safe.
 */
final class LogRateLimiter {

    static final Duration WINDOW = Duration.ofMinutes(1);
    static final int MAX_RECORDS = 60;
    static final int MAX_TRACES = 5;

    /** Further loggers share one budget. */
    private static final int MAX_LOGGERS = 1000;

    private final LongSupplier nanos;
    private final Map<String, Budget> budgets = new HashMap<>();

    /**
     * What becomes of a record.
     *
     * @param dropped how many records of its logger were dropped since the last written one
     */
    record Verdict(boolean written, boolean withTrace, long dropped) {}

    LogRateLimiter(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized Verdict admit(LogRecord record) {
        String logger = String.valueOf(record.getLoggerName());
        long now = nanos.getAsLong();
        // Each level has a budget, so that a flood of warnings hides no error.
        String key = logger + " " + record.getLevel().intValue();
        boolean room = budgets.size() < MAX_LOGGERS || budgets.containsKey(key);
        Budget budget = budgets.computeIfAbsent(room ? key : "", name -> new Budget(now));
        if (now - budget.since >= WINDOW.toNanos()) {
            budget.since = now;
            budget.records = 0;
            budget.traces = 0;
        }
        if (mayDrop(logger) && ++budget.records > MAX_RECORDS) {
            budget.dropped++;
            return new Verdict(false, false, 0);
        }
        long dropped = budget.dropped;
        budget.dropped = 0;
        boolean withTrace = record.getThrown() != null && ++budget.traces <= MAX_TRACES;
        return new Verdict(true, withTrace, dropped);
    }

    private static boolean mayDrop(String logger) {
        return !logger.startsWith("io.understudy.") || logger.startsWith("io.understudy.web.");
    }

    private static final class Budget {
        private long since;
        private long records;
        private long traces;
        private long dropped;

        private Budget(long since) {
            this.since = since;
        }
    }
}
