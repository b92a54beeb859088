package io.understudy.licences.store;

import io.understudy.licences.store.code.CodeSchema;
import io.understudy.licences.store.holder.HolderSchema;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.Connections;
import io.understudy.part.store.Copies;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.Schema;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Open connections to the copy that takes changes, for what comes too often to connect each time.
 * One that has failed is made anew, wherever that copy is by then.
 */
public final class LicenceLines implements Closeable {

    private static final Schema SCHEMA =
            new Schema(LicenceLines.class, "understudy_licence_schema", 1);
    private static final long WAIT_SECONDS = 2;

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The most recently used comes first, so only concurrent requests open more connections. */
    private final BlockingDeque<Line> free;

    private final DatabaseStatus status = DatabaseStatus.ofRequests(System::nanoTime);

    private static final class Line {
        private final WritableCopy copy;
        private Connection connection;
        private volatile long usedAt;

        private Line(WritableCopy copy) {
            this.copy = copy;
        }
    }

    /** Connects when a line is first used, and brings the tables up to date then. */
    public LicenceLines(Supplier<PartDatabase> place, int count) {
        free = new LinkedBlockingDeque<>(count);
        for (int i = 0; i < count; i++) {
            free.add(new Line(new WritableCopy(place, SCHEMA)));
        }
    }

    /** Does something in one transaction; after an {@link SQLException} it may have been done. */
    public <T, E extends Exception> T change(Connections.Refusable<T, E> work)
            throws SQLException, E {
        Line line = take();
        boolean done = false;
        try {
            // After a restart or a failback the address is the same, but the connection is dead.
            if (!line.copy.isConnected()
                    || line.connection == null
                    || !line.connection.isValid(1)) {
                line.connection = null;
                Connection fresh = line.copy.connect();
                HolderSchema.SCHEMA.bringUpToDate(fresh);
                CodeSchema.SCHEMA.bringUpToDate(fresh);
                line.connection = fresh;
            }
            T result = work.in(line.connection);
            line.connection.commit();
            done = true;
            status.succeeded();
            return result;
        } catch (SQLException e) {
            // Anyone can send a value that the database refuses (class 22).
            if (!String.valueOf(e.getSQLState()).startsWith("22")) {
                status.failed(e);
            }
            throw e;
        } finally {
            if (!done) {
                rollBack(line);
            }
            line.usedAt = System.nanoTime();
            free.addFirst(line);
        }
    }

    /** Closes the connections that have been idle for half a minute. */
    public void closeIdle() {
        for (Line line : List.copyOf(free)) {
            if (System.nanoTime() - line.usedAt > IDLE_NANOS && free.remove(line)) {
                line.copy.close();
                free.addLast(line);
            }
        }
    }

    private Line take() throws SQLException {
        try {
            Line line = free.poll(WAIT_SECONDS, TimeUnit.SECONDS);
            if (line == null) {
                throw new SQLException("all connections to the database are busy");
            }
            return line;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("the service ends", e);
        }
    }

    private static void rollBack(Line line) {
        try {
            if (line.connection != null) {
                line.connection.rollback();
                if (!Copies.isStandby(line.connection)) {
                    return;
                }
            }
        } catch (SQLException broken) {
            // The caller has the first failure; this one only says that the line is of no more use.
        }
        line.copy.close();
    }

    /** Closes those that are not in use. */
    @Override
    public void close() {
        for (Line line = free.poll(); line != null; line = free.poll()) {
            line.copy.close();
        }
    }

    /** Returns why its work in the database fails, if it does. Any thread. */
    public Optional<ServiceFault> fault() {
        return status.fault();
    }
}
