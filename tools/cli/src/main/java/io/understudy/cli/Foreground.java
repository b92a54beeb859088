package io.understudy.cli;

import io.understudy.cli.hostname.OwnName;
import io.understudy.cluster.log.LogSanitizer;
import io.understudy.core.service.ServiceEnd;
import io.understudy.host.log.QueuedHandler;
import io.understudy.os.threads.Threads;
import io.understudy.part.health.HealthEndpoint;
import io.understudy.part.health.MonitoredService;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;

/** A part of the product that runs in the foreground until somebody ends it. */
public final class Foreground {

    /** The same status as with {@code -XX:+ExitOnOutOfMemoryError}; the node knows it. */
    private static final int OUT_OF_MEMORY = 3;

    private Foreground() {}

    /** Starts a part. */
    public interface Start {
        /**
         * Returns when it works.
         *
         * @param host the host's name
         * @throws IllegalArgumentException if its file is wrong; the message says what
         */
        MonitoredService start(String host) throws IOException;
    }

    /**
     * Runs a part, and returns its exit status.
     *
     * @param name of its texts: {@code NAME.ready}, {@code NAME.failed} and {@code NAME.settings}
     * @param config its file
     */
    public static int run(Console console, String name, Path config, Start part) {
        LogSanitizer.install();
        QueuedHandler.install();
        Thread.setDefaultUncaughtExceptionHandler(Foreground::threadFailed);
        try {
            Optional<HealthEndpoint> health = openHealthEndpoint(console);
            MonitoredService running = start(part, health);
            CountDownLatch asked = new CountDownLatch(1);
            CompletableFuture<Integer> ended = new CompletableFuture<>();
            Runtime.getRuntime()
                    .addShutdownHook(Threads.create(name + "-end", () -> end(asked, ended)));
            console.say(name + ".ready", config);
            asked.await();
            int status = close(running, name);
            ended.complete(status);
            return status;
        } catch (IllegalArgumentException e) {
            throw console.failure(ExitCode.FAILED, name + ".settings", config, e.getMessage());
        } catch (IOException e) {
            throw console.failure(exitStatus(e, console), failureKey(name, config, e), config, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        }
    }

    private static String failureKey(String name, Path config, IOException failure) {
        if (!Files.isReadable(config) || Files.isDirectory(config)) {
            return "daemon.no-config";
        }
        return failure instanceof NoSuchFileException || failure instanceof AccessDeniedException
                ? "daemon.no-file"
                : name + ".failed";
    }

    /** Only a node gets the special status; scripts rely on the documented ones. */
    private static int exitStatus(IOException failure, Console console) {
        boolean bind =
                failure instanceof BindException || failure.getCause() instanceof BindException;
        String healthFile = console.environment().get(HealthEndpoint.FILE_VARIABLE);
        if (!bind || healthFile == null) {
            return ExitCode.FAILED;
        }
        try {
            Files.writeString(
                    Path.of(healthFile + ServiceEnd.PORT_ERROR_SUFFIX),
                    String.valueOf(failure.getMessage()));
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        return ServiceEnd.PORT_UNAVAILABLE;
    }

    private static Optional<HealthEndpoint> openHealthEndpoint(Console console) throws IOException {
        String file = console.environment().get(HealthEndpoint.FILE_VARIABLE);
        return file == null ? Optional.empty() : Optional.of(new HealthEndpoint(Path.of(file)));
    }

    private static MonitoredService start(Start part, Optional<HealthEndpoint> health)
            throws IOException {
        try {
            MonitoredService running = part.start(OwnName.read());
            health.ifPresent(endpoint -> endpoint.monitor(running));
            return running;
        } catch (IOException | RuntimeException e) {
            if (health.isPresent()) {
                health.get().close();
            }
            throw e;
        }
    }

    /**
     * Exits when memory has run out in a way that the JVM's own option does not cover, such as for
     * threads and buffers, or when the JVM was started without that option.
     */
    private static void threadFailed(Thread thread, Throwable error) {
        try {
            System.getLogger(Foreground.class.getName())
                    .log(
                            System.Logger.Level.ERROR,
                            "thread " + thread.getName() + " failed",
                            error);
        } finally {
            if (error instanceof OutOfMemoryError) {
                halt(OUT_OF_MEMORY);
            }
        }
    }

    private static void halt(int status) {
        try {
            QueuedHandler.drain();
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    /** Says what failed at once: the virtual machine may be gone a moment later. */
    private static int close(Closeable running, String name) {
        try {
            running.close();
            return ExitCode.DONE;
        } catch (IOException | RuntimeException e) {
            System.getLogger(Foreground.class.getName())
                    .log(System.Logger.Level.ERROR, name + " did not stop gracefully", e);
            return ExitCode.FAILED;
        }
    }

    /**
     * Runs in the hook of SIGTERM and SIGINT, and holds the virtual machine until all is stored.
     */
    private static void end(CountDownLatch asked, CompletableFuture<Integer> ended) {
        asked.countDown();
        try {
            // Without this the exit status would be that of the signal, for an orderly end.
            halt(ended.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("nothing ends it with a failure", e);
        }
    }
}
