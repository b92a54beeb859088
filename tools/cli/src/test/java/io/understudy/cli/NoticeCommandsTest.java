package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.remote.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Notices from the command line. */
class NoticeCommandsTest {

    @TempDir Path directory;
    private FakeNode node;
    private Terminal terminal;

    @BeforeEach
    void open() throws IOException {
        node = new FakeNode();
        Path token = directory.resolve("token");
        Files.writeString(token, FakeNode.TOKEN);
        terminal =
                new Terminal(
                        Map.of(
                                "UNDERSTUDY_URL", node.url(),
                                "UNDERSTUDY_TOKEN_FILE", token.toString()),
                        Locale.ENGLISH);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void eachDestinationIsShownWithHowItIsReached() {
        node.answers(
                "GET /api/v1/notices",
                200,
                "{\"version\":\"1\",\"destinations\":["
                        + "{\"name\":\"noc\",\"failures\":3,\"problem\":\"no\",\"lost\":0},"
                        + "{\"name\":\"duty\",\"reached\":\"03:12\",\"failures\":0,\"lost\":0}]}");
        assertEquals(0, terminal.run("alerts", "show"), terminal.err());
        assertTrue(terminal.out().contains("noc: delivery failed 3 times in a row: no"));
        assertTrue(terminal.out().contains("duty: last delivery 03:12"));
    }

    @Test
    void aTestFailsWhereOneNodeDoesNotGetThrough() {
        node.answers(
                "POST /api/v1/notices/destinations/noc/test",
                200,
                "[{\"node\":\"alpha\",\"arrived\":true,\"millis\":12},"
                        + "{\"node\":\"beta\",\"arrived\":false,\"millis\":0,\"problem\":\"no\"}]");
        assertEquals(ExitCode.FAILED, terminal.run("alerts", "test", "noc"), terminal.err());
        assertTrue(terminal.out().contains("Delivery from beta failed: no"), terminal.out());
    }

    @Test
    void aYamlFileIsSentAsTheSettingsAndABrokenOneIsNotSent() throws IOException {
        node.answers("PUT /api/v1/notices", 200, "{\"version\":\"2\"}");
        Path file = Files.writeString(directory.resolve("alerts.yaml"), "destinations: [");
        assertEquals(ExitCode.FAILED, terminal.run("alerts", "apply", "-f", file.toString()));
        assertTrue(node.calls().isEmpty(), node.calls()::toString);
        Files.writeString(file, "destinations:\n  - format: feishu\n");
        assertEquals(0, terminal.run("alerts", "apply", "-f", file.toString()), terminal.err());
        assertTrue(
                node.calls()
                        .get(0)
                        .replaceAll("\\s", "")
                        .contains("{\"settings\":{\"destinations\":[{\"format\":\"feishu\"}]}}"),
                node.calls()::toString);
    }
}
