package io.understudy.storage.contract;

import static io.understudy.storage.contract.EnginePair.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.capacity.ConnectionUsage.Level;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.adoption.ServerSurvey;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.snapshot.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the distribution's PostgreSQL, or the {@code bin} that the property below names. */
@Tag("full")
class AdoptedPostgresTest extends AdoptionContract {

    @Override
    Optional<Installation> installation(Path home, int port) throws IOException {
        Optional<Path> distribution = PostgresInstallation.distribution();
        Optional<Path> programs =
                Optional.ofNullable(System.getProperty("understudy.adopted.postgresql"))
                        .map(Path::of)
                        .or(() -> distribution);
        assumeTrue(programs.isPresent(), "this host has no PostgreSQL");
        return Optional.of(new PostgresInstallation(home, port, programs.get()));
    }

    @Override
    String ownAccountsQuery() {
        return "SELECT count(*) FROM (SELECT rolname FROM pg_roles UNION SELECT slot_name FROM pg_replication_slots) t WHERE rolname LIKE 'understudy%'";
    }

    @Override
    List<String> accountDamage() {
        return List.of(
                "DROP ROLE understudy_admin",
                "ALTER ROLE understudy_admin PASSWORD 'other'",
                "ALTER ROLE understudy_replicator PASSWORD 'other'",
                "ALTER ROLE understudy_admin NOSUPERUSER",
                "REVOKE pg_monitor FROM understudy_replicator");
    }

    @Override
    String endOwnConnections() {
        return "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'understudy'";
    }

    @Override
    List<Administration.Task> administration() {
        return List.of(
                Administration.Task.sql(false, "VACUUM (FULL, ANALYZE) items"),
                Administration.Task.sql(
                        true, "CHECKPOINT; SELECT pg_reload_conf(), pg_stat_reset()"),
                Administration.Task.sql(
                        false,
                        "ALTER TABLE items ALTER id TYPE bigint USING id + 0; SELECT pg_sleep(2)"),
                Administration.Task.sql(
                        false,
                        "ALTER ROLE app PASSWORD 'secret'; ALTER ROLE understudy_admin PASSWORD 'new'; ALTER ROLE understudy_replicator PASSWORD 'new'"));
    }

    @Override
    void deleteLogs(EnginePair.Node primary) throws Exception {
        primary.site().admin("SELECT pg_drop_replication_slot('understudy_beta')");
        for (int i = 0; i < 7; i++) {
            primary.site()
                    .admin("SELECT pg_logical_emit_message(true, 'test', 'x'), pg_switch_wal()");
            primary.site().admin("CHECKPOINT");
        }
    }

    @Test
    void theCheckNamesWhatIsOutsideTheGuarantee() throws Exception {
        Installation site = alpha.site();
        Path space = site.home.resolve("space");
        Installation.run(site.asOwner("mkdir", space));
        site.admin("CREATE TABLESPACE fast LOCATION '" + space + "'");
        site.admin(
                "CREATE UNLOGGED TABLE cache (id int); ALTER ROLE app SET synchronous_commit = off");
        site.admin("ALTER SYSTEM SET listen_addresses = '127.84.0.9'");

        ServerSurvey found = survey(alpha);

        assertEquals(2, found.problems().size(), found::toString);
        assertTrue(
                text(found.problems())
                        .matches(".*listen_addresses; run ALTER SYSTEM RESET.*replicated: fast;.*"),
                found::toString);
        assertTrue(
                text(found.warnings())
                        .matches(".*synchronous protection: app.*made logged.*app.public.cache.*"),
                found::toString);
        assertEquals(List.of("plpgsql"), found.extensions());
    }

    @Test
    void theSitesFilesStayInForceAndAlterSystemIsBlocked() throws Exception {
        pair.pair();
        Path etc = alpha.site().configFile().getParent();
        assertTrue(Files.readString(etc.resolve("start.conf")).endsWith("\ndisabled\n"));
        assertThrows(
                IOException.class,
                () -> alpha.site().admin("ALTER SYSTEM SET synchronous_standby_names = ''"));

        Files.writeString(etc.resolve("conf.d/tuning.conf"), "work_mem = 9MB\n");
        Wait.until(
                "the new setting",
                LIMIT,
                () ->
                        alpha.engine.observe().standbyAttached()
                                && alpha.sql("SHOW work_mem").equals(List.of("9MB")));
        Files.writeString(etc.resolve("conf.d/tuning.conf"), "work_mem = = broken\n");
        Wait.until(
                "the notice",
                LIMIT,
                () ->
                        alpha.engine
                                .observe()
                                .notice()
                                .filter(text -> text.toString().contains("is not applied"))
                                .isPresent());

        alpha.engine.replicate(new Epoch(1), ReplicationMode.ASYNCHRONOUS, LIMIT);
        assertEquals(ReplicationMode.ASYNCHRONOUS, alpha.engine.observe().replication());
        Files.writeString(
                beta.site().configFile().resolveSibling("conf.d/tuning.conf"), "work_mem = 5MB\n");
        Wait.until(
                "the difference",
                LIMIT,
                () ->
                        beta.engine
                                .observe()
                                .notice()
                                .filter(
                                        text ->
                                                text.toString()
                                                        .matches(
                                                                ".*differently on alpha: .*work_mem;.*"))
                                .isPresent());
    }

    @Test
    void superusersThatTakeEveryConnectionAreStillCounted() throws Exception {
        alpha.site().configure("max_connections = 15\n");
        pair.pair();
        alpha.site().admin("ALTER ROLE app SUPERUSER");
        // A running node has a connection open by then.
        pair.skip(Duration.ofMinutes(1));
        awaitConnections(Level.NORMAL, ".*understudy.*");
        List<Connection> sessions = new ArrayList<>();
        try {
            assertThrows(
                    SQLException.class,
                    () -> {
                        while (sessions.size() < 20) {
                            sessions.add(alpha.connect());
                        }
                    });
            pair.skip(Duration.ofMinutes(1));

            awaitConnections(Level.EXHAUSTED, "app@.*");
        } finally {
            for (Connection session : sessions) {
                session.close();
            }
        }
    }

    /** Leaves alpha killed with a row that beta, now the primary, never received. */
    private void divergeUnacknowledged() throws Exception {
        pair.pair();
        alpha.sql("INSERT INTO items VALUES (1)");
        beta.kill();
        Future<List<String>> waiting =
                pair.workers.submit(() -> alpha.sql("INSERT INTO items VALUES (2)"));
        assertThrows(TimeoutException.class, () -> waiting.get(1, TimeUnit.SECONDS));
        alpha.kill();
        beta.promote(2);
        beta.sql("INSERT INTO items VALUES (3)");
        alpha.restartNode();
    }

    @Test
    void aFormerPrimaryWithUnacknowledgedCommitsIsRewound() throws Exception {
        divergeUnacknowledged();
        pair.cutAfter = 0;

        assertFalse(alpha.follow(2, 0).seeded());
        beta.makeSynchronous(2);
        beta.kill();
        alpha.promote(3);
        assertEquals(List.of("1", "3"), alpha.sql("SELECT id FROM items ORDER BY id"));
        alpha.engine.stop(new Epoch(3), StopMode.ORDERLY, LIMIT);
        alpha.engine.leaveBehind(true);
        alpha.site().start();
        assertEquals("0", alpha.site().admin(ownAccountsQuery()));
    }

    @Test
    void aRewindThatFailsIsFollowedByASeed() throws Exception {
        divergeUnacknowledged();
        // pg_rewind cannot overwrite it.
        Files.setPosixFilePermissions(
                alpha.data().resolve("postgresql.auto.conf"),
                PosixFilePermissions.fromString("r--------"));
        assertTrue(alpha.follow(2, 0).seeded());
        assertEquals(List.of("1", "3"), alpha.sql("SELECT id FROM items ORDER BY id"));
    }

    @Test
    void aPromotionWithOtherLibrariesRebuildsTheTextIndexesFirst() throws Exception {
        pair.pair();
        alpha.sql(
                "CREATE TABLE names (n text COLLATE \"C\"); INSERT INTO names SELECT chr(65 + i % 58) || i FROM generate_series(1, 20000) i");
        alpha.sql("CREATE INDEX ordered ON names (n)");
        // The index keeps the order of C, but is searched in another one, as after an upgrade.
        alpha.site()
                .admin(
                        """
                UPDATE pg_index SET indcollation = (SELECT oid::text::oidvector FROM pg_collation WHERE collname = 'en-x-icu') WHERE indexrelid = 'ordered'::regclass;
                ALTER DATABASE postgres SET understudy.text_libraries = 'glibc 2.17';
                """);
        String found =
                "SELECT count(*) FROM generate_series(1, 200) i WHERE (SELECT true FROM names WHERE n = (chr(65 + i % 58) || i) COLLATE \"en-x-icu\")";
        assertNotEquals(List.of("200"), alpha.sql(found));
        alpha.kill();
        beta.promote(2);
        assertEquals(List.of("200"), beta.sql(found));
        beta.awaitEvents(DatabaseEvent.Code.DATABASE_REPAIRED, 1);
    }

    @Test
    void aLoweredSynchronousCommitIsResetAndItsOpenSessionsAreNamed() throws Exception {
        pair.pair();
        alpha.site().admin("ALTER ROLE app SET synchronous_commit = off");
        try (Connection open = alpha.connect()) {
            assertEquals(List.of("off"), Sql.column(open, "SHOW synchronous_commit"));
            awaitUnprotected(".*sessions of app.*");
            assertEquals(List.of("on"), alpha.sql("SHOW synchronous_commit"));
        }
        awaitUnprotected("");
    }

    @Test
    void anUnloggedTableIsNamedWhileItIsInUseAndThenReachesTheStandby() throws Exception {
        pair.pair();
        try (Connection open = alpha.connect()) {
            Sql.execute(open, "CREATE UNLOGGED TABLE cache AS SELECT 7 AS id");
            open.setAutoCommit(false);
            Sql.execute(open, "LOCK cache IN ACCESS SHARE MODE");
            awaitUnprotected(".*app.public.cache.*");
        }
        awaitUnprotected("");
        alpha.sql("INSERT INTO cache VALUES (8)");
        Wait.until(
                "the rows",
                EnginePair.LIMIT,
                () ->
                        beta.sql(
                                                        "SELECT 1 FROM pg_class WHERE relname = 'cache' AND relpersistence = 'p'")
                                                .size()
                                        == 1
                                && beta.sql("SELECT id FROM cache ORDER BY 1")
                                        .equals(List.of("7", "8")));
    }

    private void awaitUnprotected(String pattern) throws Exception {
        Wait.until(
                pattern,
                EnginePair.LIMIT,
                () -> {
                    pair.skip(Duration.ofMinutes(1));
                    alpha.engine.observe();
                    return alpha.engine
                            .unprotected()
                            .map(Object::toString)
                            .orElse("")
                            .matches(pattern);
                });
    }
}
