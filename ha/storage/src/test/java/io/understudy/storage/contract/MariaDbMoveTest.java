package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With the distribution's MariaDB. */
class MariaDbMoveTest extends PlannedMoveContract {

    @Override
    Installation installation(Path home, int port) {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/mariadb-backup")),
                "this host has no mariadb-backup");
        return new MariaDbInstallation(home, port, Path.of("/usr"));
    }

    @Override
    AutoCloseable holdUpApplying() throws Exception {
        Connection reader = beta.connect();
        try (Statement statement = reader.createStatement()) {
            statement.execute("LOCK TABLES items READ");
        }
        return reader;
    }

    @Override
    AutoCloseable obstructPromotion() throws Exception {
        return holdUpApplying();
    }

    @Test
    void aFailoverWaitsForATransactionThatTakesLongerThanTheLimit() throws Exception {
        String standby = beta.sql("SELECT @@server_id").get(0);
        alpha.site()
                .admin(
                        "SET binlog_format = STATEMENT; INSERT INTO items SELECT 7 + sleep(IF(@@server_id = %s, 3, 0))"
                                .formatted(standby));
        alpha.kill();

        beta.engine.primary(new Epoch(2), ReplicationMode.ASYNCHRONOUS, false, SHORT);

        assertEquals(List.of("7"), beta.sql("SELECT id FROM items"));
    }
}
