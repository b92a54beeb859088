package io.understudy.storage.snapshot;

import io.understudy.os.io.ResourceStack;
import io.understudy.os.process.ProgramSearch;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * A client program at work, as a child of this process; when this process is killed it ends by
 * itself, as its pipe breaks. For one thread; {@link #close} may be called by any.
 */
public final class ClientProgram implements AutoCloseable {

    private static final int COMPLAINT_LIMIT = 64 * 1024;
    private static final long DEATH_SECONDS = 10;

    /**
     * Programs of the C library write to a pipe, and read from it, 4 KiB at a time. With so much at
     * once pg_dump and pg_restore take half of the processor time (docs/reference/benchmarks.md).
     */
    private static final String AT_ONCE = "262144";

    private static final Optional<Path> STDBUF =
            ProgramSearch.ofPath().all("stdbuf").stream().findFirst();

    private static final AtomicInteger SCRIPTS = new AtomicInteger();

    private final String name;
    private final Process process;
    private final Path complaints;

    private ClientProgram(String name, Process process, Path complaints) {
        this.name = name;
        this.process = process;
        this.complaints = complaints;
    }

    /**
     * Starts a program whose output is wanted; it has no input.
     *
     * @param arguments no secrets
     * @param environment all that it gets beside PATH; no secrets
     */
    public static ClientProgram reading(
            Path program, List<String> arguments, Map<String, String> environment, Scratch scratch)
            throws EngineException {
        ProcessBuilder builder = builder("-o", program, arguments, environment, scratch);
        return start(builder.redirectInput(Path.of("/dev/null").toFile()), program, scratch);
    }

    /** Starts a program that is fed; its output is not wanted. Otherwise like {@link #reading}. */
    public static ClientProgram writing(
            Path program, List<String> arguments, Map<String, String> environment, Scratch scratch)
            throws EngineException {
        ProcessBuilder builder = builder("-i", program, arguments, environment, scratch);
        return start(builder.redirectOutput(Redirect.DISCARD), program, scratch);
    }

    /** Starts a program that is fed and writes to a file. Otherwise like {@link #reading}. */
    public static ClientProgram filtering(
            Path program,
            List<String> arguments,
            Map<String, String> environment,
            Path output,
            Scratch scratch)
            throws EngineException {
        ProcessBuilder builder = builder("-i", program, arguments, environment, scratch);
        return start(builder.redirectOutput(output.toFile()), program, scratch);
    }

    public InputStream output() {
        return process.getInputStream();
    }

    public OutputStream input() {
        return process.getOutputStream();
    }

    /**
     * Ends its input and waits for its end.
     *
     * @return what it complained of; empty if it did all it had to
     * @throws EngineException if it does not end within {@code limit}, or this thread is
     *     interrupted; it is killed then
     */
    public Optional<String> finish(Duration limit) throws EngineException {
        ResourceStack.closeQuietly(input());
        try {
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                close();
                throw new EngineException(
                        Phrase.of("heard.copy-program-late", name, limit.toHours()),
                        Phrase.of("heard.do-locks"));
            }
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new EngineException(
                    Phrase.of("heard.copy-program-halted", name), Phrase.of("heard.do-again"), e);
        }
        if (process.exitValue() == 0) {
            return Optional.empty();
        }
        String said = said();
        return Optional.of(said.isBlank() ? "exit status " + process.exitValue() : said);
    }

    /** Kills it if it still runs. */
    @Override
    public void close() {
        process.destroyForcibly();
        boolean interrupted = Thread.interrupted();
        try {
            process.waitFor(DEATH_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private String said() throws EngineException {
        try (InputStream in = Files.newInputStream(complaints)) {
            return new String(in.readNBytes(COMPLAINT_LIMIT), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-program-mute", name, e),
                    Phrase.of("heard.do-data-directory"),
                    e);
        }
    }

    /**
     * Returns a command that a process can be started with. Without a locale Java hands on ASCII
     * only; names with other letters stand in a script then.
     *
     * @param charset in which Java hands it on
     */
    static List<String> sayable(List<String> command, Charset charset, Scratch scratch)
            throws EngineException {
        if (charset.newEncoder().canEncode(String.join("", command))) {
            return command;
        }
        String quoted =
                command.stream()
                        .map(part -> "'" + part.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining(" "));
        Path script = scratch.secret("command-" + SCRIPTS.incrementAndGet(), "exec " + quoted);
        return List.of("/bin/sh", script.toString());
    }

    private static ProcessBuilder builder(
            String stream,
            Path program,
            List<String> arguments,
            Map<String, String> environment,
            Scratch scratch)
            throws EngineException {
        List<String> command = new ArrayList<>();
        STDBUF.ifPresent(tool -> command.addAll(List.of(tool.toString(), stream, AT_ONCE)));
        command.add(program.toString());
        command.addAll(arguments);
        ProcessBuilder builder =
                new ProcessBuilder(sayable(command, Charset.defaultCharset(), scratch));
        // Nothing of the node's own: a PGSERVICE or MYSQL_HOST there would lead elsewhere.
        builder.environment().keySet().removeIf(key -> !key.equals("PATH"));
        builder.environment().put("LC_ALL", "C");
        builder.environment().putAll(environment);
        return builder;
    }

    private static ClientProgram start(ProcessBuilder builder, Path program, Scratch scratch)
            throws EngineException {
        String name = program.getFileName().toString();
        Path complaints = scratch.file(name + ".err");
        try {
            Process process = builder.redirectError(complaints.toFile()).start();
            return new ClientProgram(name, process, complaints);
        } catch (IOException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-program-start", program, e),
                    Phrase.of("heard.do-client-programs"),
                    e);
        }
    }
}
