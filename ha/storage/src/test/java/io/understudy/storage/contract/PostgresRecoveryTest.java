package io.understudy.storage.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.os.process.ProcessId;
import io.understudy.storage.postgresql.QuickDirectory;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A standby and a restore of the distribution's PostgreSQL have the rows, whatever a site has done.
 */
@Tag("full")
class PostgresRecoveryTest {

    private static final String ITEMS = "SELECT id FROM items ORDER BY id";

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    private EnginePair pair;
    private EnginePair.Node alpha;
    private EnginePair.Node beta;
    private SavedLog log;

    @BeforeEach
    void install() throws Exception {
        Path programs = PostgresInstallation.distribution().orElseThrow();
        pair =
                new EnginePair(
                        directory,
                        (home, port) ->
                                Optional.of(new PostgresInstallation(home, port, programs)));
        alpha = pair.alpha;
        beta = pair.beta;
        log = new SavedLog(pair);
        pair.install();
    }

    @AfterEach
    void close() throws IOException {
        pair.close();
    }

    private List<String> restored(
            byte[] backup, Optional<Instant> until, String database, String sql) throws Exception {
        log.save(alpha);
        try (RestoredCopy copy = log.restore(alpha, backup, until)) {
            return SavedLog.query(alpha, copy, database, sql);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "recovery_target_time = '2026-11-03 10:00:00+00'",
                "recovery_target = 'immediate'"
            })
    void aLeftoverTargetEndsNeitherARestoreNorTheStandby(String setting) throws Exception {
        alpha.site().admin("ALTER SYSTEM SET " + setting);
        pair.pair();
        byte[] backup = log.backUp(alpha);
        alpha.sql("INSERT INTO items VALUES (1)");
        alpha.sql("INSERT INTO items VALUES (2)");

        assertEquals(List.of("1", "2"), restored(backup, Optional.empty(), "app", ITEMS));
        alpha.kill();
        beta.promote(2);
        assertEquals(List.of("1", "2"), beta.sql(ITEMS));
    }

    @Test
    void aRestoreToJustBeforeDropDatabaseHasItsLastRow() throws Exception {
        pair.pair();
        alpha.sql("INSERT INTO items VALUES (1)");
        byte[] backup = log.backUp(alpha);
        alpha.site().admin("CREATE DATABASE crm TEMPLATE app");
        Instant target = Instant.now();
        alpha.site().admin("DROP DATABASE crm");

        assertEquals(List.of("1"), restored(backup, Optional.of(target), "crm", ITEMS));
    }

    @Test
    void aRestoreLeavesALiveTablespaceAlone() throws Exception {
        alpha.engine.primary(new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, EnginePair.LIMIT);
        beta.site().stop();
        byte[] backup = log.backUp(alpha);
        Path fast = alpha.site().home.resolve("fast");
        Installation.run(alpha.site().asOwner("mkdir", fast));
        alpha.site().admin("CREATE TABLESPACE fast LOCATION '" + fast + "'");
        alpha.site().admin("CREATE TABLE items TABLESPACE fast AS SELECT 1 id");
        Instant target = SavedLog.nextSecond();
        alpha.site().admin("INSERT INTO items VALUES (2)");
        alpha.site().admin("CHECKPOINT");
        ProcessBuilder checksums =
                alpha.site().asOwner("find", fast, "-type", "f", "-exec", "cksum", "{}", "+");
        String before = Installation.run(checksums);

        assertEquals(List.of("1"), restored(backup, Optional.of(target), "app", ITEMS));
        assertEquals(before, Installation.run(checksums));
        assertEquals(List.of("1", "2"), restored(backup, Optional.empty(), "app", ITEMS));
    }

    @Test
    void aHoleInTheLogFailsTheRestore() throws Exception {
        pair.pair();
        byte[] backup = log.backUp(alpha);
        for (int row = 0; row < 3; row++) {
            alpha.sql("INSERT INTO items VALUES (" + row + ")");
            log.save(alpha);
        }
        log.dropPiece(1);

        Exception e =
                assertThrows(
                        IOException.class, () -> restored(backup, Optional.empty(), "app", ITEMS));
        assertTrue(e.getMessage().contains("damaged or ends early"), e::toString);
    }

    @Test
    void theCheckReadsMoreTablesThanThereAreLocksAndSkipsAnUnpopulatedView() throws Exception {
        alpha.site().configure("max_connections = 20\nmax_locks_per_transaction = 10\n");
        pair.pair();
        alpha.sql("CREATE MATERIALIZED VIEW report AS SELECT 1 WITH NO DATA");
        alpha.site()
                .admin(
                        "DO $$ BEGIN FOR n IN 1..1000 LOOP EXECUTE format('CREATE TABLE t%s (id int PRIMARY KEY, v text)', n); COMMIT; END LOOP; END $$");

        assertEquals(
                List.of("0"),
                restored(log.backUp(alpha), Optional.empty(), "app", "SELECT count(*) FROM t1000"));
    }

    @Test
    void theStandbyReportsAMissingLocaleAndAPausedReplayAndIsPromotedWithEveryRow()
            throws Exception {
        pair.pair();
        alpha.site().admin("CREATE DATABASE crm");
        alpha.site()
                .admin("UPDATE pg_database SET datcollate = 'xx_XX.UTF-8' WHERE datname = 'crm'");
        awaitFault(".*cannot open crm.*locale.*");
        alpha.site().admin("DROP DATABASE crm");
        awaitFault("");

        beta.site().admin("SELECT pg_wal_replay_pause()");
        alpha.sql("INSERT INTO items VALUES (1)");
        awaitFault(".*replay is paused.*");

        alpha.kill();
        beta.promote(2);
        assertEquals(List.of("1"), beta.sql(ITEMS));
        awaitFault("");
    }

    @Test
    void theStandbyReportsAReplayThatHangs() throws Exception {
        pair.pair();
        ProcessId startup =
                ProcessId.of(
                                Long.parseLong(
                                        beta.site()
                                                .admin(
                                                        "SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup'")))
                        .orElseThrow();
        startup.signal("STOP");
        alpha.sql("INSERT INTO items VALUES (1)");
        awaitFault(".*is stuck at.*");
        startup.signal("CONT");
        awaitFault("");
    }

    private void awaitFault(String pattern) throws Exception {
        Wait.until(
                "the fault '" + pattern + "'",
                EnginePair.LIMIT,
                () -> {
                    pair.skip(Duration.ofSeconds(3));
                    beta.engine.observe();
                    return beta.engine
                            .standbyFault()
                            .map(Phrase::toString)
                            .orElse("")
                            .matches(pattern);
                });
    }

    @Test
    void aBackupNamesTheRelationWithADamagedPage() throws Exception {
        alpha.site().stop();
        Installation.run(
                alpha.site()
                        .asOwner(
                                alpha.site().programs().resolve("pg_checksums"),
                                "--enable",
                                "--no-sync",
                                alpha.data()));
        pair.pair();
        alpha.sql(
                "CREATE TABLE prices AS SELECT generate_series(1, 9000) id; ALTER TABLE prices ADD PRIMARY KEY (id)");
        Files.write(
                alpha.data().resolve("base/1/pg_internal.init.4711"),
                "x".repeat(16_384).getBytes(UTF_8));
        try (Writers writers = new Writers(pair)) {
            writers.awaitProgress();
            log.backUp(alpha);
        }
        assertEquals(Optional.empty(), alpha.engine.backups().damage());

        String index = alpha.sql("SELECT pg_relation_filepath('prices_pkey')").get(0);
        try (FileChannel file =
                FileChannel.open(alpha.data().resolve(index), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), 20 * 8192 + 5000);
        }
        log.backUp(alpha);
        assertEquals(
                Optional.of("app.public.prices_pkey (" + index + ")"),
                alpha.engine.backups().damage());

        alpha.sql("REINDEX TABLE prices");
        log.backUp(alpha);
        assertEquals(Optional.empty(), alpha.engine.backups().damage());
    }

    @Test
    void bothNodesReportAChangedCollationVersion() throws Exception {
        pair.pair();
        alpha.site()
                .admin(
                        "CREATE DATABASE crm TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'ko' COLLATION_VERSION '1'");
        for (EnginePair.Node node : List.of(alpha, beta)) {
            Wait.until(
                    "the warning",
                    EnginePair.LIMIT,
                    () -> {
                        pair.skip(Duration.ofSeconds(1));
                        return node.engine.observe().toString().contains("indexes of crm");
                    });
        }
    }

    @Test
    void aTargetAfterTheLastCommitIsReachedAndAnEarlierRestoreChangesNoLaterOne() throws Exception {
        pair.pair();
        byte[] backup = log.backUp(alpha);
        alpha.sql("INSERT INTO items VALUES (1)");
        Instant first = Instant.now();
        alpha.sql("INSERT INTO items VALUES (2)");
        assertEquals(List.of("1"), restored(backup, Optional.of(first), "app", ITEMS));
        assertEquals(
                List.of("1", "2"),
                restored(backup, Optional.of(SavedLog.nextSecond()), "app", ITEMS));
    }

    @Test
    void aRestoreReplaysARaisedConnectionLimit() throws Exception {
        beta.site().stop();
        alpha.engine.primary(new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, EnginePair.LIMIT);
        byte[] backup = log.backUp(alpha);
        alpha.site().configure("max_connections = 330\n");
        alpha.kill();
        alpha.restartNode();
        alpha.promote(1);
        assertEquals(List.of("330"), alpha.sql("SHOW max_connections"));
        alpha.sql("CREATE TABLE items AS SELECT 1 id");
        assertEquals(List.of("1"), restored(backup, Optional.empty(), "app", ITEMS));
    }

    @Test
    void aPrimaryThatRefusesWritesIsNamed() throws Exception {
        pair.pair();
        alpha.site().admin("ALTER DATABASE app OWNER TO app");
        for (String scope : List.of("ROLE app", "DATABASE app")) {
            alpha.site().admin("ALTER " + scope + " SET default_transaction_read_only = on");
            assertThrows(SQLException.class, () -> alpha.sql("INSERT INTO items VALUES (1)"));
            alpha.awaitWriteProblem(".*ALTER " + scope + ".*");
            alpha.site().admin("SET TRANSACTION READ WRITE; ALTER " + scope + " RESET ALL");
            alpha.awaitWriteProblem("");
        }
        changeModeOfDatabases("u-w");
        assertThrows(SQLException.class, () -> alpha.sql("CREATE TABLE more (id int)"));
        alpha.awaitWriteProblem(".*Permission denied.*");
        changeModeOfDatabases("u+w");
        alpha.awaitWriteProblem("");
        alpha.site().configure("default_transaction_read_only = on\n");
        alpha.site().admin("SELECT pg_reload_conf()");
        alpha.awaitWriteProblem(".*default_transaction_read_only = on.*");
    }

    private void changeModeOfDatabases(String mode) throws Exception {
        Installation.run(
                new ProcessBuilder(
                        "sh", "-c", "chmod " + mode + " \"$0\"/base/*", alpha.data().toString()));
    }
}
