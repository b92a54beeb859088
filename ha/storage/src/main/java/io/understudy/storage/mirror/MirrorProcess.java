package io.understudy.storage.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.jna.Native;
import io.understudy.cluster.tls.MemberTls;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.DurationText;
import io.understudy.host.child.Children;
import io.understudy.host.process.JavaRuntime;
import io.understudy.host.process.Launch;
import io.understudy.os.threads.Threads;
import io.understudy.storage.mirror.process.MirrorCommand;
import io.understudy.storage.mirror.process.MirrorMain;
import io.understudy.storage.mirror.process.MirrorStatus;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The node's end of a {@link MirrorMain}, which ends with the node. Thread-safe. */
final class MirrorProcess {

    private static final List<String> OPTIONS =
            List.of(
                    "-Xms12m",
                    "-Xmx48m",
                    "-Xmn4m",
                    "-Xss512k",
                    "-XX:MaxDirectMemorySize=256m",
                    "-XX:ReservedCodeCacheSize=16m",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-XX:-UsePerfData",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-XX:+DisplayVMOutputToStderr",
                    "-Xlog:disable",
                    "--enable-native-access=ALL-UNNAMED");

    private final Process process;
    private final Writer commands;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong reports = new AtomicLong();
    private final Map<String, CompletableFuture<String>> waiting = new ConcurrentHashMap<>();
    private volatile Optional<MirrorStatus> status = Optional.empty();
    private final AtomicReference<Phrase> end = new AtomicReference<>();

    /**
     * @param key the same on both nodes, in hexadecimal
     * @param compareAll whether the next catch-up compares everything
     */
    MirrorProcess(MirrorPlace place, Children children, String key, boolean compareAll)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(JavaRuntime.executable().toString()));
        command.addAll(OPTIONS);
        command.add("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
        command.addAll(
                List.of(
                        "-cp",
                        classPath(),
                        MirrorMain.class.getName(),
                        place.copies().data().toString(),
                        place.node().value()));
        command.addAll(compareAll ? List.of("compare-all") : List.of());
        Path log =
                place.data()
                        .resolve("logs")
                        .resolve(place.instance().value())
                        .resolve("mirror.log");
        process =
                children.pipe(
                        new Launch(
                                "mirror",
                                command,
                                Map.of(),
                                false,
                                Path.of("/"),
                                log,
                                Optional.empty()));
        commands = process.outputWriter(UTF_8);
        Threads.start("understudy-mirror", () -> read(log));
        send(key);
    }

    /** The jars lie elsewhere with each kind of app server. */
    private static String classPath() throws IOException {
        Set<String> jars = new LinkedHashSet<>();
        List<Class<?>> parts =
                new ArrayList<>(
                        List.of(
                                MirrorMain.class,
                                MemberTls.class,
                                NodeName.class,
                                Threads.class,
                                Phrase.class,
                                Native.class));
        NativeCrypto.provider().ifPresent(provider -> parts.add(provider.getClass()));
        try {
            for (Class<?> part : parts) {
                jars.add(
                        Path.of(part.getProtectionDomain().getCodeSource().getLocation().toURI())
                                .toString());
            }
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
        return String.join(File.pathSeparator, jars);
    }

    private void read(Path log) {
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                take(List.of(line.split(MirrorCommand.SEPARATOR, -1)));
            }
        } catch (IOException killed) {
            // It ends in any case.
        } finally {
            kill(Phrase.of("mirror.ended", log));
        }
    }

    private void take(List<String> words) {
        boolean done = words.get(1).equals(MirrorCommand.DONE);
        CompletableFuture<String> reply = waiting.remove(words.get(0));
        if (reply != null && done) {
            reply.complete(words.get(2));
        } else if (reply != null) {
            reply.completeExceptionally(new PhrasedIOException("mirror.failed", words.get(2)));
        } else if (words.get(0).equals(MirrorCommand.STATUS) && done) {
            status = Optional.of(MirrorStatus.parse(words.subList(2, words.size())));
            reports.incrementAndGet();
        } else if (words.get(0).equals(MirrorCommand.STATUS)) {
            kill(Phrase.of("mirror.failed", words.get(2)));
        }
    }

    private void send(String line) {
        try {
            synchronized (commands) {
                commands.write(line + "\n");
                commands.flush();
            }
        } catch (IOException ended) {
            // The reader finds out why.
        }
    }

    /** Returns the reply; {@link #status} is at least as new. */
    String ask(Duration limit, MirrorCommand command, Object... arguments)
            throws IOException, InterruptedException {
        String number = Long.toString(numbers.incrementAndGet());
        CompletableFuture<String> reply = new CompletableFuture<>();
        waiting.put(number, reply);
        try {
            requireRunning();
            send(
                    Stream.concat(Stream.of(number, command), Stream.of(arguments))
                            .map(String::valueOf)
                            .collect(Collectors.joining(MirrorCommand.SEPARATOR)));
            return reply.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new PhrasedIOException(Phrase.cause(e.getCause()), e);
        } catch (TimeoutException e) {
            throw new PhrasedIOException("mirror.silent", DurationText.format(limit));
        } finally {
            waiting.remove(number);
        }
    }

    void requireRunning() throws IOException {
        if (end.get() != null) {
            throw new PhrasedIOException(end.get());
        }
    }

    /** Empty while it starts. */
    Optional<MirrorStatus> status() {
        return status;
    }

    /** Counts the times that it has reported its status. */
    long reports() {
        return reports.get();
    }

    /** Returns why it has ended. */
    Optional<Phrase> end() {
        return Optional.ofNullable(end.get());
    }

    /** Every access to its image fails from now on. Does not block; the first reason counts. */
    void kill(Phrase why) {
        end.compareAndSet(null, why);
        process.toHandle().destroyForcibly();
        waiting.values()
                .forEach(reply -> reply.completeExceptionally(new PhrasedIOException(end.get())));
    }

    void awaitEnd(Duration limit) throws InterruptedException {
        process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS);
    }
}
