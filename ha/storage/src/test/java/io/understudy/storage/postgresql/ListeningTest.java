package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.storage.replica.Progress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An instance that gets an address while its databases run. */
class ListeningTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int PORT = 25442;
    private static final Epoch EPOCH = new Epoch(2);

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    private static boolean answers(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, PORT), 2_000);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    @Test
    void aStandbyIsReadyForItAndAPrimarySaysThatItWaits() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        try (DatabasePair pair = new DatabasePair(directory, binaries, PORT)) {
            pair.alpha.engine.primary(EPOCH, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            follow(pair);
            long primary = pair.alpha.postmaster();
            long standby = pair.beta.postmaster();
            assertTrue(pair.alpha.engine.listensAsConfigured());

            pair.alpha.listens = List.of("127.82.0.1", "127.84.0.1");
            pair.beta.listens = List.of("127.82.0.2", "127.84.0.2");
            assertFalse(pair.alpha.engine.listensAsConfigured());
            assertFalse(pair.beta.engine.listensAsConfigured());
            assertFalse(answers("127.84.0.2"));

            follow(pair);
            assertEquals(DatabaseRole.STANDBY, pair.beta.engine.observe().role());
            assertNotEquals(standby, pair.beta.postmaster());
            assertTrue(pair.beta.engine.listensAsConfigured());
            assertTrue(answers("127.84.0.2"));
            assertEquals(primary, pair.alpha.postmaster());
        }
    }

    private static void follow(DatabasePair pair) throws Exception {
        pair.beta.engine.standby(EPOCH, pair.alpha.asUpstream(), LIMIT, Progress.ignored());
    }
}
