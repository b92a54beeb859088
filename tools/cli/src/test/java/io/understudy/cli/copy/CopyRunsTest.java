package io.understudy.cli.copy;

import static io.understudy.cli.copy.Views.BASE;
import static io.understudy.cli.copy.Views.json;
import static io.understudy.cli.copy.Views.part;
import static io.understudy.cli.copy.Views.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Main;
import io.understudy.cli.Terminal;
import io.understudy.cli.remote.FakeNode;
import io.understudy.cli.text.Columns;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of copying that an operator begins. */
@Timeout(60)
class CopyRunsTest {

    private static final String BEGIN = "POST " + BASE + "/runs";
    private static final String LOOK = "GET " + BASE + "/runs/r-17";

    private static final String DUMPING =
            json(run("RUNNING", part("perf_db", "DUMPING", "RUNNING", 45, null)));
    private static final String DONE =
            json(run("DONE", part("perf_db", "ENDED", "DONE", 100, null)));

    @TempDir private Path directory;
    private FakeNode node;
    private Terminal user;

    @BeforeEach
    void open() throws IOException {
        node = new FakeNode();
        Path token = Files.writeString(directory.resolve("token"), FakeNode.TOKEN + "\n");
        user =
                new Terminal(
                        Map.of(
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

    /** Returns what was posted last. */
    private JsonNode posted() throws IOException {
        String call =
                node.calls().stream().filter(c -> c.startsWith(BEGIN)).findFirst().orElseThrow();
        return new ObjectMapper().readTree(call.substring(BEGIN.length()));
    }

    @Test
    void aBackupIsBegunAndWatchedToItsEnd() throws IOException {
        node.answers(BEGIN, 202, DUMPING).answers(LOOK, 200, DUMPING).answers(LOOK, 200, DONE);
        assertEquals(ExitCode.DONE, user.run("backup", "run", "nms", "perf_db"), user.err());
        assertEquals("BACKUP", posted().get("kind").asText());
        assertEquals("perf_db", posted().get("databases").get(0).asText());
        assertTrue(posted().get("set").isNull(), "the newest set");
        List<String> said = user.out().lines().toList();
        assertEquals(3, said.size(), "a line for what is new only:\n" + user.out());
        assertTrue(said.get(0).contains("Dumping on beta"), said.get(0));
        assertTrue(said.get(1).contains("Done"), said.get(1));
        assertTrue(said.get(2).startsWith("Backup (nms): done in "), said.get(2));
    }

    @Test
    void onATerminalTheLineOfADatabaseIsDrawnOver() {
        node.answers(BEGIN, 202, DUMPING).answers(LOOK, 200, DONE);
        Console plain = user.console();
        Console terminal =
                new Console(plain.out(), plain.err(), plain.messages(), plain.environment(), true);
        assertEquals(ExitCode.DONE, Main.run(new String[] {"backup", "run", "nms"}, terminal));
        assertTrue(user.out().contains("\u001b[1A"), "the cursor goes up by one line");
    }

    @Test
    void whatLastsLongerThanTheWaitIsStillInProgress() {
        node.answers(BEGIN, 202, DUMPING).answers(LOOK, 200, DUMPING);
        assertEquals(ExitCode.IN_PROGRESS, user.run("backup", "run", "nms", "--wait", "10ms"));
        assertTrue(user.out().contains("continues as run r-17"), user.out());
        assertEquals(
                ExitCode.IN_PROGRESS,
                user.run("backup", "drill", "nms", "--wait", "10ms", "--json"));
        assertFalse(user.out().contains("Dumping on"), "only the machine form:\n" + user.out());
    }

    @Test
    void aFailureNamesEachDatabaseAndWhatToDo() {
        String failed =
                json(
                        run(
                                "FAILED",
                                part("perf_db", "ENDED", "DONE", 100, null),
                                part("vlan_db", "LOADING", "FAILED", 20, "The disk is full.")));
        node.answers(BEGIN, 202, failed);
        assertEquals(ExitCode.FAILED, user.run("backup", "run", "nms"));
        assertEquals(
                List.of(
                        "understudy: Backup (nms): 1 of 2 databases failed.",
                        "  vlan_db: The disk is full.",
                        "    -> Make room on beta.",
                        "  -> Fix the errors shown, then repeat the command for: vlan_db"),
                user.errors());
    }

    @Test
    void aRunIsStopped() {
        node.answers("DELETE " + BASE + "/runs/r-17", 200, DUMPING);
        assertEquals(ExitCode.DONE, user.run("backup", "stop", "nms", "r-17"), user.err());
        assertTrue(user.out().contains("Stopping run r-17 of nms."), user.out());
    }

    @Test
    void aRestoreSaysWhatIsReplacedAndLost() throws IOException {
        standby("beta", "alpha").answers(BEGIN, 202, DONE);
        int ended =
                user.run(
                        "backup standby restore nms perf_db vlan_db --replace-own --yes"
                                .split(" "));
        assertEquals(ExitCode.DONE, ended, user.err());
        for (String said :
                List.of(
                        "These databases on beta will be replaced:",
                        "perf_db: with its backup of ",
                        "The existing perf_db_previous will be deleted.",
                        "will remain only in\n    vlan_db_previous.")) {
            assertTrue(user.out().contains(said), said + " is missing in\n" + user.out());
        }
        user.out().lines().forEach(line -> assertTrue(Columns.width(line) <= 80, line));
        assertEquals("RESTORE", posted().get("kind").asText());
        assertEquals(2, posted().get("databases").size(), "what was named is what is restored");
        assertTrue(posted().get("replaceOwn").asBoolean());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    beta  | alpha | backup standby restore nms                  | have local changes
                    beta  | alpha | backup standby restore nms perf_db          | there is no terminal
                    beta  | alpha | backup standby restore nms ead --yes        | beta has no backup set of ead.
                    beta  | alpha | backup standby restore nms --set gone --yes | beta has no backup set gone of nms.
                    alpha | alpha | backup standby restore nms perf_db --yes    | alpha is active for nms
                    """)
    void aRestoreThatMustNotBeIsNotBegun(String asked, String active, String line, String said) {
        standby(asked, active);
        assertFalse(user.run(line.split(" ")) == ExitCode.DONE, user.out());
        assertTrue(user.err().contains(said), user.err());
        assertFalse(node.calls().stream().anyMatch(c -> c.startsWith("POST")), "nothing is begun");
    }

    private FakeNode standby(String asked, String active) {
        return node.answers("GET " + BASE, 200, json(Views.copies(asked, active)))
                .answers("GET " + BASE + "/sets", 200, json(Views.sets()));
    }

    @Test
    void theReplacedDatabaseIsLiveAgain() throws IOException {
        node.answers(BEGIN, 202, DONE);
        assertEquals(
                ExitCode.DONE, user.run("backup", "standby", "undo", "nms", "perf_db"), user.err());
        assertEquals("BACK", posted().get("kind").asText());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    backup drill --set a           | INSTANCE is missing.
                    backup standby undo nms        | DATABASE is missing.
                    backup stop nms                | RUN is missing.
                    backup run nms --wait soon     | Invalid duration "soon".
                    backup drill nms --set         | The option --set requires a value.
                    backup standby check nms --new | Unknown option "--new".
                    """)
    void wrongUsageIsSaid(String line, String said) {
        assertEquals(ExitCode.USAGE, user.run(line.split(" ")));
        assertTrue(user.errors().get(0).startsWith("understudy: " + said), user.err());
    }
}
