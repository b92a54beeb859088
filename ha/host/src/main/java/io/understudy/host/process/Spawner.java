package io.understudy.host.process;

import io.understudy.os.files.PrivateFiles;
import io.understudy.os.process.ChildPrefix;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTable;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * Starts processes. All of them are forked by one thread that lives as long as this object: the
 * kernel ties the parent-death signal to the forking thread, not to the process. {@link
 * ChildPrefix} has the kernel kill a child when this node's process dies, and runs it under another
 * account.
 */
public final class Spawner implements AutoCloseable {

    private static final Pattern SECRETIVE =
            Pattern.compile("SECRET|TOKEN|PASSWORD|PASSWD|PASSPHRASE|PRIVATE_KEY");
    private static final Set<String> PLAIN = Set.of("PATH", "LANG", "LC_ALL", "TZ");
    private static final String UNPACKED_COMMAND = "/opt/understudy/bin/understudy";
    private static final String PACKAGED_COMMAND = "/usr/bin/understudy";
    private static final int OUTPUT_LIMIT = 64 * 1024;

    private final ExecutorService thread = Threads.blocking("understudy-spawn", 1);
    private final ChildPrefix prefix;

    /** Starts the forking thread; {@link #close()} ends it, and with it all children. */
    public Spawner() {
        this(ChildPrefix.ofHost());
    }

    Spawner(ChildPrefix prefix) {
        this.prefix = prefix;
    }

    /**
     * Starts a process in the foreground, input empty, output appended to the launch's log.
     *
     * @param enclosure in which it lives, with all that it starts
     * @throws IOException if it cannot be started: cause, object, next step
     */
    public Child start(Launch launch, Enclosure enclosure)
            throws IOException, InterruptedException {
        prepareLog(launch.log());
        ProcessBuilder builder = builder(launch);
        enclosure.around(builder);
        builder.redirectInput(Path.of("/dev/null").toFile());
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(launch.log().toFile()));
        return child(launch.name(), fork(launch.name(), builder), enclosure);
    }

    /**
     * Starts a program that is given lines; the launch's log is not used.
     *
     * @throws IOException if it cannot be started
     */
    public Helper help(Launch launch) throws IOException, InterruptedException {
        return new Helper(fork(launch.name(), builder(launch)));
    }

    /**
     * Starts a program whose input and output are the caller's; its errors go to the launch's log.
     *
     * @throws IOException if it cannot be started
     */
    public Process pipe(Launch launch) throws IOException, InterruptedException {
        prepareLog(launch.log());
        ProcessBuilder builder = builder(launch).redirectErrorStream(false);
        builder.redirectError(ProcessBuilder.Redirect.appendTo(launch.log().toFile()));
        return fork(launch.name(), builder);
    }

    /**
     * Runs a short command for no instance.
     *
     * @see #run(Launch, Enclosure, String, Duration)
     */
    public CommandResult run(Launch launch, String input, Duration limit)
            throws IOException, InterruptedException {
        return run(launch, Enclosure.none(), input, limit);
    }

    /**
     * Runs a short command to its end; when {@code limit} passes it is killed with all it started.
     * Its output needs no disk, so a full or hanging one fails no health check. The launch's log is
     * not used.
     *
     * @param enclosure in which it lives
     * @param input what it reads from its standard input
     * @throws IOException if it cannot be started
     */
    public CommandResult run(Launch launch, Enclosure enclosure, String input, Duration limit)
            throws IOException, InterruptedException {
        return run(launch.name(), builder(launch), enclosure, input, limit);
    }

    /**
     * Runs a short command that may leave processes in the background. Its output goes to a file,
     * because they would die when they write to a closed pipe.
     */
    public CommandResult runAndKeep(Launch launch, Enclosure enclosure, Duration limit)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile("understudy-", ".out", PrivateFiles.NEW_FILE);
        try {
            ProcessBuilder builder = builder(launch).redirectOutput(output.toFile());
            CommandResult result = run(launch.name(), builder, enclosure, "", limit);
            return new CommandResult(result.status(), result.timedOut(), head(output));
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private CommandResult run(
            String name, ProcessBuilder builder, Enclosure enclosure, String input, Duration limit)
            throws IOException, InterruptedException {
        enclosure.around(builder);
        Process process = fork(name, builder);
        Child child = child(name, process, Enclosure.none());
        boolean ended = false;
        try {
            CommandResult result = Command.await(process, input, limit);
            ended = !result.timedOut();
            return result;
        } finally {
            // Also after an interrupt: nobody else would end it.
            if (!ended) {
                child.kill();
            }
        }
    }

    /** Ends the forking thread; children with a parent-death signal end with it. */
    @Override
    public void close() {
        thread.shutdownNow();
    }

    private Process fork(String name, ProcessBuilder builder)
            throws IOException, InterruptedException {
        CompletableFuture<Process> start = new CompletableFuture<>();
        try {
            thread.execute(
                    () -> {
                        try {
                            start.complete(builder.start());
                        } catch (IOException | RuntimeException e) {
                            start.completeExceptionally(e);
                        }
                    });
            return start.get(15, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new PhrasedIOException(
                    Phrase.of("host.cannot-start", name, e.getCause().getMessage()), e.getCause());
        } catch (RejectedExecutionException e) {
            throw new PhrasedIOException(Phrase.of("host.start-while-stopping", name), e);
        } catch (InterruptedException e) {
            // Nobody would know of a process that starts after its caller has gone.
            start.thenAccept(Process::destroyForcibly);
            throw e;
        } catch (TimeoutException e) {
            start.thenAccept(Process::destroyForcibly);
            throw new PhrasedIOException(Phrase.of("host.start-late", name), e);
        }
    }

    private static Child child(String name, Process process, Enclosure enclosure) {
        ProcessId identity =
                ProcessTable.entry(process.pid())
                        .map(ProcessTable.Entry::id)
                        .orElseGet(() -> new ProcessId(process.pid(), -1));
        return new Child(name, process, identity, enclosure);
    }

    private ProcessBuilder builder(Launch launch) throws IOException {
        requireProgram(launch);
        List<String> command = new ArrayList<>(prefix.words(launch.name(), launch.account()));
        command.add(program(launch));
        command.addAll(launch.command().subList(1, launch.command().size()));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.directory(launch.directory().toFile());
        builder.redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        environment
                .keySet()
                .removeIf(
                        key ->
                                launch.inherit()
                                        ? SECRETIVE.matcher(key.toUpperCase(Locale.ROOT)).find()
                                        : !PLAIN.contains(key));
        environment.putAll(launch.environment());
        return builder;
    }

    /**
     * Looks for the program; setpriv would only say so in the log, after the start seemed to have
     * succeeded.
     *
     * @throws IOException if it is not on this host: its name, and what to do
     */
    public static void requireProgram(Launch launch) throws IOException {
        String program = program(launch);
        if (program.contains("/")) {
            if (Files.isExecutable(launch.directory().resolve(program))) {
                return;
            }
        } else {
            String path = launch.environment().getOrDefault("PATH", System.getenv("PATH"));
            for (String directory : (path == null ? "/usr/bin:/bin" : path).split(":")) {
                if (Files.isExecutable(Path.of(directory.isEmpty() ? "." : directory, program))) {
                    return;
                }
            }
        }
        throw new PhrasedIOException("no-program", launch.name(), program);
    }

    /**
     * Group files that were written for an unpacked archive also work on hosts with the package.
     */
    private static String program(Launch launch) {
        String program = launch.command().get(0);
        return program.equals(UNPACKED_COMMAND)
                        && !Files.exists(Path.of(program))
                        && Files.exists(Path.of(PACKAGED_COMMAND))
                ? PACKAGED_COMMAND
                : program;
    }

    private static void prepareLog(Path log) throws IOException {
        Files.createDirectories(log.toAbsolutePath().getParent());
        LogFile.rotate(log);
        if (!Files.exists(log)) {
            Files.createFile(
                    log,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-r-----")));
        }
    }

    private static String head(Path output) throws IOException {
        try (var in = Files.newInputStream(output)) {
            return new String(in.readNBytes(OUTPUT_LIMIT), StandardCharsets.UTF_8);
        }
    }
}
