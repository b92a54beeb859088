package io.understudy.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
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

class ConfigCommandsTest {

    private static final String ROLLBACK =
            "POST /api/v1/configuration/versions/%s/rollback?dryRun=%s";

    @TempDir private Path directory;
    private FakeNode node;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        node = new FakeNode();
        node.answers(
                "GET /api/v1/configuration/versions",
                200,
                """
                [{"version":"3.3","by":"Li","node":"beta","time":"noon","summary":"Added web"},
                 {"version":"2.2"}, {"version":"1.1","document":"description: 校园"}]
                """);
        Path token = Files.writeString(directory.resolve("token"), FakeNode.TOKEN);
        terminal =
                new Terminal(
                        Map.of(
                                "UNDERSTUDY_URL",
                                node.url(),
                                "UNDERSTUDY_TOKEN_FILE",
                                token.toString()),
                        Locale.ROOT);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String run(String command) {
        assertEquals(ExitCode.DONE, terminal.run(command.split(" ", -1)), terminal::err);
        return terminal.out();
    }

    @Test
    void showPrintsOnlyTheFile() {
        assertEquals("description: 校园", run("config show 1.1"));
    }

    @Test
    void historyMarksTheCurrentVersion() {
        assertEquals(
                "3.3 (current)  noon  Li    beta  Added web",
                run("config history").lines().toList().get(1));
    }

    @Test
    void diffNamesBothVersions() {
        node.answers(
                "GET /api/v1/configuration/diff?from=1.1&to=2.2",
                200,
                "{\"from\":\"1.1\",\"to\":\"2.2\",\"differences\":[\"~ x\"]}");
        assertEquals("Changes from version 1.1 to 2.2:\n  ~ x\n", run("config diff 1.1 2.2"));
    }

    @Test
    void rollbackWithoutAVersionRestoresThePreviousOne() {
        node.answers(ROLLBACK.formatted("2.2", true), 200, "{\"differences\":[\"~ x\"]}")
                .answers(ROLLBACK.formatted("2.2", false), 200, "{\"version\":\"4.4\"}");
        assertTrue(run("config rollback").endsWith("Applied. The current version is 4.4.\n"));
    }

    @Test
    void rollbackWithOnlyNoticesAppliesNothing() {
        node.answers(ROLLBACK.formatted("1.1", true), 200, "{\"differences\":[\"! kept\"]}");
        assertTrue(run("config rollback 1.1").contains("! kept\nNothing to roll back."));
        assertEquals(2, node.calls().size());
    }

    @Test
    void unknownVersionPointsToTheHistory() {
        assertEquals(ExitCode.FAILED, terminal.run("config", "rollback", "9"));
        assertTrue(terminal.err().endsWith("understudy config history\n"), terminal::err);
    }
}
