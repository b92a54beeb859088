package io.understudy.storage.mariadb;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Decides which binary logs to purge on a server that has them only for Understudy. MariaDB has no
 * slots: logs are kept until the standby has applied them and they have expired, within a budget.
 *
 * @param expiry the server's own setting; zero if it has none
 */
record BinlogRetention(Duration expiry, long budgetBytes) {

    /** A former primary that returns within this time finds the logs that it needs. */
    private static final Duration MIN_AGE = Duration.ofHours(1);

    /** One file of the binary log. */
    record Log(long number, long bytes, Instant modified) {}

    /**
     * Returns the index of the first log to keep.
     *
     * @param logs the oldest first; not empty
     * @param needed the number of the first log that the standby needs
     */
    int firstKept(List<Log> logs, long needed) {
        int last = logs.size() - 1;
        // The newest log tells the time, by the clock that stamped the others.
        Instant expired =
                logs.get(last).modified().minus(expiry.compareTo(MIN_AGE) > 0 ? expiry : MIN_AGE);
        long bytes = logs.stream().mapToLong(Log::bytes).sum();
        for (int first = 0; first < last; first++) {
            Log log = logs.get(first);
            if (bytes <= budgetBytes
                    && (log.number() >= needed || !log.modified().isBefore(expired))) {
                return first;
            }
            bytes -= log.bytes();
        }
        return last;
    }
}
