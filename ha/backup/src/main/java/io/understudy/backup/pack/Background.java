package io.understudy.backup.pack;

import io.understudy.backup.archive.BackupException;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Runs one piece of work at a time beside its caller. For one calling thread. */
final class Background implements AutoCloseable {
    private static final long STOP_MILLIS = 5000;

    private final ExecutorService thread;
    private Future<?> running = CompletableFuture.completedFuture(null);

    interface Work {
        void run() throws IOException;
    }

    Background(String name) {
        thread = Threads.shrinking(name, 1, 1);
    }

    boolean isIdle() {
        return running.isDone();
    }

    /** Waits for the previous work, and starts the next. */
    void start(Work work) throws IOException {
        await();
        running =
                thread.submit(
                        () -> {
                            work.run();
                            return null;
                        });
    }

    /** Waits for the work, which has its own time limit, and throws its failure. */
    void await() throws IOException {
        try {
            running.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause
                    ? BackupException.of(cause)
                    : BackupException.of(e);
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        Threads.awaitTermination(thread, STOP_MILLIS);
    }
}
