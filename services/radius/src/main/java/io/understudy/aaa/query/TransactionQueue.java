package io.understudy.aaa.query;

import io.understudy.os.threads.Threads;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.WritableCopy;
import java.io.Closeable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs work on the writable database from one thread. Work that arrives together shares one
 * transaction, and results are published only after it has committed.
 */
public final class TransactionQueue implements Closeable {
    private static final System.Logger LOG = System.getLogger(TransactionQueue.class.getName());
    private static final int MAX_WAITING = 5_000;
    private static final long MAX_BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_MILLIS = 200;

    private final WritableCopy database;
    private final DatabaseStatus status = DatabaseStatus.ofRequests(System::nanoTime);
    private final Duration deadline;
    private final String consequence;
    private final BlockingQueue<Job<?>> jobs = new ArrayBlockingQueue<>(MAX_WAITING);
    private final Thread worker;
    private volatile boolean closed;
    private Connection connection;
    private boolean failing;

    /** Statements that do not commit. */
    public interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    private record Job<T>(Work<T> work, CompletableFuture<Optional<T>> result) {
        /** Returns the action that publishes the result. */
        Runnable run(Connection connection) throws SQLException {
            T value = work.run(connection);
            return () -> result.complete(Optional.of(value));
        }

        void fail() {
            result.complete(Optional.empty());
        }
    }

    /**
     * @param name of the thread
     * @param consequence what a database failure means for users, for the log
     */
    public TransactionQueue(
            String name, WritableCopy database, Duration deadline, String consequence) {
        this.database = database;
        this.deadline = deadline;
        this.consequence = consequence;
        worker = Threads.create(name, this::serve);
        worker.start();
    }

    /**
     * Queues work without blocking. The result is empty after a failure or the deadline; the work
     * may have committed all the same.
     */
    public <T> CompletableFuture<Optional<T>> submit(Work<T> work) {
        Job<T> job = new Job<>(work, new CompletableFuture<>());
        if (closed || !jobs.offer(job)) {
            job.fail();
        }
        return job.result()
                .completeOnTimeout(Optional.empty(), deadline.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void serve() {
        try {
            while (!closed) {
                if (!runBatch(jobs.take())) {
                    TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            database.close();
        }
    }

    private boolean runBatch(Job<?> first) {
        List<Job<?>> batch = new ArrayList<>();
        batch.add(first);
        try {
            begin();
            List<Runnable> results = new ArrayList<>();
            long start = System.nanoTime();
            for (int i = 0; i < batch.size(); i++) {
                if (!batch.get(i).result().isDone()) {
                    results.add(batch.get(i).run(connection));
                }
                if (System.nanoTime() - start < MAX_BATCH_NANOS) {
                    jobs.drainTo(batch, 1);
                }
            }
            commit();
            results.forEach(Runnable::run);
            failing = false;
            status.succeeded();
        } catch (SQLException | RuntimeException | Error e) {
            if (!failing && !closed) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} until the database answers: {1}",
                        consequence,
                        e);
            }
            failing = true;
            status.failed(e);
            database.close();
            jobs.drainTo(batch);
            batch.forEach(Job::fail);
        }
        return !failing;
    }

    /** An idle connection may have been lost long ago, which must not cost a login. */
    private void begin() throws SQLException {
        if (!database.isConnected() || !connection.isValid(1)) {
            connection = database.connect();
            long millis = deadline.toMillis();
            connection.setNetworkTimeout(Runnable::run, (int) (2 * millis));
            // A server that dies in a transaction must not keep its locks from the other one.
            BoundSql.change(connection, "SET idle_in_transaction_session_timeout = " + 2 * millis);
            BoundSql.change(connection, "SET statement_timeout = " + millis);
        }
    }

    /** PostgreSQL only warns if it stopped waiting for the standby, which may lack the commit. */
    private void commit() throws SQLException {
        connection.clearWarnings();
        connection.commit();
        if (connection.getWarnings() != null) {
            throw connection.getWarnings();
        }
    }

    @Override
    public void close() {
        closed = true;
        worker.interrupt();
    }

    /** Returns why its work in the database fails, if it does. Any thread. */
    public Optional<ServiceFault> fault() {
        return status.fault();
    }
}
