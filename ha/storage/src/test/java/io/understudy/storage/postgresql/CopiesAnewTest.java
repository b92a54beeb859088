package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.testsupport.FreePorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How often a copy is made anew, and what stays of the ones before. */
class CopiesAnewTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Epoch EPOCH = new Epoch(2);

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    private static StandbyResult follow(DatabasePair.Side side, DatabasePair.Side primary)
            throws Exception {
        return side.engine.standby(EPOCH, primary.asUpstream(), LIMIT, Progress.ignored());
    }

    private static List<String> copies(DatabasePair.Side side) throws Exception {
        try (Stream<Path> all = Files.list(side.root())) {
            return all.map(path -> path.getFileName().toString())
                    .filter(name -> name.startsWith("data") || name.startsWith("dropped"))
                    .toList();
        }
    }

    @Test
    void a_new_copy_that_does_not_work_is_neither_made_again_at_once_nor_kept() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        directory.toFile().setExecutable(true, false);
        try (DatabasePair pair = new DatabasePair(directory, binaries, FreePorts.next())) {
            DatabasePair.Side alpha = pair.alpha;
            DatabasePair.Side beta = pair.beta;
            alpha.engine.primary(EPOCH, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
            try (ServerSocket main = new ServerSocket();
                    ServerSocket direct = new ServerSocket()) {
                main.bind(at(beta.member.address(), beta.port));
                direct.bind(at(DatabasePair.direct(beta.member), beta.port));
                assertThrows(DatabaseException.class, () -> follow(beta, alpha));
            }
            Files.writeString(beta.root().resolve("data/global/pg_control"), "damaged");
            DatabaseException e = assertThrows(DatabaseException.class, () -> follow(beta, alpha));
            assertTrue(e.getMessage().contains("rebuilt again after 5 min"), e.getMessage());
            assertEquals(List.of("data"), copies(beta));

            // Another process on this node knows of no earlier attempt, and keeps nothing of it.
            beta.engine.close();
            DatabasePair.Side again =
                    pair
                    .new Side(
                            beta.data, binaries, beta.port, beta.secret, beta.member, alpha.member);
            try {
                StandbyResult result = follow(again, alpha);
                assertTrue(result.seeded());
                assertEquals(Optional.empty(), result.aside());
                assertEquals(List.of("data"), copies(beta));
            } finally {
                again.engine.close();
            }
        }
    }

    private static InetSocketAddress at(String address, int port) throws Exception {
        return new InetSocketAddress(InetAddress.getByName(address), port);
    }
}
