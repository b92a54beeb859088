package io.understudy.os.process;

import io.understudy.os.threads.Threads;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a program to its end, within a time limit and with bounded output. It needs no disk and no
 * thread, and never waits for a killed process, which may hang in the kernel.
 */
public final class Command {
    private static final int MAX_OUTPUT = 64 * 1024;
    private static final long POLL_MILLIS = 50;

    private final ProcessBuilder builder;
    private InputStream input;
    private Consumer<ProcessHandle> started = process -> {};
    private Consumer<ProcessHandle> killed = process -> {};

    private Command(ProcessBuilder builder) {
        this.builder = builder;
    }

    /** Prepares a command whose standard output and error are collected together. */
    public static Command of(List<String> words) {
        return of(new ProcessBuilder(words).redirectErrorStream(true));
    }

    public static Command of(String... words) {
        return of(List.of(words));
    }

    /** Prepares a command with its own directory, environment or redirections. */
    public static Command of(ProcessBuilder builder) {
        return new Command(builder);
    }

    /** Returns the program's environment, to be changed. */
    public Map<String, String> environment() {
        return builder.environment();
    }

    /** Collects standard output only. */
    public Command ignoreErrors() {
        builder.redirectErrorStream(false).redirectError(ProcessBuilder.Redirect.DISCARD);
        return this;
    }

    /** Sets the input. It must fit into a pipe, unless the program reads it without answering. */
    public Command input(InputStream content) {
        input = content;
        return this;
    }

    public Command input(String text) {
        return input(streamOf(text));
    }

    public Command whenStarted(Consumer<ProcessHandle> listener) {
        started = listener;
        return this;
    }

    /** Names a listener for each process that is about to be killed. */
    public Command whenKilled(Consumer<ProcessHandle> listener) {
        killed = listener;
        return this;
    }

    /**
     * Runs the program. At the limit or on an interrupt, it is killed with its descendants.
     *
     * @return its exit status and the last 64 KiB of its output
     * @throws InterruptedIOException if this thread is interrupted; the thread's flag stays set
     * @throws IOException if the program cannot be started
     */
    public CommandResult run(Duration limit) throws IOException {
        Process process = builder.start();
        try {
            started.accept(process.toHandle());
            feed(process, input);
            return collect(process, limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(builder.command().get(0) + " was interrupted");
        } finally {
            if (process.isAlive()) {
                Stream.concat(Stream.of(process.toHandle()), process.descendants())
                        .toList()
                        .forEach(killed.andThen(ProcessHandle::destroyForcibly));
            }
        }
    }

    /** Returns the output of a program that succeeds; empty if it fails or is not installed. */
    public Optional<String> output(Duration limit) {
        try {
            return Optional.of(run(limit))
                    .filter(CommandResult::succeeded)
                    .map(result -> result.output().strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** As {@link #run}, for a process that the caller starts, and kills after the limit. */
    public static CommandResult await(Process process, String input, Duration limit)
            throws IOException, InterruptedException {
        feed(process, input.isEmpty() ? null : streamOf(input));
        return collect(process, limit);
    }

    private static InputStream streamOf(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes on a thread of its own, as the program may not read, or may wait to be read first. */
    private static void feed(Process process, InputStream input) throws IOException {
        if (input == null) {
            process.getOutputStream().close();
            return;
        }
        Threads.start(
                "understudy-program-input",
                () -> {
                    try (OutputStream stdin = process.getOutputStream()) {
                        input.transferTo(stdin);
                    } catch (IOException closedEarly) {
                        // The exit status tells whether the program needed the rest.
                    }
                });
    }

    private static CommandResult collect(Process process, Duration limit)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        InputStream pipe = process.getInputStream();
        byte[] output = {};
        boolean ended;
        do {
            ended = process.waitFor(pipe.available() > 0 ? 0 : POLL_MILLIS, TimeUnit.MILLISECONDS);
            output = tail(output, pipe.readNBytes(pipe.available()));
        } while (!ended && System.nanoTime() - deadline < 0);
        return new CommandResult(
                ended ? process.exitValue() : -1,
                !ended,
                new String(output, StandardCharsets.UTF_8));
    }

    private static byte[] tail(byte[] earlier, byte[] later) {
        byte[] all = Arrays.copyOf(earlier, earlier.length + later.length);
        System.arraycopy(later, 0, all, earlier.length, later.length);
        return Arrays.copyOfRange(all, Math.max(0, all.length - MAX_OUTPUT), all.length);
    }
}
