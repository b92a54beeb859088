package io.understudy.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What a newcomer starts first, as a whole: it shows what it says, ends well, leaves nothing. */
@Tag("system")
@Order(12)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("demo")
class DemoIT {

    private static final Duration LIMIT = Duration.ofSeconds(120);

    @TempDir private Path directory;
    private Path output;
    private Process demo;

    @BeforeEach
    void open() throws IOException {
        Assumptions.assumeTrue(Host.obstacle().isEmpty(), Host.obstacle());
        // The databases run as another user, which must pass through.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        output = Files.createTempFile("understudy-demo-output-", ".txt");
    }

    @AfterEach
    void kill() throws IOException {
        if (demo != null && demo.isAlive()) {
            Host.processesOf(directory).keySet().forEach(pid -> Host.signal("KILL", pid));
            demo.destroyForcibly();
        }
        Files.deleteIfExists(output);
    }

    @Test
    void aCopyMovesToTheOtherNodeWhichServesItOnceTheFirstIsKilled() throws Exception {
        long began = System.nanoTime();
        start("demo", "--cold", "--headless");
        assertEquals("3", said("serves with (\\d+) tickets"));
        assertEquals("2", said("copied to beta: (\\d+) databases"));
        assertEquals("5", said("two more are written: (\\d+) tickets"));
        assertEquals("3", said("alpha is killed: beta serves after .* with the (\\d+) tickets"));
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        System.out.println("demo --cold told all after " + seconds + " s");
        endsWell();
    }

    /** The demo with logins has the same pair, says the same, and ends the same way. */
    @Test
    @Tag("slow")
    void thePairIsReadyAndEndsInGoodOrder() throws Exception {
        start("demo", "--headless");
        said("(READY) ");
        endsWell();
    }

    @Test
    void noLoginIsRefusedAndNoReportLostWhenTheActiveNodeIsKilled() throws Exception {
        start("demo", "--aaa", "--licences", "--headless");
        said("(READY) ");
        said("(LICENCES) https://");
        String radius = said("RADIUS (\\S+ \\d+ \\d+ \\S+)\n");
        String[] user = said("USER (\\S+ \\S+)\n").split(" ");
        String password = Files.readString(Path.of(user[1])).strip();
        assertEquals("Access-Accept", login(radius, user[0], password));
        assertEquals("Access-Reject", login(radius, user[0], "wrong"));
        long active = Long.parseLong(said("kill -9 (\\d+)"));
        Host.signal("KILL", active);
        String after =
                Await.value(
                        "a login at the address that moves",
                        LIMIT,
                        this::words,
                        () ->
                                Optional.of(login(radius, user[0], password))
                                        .filter(answer -> !answer.isEmpty()));
        assertEquals("Access-Accept", after, "the first answer of the other node");
        int before = words().length();
        said("(?s)^.{" + before + "}.*(Switch: \\d+ logins), 0 refused");
        String[] reports =
                said("(?s)^.{" + before + "}.*Products: (\\d+ reports acknowledged, \\d+) counted")
                        .split("\\D+");
        assertEquals(reports[0], reports[1], this::words);
        assertTrue(!Pattern.compile(", [1-9]\\d* refused").matcher(words()).find(), this::words);
        endsWell();
    }

    /** Returns what radclient hears; empty if there was no answer. */
    private static String login(String radius, String user, String password) {
        String[] words = radius.split(" ");
        try {
            Process client =
                    new ProcessBuilder(
                                    "radclient",
                                    "-x",
                                    "-r1",
                                    "-t2",
                                    "-S",
                                    words[3],
                                    words[0] + ":" + words[1],
                                    "auth")
                            .redirectErrorStream(true)
                            .start();
            String request = "User-Name = \"%s\"\nUser-Password = \"%s\"\n";
            client.getOutputStream().write(request.formatted(user, password).getBytes(UTF_8));
            client.getOutputStream().close();
            String said = new String(client.getInputStream().readAllBytes(), UTF_8);
            Matcher answer = Pattern.compile("Received (Access-\\w+)").matcher(said);
            return answer.find() ? answer.group(1) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start(String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(BuiltDistribution.find().command(List.of(arguments)));
        command.add(1, "-Djava.io.tmpdir=" + directory);
        demo = Member.foreground(command).redirectOutput(output.toFile()).start();
    }

    /** Waits until it has printed what {@code pattern} finds; returns its group. */
    private String said(String pattern) {
        Pattern sought = Pattern.compile(pattern);
        return Await.value(
                pattern,
                LIMIT,
                this::words,
                () -> {
                    assertTrue(demo.isAlive(), this::words);
                    Matcher matcher = sought.matcher(words());
                    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
                });
    }

    private String words() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As after Ctrl+C: all members stop, and what was made for them is removed. */
    private void endsWell() throws Exception {
        demo.destroy();
        assertTrue(demo.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), this::words);
        assertEquals(0, demo.exitValue(), this::words);
        assertEquals("{}", Host.processesOf(directory).toString());
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
