package io.understudy.storage.snapshot.server;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A client that reads both halves of a generation all the time, and connects anew when cut off. */
public final class Reader implements AutoCloseable {

    /** Answers the generation twice, once from each table. */
    public static final String GENERATIONS =
            "SELECT concat((SELECT max(v) FROM left_half), (SELECT max(v) FROM right_half))";

    private final RealEngine place;
    private final String database;
    private final AtomicInteger answers = new AtomicInteger();
    private final List<String> wrong = new CopyOnWriteArrayList<>();
    private final List<String> refused = new CopyOnWriteArrayList<>();
    private final Thread thread = new Thread(this::read, "reader");
    private volatile boolean ended;

    public Reader(RealEngine place, String database) {
        this.place = place;
        this.database = database;
        thread.start();
    }

    /** Waits for so many more answers. */
    public void awaitAnswers(int count) throws InterruptedException {
        int wanted = answers.get() + count;
        long begun = System.nanoTime();
        while (answers.get() < wanted) {
            if (System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(120)) {
                throw new AssertionError("no answers; " + wrong + refused);
            }
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }

    /** Returns the answers that were neither old nor new, and tables that were missing. */
    public List<String> wrong() {
        return wrong;
    }

    /** Returns why connections were refused. */
    public List<String> refused() {
        return refused;
    }

    @Override
    public void close() {
        ended = true;
        try {
            thread.join(TimeUnit.SECONDS.toMillis(60));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void read() {
        while (!ended) {
            try (Connection connection = place.connect(database)) {
                // A few questions on each connection, so that both are caught by swaps.
                for (int i = 0; i < 5; i++) {
                    ask(connection);
                }
            } catch (SQLException e) {
                refused.add(e.getSQLState() + " " + e.getMessage());
            }
        }
    }

    private void ask(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(GENERATIONS)) {
            rows.next();
            String answer = rows.getString(1);
            if (!answer.equals("11") && !answer.equals("22")) {
                wrong.add(answer);
            }
            answers.incrementAndGet();
        } catch (SQLException e) {
            // Table not found, in the words of PostgreSQL, MariaDB and H2.
            if (List.of("42P01", "42S02", "42S03", "42S04").contains(e.getSQLState())) {
                wrong.add(e.getMessage());
            }
            throw e;
        }
    }
}
