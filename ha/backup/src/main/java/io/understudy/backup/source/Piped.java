package io.understudy.backup.source;

import io.understudy.os.threads.Threads;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Work at the other end of a pipe, on a thread of its own that ends with it. */
final class Piped<T> implements AutoCloseable {

    /** So much may be between the two. */
    static final int ROOM = 1 << 20;

    private static final Duration END = Duration.ofHours(24);
    private static final long DEATH_SECONDS = 10;

    /** The work at that end. */
    interface Work<T> {
        T run() throws DatabaseException, IOException, InterruptedException;
    }

    private final Function<Phrase, Phrase> what;
    private final Closeable pipe;
    private final FutureTask<T> task;
    private final Thread thread;

    /**
     * Begins.
     *
     * @param what says what went wrong, for a reason
     * @param pipe the end at which the work is done; closed when it is over, well or not
     */
    Piped(Function<Phrase, Phrase> what, String database, Closeable pipe, Work<T> work) {
        this.what = what;
        this.pipe = pipe;
        this.task =
                new FutureTask<>(
                        () -> {
                            try (pipe) {
                                return work.run();
                            }
                        });
        this.thread = Threads.create("understudy-copy-" + database, task);
        thread.start();
    }

    /** Waits for the end and returns what came of it; fails with what went wrong. */
    T finish() throws EngineException {
        try {
            return task.get(END.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new EngineException(
                    what.apply(Phrase.cause(e.getCause())),
                    Phrase.of("heard.do-both-disks"),
                    e.getCause());
        } catch (TimeoutException e) {
            throw new EngineException(
                    what.apply(Phrase.of("heard.copy-no-end", END.toHours())),
                    Phrase.of("heard.do-node-disk"),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException(
                    what.apply(Phrase.of("heard.copy-halted")), Phrase.of("heard.do-again"), e);
        }
    }

    /** Ends it if it still runs. */
    @Override
    public void close() {
        if (task.isDone()) {
            return;
        }
        thread.interrupt();
        try {
            pipe.close();
            thread.join(TimeUnit.SECONDS.toMillis(DEATH_SECONDS));
        } catch (IOException e) {
            System.getLogger(Piped.class.getName())
                    .log(System.Logger.Level.DEBUG, "closing a pipe", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
