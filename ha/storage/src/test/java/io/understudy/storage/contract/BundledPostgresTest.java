package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.process.StopMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
