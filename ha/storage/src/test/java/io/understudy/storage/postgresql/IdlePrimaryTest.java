package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.replica.Progress;
import io.understudy.testsupport.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby whose primary writes nothing. */
@Tag("servers")
class IdlePrimaryTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** Shorter than the 15 s after which the background writer adds a WAL record of its own. */
    private static final Duration IDLE = Duration.ofSeconds(8);

    private static final Epoch EPOCH = new Epoch(2);

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    @Test
    void aRestartedStandbyThatHasAllWalFollowsWithoutAWrite() throws Exception {
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair =
                new DatabasePair(directory, SharedBinaries.get(), FreePorts.next())) {
            DatabasePair.Side alpha = pair.alpha;
            DatabasePair.Side beta = pair.beta;
            alpha.engine.primary(EPOCH, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            alpha.execute("CREATE TABLE t (id int)");
            beta.engine.standby(EPOCH, alpha.asUpstream(), LIMIT, Progress.ignored());
            alpha.execute("INSERT INTO t VALUES (1)");
            Wait.until("the row", LIMIT, () -> "1".equals(beta.ask("SELECT max(id) FROM t")));
            beta.engine.stop(EPOCH, StopMode.ORDERLY, LIMIT);

            assertFalse(
                    beta.engine
                            .standby(EPOCH, alpha.asUpstream(), IDLE, Progress.ignored())
                            .seeded());

            assertEquals(Optional.empty(), beta.engine.observe().problem());
            Wait.until(
                    "the standby attached", IDLE, () -> alpha.engine.observe().standbyCaughtUp());
        }
    }
}
