package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.testsupport.FreePorts;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The primary and its standby both see to the standby's slot. */
@Tag("servers")
class SlotTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int ROUNDS = 300;
    private static final int PORT = FreePorts.next();

    private final ExecutorService keepers = Executors.newFixedThreadPool(2);

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    @AfterEach
    void end() {
        keepers.shutdownNow();
    }

    @Test
    void bothMayMakeItAtOnce() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT);
                Sessions first = Sessions.own(pair.alpha.place);
                Sessions second = Sessions.own(pair.alpha.place)) {
            pair.alpha.partner = Optional.empty();
            pair.alpha.engine.primary(new Epoch(2), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            // The new primary lets go of slots itself once it serves, and must not in a round.
            pair.workers.shutdown();
            assertTrue(pair.workers.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS));
            CyclicBarrier together = new CyclicBarrier(2);
            for (int round = 0; round < ROUNDS; round++) {
                List<Future<?>> both = new ArrayList<>();
                for (Sessions sessions : List.of(first, second)) {
                    both.add(keepers.submit(() -> keep(sessions, pair, together)));
                }
                for (Future<?> one : both) {
                    one.get();
                }
                assertEquals("1", slots(first));
                Slot.keepNoOther(first, Optional.empty(), LIMIT);
                assertEquals("0", slots(first));
            }
        }
    }

    private static Void keep(Sessions sessions, DatabasePair pair, CyclicBarrier together)
            throws Exception {
        together.await();
        Slot.keep(sessions, pair.beta.member, LIMIT);
        return null;
    }

    private static String slots(Sessions sessions) throws SQLException {
        return sessions.run(
                LIMIT,
                connection ->
                        Queries.text(connection, "SELECT count(*) FROM pg_replication_slots")
                                .orElseThrow());
    }
}
