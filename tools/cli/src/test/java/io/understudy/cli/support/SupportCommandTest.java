package io.understudy.cli.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import io.understudy.cli.remote.FakeNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupportCommandTest {

    /** Secrets that must not get out, in whatever place and form. */
    private static final List<String> SECRETS =
            List.of(
                    FakeNode.TOKEN,
                    "cluster-secret",
                    "-4711",
                    "Schlüssel von früher",
                    "pw-in-text",
                    "pw-of-list",
                    "hunter2-of-nms",
                    "pw-in-url",
                    "pw-of-option",
                    "pw-in-json",
                    "eyJhbGciOi.bearer",
                    "MIIEvQIBADANBgkqhkiG9w0",
                    "smtp-4712");

    private static final String CONFIGURATION =
            """
            group: campus
            nodes: [alpha, beta]
            instances:
              - name: nms
                services:
                  - name: web
                    kind: process
                    start: ["nms", "--password", "pw-of-option"]
                    environment: {MAIL: smtp-4712}
            """;

    @TempDir private Path directory;
    private FakeNode node;
    private Terminal terminal;
    private Path logs;

    @BeforeEach
    void open() throws IOException {
        node = new FakeNode();
        Path token = Files.writeString(directory.resolve("token"), FakeNode.TOKEN + "\n");
        Files.writeString(directory.resolve("secret"), "cluster-secret-4711\n");
        Files.writeString(
                directory.resolve("old-secret"), "cluster-secret\nSchlüssel von früher\n");
        logs = Files.createDirectory(directory.resolve("logs"));
        terminal =
                new Terminal(
                        Map.of(
                                "UNDERSTUDY_URL", node.url(),
                                "UNDERSTUDY_TOKEN_FILE", token.toString()),
                        Locale.ROOT);
        node.answers(
                "GET /api/v1/cluster",
                200,
                "{\"node\":\"alpha\",\"members\":[{\"name\":\"alpha\",\"role\":\"PRIMARY\"},"
                        + "{\"name\":\"beta\",\"role\":\"SECONDARY\",\"password\":\"pw-in-json\"}],"
                        + "\"groups\":[]}");
        String document = CONFIGURATION.replace("\"", "\\\"").replace("\n", "\\n");
        node.answers("GET /api/v1/configuration", 200, "{\"document\":\"" + document + "\"}");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private Map<String, String> packed() throws IOException {
        Path file = directory.resolve("out.zip");
        assertEquals(
                ExitCode.DONE, terminal.run("cluster", "support", "--output", file.toString()));
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        Map<String, String> texts = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry one = zip.getNextEntry(); one != null; one = zip.getNextEntry()) {
                texts.put(one.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return texts;
    }

    @Test
    void noSecretGetsIntoTheArchiveAndWhatHelpsDoes() throws IOException {
        Files.writeString(
                logs.resolve("nms-web.log"),
                """
                started with secret cluster-secret-4711
                before it was Schlüssel von früher, then cluster-secret
                {"answer": "{\\"password\\":\\"pw-in-text\\"}"}
                ["nms","--db-password","pw-of-list"]
                password=hunter2-of-nms for user nms
                connecting to https://nms:pw-in-url@127.0.0.1/
                Authorization: Bearer eyJhbGciOi.bearer
                -----BEGIN PRIVATE KEY-----
                MIIEvQIBADANBgkqhkiG9w0
                -----END PRIVATE KEY-----
                disk full
                """);
        Map<String, String> texts = packed();
        for (String secret : SECRETS) {
            texts.forEach((name, text) -> assertFalse(text.contains(secret), name + ": " + secret));
        }
        assertTrue(texts.get("alpha/logs/nms-web.log").endsWith("disk full\n"), texts::toString);
        assertTrue(texts.get("alpha/cluster.json").contains("SECONDARY"), texts::toString);
        String configuration = texts.get("alpha/configuration.yaml");
        assertTrue(configuration.contains("MAIL"), configuration);
        assertTrue(terminal.out().contains("beta"), "its logs are on its own host");
    }

    @Test
    void aNodeThatIsKnownTwiceIsInTheArchiveOnce() throws IOException {
        Files.writeString(logs.resolve("nms-web.log"), "disk full\n");
        Path known = directory.resolve("endpoints");
        String same = "%1$s %2$s/token\n%1$s %2$s/token\n%1$s %2$s/./token\n";
        Files.writeString(known, same.formatted(node.url(), directory));
        terminal = new Terminal(Map.of("UNDERSTUDY_ENDPOINTS", known.toString()), Locale.ROOT);
        assertEquals("disk full\n", packed().get("alpha/logs/nms-web.log"));
    }

    @Test
    void theEndOfALongLogIsKeptAndWhatIsOldIsNot() throws IOException {
        String line = "x".repeat(99) + "\n";
        Files.writeString(logs.resolve("long.log"), line.repeat(60_000) + "the end\n");
        Path old = Files.writeString(logs.resolve("old.log"), "of last week\n");
        Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofDays(7))));
        Map<String, String> texts = packed();
        String kept = texts.get("alpha/logs/long.log");
        assertTrue(kept.length() <= SupportArchive.MOST_OF_ONE, () -> "has " + kept.length());
        assertTrue(kept.startsWith("xxx") && kept.endsWith("the end\n"));
        assertFalse(texts.containsKey("alpha/logs/old.log"), texts.keySet()::toString);
    }

    @Test
    void whatCannotBeHadIsNamedAndAFileThatIsThereStays() throws IOException {
        Map<String, String> texts = packed();
        assertTrue(texts.get("missing.txt").contains("alpha events: "), texts.get("missing.txt"));
        Path file = directory.resolve("out.zip");
        byte[] before = Files.readAllBytes(file);
        assertEquals(
                ExitCode.FAILED, terminal.run("cluster", "support", "--output", file.toString()));
        assertTrue(terminal.err().contains("--output"), terminal.err());
        assertEquals(before.length, Files.size(file));
    }
}
