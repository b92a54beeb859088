package io.understudy.systemtests.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.presence.bench.ChatSite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.junit.jupiter.api.Assumptions;

/**
 * A client in {@code tests/system/clients}, run by Node.js or Python: it takes lines and gives
 * lines.
 */
public final class ScriptedClient implements AutoCloseable {

    private static final Path SOURCES = Path.of("clients");
    private static final Path LIBRARY = Path.of("..", "..", "config", "presence");
    private static final Path INSTALLED = Path.of("target", "clients");

    /** The client's output so far. */
    public final Deque<String> lines = new ConcurrentLinkedDeque<>();

    private final Process process;

    /**
     * Starts a script; the test is skipped on a host without Node.js 20.
     *
     * @param arguments after host, port and domain
     */
    public ScriptedClient(ChatSite site, String script, String host, int port, String... arguments)
            throws IOException, InterruptedException {
        install();
        List<String> command =
                new ArrayList<>(
                        script.endsWith(".py")
                                ? List.of("/usr/bin/python3", "-u")
                                : List.of("node", "--experimental-websocket", "--no-warnings"));
        command.addAll(List.of(script, host, Integer.toString(port), ChatSite.DOMAIN));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(INSTALLED.toFile()).redirectErrorStream(true);
        builder.environment().put("CHAT_PASSWORD", ChatSite.PASSWORD);
        builder.environment().put("NODE_EXTRA_CA_CERTS", site.authority().toString());
        process = builder.start();
        Thread reader =
                new Thread(
                        () ->
                                process.inputReader(StandardCharsets.UTF_8)
                                        .lines()
                                        .forEach(lines::add),
                        script);
        reader.setDaemon(true);
        reader.setUncaughtExceptionHandler((thread, closed) -> lines.add(closed.toString()));
        reader.start();
    }

    /** Installs the scripts and their libraries, which needs the network the first time. */
    public static synchronized void install() throws IOException, InterruptedException {
        Assumptions.assumeTrue(
                shell(
                                "node -e 'process.exit(parseInt(process.versions.node) < 20 ? 1 : 0)' && npm -v",
                                Path.of("."))
                        .isEmpty(),
                "this host has no Node.js 20 with npm");
        Files.createDirectories(INSTALLED);
        for (String name :
                List.of(
                        "package.json",
                        "package-lock.json",
                        "chatter.mjs",
                        "crowd.mjs",
                        "device.mjs",
                        "device.py",
                        "member.mjs")) {
            copy(SOURCES.resolve(name));
        }
        copy(LIBRARY.resolve("client.mjs"));
        copy(LIBRARY.resolve("failover.mjs"));
        assertEquals(
                Optional.empty(),
                shell(
                        "test -d node_modules/@xmpp/client || npm ci --ignore-scripts --no-audit --no-fund",
                        INSTALLED));
    }

    private static void copy(Path file) throws IOException {
        Files.copy(
                file, INSTALLED.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns what a command has said if it fails. */
    private static Optional<String> shell(String command, Path directory)
            throws IOException, InterruptedException {
        Process shell =
                new ProcessBuilder("timeout", "300", "sh", "-c", command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return shell.waitFor() == 0 ? Optional.empty() : Optional.of(said);
    }

    public void say(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Ends the client's input. */
    public void endInput() throws IOException {
        process.getOutputStream().close();
    }

    /** Returns what follows a word in the lines that begin with it. */
    public List<String> after(String word) {
        return lines.stream()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length() + 1))
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
