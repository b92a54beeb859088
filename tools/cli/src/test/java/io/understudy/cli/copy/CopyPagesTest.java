package io.understudy.cli.copy;

import static io.understudy.cli.copy.Views.BASE;
import static io.understudy.cli.copy.Views.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Terminal;
import io.understudy.cli.remote.FakeNode;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.CommandTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is shown of cold copies. */
@Timeout(60)
class CopyPagesTest {

    @TempDir private Path directory;
    private FakeNode node;

    @BeforeEach
    void open() throws IOException {
        node = new FakeNode();
        node.answers("GET " + BASE, 200, json(Views.copies("alpha", "alpha")));
        node.answers("GET " + BASE + "/sets", 200, json(Views.sets()));
        node.answers("GET " + BASE + "/preflight", 200, json(Views.preflight(false)));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private Terminal user(Locale locale) throws IOException {
        Path token = Files.writeString(directory.resolve("token"), FakeNode.TOKEN + "\n");
        return new Terminal(
                Map.of("UNDERSTUDY_URL", node.url(), "UNDERSTUDY_TOKEN_FILE", token.toString()),
                locale);
    }

    @Test
    void everyPageFitsIntoEightyColumnsInEveryLanguage() throws IOException {
        for (String language : List.of("en", "zh_CN", "zh_TW", "ko", "ja")) {
            for (String command :
                    List.of("backup status nms", "backup list nms", "backup standby check nms")) {
                Terminal user = user(CommandTexts.locale(language));
                user.run(command.split(" "));
                assertFalse(user.out().isEmpty(), user.err());
                for (String line : user.out().lines().toList()) {
                    assertTrue(Columns.width(line) <= 80, language + ": " + line);
                }
            }
        }
    }

    @Test
    void statusSaysWhatAFailoverWouldLoseAndWhatWaitsForAWord() throws IOException {
        Terminal user = user(Locale.ROOT);
        assertEquals(ExitCode.DONE, user.run("backup", "status", "nms"), user.err());
        String flat = user.out().replaceAll("\\s+", " ");
        for (String said :
                List.of(
                        "alpha Automatic backup; active node",
                        "beta Automatic restore",
                        "perf_db 12 h 3 min",
                        "vlan_db 36 h 3 min",
                        "This exceeds the late-after limit.",
                        "beta has local changes",
                        "understudy backup standby restore nms vlan_db --replace-own",
                        "Table port has 11 rows in place of 12.",
                        "EVERYTHING",
                        "live_db nothing",
                        "The latest backup set is older than the late-after limit.",
                        "Dumping on beta 45 % 21.3 MiB/s 1 min 5 s",
                        "vlan_db: No space. -> Make room on beta.")) {
            assertTrue(flat.contains(said), said + " is missing in\n" + user.out());
        }
    }

    @Test
    void statusOfAllAsksOnlyAboutInstancesWithColdDatabases() throws IOException {
        node.answers(
                "GET /api/v1/cluster",
                200,
                "{\"groups\":[{\"instances\":[{\"name\":\"web\",\"copies\":false}]},"
                        + "{\"instances\":[{\"name\":\"nms\",\"copies\":true}]}]}");
        Terminal user = user(Locale.ROOT);
        assertEquals(ExitCode.DONE, user.run("backup", "status"), user.err());
        assertTrue(user.out().contains("Backups of nms"), user.out());
        assertFalse(node.calls().toString().contains("/web/"), node.calls().toString());
        assertEquals(ExitCode.DONE, user.run("backup", "status", "--json"), user.err());
        assertEquals(1, new ObjectMapper().readTree(user.out()).size(), "one instance in a list");
    }

    @Test
    void listShowsTheSetsOfADatabaseWithTheirWholeIds() throws IOException {
        Terminal user = user(Locale.ROOT);
        assertEquals(ExitCode.DONE, user.run("backup", "list", "nms", "perf_db"), user.err());
        assertTrue(user.out().contains("120.6 MiB  beta         " + Views.PERF_SET), user.out());
        assertTrue(user.out().contains("\n    20261116T020011000Z-node-of-a-long-name-55e2"));
        assertTrue(user.out().contains("passed in 12.3 s"), user.out());
        assertFalse(user.out().contains("vlan_db"), user.out());
        assertEquals(ExitCode.DONE, user.run("backup", "list", "nms", "vlan_db", "--json"));
        assertEquals(1, new ObjectMapper().readTree(user.out()).size(), user.out());
    }

    @Test
    void preflightNamesTheMendAndFails() throws IOException {
        Terminal user = user(Locale.ROOT);
        assertEquals(ExitCode.FAILED, user.run("backup", "standby", "check", "nms"), user.err());
        assertTrue(user.out().contains("Make room below the restore path"), user.out());
        assertTrue(user.out().contains("0.4 GiB free, 1.1 GiB needed"), user.out());
    }

    @Test
    void preflightLooksWhereItIsToldToOrNothingIsKnown() throws IOException {
        node.answers("POST " + BASE + "/preflight", 200, json(Views.preflight(true)));
        Terminal user = user(Locale.ROOT);
        assertEquals(
                ExitCode.DONE, user.run("backup", "standby", "check", "nms", "--now"), user.err());
        assertTrue(user.out().contains("passed."), user.out());
        assertEquals(List.of("POST " + BASE + "/preflight {}"), posts());
    }

    private List<String> posts() {
        return node.calls().stream()
                .filter(call -> call.startsWith("POST"))
                .map(call -> call.replaceAll("\\s+", " ").replace("{ }", "{}"))
                .toList();
    }
}
