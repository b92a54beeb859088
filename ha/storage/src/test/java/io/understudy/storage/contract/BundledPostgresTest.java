package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.restore.RestoredCopy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/** The contract, with the PostgreSQL that Understudy brings. */
@Tag("full")
class BundledPostgresTest extends EngineContract {

    @Override
    Optional<Installation> installation(Path home, int port) {
        return Optional.empty();
    }

    @Test
    void onlyTheLastCopyWithUnsentWalIsKeptAndOneWithAnAcceptedLossStays() throws Exception {
        pair.pair();
        Path lost = divergeAlpha(2, 2);
        Path older = divergeAlpha(4, 2);
        Path newer = divergeAlpha(6, 2);

        assertEquals(
                List.of(true, false, true),
                Stream.of(lost, older, newer).map(Files::exists).toList());
    }

    @Test
    void aDivergedFormerPrimaryDoesNotAcknowledgeAWaitingCommit() throws Exception {
        pair.pair();
        beta.engine.stop(new Epoch(1), StopMode.ORDERLY, EnginePair.LIMIT);
        alpha.sql(
                "SET synchronous_commit = local; INSERT INTO items SELECT generate_series(100, 5000)");
        alpha.kill();
        beta.engine.primary(new Epoch(2), ReplicationMode.SYNCHRONOUS, false, EnginePair.LIMIT);
        Future<?> commit = pair.workers.submit(() -> beta.sql("INSERT INTO items VALUES (1)"));
        pair.cutAfter = 0;
        assertThrows(DatabaseException.class, () -> alpha.follow(2, 2));
        assertThrows(TimeoutException.class, () -> commit.get(0, TimeUnit.SECONDS));

        pair.cutAfter = Long.MAX_VALUE;
        alpha.follow(2, 2);
        commit.get();
    }

    @Test
    void aCrashedFormerPrimaryThatHasNotDivergedAcknowledgesCommits() throws Exception {
        pair.pair();
        alpha.kill();
        beta.engine.primary(new Epoch(2), ReplicationMode.SYNCHRONOUS, false, EnginePair.LIMIT);
        alpha.follow(2, 0);
        beta.sql("INSERT INTO items VALUES (1)");
        alpha.kill();
        assertFalse(alpha.follow(2, 0).seeded());
        beta.sql("INSERT INTO items VALUES (2)");
        Wait.until(
                "no problem", EnginePair.LIMIT, () -> alpha.engine.observe().problem().isEmpty());
    }

    @Test
    void aStandbyWithTheDataFromBeforeARestoreDoesNotAcknowledgeAWaitingCommit() throws Exception {
        pair.pair();
        SavedLog log = new SavedLog(pair);
        byte[] backup = log.backUp(alpha);
        alpha.sql("INSERT INTO items VALUES (1)");
        Instant target = SavedLog.nextSecond();
        alpha.sql("INSERT INTO items VALUES (2)");
        alpha.sql("INSERT INTO items SELECT generate_series(100, 5000)");
        log.save(alpha);
        try (RestoredCopy copy = log.restore(alpha, backup, Optional.of(target))) {
            alpha.engine.stop(new Epoch(1), StopMode.ORDERLY, EnginePair.LIMIT);
            copy.install();
        }
        alpha.restartNode();
        alpha.engine.primary(new Epoch(2), ReplicationMode.SYNCHRONOUS, false, EnginePair.LIMIT);
        Future<?> commit = pair.workers.submit(() -> alpha.sql("INSERT INTO items VALUES (3)"));
        assertThrows(TimeoutException.class, () -> commit.get(3, TimeUnit.SECONDS));

        beta.follow(2, 0);
        commit.get();
    }

    /**
     * Kills alpha with WAL that beta lacks, and returns its set-aside copy once it serves again.
     */
    private Path divergeAlpha(long epoch, long lossEpoch) throws Exception {
        beta.engine.stop(new Epoch(epoch - 1), StopMode.ORDERLY, EnginePair.LIMIT);
        alpha.sql("SET synchronous_commit = local; INSERT INTO items VALUES (" + epoch + ")");
        alpha.kill();
        beta.promote(epoch);
        Path aside = Path.of(alpha.follow(epoch, lossEpoch).aside().orElseThrow());
        beta.makeSynchronous(epoch);
        beta.engine.stop(new Epoch(epoch), StopMode.ORDERLY, EnginePair.LIMIT);
        alpha.promote(epoch + 1);
        beta.follow(epoch + 1, lossEpoch);
        return aside;
    }

    @Test
    @Tag("full")
    void aClientThatPausesInALargeResultGetsAllOfIt() throws Exception {
        alpha.engine.primary(new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, EnginePair.LIMIT);
        try (Connection connection = alpha.connect()) {
            CopyOut copy =
                    connection
                            .unwrap(PGConnection.class)
                            .getCopyAPI()
                            .copyOut(
                                    "COPY (SELECT repeat('x', 1000) FROM generate_series(1, 50000)) TO STDOUT");
            TimeUnit.SECONDS.sleep(6);
            int rows = 0;
            while (copy.readFromCopy() != null) {
                rows++;
            }
            assertEquals(50_000, rows);
        }
    }
}
