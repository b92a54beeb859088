package io.understudy.systemtests.chat;

import io.understudy.presence.bench.ChatSite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * The chat program profanity on a terminal of its own: the test types, and reads the program's log
 * of the chat.
 */
public final class Profanity implements AutoCloseable {

    /**
     * Longer than a failover on a busy host. After an attempt that is refused it does not resume,
     * and gets again what was on its way.
     */
    private static final int RECONNECT_SECONDS = 8;

    private final Path directory;
    private final Process terminal;

    /**
     * Starts it with an account that connects at once; the test is skipped on a host without it.
     */
    public Profanity(Path directory, String name, String host, int port) throws IOException {
        Assumptions.assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/profanity")), "this host has no profanity");
        this.directory = directory;
        Path own = Files.createDirectories(directory.resolve("profanity"));
        Files.writeString(
                own.resolve("accounts"),
                "[test]\nenabled=true\njid=%s@%s\npassword=%s\nserver=%s\nport=%d\ntls.policy=trust\nresource=terminal\n"
                        .formatted(name, ChatSite.DOMAIN, ChatSite.PASSWORD, host, port));
        Files.writeString(
                own.resolve("profrc"),
                "[connection]\nreconnect=" + RECONNECT_SECONDS + "\n[logging]\nchlog=true\n");
        ProcessBuilder builder =
                new ProcessBuilder(
                                "script",
                                "-qfc",
                                "stty rows 40 cols 120; exec profanity -l INFO -a test",
                                "/dev/null")
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("screen").toFile());
        builder.environment()
                .putAll(
                        Map.of(
                                "TERM",
                                "xterm",
                                "LANG",
                                "C.UTF-8",
                                "HOME",
                                directory.toString(),
                                "XDG_CONFIG_HOME",
                                directory.toString(),
                                "XDG_DATA_HOME",
                                directory.toString()));
        terminal = builder.start();
    }

    /** Types a line. */
    public void type(String line) throws IOException {
        terminal.getOutputStream().write((line + "\r").getBytes(StandardCharsets.UTF_8));
        terminal.getOutputStream().flush();
    }

    /** Returns the texts that have come from a user. */
    public List<String> from(String name) throws IOException {
        Path logs = directory.resolve("profanity/chatlogs");
        List<String> texts = new ArrayList<>();
        try (Stream<Path> all = Files.exists(logs) ? Files.walk(logs) : Stream.empty()) {
            for (Path log : all.filter(Files::isRegularFile).sorted().toList()) {
                Pattern.compile("(?m) - " + name + "@\\S*: (.*)$")
                        .matcher(Files.readString(log))
                        .results()
                        .forEach(found -> texts.add(found.group(1)));
            }
        }
        return texts;
    }

    @Override
    public void close() {
        terminal.descendants().forEach(ProcessHandle::destroyForcibly);
        terminal.destroyForcibly().onExit().join();
    }
}
