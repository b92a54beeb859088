package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.source.ScratchDatabases;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.SnapshotsContract;
import io.understudy.storage.snapshot.server.RealMaria;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site has a database with one of the names that a cold standby uses. */
@Tag("full")
class SiteDatabasesTest {
    @TempDir Path data;

    @Test
    void onlyWhatThisNodeCreatedCanBeReplaced() throws Exception {
        try (RealMaria server = new RealMaria()) {
            server.create("x");
            server.run("x", "CREATE TABLE t (i INT)");
            Access access = server.access("x");
            ColdDatabase database =
                    new ColdDatabase(
                            "x",
                            ColdDatabase.Engine.MARIADB,
                            access.host(),
                            access.port(),
                            access.user(),
                            Optional.empty(),
                            true,
                            true,
                            true,
                            List.of());
            ScratchDatabases scratch =
                    new ScratchDatabases(data, database, server.engine(), access);
            scratch.claim(Beside.TRIAL);
            SnapshotsContract.copy(server.engine(), access, Beside.TRIAL);
            // As after a crash.
            scratch.claim(Beside.TRIAL);
            scratch.drop(Beside.TRIAL);

            for (Beside which : Beside.values()) {
                server.run("x", "CREATE DATABASE IF NOT EXISTS " + which.of("x"));
                server.run("x", "CREATE TABLE " + which.of("x") + ".orders (i INT)");
                EngineException refused =
                        assertThrows(EngineException.class, () -> scratch.claim(which));
                assertTrue(refused.getMessage().contains(which.of("x")), refused::toString);
            }
        }
    }
}
