package io.understudy.cli.split;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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

class SplitCommandsTest {

    @TempDir Path directory;
    private FakeNode node;
    private Terminal terminal;

    @BeforeEach
    void open(@TempDir Path home) throws IOException {
        node = new FakeNode();
        Path token = Files.writeString(home.resolve("token"), FakeNode.TOKEN);
        terminal =
                new Terminal(
                        Map.of(
                                "UNDERSTUDY_ENDPOINTS",
                                home.resolve("endpoints").toString(),
                                "UNDERSTUDY_URL",
                                node.url(),
                                "UNDERSTUDY_TOKEN_FILE",
                                token.toString()),
                        Locale.ROOT);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void anInterruptedExportLeavesNoFile() {
        node.answers("GET /api/v1/splits/7/export", 200, "PK");
        assertEquals(
                ExitCode.FAILED,
                terminal.run("instance", "split", "export", "7", "-o", directory + "/rows.zip"));
        assertTrue(terminal.err().contains("was interrupted"), terminal.err());
        assertEquals(List.of(), List.of(directory.toFile().list()));
    }

    @Test
    void aDropNeedsConsent() {
        assertEquals(ExitCode.USAGE, terminal.run("instance", "split", "drop", "7"));
        assertEquals(List.of(), node.calls());
    }

    @Test
    void showEscapesRowsAndFailsIfADatabaseIsUnreadable() {
        node.answers(
                "GET /api/v1/splits/7",
                200,
                """
                {"databases": [
                  {"instance": "nms", "database": "a", "outcome": "COMPARED",
                   "tables": [{"name": "t", "onlyLoser": 3, "sample": ["李\\b"]}]},
                  {"instance": "nms", "database": "b", "outcome": "FAILED",
                   "problem": "damaged", "tables": []}]}
                """);
        assertEquals(ExitCode.FAILED, terminal.run("instance", "split", "show", "7"));
        assertTrue(terminal.out().contains("t: 3 only on the losing node"), terminal.out());
        assertTrue(terminal.out().contains("nms/b cannot be read: damaged"), terminal.out());
        assertFalse(terminal.out().contains("\b"));
    }

    @Test
    void listNamesCopiesWithoutASizeAndSilentNodes() {
        node.answers(
                "GET /api/v1/splits",
                200,
                """
                {"unanswered": ["beta"], "splits": [
                  {"id": "7", "partedAt": "a", "settledAt": "b", "winner": "beta", "loser": "alpha",
                   "copies": [{"instance": "nms", "database": "config", "state": "COLD"}]}]}
                """);
        assertEquals(ExitCode.DONE, terminal.run("instance", "split", "list"), terminal.err());
        assertTrue(terminal.out().contains("nms/config: cold standby"), terminal.out());
        assertTrue(terminal.out().contains("beta does not respond"), terminal.out());
    }
}
