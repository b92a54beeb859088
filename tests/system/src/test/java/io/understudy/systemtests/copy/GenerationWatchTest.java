package io.understudy.systemtests.copy;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.systemtests.Await;
import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the reader of a standby's databases takes for whole, and what not. */
@Tag("servers")
@Tag("full")
class GenerationWatchTest {

    private static final ReferenceDatabase EAD =
            ReferenceDatabase.ALL.stream()
                    .filter(d -> d.name().equals("ead"))
                    .findFirst()
                    .orElseThrow();

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void theNextGenerationIsGoodAndHalfOfOneIsNot() throws Exception {
        EnginePair.Kind kind = EnginePair.Kind.POSTGRESQL;
        assumeTrue(kind.obstacle().isEmpty(), kind.obstacle());
        try (EnginePair pair = EnginePair.started(kind, EnginePairTest.QUICK)) {
            EAD.fill(pair, Layout.ALPHA, 200);
            EAD.fill(pair, Layout.BETA, 10);
            try (GenerationWatch watch = new GenerationWatch(pair, Layout.BETA, List.of(EAD))) {
                EAD.advance(pair, Layout.ALPHA, 1);
                watch.expect(Layout.ALPHA);
                swap(pair);
                Await.until("the new one is read", LIMIT, watch::describe, watch::seesNewest);
                watch.assertGood();

                try (Connection writer = pair.open(Layout.BETA, EAD.name(), EAD.user())) {
                    EngineServer.execute(
                            writer, List.of("delete from \"Policy history\" where item = 7"));
                }
                Await.until("a row is missed", LIMIT, watch::describe, () -> !isGood(watch));
                AssertionError found = assertThrows(AssertionError.class, watch::assertGood);
                assertTrue(found.getMessage().contains("ead is no generation"), found::getMessage);
            }
        }
    }

    private static boolean isGood(GenerationWatch watch) {
        try {
            watch.assertGood();
            return true;
        } catch (AssertionError violated) {
            return false;
        }
    }

    /** As a restore does it: beside the live one, then both names at once. */
    private static void swap(EnginePair pair) throws SQLException, IOException {
        pair.create(Layout.BETA, "ead_incoming", EAD.user());
        EngineClients programs = new EngineClients(pair, EAD.user());
        EngineClients.pipe(
                programs.at(Layout.ALPHA, "pg_dump", "ead"),
                programs.at(Layout.BETA, "psql", "--quiet", "ead_incoming"));
        try (Connection keeper = pair.at(Layout.BETA).administer("")) {
            EngineServer.execute(
                    keeper,
                    List.of(
                            "begin",
                            "lock table pg_database in access exclusive mode",
                            "select pg_terminate_backend(pid) from pg_stat_activity"
                                    + " where datname = 'ead'",
                            "alter database ead rename to ead_previous",
                            "alter database ead_incoming rename to ead",
                            "commit"));
        }
    }
}
