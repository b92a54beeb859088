package io.understudy.cli.act;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Main;
import io.understudy.cli.Terminal;
import io.understudy.cli.remote.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service that was started by hand is said to run when it does. */
class ServiceActCommandTest {

    private FakeNode node;
    private Terminal terminal;
    private String active = "alpha";

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        node = new FakeNode();
        Path token = Files.writeString(directory.resolve("token"), FakeNode.TOKEN + "\n");
        terminal =
                new Terminal(
                        Map.of(
                                "UNDERSTUDY_ENDPOINTS", directory.resolve("endpoints").toString(),
                                "UNDERSTUDY_URL", node.url(),
                                "UNDERSTUDY_TOKEN_FILE", token.toString()),
                        Locale.ROOT);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void isSeen(String condition, int pid) {
        String service =
                """
                {"name": "web", "node": "%s", "condition": "%s", "pid": %d, "mode": "AUTOMATIC", "problem": "exit 1"}\
                """;
        String services =
                service.formatted("beta", "RUNNING", 9)
                        + ","
                        + service.formatted("alpha", condition, pid);
        node.answers(
                "GET /api/v1/cluster",
                200,
                """
                {"node": "alpha",
                 "groups": [{"instances": [{"name": "nms", "active": "%s", "services": [%s]}]}]}\
                """
                        .formatted(active, services));
    }

    private int run(String action, String... more) {
        String query = action.equals("stop") ? "?confirm=false" : "";
        node.answers("POST /api/v1/instances/nms/services/web/" + action + query, 202, "{}");
        String[] all = new String[more.length + 4];
        System.arraycopy(new String[] {"service", action, "nms", "web"}, 0, all, 0, 4);
        System.arraycopy(more, 0, all, 4, more.length);
        return terminal.run(all);
    }

    private int pull(String outcome, String... more) {
        String path = "/api/v1/instances/nms/services/web/";
        String view =
                """
                {"nodes": [{"node": "alpha"}, {"node": "beta"}],
                 "pull": {"image": "nms:2", "state": "%s", "id": "0123456789abcdef", "problem": "denied"}}\
                """;
        node.answers("POST " + path + "pull", 202, view.formatted("RUNNING"));
        node.answers("GET " + path + "image", 200, view.formatted(outcome));
        return terminal.run(
                Stream.concat(Stream.of("service", "pull", "nms", "web"), Stream.of(more))
                        .toArray(String[]::new));
    }

    @Test
    void aPullIsDoneWhenBothNodesHaveTheImage() {
        assertEquals(ExitCode.DONE, pull("DONE"), terminal.err());
        assertTrue(terminal.out().contains("nms:2 is 0123456789ab on alpha, beta"), terminal.out());
    }

    @Test
    void aPullThatFailsEndsWithItsReason() {
        assertEquals(ExitCode.FAILED, pull("FAILED"));
        assertTrue(terminal.err().contains("The pull failed: denied"), terminal.err());
    }

    @Test
    void aPullThatTakesLongerThanToldIsInProgress() {
        assertEquals(ExitCode.IN_PROGRESS, pull("RUNNING", "--wait", "100ms"));
    }

    @Test
    void aStartIsDoneWhenTheServiceRuns() {
        isSeen("STOPPED", 0);
        isSeen("STARTING", 5);
        isSeen("RUNNING", 5);
        assertEquals(ExitCode.DONE, run("start"), terminal.err());
        assertTrue(terminal.out().contains("web of nms is running (took"), terminal.out());
        assertEquals(4, node.calls().size(), node.calls()::toString);
    }

    @Test
    void aStartThatFailsEndsWithItsReason() {
        isSeen("FAILED", 0);
        assertEquals(ExitCode.FAILED, run("start"));
        assertTrue(terminal.err().contains("web of nms has failed: exit 1"), terminal.err());
    }

    @Test
    void aStartThatTakesLongerThanToldIsInProgress() {
        isSeen("STARTING", 5);
        assertEquals(ExitCode.IN_PROGRESS, run("start", "--wait", "300ms"));
    }

    @Test
    void aRestartIsDoneWhenAnotherProcessRuns() {
        isSeen("RUNNING", 5);
        isSeen("RUNNING", 5);
        isSeen("RUNNING", 6);
        assertEquals(ExitCode.DONE, run("restart"), terminal.err());
        assertEquals(4, node.calls().size(), node.calls()::toString);
    }

    @Test
    void aRestartOnTheStandbyWatchesTheStandbysProcess() {
        active = "beta";
        isSeen("RUNNING", 5);
        isSeen("RUNNING", 6);
        assertEquals(ExitCode.DONE, run("restart", "--wait", "5s"), terminal.err());
    }

    @Test
    void theNamedNodeIsAskedForAndWatched() {
        isSeen("STOPPED", 0);
        node.answers(
                "POST /api/v1/instances/nms/services/web/start?node=beta",
                202,
                "{\"node\": \"beta\"}");
        assertEquals(ExitCode.DONE, run("start", "--node", "beta", "--wait", "5s"), terminal.err());
        assertTrue(terminal.out().contains("Starting web of nms on beta"), terminal.out());
    }

    private int restartAtTerminal(String options) {
        node.answers("POST /api/v1/instances/nms/services/web/restart", 202, "{}");
        Console plain = terminal.console();
        return Main.run(
                ("service restart nms web --wait 0s" + options).split(" "),
                new Console(plain.out(), plain.err(), plain.messages(), plain.environment(), true));
    }

    @Test
    void atATerminalARestartOnTheActiveNodeNeedsConsent() {
        isSeen("RUNNING", 5);
        assertNotEquals(ExitCode.DONE, restartAtTerminal(""));
        assertTrue(terminal.err().contains("A restart interrupts them"), terminal.err());
        assertEquals(List.of("GET /api/v1/cluster"), node.calls());
        assertEquals(ExitCode.DONE, restartAtTerminal(" --yes"), terminal.err());
    }

    @Test
    void aRestartOnTheStandbyNeedsNoConsent() {
        active = "beta";
        isSeen("RUNNING", 5);
        assertEquals(ExitCode.DONE, restartAtTerminal(""), terminal.err());
    }

    @Test
    void aStopIsDoneWhenNothingOfItRuns() {
        isSeen("RUNNING", 5);
        isSeen("STOPPED", 0);
        assertEquals(ExitCode.DONE, run("stop"), terminal.err());
        assertEquals(3, node.calls().size(), node.calls()::toString);
    }
}
