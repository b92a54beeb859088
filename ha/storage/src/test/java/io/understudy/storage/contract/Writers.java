package io.understudy.storage.contract;

import io.understudy.host.Wait;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Clients that insert numbers on whichever node accepts them, and note what was acknowledged. */
final class Writers implements AutoCloseable {

    /**
     * The rows that are written at full speed around a fault. More would outrun the standby's
     * replay on a busy host.
     */
    private static final int BURST = 1000;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicLong next = new AtomicLong(1000);
    private final List<Thread> threads = new ArrayList<>();
    private volatile long burstEnd;
    private volatile boolean stop;

    Writers(EnginePair pair) {
        for (int i = 0; i < 3; i++) {
            Thread thread = new Thread(() -> write(pair), "writer");
            thread.start();
            threads.add(thread);
        }
    }

    private void write(EnginePair pair) {
        while (!stop) {
            for (EnginePair.Node node : List.of(pair.alpha, pair.beta)) {
                try (Connection connection = node.connect();
                        Statement statement = connection.createStatement()) {
                    while (!stop) {
                        long id = next.incrementAndGet();
                        statement.execute("INSERT INTO items VALUES (" + id + ")");
                        acknowledged.add(Long.toString(id));
                        LockSupport.parkNanos(id < burstEnd ? 2_000_000 : 50_000_000);
                    }
                } catch (SQLException | IOException notThePrimary) {
                    LockSupport.parkNanos(50_000_000);
                }
            }
        }
    }

    /** Waits until another hundred rows are acknowledged. */
    void awaitProgress() throws Exception {
        burstEnd = next.get() + BURST;
        int before = acknowledged.size();
        Wait.until("writes", EnginePair.LIMIT, () -> acknowledged.size() > before + 100);
    }

    /** Returns what was acknowledged so far and is not on a node. */
    Set<String> missingOn(EnginePair.Node node) throws Exception {
        Set<String> missing = new TreeSet<>(acknowledged);
        node.sql("SELECT id FROM items").forEach(missing::remove);
        return missing;
    }

    @Override
    public void close() {
        stop = true;
        try {
            for (Thread thread : threads) {
                thread.join(EnginePair.LIMIT.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
