package io.understudy.storage.contract;

import static io.understudy.storage.contract.EnginePair.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.backlog.StandbyBacklog;
import io.understudy.storage.postgresql.QuickDirectory;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requirements of a planned move on every engine, with a standby that is slow to apply. */
@Tag("servers")
@Tag("full")
abstract class PlannedMoveContract {

    static final Duration SHORT = Duration.ofMillis(300);

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    EnginePair pair;
    EnginePair.Node alpha;
    EnginePair.Node beta;

    abstract Installation installation(Path home, int port) throws IOException;

    /** Keeps the standby from applying what it acknowledges, until the result is closed. */
    abstract AutoCloseable holdUpApplying() throws Exception;

    /** Makes the next promotion of the standby fail before it accepts a write. */
    abstract AutoCloseable obstructPromotion() throws Exception;

    @BeforeEach
    void install() throws Exception {
        pair = new EnginePair(directory, (home, port) -> Optional.of(installation(home, port)));
        alpha = pair.alpha;
        beta = pair.beta;
        pair.install();
        pair.pair();
        Wait.until("the table", LIMIT, () -> beta.sql("SELECT id FROM items").isEmpty());
    }

    @AfterEach
    void close() throws IOException {
        if (pair != null) {
            pair.close();
        }
    }

    private static void assertApplying(Optional<Phrase> problem) {
        assertEquals(
                Optional.of("The standby is still applying changes to database app."),
                problem.map(Phrase::toString));
    }

    @Test
    void aBacklogIsSeenBeforeAndAfterTheStopAndTheMoveCanTurnBack() throws Exception {
        try (StandbyBacklog backlog =
                new StandbyBacklog(Map.of("app", alpha.engine), List::of, System::nanoTime)) {
            AutoCloseable held = holdUpApplying();
            try (held) {
                alpha.sql("INSERT INTO items VALUES (1)");
                assertApplying(backlog.check(LIMIT));

                alpha.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
                assertApplying(backlog.awaitApplied(SHORT));

                alpha.promote(1);
                alpha.sql("INSERT INTO items VALUES (2)");
            }
            Wait.until("the standby", LIMIT, () -> backlog.check(LIMIT).isEmpty());
            assertEquals(List.of("1", "2"), beta.sql("SELECT id FROM items ORDER BY id"));

            alpha.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
            assertEquals(Optional.empty(), backlog.awaitApplied(LIMIT));
        }
    }

    @Test
    void aFailedPromotionIsKnownToHaveAcceptedNoWrite() throws Exception {
        AutoCloseable obstacle = obstructPromotion();
        try (obstacle) {
            alpha.sql("INSERT INTO items VALUES (1)");
            alpha.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
            assertThrows(
                    DatabaseException.class,
                    () ->
                            beta.engine.primary(
                                    new Epoch(2), ReplicationMode.ASYNCHRONOUS, false, SHORT));
            assertTrue(beta.engine.abortPromotion(new Epoch(2)));
        }
        beta.engine.stop(new Epoch(2), StopMode.KILL, LIMIT);

        alpha.promote(3);
        assertFalse(alpha.engine.abortPromotion(new Epoch(3)));
        assertFalse(beta.follow(3, 0).seeded());
        Wait.until("the row", LIMIT, () -> beta.sql("SELECT id FROM items").equals(List.of("1")));
    }
}
