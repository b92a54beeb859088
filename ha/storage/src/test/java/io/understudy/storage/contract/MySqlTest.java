package io.understudy.storage.contract;

import static io.understudy.storage.contract.EnginePair.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.storage.snapshot.server.RealMySql;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the MySQL 8.4 that bin/install-test-tools installs. */
@Tag("full")
class MySqlTest extends AdoptionContract {
    @Override
    Optional<Installation> installation(Path home, int port) {
        RealMySql.programs();
        return Optional.of(new MySqlInstallation(home, port));
    }

    @Override
    String ownAccountsQuery() {
        return "SELECT (SELECT count(*) FROM mysql.user WHERE user LIKE 'understudy%') + (SELECT count(*) FROM information_schema.schemata WHERE schema_name LIKE 'understudy%')";
    }

    @Override
    List<String> accountDamage() {
        return List.of(
                "DROP USER understudy_admin@localhost, understudy_admin@'127.0.0.1'",
                "ALTER USER understudy_admin@localhost IDENTIFIED BY 'other', understudy_admin@'127.0.0.1' IDENTIFIED BY 'other'",
                "ALTER USER understudy_replicator IDENTIFIED BY 'other'",
                "DROP DATABASE understudy_ha",
                "ALTER USER understudy_replicator ACCOUNT LOCK");
    }

    @Override
    String endOwnConnections() {
        return "SET @id = 0;"
                + """
                SELECT min(id) INTO @id FROM information_schema.processlist WHERE user = 'understudy_admin' AND id > @id;
                SET @kill = ifnull(concat('KILL ', @id), 'DO 0'); PREPARE one FROM @kill; EXECUTE one;
                """
                        .repeat(6);
    }

    @Override
    List<Administration.Task> administration() {
        return List.of(
                Administration.Task.sql(
                        false,
                        "FLUSH PRIVILEGES; FLUSH LOGS; ANALYZE TABLE items; OPTIMIZE TABLE items"),
                Administration.Task.sql(true, "FLUSH LOGS; FLUSH PRIVILEGES"),
                Administration.Task.sql(
                        false,
                        "ALTER USER app IDENTIFIED BY 'secret', understudy_replicator IDENTIFIED BY 'new', understudy_admin@localhost IDENTIFIED BY 'new'"));
    }

    @Override
    void deleteLogs(EnginePair.Node primary) throws Exception {
        Wait.until(
                "the purge",
                LIMIT,
                () ->
                        !primary.site()
                                .admin(
                                        "FLUSH LOGS; PURGE BINARY LOGS BEFORE now() + INTERVAL 1 DAY; SHOW BINARY LOGS")
                                .contains("understudy-bin.000001"));
    }

    @Override
    void holdUpApplying(Statement onStandby) throws SQLException {
        onStandby.execute("LOCK TABLES items READ");
    }

    @Override
    String fillWide(int first, int count) {
        return "INSERT INTO wide WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 199) SELECT %d + a.i * 200 + b.i, repeat('x', 1000) FROM n a, n b WHERE a.i * 200 + b.i < %d"
                .formatted(first, count);
    }

    @Override
    void damageStandby() throws Exception {
        beta.site()
                .admin(
                        "SET GLOBAL super_read_only = OFF; SET sql_log_bin = 0; UPDATE wide SET value = '0riginal' WHERE value = 'original'");
    }

    @Test
    void theCheckNamesWhatIsOutsideTheGuarantee() throws Exception {
        alpha.site()
                .admin(
                        "CREATE TABLE logs (id int) ENGINE = MyISAM; SET PERSIST max_connections = 99");
        assertTrue(text(survey(alpha).warnings()).contains("a new binary log starts"));
        String problems = text(survey(alpha).problems());
        assertTrue(problems.matches(".*standby: app.logs;.*apply: max_connections;.*"), problems);
    }

    @Test
    void aCommitThatTheStandbyNeverReceivedIsNotKeptByTheReturningPrimary() throws Exception {
        pair.pair();
        assertThrows(IOException.class, () -> beta.site().admin("INSERT INTO items VALUES (9)"));
        alpha.sql("INSERT INTO items VALUES (1)");
        beta.kill();
        Future<List<String>> waiting =
                pair.workers.submit(() -> alpha.sql("INSERT INTO items VALUES (2)"));
        assertThrows(TimeoutException.class, () -> waiting.get(1, TimeUnit.SECONDS));
        alpha.kill();
        beta.promote(2);
        assertTrue(alpha.follow(2, 0).seeded());
        assertEquals(List.of("1"), alpha.sql("SELECT id FROM items"));
    }

    @Test
    void aRelayLogWithATornEndIsAppliedUpToIt() throws Exception {
        pair.pair();
        try (Connection reader = beta.connect();
                Statement statement = reader.createStatement()) {
            holdUpApplying(statement);
            for (int id = 1; id <= 5; id++) {
                alpha.sql("INSERT INTO items VALUES (" + id + ")");
            }
            alpha.signal("STOP");
            beta.kill();
            alpha.kill();
        }
        List<String> index = Files.readAllLines(beta.data().resolve("understudy-relay.index"));
        try (FileChannel log =
                FileChannel.open(
                        beta.data().resolve(index.get(index.size() - 1)),
                        StandardOpenOption.WRITE)) {
            log.truncate(log.size() - 10);
        }
        beta.promote(2);
        assertEquals(List.of("1", "2", "3", "4"), beta.sql("SELECT id FROM items ORDER BY id"));
    }

    @Test
    void aRestoreReplaysWithTheSitesSettings() throws Exception {
        alpha.site().configure("mysql_native_password = ON\n");
        alpha.engine.primary(new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
        beta.site().stop();
        SavedLog log = new SavedLog(pair);
        byte[] backup = log.backUp(alpha);
        alpha.site().admin("CREATE USER legacy IDENTIFIED WITH mysql_native_password BY 'secret'");
        log.save(alpha);

        try (RestoredCopy copy = log.restore(alpha, backup, Optional.empty())) {
            assertEquals(
                    List.of("mysql_native_password"),
                    SavedLog.query(
                            alpha,
                            copy,
                            "app",
                            "SELECT plugin FROM mysql.user WHERE user = 'legacy'"));
        }
    }

    /** With {@code -Dunderstudy.megabytes=450}, the statement exceeds the largest packet. */
    @Test
    void aRestoreReplaysOneUpdateOfALargeTable() throws Exception {
        int rows = Integer.getInteger("understudy.megabytes", 20);
        alpha.engine.primary(new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
        beta.site().stop();
        alpha.site()
                .admin(
                        "CREATE TABLE big (id int PRIMARY KEY, n int, v mediumtext); INSERT INTO big WITH RECURSIVE r (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r WHERE i < "
                                + rows
                                + ") SELECT i, 0, repeat('x', 1000000) FROM r");
        SavedLog log = new SavedLog(pair);
        byte[] backup = log.backUp(alpha);
        alpha.site().admin("UPDATE big SET n = 1");
        log.save(alpha);
        try (RestoredCopy copy = log.restore(alpha, backup, Optional.empty())) {
            assertEquals(
                    List.of(Integer.toString(rows)),
                    SavedLog.query(alpha, copy, "app", "SELECT sum(n) FROM big"));
        }
    }
}
