package io.understudy.storage.contract;

import static io.understudy.storage.contract.EnginePair.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.adoption.ServerSurvey;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.text.Phrase;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the distribution's MariaDB, or the prefix that the property below names. */
@Tag("full")
class MariaDbTest extends AdoptionContract {

    private static final String HITS_AND_VISITS =
            "SELECT concat_ws(' ', hits, (SELECT count(*) FROM visits)) FROM counter";

    @Override
    Optional<Installation> installation(Path home, int port) {
        Path prefix = Path.of(System.getProperty("understudy.adopted.mariadb", "/usr"));
        assumeTrue(
                Files.exists(prefix.resolve("bin/mariadb-backup")),
                "this host has no mariadb-backup");
        return Optional.of(new MariaDbInstallation(home, port, prefix));
    }

    @Override
    String ownAccountsQuery() {
        return "SELECT count(*) FROM (SELECT user FROM mysql.user UNION SELECT schema_name FROM information_schema.schemata) t WHERE user LIKE 'understudy%'";
    }

    @Override
    List<String> accountDamage() {
        return List.of(
                "DROP USER understudy_admin@localhost, understudy_admin@'127.0.0.1'",
                "ALTER USER understudy_admin@localhost IDENTIFIED BY 'other', understudy_admin@'127.0.0.1' IDENTIFIED BY 'other'",
                "SET PASSWORD FOR understudy_replicator = PASSWORD('other')",
                "DROP DATABASE understudy_ha",
                "ALTER USER understudy_replicator ACCOUNT LOCK");
    }

    @Override
    String endOwnConnections() {
        return "KILL USER understudy_admin";
    }

    @Override
    List<Administration.Task> administration() {
        String maintenance =
                "FLUSH PRIVILEGES; FLUSH LOGS; ANALYZE TABLE items; OPTIMIZE TABLE items";
        return List.of(
                Administration.Task.sql(false, maintenance),
                Administration.Task.sql(true, maintenance),
                Administration.Task.sql(
                        false,
                        "LOCK TABLES items WRITE; ALTER TABLE items FORCE, ALGORITHM = COPY; DO sleep(2)"),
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

    /** Its unacknowledged commits are cut off. */
    @Override
    void returned(StandbyResult result) {
        assertFalse(result.seeded(), result::toString);
    }

    @Override
    void holdUpApplying(Statement onStandby) throws SQLException {
        onStandby.execute("LOCK TABLES items READ");
    }

    @Override
    String fillWide(int first, int count) {
        return "INSERT INTO wide SELECT seq, repeat('x', 1000) FROM seq_%d_to_%d"
                .formatted(first, first + count - 1);
    }

    @Override
    void damageStandby() throws Exception {
        beta.site()
                .admin(
                        "SET sql_log_bin = 0; UPDATE wide SET value = '0riginal' WHERE value = 'original'");
    }

    @Test
    void aMemoryTableThatIsCreatedLaterIsNamed() throws Exception {
        pair.pair();
        alpha.sql("CREATE TABLE sessions (id int) ENGINE = MEMORY");
        Wait.until(
                "the notice",
                LIMIT.plusMinutes(1),
                () ->
                        alpha.engine
                                .observe()
                                .notice()
                                .orElse(Phrase.plain(""))
                                .toString()
                                .contains("app.sessions"));
    }

    @Test
    void theCheckNamesWhatIsOutsideTheGuarantee() throws Exception {
        alpha.site()
                .admin(
                        """
                        CREATE TABLE sessions (id int) ENGINE = MEMORY; CREATE TABLE logs (id int) ENGINE = MyISAM;
                        GRANT ALL ON *.* TO cacti@localhost IDENTIFIED BY 'secret'
                        """);
        Files.writeString(
                alpha.site().configFile(), "binlog-ignore-db = app\n", StandardOpenOption.APPEND);

        ServerSurvey found = survey(alpha);

        assertEquals(3, found.problems().size(), found::toString);
        assertTrue(
                text(found.problems())
                        .matches(
                                ".*binlog_ignore_db;.*restart: app.sessions;.*transactions: app.logs;.*"),
                found::toString);
        assertTrue(text(found.warnings()).contains("'cacti'@'localhost'"), found::toString);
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
    void aStandbyFollowsOnlyTheCertificateThatThePrimarysNodeHasSent() throws Exception {
        pair.pair();
        Path trusted = beta.place.root().resolve("settings/peer-ca.pem");
        assertEquals(alpha.engine.rootCertificate(), Files.readString(trusted));

        Files.writeString(trusted, beta.engine.rootCertificate());
        beta.site().admin("STOP SLAVE; START SLAVE");
        Wait.until(
                "the primary is refused",
                LIMIT,
                () -> beta.site().admin("SHOW SLAVE STATUS").contains("SSL"));

        beta.follow(1, 0);
        alpha.makeSynchronous(1);
    }

    @Test
    void aStandbyThatRootWroteToIsSetAside() throws Exception {
        pair.pair();
        beta.site().admin("INSERT INTO items VALUES (1)");
        assertTrue(
                beta.engine
                        .observe()
                        .problem()
                        .orElseThrow()
                        .toString()
                        .contains("was written to"));

        alpha.sql("INSERT INTO items VALUES (1)");
        Wait.until("the loss is noticed", LIMIT, () -> !alpha.engine.observe().standbyAttached());
        alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);

        assertTrue(beta.follow(1, 0).aside().isPresent());
        alpha.makeSynchronous(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FLUSH PRIVILEGES", "ANALYZE TABLE items; OPTIMIZE TABLE items"})
    void aStandbyThatLoggedAStatementItselfGetsEveryRow(String statement) throws Exception {
        pair.pair();
        try (Writers writers = new Writers(pair)) {
            writers.awaitProgress();
            beta.site().admin(statement);
            Wait.until(
                    "the loss is noticed", LIMIT, () -> !alpha.engine.observe().standbyAttached());
            alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);

            beta.follow(1, 0);
            alpha.makeSynchronous(1);
            writers.awaitProgress();
            alpha.kill();
            beta.promote(2);

            assertEquals(Set.of(), writers.missingOn(beta));
        }
    }

    @Test
    void maintenanceThatIsNotLoggedCausesNoRebuild() throws Exception {
        pair.pair();
        beta.site()
                .admin(
                        "FLUSH LOCAL PRIVILEGES; ANALYZE LOCAL TABLE items; OPTIMIZE LOCAL TABLE items");
        alpha.sql("INSERT INTO items VALUES (1)");

        assertFalse(beta.follow(1, 0).seeded());
        assertEquals(Optional.empty(), beta.engine.observe().problem());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStandbyThatLoggedAStatementItselfIsPromotedWithEveryRow(boolean restarts)
            throws Exception {
        pair.pair();
        try (Writers writers = new Writers(pair)) {
            writers.awaitProgress();
            beta.site().admin("FLUSH PRIVILEGES");
            writers.awaitProgress();
            alpha.kill();
            if (restarts) {
                beta.kill();
                beta.restartNode();
            }

            beta.promote(2);

            assertEquals(Set.of(), writers.missingOn(beta));
            alpha.restartNode();
            alpha.follow(2, 0);
            beta.makeSynchronous(2);
            writers.awaitProgress();
        }
        String all = "SELECT id FROM items ORDER BY id";
        Wait.until("equal copies", LIMIT, () -> alpha.sql(all).equals(beta.sql(all)));
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "false, 5", "true, 3", "true, 5"})
    void aPromotionAppliesTheTransactionThatAStandbyHasSkipped(boolean restarts, int rows)
            throws Exception {
        skipAnUpdateOnTheStandby();
        for (int id = 4; id <= rows; id++) {
            alpha.sql("INSERT INTO visits VALUES (" + id + ")");
        }
        alpha.kill();
        if (restarts) {
            beta.kill();
            beta.restartNode();
        }

        beta.promote(2);

        assertEquals(List.of("1 " + rows), beta.sql(HITS_AND_VISITS));
        alpha.restartNode();
        assertTrue(alpha.follow(2, 0).seeded());
        beta.makeSynchronous(2);
        beta.sql("UPDATE counter SET hits = 2");
        Wait.until(
                "the update", LIMIT, () -> alpha.sql(HITS_AND_VISITS).equals(List.of("2 " + rows)));
    }

    @Test
    void aStandbyThatHasSkippedATransactionIsRebuilt() throws Exception {
        skipAnUpdateOnTheStandby();
        alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);

        assertTrue(beta.follow(1, 0).seeded());

        assertEquals(List.of("1 3"), beta.sql(HITS_AND_VISITS));
    }

    @Test
    void aPromotionAppliesTheTransactionThatIsSkippedWhileItWaits() throws Exception {
        pair.pair();
        Future<?> promotion;
        try (Connection reader = beta.connect()) {
            logAStatementDuringAnUpdate(reader);
            alpha.kill();
            promotion =
                    pair.workers.submit(
                            () -> {
                                beta.promote(2);
                                return null;
                            });
            awaitOnStandby("information_schema.processlist WHERE command = 'Slave_IO'", 0);
        }
        promotion.get();

        assertEquals(List.of("1 3"), beta.sql(HITS_AND_VISITS));
    }

    private void skipAnUpdateOnTheStandby() throws Exception {
        pair.pair();
        try (Connection reader = beta.connect()) {
            logAStatementDuringAnUpdate(reader);
        }
        Wait.until("the applier's error", LIMIT, () -> beta.engine.observe().problem().isPresent());
        assertEquals(List.of("0 3"), beta.sql(HITS_AND_VISITS));
    }

    /**
     * When the reader ends, the update fails in a group commit on the standby, and the three
     * inserts after it succeed. They have no key, so a repetition would show.
     */
    private void logAStatementDuringAnUpdate(Connection reader) throws Exception {
        alpha.sql("CREATE TABLE visits (id int)");
        alpha.sql("CREATE TABLE counter (id int PRIMARY KEY, hits int)");
        alpha.sql("INSERT INTO counter VALUES (1, 0)");
        awaitOnStandby("information_schema.tables WHERE table_name = 'counter'", 1);
        awaitOnStandby("counter", 1);
        reader.setAutoCommit(false);
        try (Statement statement = reader.createStatement()) {
            statement.execute("SELECT * FROM counter LOCK IN SHARE MODE");
        }
        alpha.sql("UPDATE counter SET hits = 1");
        awaitOnStandby(
                "information_schema.global_status WHERE variable_name = 'INNODB_ROW_LOCK_CURRENT_WAITS' AND variable_value = 1",
                1);
        beta.site().admin("FLUSH PRIVILEGES");
        for (int id = 1; id <= 3; id++) {
            alpha.sql("INSERT INTO visits VALUES (" + id + ")");
        }
        awaitOnStandby(
                "information_schema.processlist WHERE state = 'Waiting for prior transaction to commit'",
                3);
    }

    private void awaitOnStandby(String rows, int count) throws Exception {
        String query = "SELECT count(*) FROM " + rows;
        Wait.until(query, LIMIT, () -> Integer.parseInt(beta.site().admin(query)) == count);
    }

    @Test
    void scheduledEventsKeepTheirStateAndDefinerOnTheNewPrimary() throws Exception {
        pair.pair();
        alpha.sql(
                "CREATE EVENT cleanup ON SCHEDULE EVERY 1 DAY STARTS now() + INTERVAL 1 DAY DO SELECT 1");
        alpha.sql("CREATE EVENT paused ON SCHEDULE EVERY 1 DAY DISABLE DO SELECT 1");
        assertEquals(List.of("OFF"), beta.sql("SELECT @@event_scheduler"));

        alpha.engine.prepareStop(new Epoch(1), LIMIT);
        alpha.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        beta.promote(2);

        assertEquals(List.of("ON"), beta.sql("SELECT @@event_scheduler"));
        assertEquals(
                List.of("cleanup ENABLED app@%", "paused DISABLED app@%"),
                beta.sql(
                        "SELECT concat_ws(' ', event_name, status, definer) FROM information_schema.events ORDER BY 1"));
    }

    @Test
    void aStandbyThatIsPromotedWithARowOfItsOwnPassesItOn() throws Exception {
        pair.pair();
        beta.site().admin("INSERT INTO items VALUES (1)");
        alpha.sql("INSERT INTO items VALUES (2)");
        alpha.sql("INSERT INTO items VALUES (3)");
        alpha.kill();
        beta.promote(2);

        alpha.restartNode();
        alpha.follow(2, 0);
        beta.makeSynchronous(2);

        String all = "SELECT id FROM items ORDER BY id";
        assertEquals(List.of("1", "2", "3"), beta.sql(all));
        assertEquals(List.of("1", "2", "3"), alpha.sql(all));
    }

    @Test
    void aDumpFromBeforeTheAdoptionLeavesAWorkingPair() throws Exception {
        Path dump = directory.resolve("all.sql");
        alpha.site()
                .admin("CREATE TABLE earlier (id int PRIMARY KEY); INSERT INTO earlier VALUES (7)");
        alpha.site().dump(dump);
        pair.pair();
        alpha.sql("DELETE FROM earlier");

        alpha.site().restore(dump);

        for (EnginePair.Node node : List.of(alpha, beta)) {
            node.awaitEvents(DatabaseEvent.Code.DATABASE_REPAIRED, 1);
        }
        assertTrue(alpha.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT).standbyHasAll());
        beta.promote(2);
        assertFalse(alpha.follow(2, 0).seeded());
        beta.makeSynchronous(2);
        assertEquals(List.of("7"), beta.sql("SELECT id FROM earlier"));
    }

    @Test
    void changesToReadOnlyAndSemiSyncAreReported() throws Exception {
        pair.pair();
        alpha.site().admin("SET GLOBAL read_only = ON");
        beta.site().admin("SET GLOBAL read_only = OFF");
        alpha.awaitEvents(DatabaseEvent.Code.DATABASE_DEGRADED, 1);
        beta.awaitEvents(DatabaseEvent.Code.DATABASE_DEGRADED, 1);
        assertTrue(
                alpha.engine
                        .observe()
                        .notice()
                        .orElseThrow()
                        .toString()
                        .contains("read_only = OFF"));
        assertTrue(
                beta.engine.observe().notice().orElseThrow().toString().contains("read_only = ON"));

        Wait.until("the standby", LIMIT, () -> alpha.engine.observe().standbyAttached());
        alpha.site().admin("SET GLOBAL rpl_semi_sync_master_enabled = OFF");
        assertFalse(alpha.engine.observe().standbyAttached());
    }

    @Test
    void aSiteWithABinaryLogKeepsItsRetentionOnBothNodes() throws Exception {
        alpha.site().configure("log_bin\n");
        pair.pair();
        for (EnginePair.Node node : List.of(alpha, beta)) {
            node.site().admin("FLUSH LOGS");
        }
        alpha.sql("INSERT INTO items VALUES (1)");
        Wait.until("the row", LIMIT, () -> !beta.sql("SELECT id FROM items").isEmpty());
        for (EnginePair.Node node : List.of(alpha, beta)) {
            Path first = node.data().resolve("understudy-bin.000001");
            Files.setLastModifiedTime(first, FileTime.fromMillis(0));

            awaitHousekeeping(node, "10.1");
            awaitHousekeeping(node, "10.2");

            assertTrue(Files.exists(first));
        }
    }

    @Test
    void aLogThatOnlyUnderstudyNeedsIsPurgedOnceItHasExpired() throws Exception {
        alpha.site().configure("expire_logs_days = 10\n");
        pair.pair();
        beta.site().admin("FLUSH LOGS; FLUSH LOGS");
        Path expired = beta.data().resolve("understudy-bin.000001");
        Path recent = beta.data().resolve("understudy-bin.000002");
        Instant now = Files.getLastModifiedTime(recent).toInstant();
        Files.setLastModifiedTime(recent, FileTime.from(now.minus(Duration.ofDays(9))));
        Files.setLastModifiedTime(expired, FileTime.from(now.minus(Duration.ofDays(11))));

        awaitHousekeeping(beta, "10.1");
        awaitHousekeeping(beta, "10.2");

        assertEquals(List.of(false, true), List.of(Files.exists(expired), Files.exists(recent)));
    }

    /**
     * Makes the system tables look older, and waits until the periodic work asks for an upgrade.
     */
    private void awaitHousekeeping(EnginePair.Node node, String series) throws Exception {
        Files.writeString(node.data().resolve("mariadb_upgrade_info"), series + ".48-MariaDB");
        Wait.until(
                "the advice",
                LIMIT,
                () -> {
                    pair.skip(Duration.ofSeconds(1));
                    return node.engine
                            .observe()
                            .notice()
                            .orElse(Phrase.plain(""))
                            .toString()
                            .contains(series + "; run mariadb-upgrade");
                });
    }

    @Test
    void aStandbyThatWasAwayDuringResetMasterSkipsNoTransaction() throws Exception {
        pair.pair();
        alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);
        beta.engine.stop(new Epoch(1), StopMode.ORDERLY, LIMIT);
        alpha.site().admin("RESET MASTER");
        alpha.awaitEvents(DatabaseEvent.Code.DATABASE_REPAIRED, 1);
        for (int id = 1; id <= 20; id++) {
            alpha.sql("INSERT INTO items VALUES (" + id + ")");
        }

        beta.follow(1, 0);

        Wait.until("every row", LIMIT, () -> beta.sql("SELECT id FROM items").size() == 20);
    }

    @Test
    void theCheckRefusesOnlyDirectoriesOutsideTheData() throws Exception {
        alpha.site()
                .configure(
                        "innodb_data_home_dir = "
                                + alpha.data()
                                + "/\ninnodb_undo_directory = ./\n");
        assertEquals(List.of(), survey(alpha).problems());

        alpha.site().configure("innodb_log_group_home_dir = " + directory + "\n");

        String problems = text(survey(alpha).problems());
        assertTrue(
                problems.contains(
                        ": innodb_log_group_home_dir = "
                                + directory
                                + "; shut the server down cleanly, move"),
                problems);
    }

    @Test
    void aWriteWhileADumpReplacesThePositionTableReachesTheStandby() throws Exception {
        pair.pair();
        alpha.site()
                .admin(
                        """
            CREATE TABLE saved LIKE mysql.gtid_slave_pos; USE mysql; DROP TABLE IF EXISTS gtid_slave_pos;
            INSERT INTO app.items VALUES (1); CREATE TABLE gtid_slave_pos LIKE app.saved
            """);
        alpha.kill();

        beta.promote(2);
        beta.sql("INSERT INTO items VALUES (2)");
        alpha.follow(2, 0);

        Wait.until("both rows", LIMIT, () -> alpha.sql("SELECT id FROM items").size() == 2);
        assertEquals(List.of("1", "2"), beta.sql("SELECT id FROM items ORDER BY id"));
    }

    @Test
    void aRestoreReplaysWithTheSitesSettingsAndStaysInItsDirectory() throws Exception {
        alpha.site()
                .configure(
                        "innodb_strict_mode = 0\ngroup_concat_max_len = 4096\nmax_statement_time = 600\n");
        alpha.engine.primary(new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, LIMIT);
        beta.site().stop();
        SavedLog log = new SavedLog(pair);
        byte[] backup = log.backUp(alpha);
        alpha.sql(
                IntStream.range(0, 40)
                        .mapToObj(n -> "c" + n + " varchar(60)")
                        .collect(
                                Collectors.joining(
                                        ", ", "CREATE TABLE wide (", ") CHARSET utf8mb4")));
        alpha.sql("CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY DO SELECT 1");
        Path fast = alpha.site().home.resolve("fast");
        alpha.site()
                .admin(
                        "CREATE TABLE items (id int) DATA DIRECTORY = '"
                                + fast
                                + "'; INSERT INTO items VALUES (1)");
        Instant target = SavedLog.nextSecond().plusMillis(1);
        alpha.sql("DROP TABLE items");
        log.save(alpha);

        try (RestoredCopy copy = log.restore(alpha, backup, Optional.of(target))) {
            assertEquals(
                    List.of("1 nightly 4096 0"),
                    SavedLog.query(
                            alpha,
                            copy,
                            "app",
                            "SELECT concat_ws(' ', id, name, @@group_concat_max_len, round(@@max_statement_time)) FROM items, mysql.event"));
            assertFalse(Files.exists(fast.resolve("app/items.ibd")));
        }
    }

    @Test
    void aPrimaryThatRefusesWritesIsNamed() throws Exception {
        pair.pair();
        alpha.site().admin("SET GLOBAL tx_read_only = ON");
        alpha.awaitWriteProblem(".*read_only = ON.*");
        alpha.site()
                .admin(
                        "SET GLOBAL tx_read_only = OFF; SET tx_read_only = OFF; GRANT RELOAD ON *.* TO app");
        alpha.awaitWriteProblem("");
        alpha.site()
                .admin(
                        "SET GLOBAL binlog_format = STATEMENT, GLOBAL tx_isolation = 'READ-COMMITTED'");
        assertThrows(SQLException.class, () -> alpha.sql("INSERT INTO items VALUES (-1)"));
        alpha.awaitWriteProblem(".*BINLOG_FORMAT = STATEMENT.*");
        alpha.site().admin("SET GLOBAL binlog_format = ROW");
        alpha.awaitWriteProblem("");
        try (Writers writers = new Writers(pair);
                Connection backup = alpha.connect();
                Statement statement = backup.createStatement()) {
            writers.awaitProgress();
            statement.execute("FLUSH TABLES WITH READ LOCK");
            alpha.awaitWriteProblem(".*backup lock.*");
        }
        alpha.awaitWriteProblem("");
    }

    @Test
    void aRestoreLeavesOutALongStatementThatEndedAfterItsTime() throws Exception {
        pair.pair();
        SavedLog log = new SavedLog(pair);
        byte[] backup = log.backUp(alpha);
        alpha.sql("INSERT INTO items VALUES (1)");
        Instant target = SavedLog.nextSecond().plusSeconds(1);
        alpha.sql("INSERT INTO items VALUES (2 + sleep(2.2))");
        log.save(alpha);
        try (RestoredCopy copy = log.restore(alpha, backup, Optional.of(target))) {
            assertEquals(List.of("1"), SavedLog.query(alpha, copy, "app", "SELECT id FROM items"));
        }
        alpha.sql("CREATE TABLE logs (id int) ENGINE = MyISAM");
        pair.skip(Duration.ofMinutes(2));
        Wait.until(
                "the table is named",
                EnginePair.LIMIT,
                () ->
                        alpha.engine.observe() != null
                                && alpha.engine.unprotected().toString().contains("app.logs"));
    }
}
