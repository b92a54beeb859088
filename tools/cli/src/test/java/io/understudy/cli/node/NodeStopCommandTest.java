package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import io.understudy.cli.remote.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeStopCommandTest {

    private static final String STOP = "POST /api/v1/members/alpha/stop";

    private FakeNode node;
    private Terminal terminal;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        node = new FakeNode().answers(STOP, 202, "{}");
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

    /** Adds what beta sees next. */
    private void sees(String alpha, boolean switchover, String fields) {
        node.answers(
                "GET /api/v1/cluster",
                200,
                """
                {"node": "beta", "time": "T", "members": [{"name": "alpha", "contact": "%s"}],
                 "groups": [{"instances": [{"name": "nms", %s,
                   "actions": [{"kind": "SWITCHOVER", "offered": %s}]}]}]}
                """
                        .formatted(alpha, fields, switchover));
    }

    private List<String> stops() {
        return node.calls().stream().filter(call -> call.startsWith(STOP)).toList();
    }

    @Test
    void theActiveNodeIsNotStoppedWithoutAChoice() {
        sees("HEARD", true, "\"active\": \"alpha\"");
        assertEquals(ExitCode.USAGE, terminal.run("node", "stop", "alpha"));
        assertTrue(terminal.err().contains("node stop alpha --hand-over"), terminal.err());
        assertEquals(List.of(), stops());
    }

    @Test
    void aHandOverIsDoneWhenTheOtherNodeServes() {
        sees("HEARD", true, "\"active\": \"alpha\"");
        sees("GONE", false, "\"active\": null");
        sees("GONE", false, "\"active\": \"beta\"");
        assertEquals(
                ExitCode.DONE,
                terminal.run("node", "stop", "alpha", "--hand-over"),
                terminal.err());
        assertTrue(stops().get(0).contains("true"), stops()::toString);
        assertEquals(4, node.calls().size(), node.calls()::toString);
        assertTrue(terminal.out().contains("now serves nms"), terminal.out());
    }

    @Test
    void anImpossibleHandOverIsRefusedBeforeAnythingStops() {
        sees("HEARD", false, "\"active\": \"alpha\"");
        assertEquals(ExitCode.FAILED, terminal.run("node", "stop", "alpha", "--hand-over"));
        assertEquals(List.of(), stops());
        assertEquals(
                ExitCode.IN_PROGRESS,
                terminal.run("node", "stop", "alpha", "--no-hand-over", "--wait", "0s"));
        assertTrue(stops().get(0).contains("false"), stops()::toString);
    }

    @Test
    void aHandOverThatEndsParkedFails() {
        sees("HEARD", true, "\"active\": \"alpha\"");
        sees("GONE", false, "\"parked\": true");
        assertEquals(ExitCode.FAILED, terminal.run("node", "stop", "alpha", "--hand-over"));
        assertTrue(terminal.err().contains("understudy failover nms"), terminal.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"cold\": true", "\"protection\": \"SYNCHRONOUS\""})
    void aStopThatTheNodeCancelsFails(String data) {
        sees("HEARD", true, "\"active\": \"alpha\", " + data);
        node.answers(
                "GET /api/v1/events?node=alpha&code=NODE_STOP_CANCELLED&since=T",
                200,
                "{\"events\": [{\"code\": \"NODE_STOP_CANCELLED\"}]}");
        assertEquals(ExitCode.FAILED, terminal.run("node", "stop", "alpha", "--hand-over"));
        assertTrue(terminal.err().contains("cancelled"), terminal.err());
    }

    @Test
    void anEmptyServerErrorMeansThatTheNodeIsStarting() {
        sees("HEARD", true, "\"active\": \"alpha\"");
        node.answers("POST /api/v1/members/beta/stop", 500, "");
        assertEquals(ExitCode.UNREACHABLE, terminal.run("node", "stop"));
        assertTrue(terminal.err().contains("is starting"), terminal.err());
    }
}
