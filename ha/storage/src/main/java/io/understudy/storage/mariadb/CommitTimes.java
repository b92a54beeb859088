package io.understudy.storage.mariadb;

import io.understudy.os.threads.Threads;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Notes at each whole second where the committed log ends. MariaDB's log has only the time at which
 * a statement began, so a restore to a time would include a long one that ended later. Thread-safe.
 */
final class CommitTimes {
    /** A day of seconds with commits. */
    private static final int MAX_NOTES = 86_400;

    /** It goes on for so long after the log was last read. */
    private static final Duration LASTS = Duration.ofMinutes(5);

    private final End end;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long wantedAt;

    /** The last second at whose start the log ended at a position. */
    private final NavigableMap<Long, Long> seconds = new ConcurrentSkipListMap<>();

    /** Gives the end of the committed log. */
    interface End {
        long position() throws SQLException;

        /** Returns the server's time. */
        long millis() throws SQLException;
    }

    CommitTimes(End end) {
        this.end = end;
    }

    /** Returns one number for an offset in a file. */
    static long position(String file, long offset) {
        return (DataFiles.number(file) << 36) + offset;
    }

    /** Begins or goes on taking notes. */
    void keep() {
        wantedAt = System.nanoTime();
        if (running.compareAndSet(false, true)) {
            Threads.start("understudy-commit-times", this::run);
        }
    }

    private void run() {
        try {
            while (System.nanoTime() - wantedAt < LASTS.toNanos()) {
                TimeUnit.MILLISECONDS.sleep(1000 - end.millis() % 1000);
                long second = end.millis() / 1000;
                long position = end.position();
                // After RESET MASTER or a rebuild, the positions begin again.
                seconds.tailMap(position, false).clear();
                if (seconds.put(position, second) == null && seconds.size() > MAX_NOTES) {
                    seconds.pollFirstEntry();
                }
            }
        } catch (SQLException stopped) {
            seconds.clear();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            running.set(false);
        }
    }

    /**
     * Returns a second before which the transaction that begins at a position was not committed.
     */
    long notBefore(long position) {
        return Optional.ofNullable(seconds.floorEntry(position))
                .map(Map.Entry::getValue)
                .orElse(0L);
    }
}
