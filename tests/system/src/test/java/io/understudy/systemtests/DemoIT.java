package io.understudy.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What a newcomer starts first, as a whole: it shows what it says, ends well, leaves nothing. */
@Tag("system")
@ResourceLock("the ports of the demo")
@Order(15)
@Tag("slow")
@Tag("release")
class DemoIT {

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final String PASSWORD = "six words that ann alone knows";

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
        assertEquals("3", demo.await("is active with (\\d+) tickets"));
        assertEquals("2", demo.await("backup restored on beta: (\\d+) databases"));
        assertEquals("5", demo.await("two more were written: (\\d+) tickets"));
        assertEquals(
                "3",
                demo.await("alpha was killed: beta is active after .* with the (\\d+) tickets"));
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        System.out.println("demo --cold told all after " + seconds + " s");
        demo.stopAndCheck();
    }

    @Test
    void noLoginIsRefusedAndNoReportLostWhenTheActiveNodeIsKilled() throws Exception {
        start("demo", "--aaa", "--licences", "--headless");
        demo.await("(?s)Starting the application servers \\(\\d+ s\\).*\n(READY) ");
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
        demo.await("(?s)^.{" + before + "}.*(Switch: \\d+ logins), 0 rejected");
        String[] reports =
                demo.await(
                                "(?s)^.{"
                                        + before
                                        + "}.*Products: (\\d+ reports acknowledged, \\d+) counted")
                        .split("\\D+");
        assertEquals(reports[0], reports[1], demo::output);
        assertTrue(
                !Pattern.compile(", [1-9]\\d* rejected").matcher(demo.output()).find(),
                demo::output);
        demo.stopAndCheck();
    }

    @Test
    void twoUsersChatThroughAKillOfTheActiveNode() throws Exception {
        start("demo", "--presence", "--headless");
        demo.await("(READY) ");
        assertTrue(
                Files.readString(Path.of(demo.await("XMPP \\S+ \\d+ chat.example.org (\\S+)\n")))
                        .contains("CERTIFICATE"));
        assertTrue(Files.exists(Path.of(demo.await("CHATUSER bob (\\S+)\n"))));
        demo.await("Chat: ([1-9]\\d*) messages acknowledged");

        Host.signal("KILL", Long.parseLong(demo.await("kill -9 (\\d+)")));

        demo.await("(?s)(online again).*Chat: .*Chat: ");
        String complete =
                "(?s)(online again).*Chat: .*Chat: (\\d+) messages acknowledged, \\2 received,";
        Await.withoutRetry(() -> demo.await(complete));
        assertFalse(
                Pattern.compile(", [1-9]\\d* duplicates").matcher(demo.output()).find(),
                demo::output);
        demo.stopAndCheck();
    }

    @Test
    void twoServersSurviveKillsOfEitherNodeAndWithoutTheShareNeedAnOperator() throws Exception {
        start("demo", "--two-servers", "--headless");
        String tickets = demo.await("curl -d hello (\\S+)");
        output(command(Layout.ALPHA, "access", "users", "add", "ann", "operator"), PASSWORD + "\n");
        for (String active : Layout.NODES) {
            String standby = Layout.NODES.get(1 - Layout.NODES.indexOf(active));
            curl("-d", "row", tickets);
            demo.killLauncherAndServer(active);
            awaitOutput("demo is active on " + standby, standby, "status");
            awaitOutput(active + " can take over", standby, "status");
        }

        Path share = demo.data(Layout.ALPHA).resolveSibling("share");
        Files.move(share, share.resolveSibling("unmounted"));
        // The demo does not restart a node that has this marker.
        Files.createFile(demo.data(Layout.ALPHA).resolve("run/stopped"));
        demo.killLauncherAndServer(Layout.ALPHA);
        awaitOutput("--peer-is-off", Layout.BETA, "status");
        String session =
                curl(
                        "-H",
                        "Content-Type: application/json",
                        "-d",
                        "{\"name\": \"ann\", \"password\": \"" + PASSWORD + "\"}",
                        "--cacert",
                        demo.data(Layout.BETA) + "/access/authority.pem",
                        "https://127.77.0.2:22085/api/v1/session");
        assertTrue(session.startsWith("{"), session);
        String ordered =
                output(command(Layout.BETA, "failover", "demo", "--peer-is-off", "--json"), "");
        assertTrue(ordered.contains("may be missing") && ordered.contains("\"DONE\""), ordered);
        String count = curl(tickets);
        assertTrue(count.matches("(?s)\\D*2\\b.*"), count);
        awaitOutput("declared alpha off", Layout.BETA, "events");
        awaitOutput("--peer-is-off", Layout.BETA, "access", "audit", "--json");
        demo.stopAndCheck();
    }

    private List<String> command(String node, String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.add(0, BuiltDistribution.find().launcher().toString());
        command.addAll(
                List.of("--url", demo.url(node), "--token-file", demo.data(node) + "/token"));
        return command;
    }

    private void awaitOutput(String expected, String node, String... words) {
        List<String> command = command(node, words);
        System.out.println(
                Await.value(
                        expected,
                        LIMIT,
                        () -> output(command, ""),
                        () -> {
                            // Each look starts a JVM.
                            Await.pass(Duration.ofSeconds(1));
                            return Optional.of(output(command, ""))
                                    .filter(text -> text.contains(expected));
                        }));
    }

    private static String curl(String... arguments) {
        return output(
                Stream.concat(
                                Stream.of("curl", "-sSf", "--noproxy", "*", "-m", "30"),
                                Stream.of(arguments))
                        .toList(),
                "");
    }

    private static String output(List<String> command, String input) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().write(input.getBytes(UTF_8));
            process.getOutputStream().close();
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
