package io.understudy.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a newcomer starts first, as a whole: it shows what it says, ends well, leaves nothing. */
@Tag("system")
@Order(14)
@Tag("full")
class DemoIT {

    private static final Duration LIMIT = Duration.ofSeconds(120);

    private DemoProcess demo;

    @BeforeEach
    void open() {
        Assumptions.assumeTrue(Host.obstacle().isEmpty(), Host.obstacle());
    }

    @AfterEach
    void kill() throws IOException {
        if (demo != null) {
            demo.close();
        }
    }

    @Test
    void aCopyMovesToTheOtherNodeWhichServesItOnceTheFirstIsKilled() throws Exception {
        long began = System.nanoTime();
        start("demo", "--cold", "--headless");
        assertEquals("3", demo.await("serves with (\\d+) tickets"));
        assertEquals("2", demo.await("copied to beta: (\\d+) databases"));
        assertEquals("5", demo.await("two more are written: (\\d+) tickets"));
        assertEquals(
                "3", demo.await("alpha is killed: beta serves after .* with the (\\d+) tickets"));
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        System.out.println("demo --cold told all after " + seconds + " s");
        demo.stopAndCheck();
    }

    /** The demo with logins has the same pair, says the same, and ends the same way. */
    @Test
    @Tag("slow")
    void thePairIsReadyAndEndsInGoodOrder() throws Exception {
        start("demo", "--headless");
        demo.await("(READY) ");
        demo.stopAndCheck();
    }

    @Test
    void noLoginIsRefusedAndNoReportLostWhenTheActiveNodeIsKilled() throws Exception {
        start("demo", "--aaa", "--licences", "--headless");
        demo.await("(READY) ");
        demo.await("(LICENCES) https://");
        String radius = demo.await("RADIUS (\\S+ \\d+ \\d+ \\S+)\n");
        String[] user = demo.await("USER (\\S+ \\S+)\n").split(" ");
        String password = Files.readString(Path.of(user[1])).strip();
        assertEquals("Access-Accept", login(radius, user[0], password));
        assertEquals("Access-Reject", login(radius, user[0], "wrong"));
        long active = Long.parseLong(demo.await("kill -9 (\\d+)"));
        Host.signal("KILL", active);
        String after =
                Await.value(
                        "a login at the address that moves",
                        LIMIT,
                        demo::output,
                        () ->
                                Optional.of(login(radius, user[0], password))
                                        .filter(answer -> !answer.isEmpty()));
        assertEquals("Access-Accept", after, "the first answer of the other node");
        int before = demo.output().length();
        demo.await("(?s)^.{" + before + "}.*(Switch: \\d+ logins), 0 refused");
        String[] reports =
                demo.await(
                                "(?s)^.{"
                                        + before
                                        + "}.*Products: (\\d+ reports acknowledged, \\d+) counted")
                        .split("\\D+");
        assertEquals(reports[0], reports[1], demo::output);
        assertTrue(
                !Pattern.compile(", [1-9]\\d* refused").matcher(demo.output()).find(),
                demo::output);
        demo.stopAndCheck();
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
        BuiltDistribution distribution = BuiltDistribution.find();
        distribution.markBuilt();
        List<String> command = new ArrayList<>(List.of(distribution.launcher().toString()));
        command.addAll(List.of(arguments));
        demo = new DemoProcess(command);
    }
}
