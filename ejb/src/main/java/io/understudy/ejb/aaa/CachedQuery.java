package io.understudy.ejb.aaa;

import io.understudy.ejb.management.Jdbc;
import io.understudy.part.control.ServiceException;
import jakarta.persistence.EntityManager;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps the result of a query over all users until anyone changes the RADIUS tables. It watches the
 * counter that also makes the daemons reload, so it is never out of date.
 */
public final class CachedQuery<T> {

    /** The transaction ID tells apart equal counter values before and after a rollback. */
    private static final String REVISION =
            "SELECT concat(version, '/', xmin) FROM understudy_policy";

    /** After this wait for another request's run, a request runs the query itself. */
    private static final int WAIT_SECONDS = 20;

    private final Lock loading = new ReentrantLock();
    private volatile Snapshot<T> snapshot;

    interface Loader<T> {
        T load() throws ServiceException;
    }

    private record Snapshot<T>(String revision, T value) {}

    /** Returns the kept result, or runs the query if the tables have changed. */
    public T get(EntityManager entityManager, Jdbc.Work<T> query) throws ServiceException {
        String revision = (String) entityManager.createNativeQuery(REVISION).getSingleResult();
        return get(revision, () -> Jdbc.run(entityManager, query));
    }

    /**
     * Requests that arrive together after a change share one run, instead of slowing each other.
     */
    T get(String revision, Loader<T> loader) throws ServiceException {
        Snapshot<T> last = snapshot;
        if (isOf(last, revision)) {
            return last.value();
        }
        boolean locked = awaitTurn();
        try {
            last = snapshot;
            if (!isOf(last, revision)) {
                last = new Snapshot<>(revision, loader.load());
                snapshot = last;
            }
            return last.value();
        } finally {
            if (locked) {
                loading.unlock();
            }
        }
    }

    private static boolean isOf(Snapshot<?> snapshot, String revision) {
        return snapshot != null && snapshot.revision().equals(revision);
    }

    private boolean awaitTurn() {
        try {
            return loading.tryLock(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
