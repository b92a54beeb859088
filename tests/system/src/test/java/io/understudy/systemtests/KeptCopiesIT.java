package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopySetView;
import io.understudy.systemtests.copy.CopyRuns;
import io.understudy.systemtests.lab.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The database that the nodes replicate is copied too, for another day. */
@Tag("system")
@Order(4)
@ExtendWith(ClusterExtension.OnPayara.class)
@Tag("full")
class KeptCopiesIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String DATABASE = Layout.INSTANCE;

    @BeforeAll
    static void copied(Cluster cluster) throws IOException {
        cluster.apply(group(cluster));
    }

    private static String group(Cluster cluster) throws IOException {
        String replicated = "protection: synchronous\n";
        return Files.readString(cluster.layout().groupFile())
                .replace(replicated, replicated + "        copies: true\n");
    }

    @AfterAll
    static void notCopied(ClusterExtension.Shared shared) throws IOException {
        shared.get().apply();
        shared.get().awaitNormal();
    }

    @Test
    void aCopyIsMadeWhileClientsWriteTriedOutOnTheStandbyAndUnpackedOnRequest(Cluster cluster) {
        cluster.awaitNormal();
        CopyRuns runs = new CopyRuns(cluster);
        try (Load load = cluster.load()) {
            runs.awaitDone(
                    runs.begin(Layout.ALPHA, "BACKUP", Layout.INSTANCE, List.of(DATABASE)), LIMIT);
            load.finish().assertGood();
        }
        CopySetView.Drill drill =
                Await.value("it is tried out on beta", LIMIT, () -> drill(cluster, Layout.BETA));
        assertTrue(drill.passed(), () -> String.valueOf(drill.problem()));
        CopiesView.Database copied = copied(cluster, Layout.ALPHA).orElseThrow();
        assertFalse(copied.cold());
        assertEquals("GOOD", copied.level());
        assertEquals(2, copied.copies().size(), "on both nodes: " + copied);

        Path copy = cluster.layout().data(Layout.BETA).resolve(copied.unpackedTo());
        assertTrue(Files.notExists(copy), "unpacked though nobody asked");
        runs.awaitDone(
                runs.begin(Layout.BETA, "RESTORE", Layout.INSTANCE, List.of(DATABASE)), LIMIT);
        assertTrue(Files.isExecutable(copy.resolve("start-by-hand.sh")), copy.toString());
        cluster.awaitNormal();
    }

    @Test
    void aScheduledSetBringsADeletedRowBack(Cluster cluster) throws IOException {
        cluster.awaitNormal();
        sql(cluster, "CREATE TABLE kept AS SELECT 'the lost row' AS note");
        String written = Instant.now().toString();
        cluster.apply(
                group(cluster)
                        .replace(
                                "    databases:",
                                "    copies: { schedule: '* * * * *' }\n    databases:"));
        Await.until(
                "beta lists a scheduled backup of alpha",
                LIMIT.multipliedBy(3),
                () -> command(cluster, "cluster", "tasks"),
                () -> {
                    JsonNode last =
                            json(command(cluster, "cluster", "tasks", "--json"))
                                    .at("/tasks/0/last");
                    return last.path("outcome").asText().equals("DONE")
                            && Instant.parse(last.path("time").asText())
                                    .isAfter(Instant.parse(written));
                });
        cluster.apply(group(cluster));
        sql(cluster, "DROP TABLE kept");

        String connect =
                json(command(cluster, "backup", "restore", "--json")).path("command").asText();
        assertTrue(
                Tool.run("", List.of("sh", "-c", connect + " -c 'TABLE kept'"))
                        .contains("the lost row"));
        assertTrue(command(cluster, "backup", "status").contains(connect));
        assertTrue(command(cluster, "cluster", "tasks").contains("Database backup (play)"));
        assertTrue(command(cluster, "node", "list").contains("witness"));
        command(cluster, "backup", "discard");
    }

    private static String command(Cluster cluster, String... words) {
        return WokenReader.run(cluster, Layout.BETA, words);
    }

    private static void sql(Cluster cluster, String statement) {
        WokenReader.run(cluster, Layout.ALPHA, "db", "shell", "-c", statement);
    }

    private static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<CopiesView.Database> copied(Cluster cluster, String node) {
        return cluster.node(node).copies(Layout.INSTANCE).map(c -> c.databases().get(0));
    }

    private static Optional<CopySetView.Drill> drill(Cluster cluster, String node) {
        return copied(cluster, node).stream()
                .flatMap(d -> d.copies().stream())
                .filter(c -> c.node().equals(node))
                .flatMap(c -> Optional.ofNullable(c.drill()).stream())
                .findFirst();
    }
}
