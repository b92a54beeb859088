package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.database.DatabaseSetting;
import io.understudy.core.config.database.DatabaseSettings;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.testsupport.FreePorts;
import io.understudy.text.Phrase;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings that operators give a database, which serves whatever they wrote. */
@Tag("servers")
@Tag("full")
class SettingsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Epoch FIRST = new Epoch(2);
    private static final Epoch SECOND = new Epoch(4);

    private static PostgresBinaries binaries;

    @TempDir(factory = QuickDirectory.class)
    Path directory;

    private DatabasePair pair;
    private DatabasePair.Side alpha;
    private DatabasePair.Side beta;

    @BeforeAll
    static void unpack() throws Exception {
        binaries = SharedBinaries.get();
    }

    @BeforeEach
    void open() throws Exception {
        pair = new DatabasePair(directory, binaries, FreePorts.next());
        alpha = pair.alpha;
        beta = pair.beta;
        alpha.engine.primary(FIRST, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
        alpha.execute("CREATE TABLE t (id int)");
    }

    @AfterEach
    void close() {
        pair.close();
    }

    private static void local(DatabasePair.Side side, String... lines) throws Exception {
        Files.write(side.root().resolve("settings/local.conf"), List.of(lines));
    }

    private static StandbyResult follow(
            DatabasePair.Side side, DatabasePair.Side primary, Epoch epoch) throws Exception {
        return side.engine.standby(epoch, primary.asUpstream(), LIMIT, Progress.ignored());
    }

    private static void restart(DatabasePair.Side side, Epoch epoch) throws Exception {
        side.engine.stop(epoch, StopMode.KILL, LIMIT);
        side.engine.primary(epoch, ReplicationMode.ASYNCHRONOUS, false, LIMIT);
    }

    private static List<String> copies(DatabasePair.Side side) throws Exception {
        try (Stream<Path> all = Files.list(side.root())) {
            return all.map(path -> path.getFileName().toString())
                    .filter(name -> name.startsWith("data") || name.startsWith("dropped"))
                    .sorted()
                    .toList();
        }
    }

    private static String notice(DatabasePair.Side side) {
        return side.engine.observe().notice().orElse(Phrase.plain("")).toString();
    }

    @Test
    void a_standby_smaller_than_its_primary_takes_over_after_a_power_loss() throws Exception {
        follow(beta, alpha, FIRST);
        local(alpha, "max_connections = 300", "max_prepared_transactions = 20");
        // Left from a restore by hand; only Understudy ends the following.
        local(beta, "recovery_target_time = '2020-01-01'", "data_directory = '/nowhere'");
        restart(alpha, FIRST);
        alpha.execute("INSERT INTO t VALUES (1)");
        Wait.until("the log's size", LIMIT, () -> needs(beta, "max_connections") == 300);
        alpha.engine.stop(FIRST, StopMode.KILL, LIMIT);

        beta.engine.primary(SECOND, ReplicationMode.ASYNCHRONOUS, false, LIMIT);
        assertEquals("1", beta.ask("SELECT count(*) FROM t"));
        assertEquals("300", beta.ask("SHOW max_connections"));
        assertEquals(List.of("data"), copies(beta));
        assertFalse(follow(alpha, beta, SECOND).seeded());
    }

    @Test
    void aStandbyWithTheEarlierLimitFollowsAPrimaryWithTheBudget() throws Exception {
        local(alpha, "max_connections = 100");
        alpha.engine.stop(FIRST, StopMode.ORDERLY, LIMIT);
        alpha.engine.primary(FIRST, ReplicationMode.ASYNCHRONOUS, false, LIMIT);
        assertEquals("100", alpha.ask("SHOW max_connections"));
        follow(beta, alpha, FIRST);

        alpha.engine.stop(FIRST, StopMode.ORDERLY, LIMIT);
        beta.engine.primary(SECOND, ReplicationMode.ASYNCHRONOUS, false, LIMIT);
        assertFalse(follow(alpha, beta, SECOND).seeded());
        beta.execute("INSERT INTO t VALUES (1)");

        Wait.until(
                "the row",
                LIMIT,
                () -> {
                    alpha.engine.observe();
                    return "1".equals(tryToAsk(alpha, "SELECT count(*) FROM t"));
                });
        assertEquals("250", alpha.ask("SHOW max_connections"));
        beta.engine.observe();
        assertEquals(247, beta.engine.connections().orElseThrow().limit());
    }

    private static int needs(DatabasePair.Side side, String name) throws Exception {
        return ControlFile.read(side.root().resolve("data")).needs().get(name);
    }

    @Test
    void a_standby_grows_with_its_primary_by_itself() throws Exception {
        follow(beta, alpha, FIRST);
        local(alpha, "max_connections = 300");
        restart(alpha, FIRST);
        alpha.execute("INSERT INTO t VALUES (1)");
        Wait.until(
                "the row",
                LIMIT,
                () -> {
                    boolean runs = beta.engine.observe().role() == DatabaseRole.STANDBY;
                    return runs && "1".equals(tryToAsk(beta, "SELECT count(*) FROM t"));
                });
        assertEquals("300", beta.ask("SHOW max_connections"));
        assertEquals(List.of("data"), copies(beta));
        Wait.until("told", LIMIT, () -> notice(beta).contains("(max_connections)"));
        assertTrue(notice(beta).contains("300 on node alpha"), notice(beta));
        // On beta nothing was set: its sessions do not look for files of settings in vain.
        String log = Files.readString(beta.place.log());
        assertFalse(log.contains("missing configuration file"), log);

        // A stopped one finds it in its copy.
        beta.engine.stop(FIRST, StopMode.ORDERLY, LIMIT);
        assertFalse(follow(beta, alpha, FIRST).seeded());
    }

    @Test
    void a_smaller_size_counts_on_the_primary_first() throws Exception {
        local(alpha, "max_connections = 300");
        restart(alpha, FIRST);
        follow(beta, alpha, FIRST);
        assertEquals("300", beta.ask("SHOW max_connections"));

        local(alpha);
        // The log that a crash left may need the former size.
        restart(alpha, FIRST);
        assertEquals("300", alpha.ask("SHOW max_connections"));
        alpha.engine.stop(FIRST, StopMode.ORDERLY, LIMIT);
        alpha.engine.primary(FIRST, ReplicationMode.ASYNCHRONOUS, false, LIMIT);
        assertEquals("250", alpha.ask("SHOW max_connections"));
        alpha.execute("INSERT INTO t VALUES (1)");
        Wait.until("the row", LIMIT, () -> "1".equals(beta.ask("SELECT count(*) FROM t")));
        assertEquals("300", beta.ask("SHOW max_connections"));
        beta.engine.stop(FIRST, StopMode.ORDERLY, LIMIT);
        assertFalse(follow(beta, alpha, FIRST).seeded());
        assertEquals("250", beta.ask("SHOW max_connections"));
    }

    private static String tryToAsk(DatabasePair.Side side, String sql) throws Exception {
        try {
            return side.ask(sql);
        } catch (java.sql.SQLException starting) {
            return "";
        }
    }

    @Test
    void a_mistake_in_local_conf_is_told_and_keeps_nothing_else_from_changing() throws Exception {
        follow(beta, alpha, FIRST);
        local(alpha, "work_mem = 7MB");
        Wait.until("obeyed", LIMIT, () -> obeys(alpha, "work_mem", "7MB"));
        alpha.engine.replicate(FIRST, ReplicationMode.SYNCHRONOUS, LIMIT);
        local(alpha, "work_mem = 8MB", "max_conections = 300");
        Wait.until("told", LIMIT, () -> notice(alpha).contains("max_conections"));
        assertTrue(notice(alpha).contains("\"local.conf\" line 2"), notice(alpha));
        assertEquals(Optional.empty(), alpha.engine.observe().problem());

        beta.engine.stop(FIRST, StopMode.KILL, LIMIT);
        alpha.engine.replicate(FIRST, ReplicationMode.ASYNCHRONOUS, LIMIT);
        alpha.execute("INSERT INTO t VALUES (1)");
        restart(alpha, FIRST);
        assertEquals("7MB", alpha.ask("SHOW work_mem"));
        local(alpha, "work_mem = 8MB");
        Wait.until("corrected", LIMIT, () -> obeys(alpha, "work_mem", "8MB"));
        assertEquals("", notice(alpha));
    }

    private static boolean obeys(DatabasePair.Side side, String name, String value)
            throws Exception {
        side.engine.observe();
        return side.ask("SHOW " + name).equals(value);
    }

    @Test
    void a_server_that_its_settings_keep_from_starting_runs_with_those_of_before()
            throws Exception {
        local(alpha, "work_mem = 7MB");
        restart(alpha, FIRST);
        local(alpha, "work_mem = 8MB", "shared_preload_libraries = 'missing'");
        restart(alpha, FIRST);
        assertEquals("7MB", alpha.ask("SHOW work_mem"));
        assertTrue(notice(alpha).contains("missing"), notice(alpha));
        assertTrue(notice(alpha).contains("with which it ran before"), notice(alpha));
        local(alpha, "work_mem = 9MB");
        restart(alpha, FIRST);
        assertEquals("9MB", alpha.ask("SHOW work_mem"));
        assertEquals("", notice(alpha));
    }

    @Test
    void a_standby_that_cannot_start_for_its_host_is_not_copied_anew() throws Exception {
        follow(beta, alpha, FIRST);
        beta.engine.stop(FIRST, StopMode.ORDERLY, LIMIT);
        Object copy = Files.getAttribute(beta.root().resolve("data"), "unix:ino");
        try (ServerSocket other = new ServerSocket()) {
            other.bind(
                    new InetSocketAddress(InetAddress.getByName(beta.member.address()), beta.port));
            // On every address of this host, so that PostgreSQL finds none.
            try (ServerSocket direct = new ServerSocket()) {
                direct.bind(
                        new InetSocketAddress(
                                InetAddress.getByName(DatabasePair.direct(beta.member)),
                                beta.port));
                DatabaseException e =
                        assertThrows(DatabaseException.class, () -> follow(beta, alpha, FIRST));
                assertTrue(e.getMessage().contains("TCP/IP sockets"), e.getMessage());
            }
        }
        assertFalse(follow(beta, alpha, FIRST).seeded());
        assertEquals(copy, Files.getAttribute(beta.root().resolve("data"), "unix:ino"));
    }

    @Test
    void the_group_files_settings_reach_the_standby_first_and_the_primary_at_the_next_move()
            throws Exception {
        follow(beta, alpha, FIRST);
        local(beta, "work_mem = 7MB");
        for (DatabasePair.Side side : List.of(alpha, beta)) {
            side.engine.configure(Map.of("max_connections", "350", "work_mem", "9MB"));
        }
        Wait.until("at the standby", LIMIT, () -> hasGrown(beta));
        assertEquals("9MB", beta.ask("SHOW work_mem"));
        Wait.until("at the primary", LIMIT, () -> obeys(alpha, "work_mem", "9MB"));
        assertEquals("250", alpha.ask("SHOW max_connections"));
        Wait.until("told", LIMIT, () -> notice(alpha).contains("max_connections"));

        alpha.engine.stop(FIRST, StopMode.ORDERLY, LIMIT);
        beta.engine.primary(SECOND, ReplicationMode.ASYNCHRONOUS, false, LIMIT);
        assertEquals("350", beta.ask("SHOW max_connections"));
        assertFalse(follow(alpha, beta, SECOND).seeded());
        assertEquals("350", alpha.ask("SHOW max_connections"));
        assertEquals("", notice(alpha) + notice(beta));
    }

    @Test
    void a_failed_statement_is_logged_only_if_the_operator_asks() throws Exception {
        Path log = alpha.data.resolve("logs/database-nms-nms.log");

        assertThrows(SQLException.class, () -> alpha.execute("UPDATE first SET a = 'secret'"));
        alpha.engine.configure(Map.of("log_min_error_statement", "error"));
        Wait.until("the setting", LIMIT, () -> obeys(alpha, "log_min_error_statement", "error"));
        assertThrows(SQLException.class, () -> alpha.execute("UPDATE second SET a = 'shown'"));

        Wait.until("the statement", LIMIT, () -> Files.readString(log).contains("'shown'"));
        String text = Files.readString(log);
        assertTrue(text.contains("relation \"first\" does not exist"), text);
        assertFalse(text.contains("secret"), text);
    }

    private static boolean hasGrown(DatabasePair.Side side) throws Exception {
        side.engine.observe();
        return "350".equals(tryToAsk(side, "SHOW max_connections"));
    }

    @Test
    void the_table_of_settings_is_PostgreSQLs_own() throws Exception {
        List<String> wrong = new ArrayList<>();
        String file = Files.readString(alpha.root().resolve("settings/postgresql.conf"));
        // An earlier setting is a default, which operators may override.
        String written = file.substring(file.indexOf("\nlisten_addresses"));
        for (DatabaseSetting setting : DatabaseSettings.all().values()) {
            String is =
                    alpha.ask(
                            "SELECT concat_ws(';', unit, min_val::numeric <= "
                                    + setting.least()
                                    + ", max_val::numeric >= "
                                    + setting.most()
                                    + ", context = 'postmaster') FROM pg_settings WHERE name = '"
                                    + setting.name()
                                    + "'");
            boolean number =
                    setting.type() == DatabaseSetting.Type.INTEGER
                            || setting.type() == DatabaseSetting.Type.REAL;
            String wanted =
                    (setting.unit().isEmpty() ? "" : setting.unit() + ";")
                            + (number ? "t;t;" : "")
                            + (setting.restart() ? "t" : "f");
            if (!is.equals(wanted) || written.contains("\n" + setting.name() + " =")) {
                wrong.add(setting.name() + ": " + is + " and not " + wanted);
            }
        }
        assertEquals(List.of(), wrong);
    }
}
