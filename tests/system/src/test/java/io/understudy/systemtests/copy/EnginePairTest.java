package io.understudy.systemtests.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The servers and databases that the tests of cold copies stand on. */
@Tag("servers")
@Tag("full")
class EnginePairTest {

    private static final int ROWS = 40;

    /** Here only processes die, never the host. */
    static final Map<String, String> QUICK = Map.of("fsync", "off");

    @ParameterizedTest
    @EnumSource
    void copiesHaveEqualContentsAndSurviveAKill(EnginePair.Kind kind) throws Exception {
        assumeTrue(kind.obstacle().isEmpty(), kind.obstacle());
        Path files;
        try (EnginePair pair = EnginePair.started(kind, QUICK)) {
            files = pair.directory();
            for (ReferenceDatabase database : ReferenceDatabase.ALL) {
                database.fill(pair, Layout.ALPHA, ROWS);
                pair.create(Layout.BETA, database.name(), database.user());
                var first = database.contents(pair, Layout.ALPHA);
                assertEquals(ROWS, rows(first, database.topic()));
                database.advance(pair, Layout.ALPHA, 1);
                var second = database.contents(pair, Layout.ALPHA);
                assertNotEquals(first, second);
                assertEquals(ROWS + 1, rows(second, database.topic()));

                copy(pair, database);
                assertEquals(second, database.contents(pair, Layout.BETA), database.name());
                database.takesRows(pair, Layout.BETA);
                assertEquals(second, database.contents(pair, Layout.BETA), database.name());
            }
            pair.at(Layout.BETA).kill();
            assertFalse(pair.at(Layout.BETA).isRunning());
            assertTrue(pair.at(Layout.ALPHA).isRunning());
            pair.at(Layout.BETA).start();
            ReferenceDatabase last = ReferenceDatabase.ALL.get(ReferenceDatabase.ALL.size() - 1);
            assertEquals(last.contents(pair, Layout.ALPHA), last.contents(pair, Layout.BETA));
        }
        assertFalse(Files.exists(files));
        assertEquals(Map.of(), Host.processesOf(files));
    }

    private static int rows(Map<String, String> contents, String topic) {
        return contents.entrySet().stream()
                .filter(e -> e.getKey().replace("\"", "").equals(topic))
                .mapToInt(e -> Integer.parseInt(e.getValue().split(" ")[0]))
                .sum();
    }

    private static void copy(EnginePair pair, ReferenceDatabase database) throws IOException {
        boolean postgres = pair.kind() == EnginePair.Kind.POSTGRESQL;
        EngineClients programs = new EngineClients(pair, database.user());
        EngineClients.pipe(
                programs.at(Layout.ALPHA, postgres ? "pg_dump" : "mariadb-dump", database.name()),
                programs.at(Layout.BETA, postgres ? "psql" : "mariadb", database.name()));
    }

    /** What a killed run leaves goes with the next; what a living one has stays. */
    @Test
    void filesAndProcessesOfTheDeadAreSwept() throws Exception {
        Process dead = new ProcessBuilder("true").start();
        assertEquals(0, dead.waitFor());
        Path left = Files.createTempDirectory("understudy-copy-" + dead.pid() + "-").toRealPath();
        Path ours =
                Files.createTempDirectory("understudy-copy-" + ProcessHandle.current().pid() + "-");
        Process server = new ProcessBuilder("sleep", "600").directory(left.toFile()).start();
        try {
            Files.writeString(left.resolve("data"), "x");
            assertEquals(1, Host.processesOf(left).size());
            EnginePair.sweep();
            assertTrue(server.waitFor(10, TimeUnit.SECONDS));
            assertFalse(Files.exists(left));
            assertTrue(Files.exists(ours));
        } finally {
            server.destroyForcibly();
            Files.delete(ours);
        }
    }
}
