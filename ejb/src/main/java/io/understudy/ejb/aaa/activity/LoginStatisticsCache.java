package io.understudy.ejb.aaa.activity;

import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Keeps the statistics for 20 seconds, so that their cost does not grow with the open pages. */
@ApplicationScoped
public class LoginStatisticsCache {

    private static final Duration MAX_AGE = Duration.ofSeconds(20);

    private final Cached<LoginStatistics> statistics = new Cached<>();
    private final Map<Duration, Cached<LoginActivity>> activity = new ConcurrentHashMap<>();

    @Inject private LoginLogRepository log;

    /** Returns the statistics of the last day. */
    public LoginStatistics get() throws ServiceException {
        return statistics.get(log::statistics);
    }

    /** Returns the logins of a period up to now. */
    public LoginActivity activity(Duration period) throws ServiceException {
        return activity.computeIfAbsent(period, any -> new Cached<>())
                .get(() -> log.activity(period));
    }

    private interface Query<T> {
        T run() throws ServiceException;
    }

    private record Snapshot<T>(T value, long nanoTime) {}

    /** While one caller refreshes the value, others get the previous one. */
    private static final class Cached<T> {

        private final AtomicBoolean refreshing = new AtomicBoolean();
        private volatile Snapshot<T> snapshot;

        T get(Query<T> query) throws ServiceException {
            Snapshot<T> last = snapshot;
            if (last != null
                    && (System.nanoTime() - last.nanoTime() < MAX_AGE.toNanos()
                            || !refreshing.compareAndSet(false, true))) {
                return last.value();
            }
            try {
                snapshot = new Snapshot<>(query.run(), System.nanoTime());
                return snapshot.value();
            } finally {
                refreshing.set(false);
            }
        }
    }
}
