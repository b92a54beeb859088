package io.understudy.systemtests.peers;

import io.understudy.systemtests.Layout;
import io.understudy.systemtests.Place;
import io.understudy.systemtests.Watchers;
import io.understudy.systemtests.lab.AddressSightings;
import io.understudy.systemtests.lab.Wires;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Asks the databases of both nodes, each on its own host, every 25 ms whether they take writes. */
final class PrimaryWatch implements AutoCloseable {

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private final PeerDatabase database;
    private final Map<String, List<AddressSightings.Stay>> stays = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopping;

    /** Begins at once. */
    PrimaryWatch(PeerDatabase database, Function<String, Place> places) {
        this.database = database;
        for (String node : Layout.NODES) {
            stays.put(node, new ArrayList<>());
            Place place = places.apply(node);
            Thread thread = new Thread(() -> place.run(() -> look(node)), "watch-primary-" + node);
            thread.setDaemon(true);
            threads.add(thread);
        }
        threads.forEach(Thread::start);
    }

    private void look(String node) {
        while (!stopping) {
            try (Connection connection = database.open(Wires.address(node), "");
                    Statement query = connection.createStatement()) {
                // Only what two answers of one connection enclose is certain.
                boolean was = false;
                while (!stopping) {
                    boolean primary = isPrimary(query);
                    if (primary) {
                        AddressSightings.note(stays.get(node), was, System.nanoTime());
                    }
                    was = primary;
                    LockSupport.parkNanos(LOOK_NANOS);
                }
            } catch (SQLException down) {
                LockSupport.parkNanos(4 * LOOK_NANOS);
            }
        }
    }

    private static boolean isPrimary(Statement query) throws SQLException {
        try (ResultSet row = query.executeQuery("select not pg_is_in_recovery()")) {
            row.next();
            return row.getBoolean(1);
        }
    }

    /** Returns the longest time for which both took writes. */
    Duration longestOverlap() {
        return AddressSightings.overlap(stays(Layout.ALPHA), stays(Layout.BETA));
    }

    private List<AddressSightings.Stay> stays(String node) {
        List<AddressSightings.Stay> all = stays.get(node);
        synchronized (all) {
            return List.copyOf(all);
        }
    }

    @Override
    public void close() {
        stopping = true;
        Watchers.awaitEnd(threads);
    }
}
