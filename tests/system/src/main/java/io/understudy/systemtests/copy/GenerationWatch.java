package io.understudy.systemtests.copy;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads databases of one node again and again, as a client that connects anew each time, and holds
 * each reading against the generations that there have been: it must be one of them, whole, and
 * none that is older than what was read before.
 */
public final class GenerationWatch implements AutoCloseable {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long END_MILLIS = TimeUnit.SECONDS.toMillis(60);

    /** Unknown database, unknown table: of PostgreSQL and of MariaDB. */
    private static final Set<String> MISSING = Set.of("3D000", "42P01", "42000", "42S02");

    /** One that connects while names change may be told so once. */
    private static final int MISSES_ALLOWED = 1;

    private final EnginePair pair;
    private final String node;
    private final Map<ReferenceDatabase, Readings> readings = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final Thread thread = new Thread(this::watch, "read-standby");
    private volatile boolean stopping;

    /** What is known of one database. */
    private static final class Readings {
        private final String query;
        private final List<SortedMap<String, String>> generations = new ArrayList<>();
        private int newest;
        private int looks;
        private int misses;

        private Readings(String query) {
            this.query = query;
        }
    }

    /**
     * Begins to read. The databases are there, and what they hold now is their first generation.
     *
     * @param node whose databases are read
     */
    public GenerationWatch(EnginePair pair, String node, List<ReferenceDatabase> databases)
            throws SQLException, IOException {
        this.pair = pair;
        this.node = node;
        for (ReferenceDatabase database : databases) {
            try (Connection connection = pair.open(node, database.name(), database.user())) {
                Readings own = new Readings(Contents.query(pair.kind(), connection));
                own.generations.add(Contents.read(connection, own.query));
                readings.put(database, own);
            }
        }
        thread.setDaemon(true);
        thread.start();
    }

    /** From now on what {@code other} holds may be read too, and nothing older once it was. */
    public void expect(String other) throws SQLException, IOException {
        for (Map.Entry<ReferenceDatabase, Readings> entry : readings.entrySet()) {
            ReferenceDatabase database = entry.getKey();
            try (Connection connection = pair.open(other, database.name(), database.user())) {
                SortedMap<String, String> next = Contents.read(connection, entry.getValue().query);
                synchronized (this) {
                    entry.getValue().generations.add(next);
                }
            }
        }
    }

    /** Returns whether the newest generation of every database was read. */
    public synchronized boolean seesNewest() {
        return readings.values().stream().allMatch(r -> r.newest == r.generations.size() - 1);
    }

    /** Returns for each database how often it was read, and which generation last. */
    public synchronized String describe() {
        Map<String, String> all = new LinkedHashMap<>();
        readings.forEach(
                (database, r) ->
                        all.put(
                                database.name(),
                                r.looks
                                        + " looks, generation "
                                        + r.newest
                                        + " of "
                                        + (r.generations.size() - 1)));
        return pair.kind() + " " + all;
    }

    private void watch() {
        while (!stopping) {
            for (Map.Entry<ReferenceDatabase, Readings> entry : readings.entrySet()) {
                look(entry.getKey(), entry.getValue());
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private void look(ReferenceDatabase database, Readings own) {
        try (Connection connection = pair.open(node, database.name(), database.user())) {
            judge(database, own, Contents.read(connection, own.query));
        } catch (SQLException e) {
            // Disconnected by a swap, or the server is killed: no answer is no wrong answer.
            if (MISSING.contains(String.valueOf(e.getSQLState()))) {
                missing(database, own, e);
            }
        } catch (IOException e) {
            violation(database + ": " + e);
        }
    }

    private synchronized void missing(ReferenceDatabase database, Readings own, SQLException e) {
        own.misses++;
        if (own.misses > MISSES_ALLOWED) {
            violation(database.name() + " is not there: " + e.getMessage());
        }
    }

    private synchronized void judge(
            ReferenceDatabase database, Readings own, SortedMap<String, String> read) {
        own.looks++;
        own.misses = 0;
        int generation = own.generations.lastIndexOf(read);
        if (generation < own.newest) {
            violation(
                    database.name()
                            + (generation < 0
                                    ? " is no generation: " + read
                                    : " is generation " + generation + " after " + own.newest));
        } else {
            own.newest = generation;
        }
    }

    private synchronized void violation(String what) {
        if (violations.size() < 20) {
            violations.add(what);
        }
    }

    /** Fails if a database was anything but a whole generation, or was never read. */
    public synchronized void assertGood() {
        List<String> problems = new ArrayList<>(violations);
        readings.forEach(
                (database, r) -> {
                    if (r.looks == 0) {
                        problems.add(database.name() + " was never read");
                    }
                });
        if (!problems.isEmpty()) {
            throw new AssertionError("the standby's databases: " + problems);
        }
    }

    @Override
    public void close() {
        stopping = true;
        try {
            thread.join(END_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            throw new IllegalStateException(thread.getName() + " does not end");
        }
    }
}
