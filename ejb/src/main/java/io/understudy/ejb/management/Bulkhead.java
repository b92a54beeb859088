package io.understudy.ejb.management;

import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits concurrent management transactions. The application shares its JVM with the lease, and a
 * database that hangs must leave HTTP threads for status, sign-in and failover.
 */
@ApplicationScoped
public class Bulkhead {

    /** Running transactions for each service; also the size of its connection pool. */
    static final int MAX_RUNNING = 4;

    /** Running and waiting transactions of all services. A listener has 48 threads. */
    static final int MAX_ADMITTED = 30;

    private static final int WAIT_SECONDS = 10;

    private final Semaphore admitted = new Semaphore(MAX_ADMITTED);
    private final Map<BuiltInService, Semaphore> running = new ConcurrentHashMap<>();

    /** Waits for a slot, and returns the action that releases it. */
    public Runnable acquire(BuiltInService service) throws ServiceException {
        Semaphore slots = running.computeIfAbsent(service, any -> new Semaphore(MAX_RUNNING, true));
        if (admitted.tryAcquire()) {
            try {
                if (slots.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                    return () -> {
                        slots.release();
                        admitted.release();
                    };
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            admitted.release();
        }
        throw new ServiceException(
                ServiceException.Kind.PART_SILENT, "part-busy", service.daemon());
    }
}
