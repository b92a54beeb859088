package io.understudy.cli.procedure;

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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpgradeCommandTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0-SNAPSHOT", "1.0.0+7a257fb2"})
    void aNodeBeforeThePreviousReleaseMustBeStopped(String version) throws IOException {
        try (FakeNode node = new FakeNode()) {
            Path token = Files.writeString(directory.resolve("token"), FakeNode.TOKEN + "\n");
            Terminal terminal =
                    new Terminal(
                            Map.of(
                                    "UNDERSTUDY_ENDPOINTS", directory.resolve("none").toString(),
                                    "UNDERSTUDY_URL", node.url(),
                                    "UNDERSTUDY_TOKEN_FILE", token.toString()),
                            Locale.ROOT);
            node.answers(
                    "GET /api/v1/cluster",
                    200,
                    "{\"node\": \"alpha\", \"version\": \"" + version + "\"}");

            assertEquals(ExitCode.FAILED, terminal.run("cluster", "upgrade", "--yes"));

            String error = terminal.err().replaceAll("\\s+", " ");
            assertTrue(error.contains("alpha runs " + version), error);
            assertTrue(error.contains("Stop both nodes"), error);
            assertEquals(List.of("GET /api/v1/cluster"), node.calls());
        }
    }
}
