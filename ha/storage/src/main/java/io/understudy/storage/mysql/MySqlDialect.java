package io.understudy.storage.mysql;

import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.ServerKind;
import io.understudy.storage.adoption.ServerLayout;
import io.understudy.storage.mariadb.Connections;
import io.understudy.storage.mariadb.Dialect;
import io.understudy.storage.mariadb.MariaDbServer;
import io.understudy.storage.mariadb.ReplicationChannel;
import io.understudy.storage.mariadb.SeedUnpacker;
import io.understudy.storage.mariadb.SiteOptions;
import io.understudy.storage.replica.DatabasePlace;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** MySQL 8.4, with its plugins for semi-synchronous replication and cloning. */
final class MySqlDialect implements Dialect {
    private static final List<String> GTIDS =
            List.of("gtid_mode = ON", "enforce_gtid_consistency = ON", "skip_replica_start = ON");

    /** A clone leaves their rows out. A replay must substitute them as the live server did. */
    private static final String DISABLED_ENGINES = "disabled_storage_engines = MyISAM,ARCHIVE";

    @Override
    public Programs programs() {
        return new Programs("mysqld", "mysql", "mysqlbinlog", "mysqlcheck", "mysqld");
    }

    /**
     * Clients may know the server's keys, which a clone lacks. It is silent until it is complete.
     */
    @Override
    public SeedFormat seedFormat() {
        return new SeedFormat("understudy-mysql-copy-1", "[\\w-]+\\.pem", Duration.ofHours(12));
    }

    @Override
    public ServerKind kind() {
        return new MySqlEngine();
    }

    @Override
    public ReplicationChannel channel(
            DatabasePlace place, AdoptedServer host, MariaDbServer server, Connections own) {
        return new MySqlChannel(place, host, server, own);
    }

    @Override
    public List<String> logOptions() {
        return Stream.concat(
                        GTIDS.stream(),
                        Stream.of(
                                "super_read_only = ON",
                                "log_replica_updates = ON",
                                // SET PERSIST would outrank every option here.
                                "persisted_globals_load = OFF"))
                .toList();
    }

    @Override
    public List<String> replicationOptions(
            DatabasePlace place, AdoptedServer host, SiteOptions site) {
        return List.of(
                "plugin_load_add = semisync_source.so",
                "plugin_load_add = semisync_replica.so",
                "plugin_load_add = mysql_clone.so",
                "rpl_semi_sync_source_enabled = OFF",
                "rpl_semi_sync_source_wait_for_replica_count = 1",
                "rpl_semi_sync_replica_enabled = ON",
                "sync_relay_log = 1",
                "relay_log_recovery = OFF",
                "relay_log_purge = ON",
                "max_relay_log_size = 16M",
                "replica_net_timeout = 3",
                // Workers would keep the locks of a half-received transaction for a minute after a
                // failover.
                "replica_parallel_workers = 0",
                DISABLED_ENGINES);
    }

    @Override
    public List<String> restoreOptions(Path data) {
        return Stream.concat(
                        Stream.of(
                                "[mysqld]",
                                "skip_log_bin",
                                "mysqlx = OFF",
                                DISABLED_ENGINES,
                                "persisted_globals_load = OFF"),
                        GTIDS.stream())
                .toList();
    }

    @Override
    public List<String> createAccount(String account, String password, String require) {
        String login =
                account
                        + " IDENTIFIED WITH caching_sha2_password BY "
                        + Connections.literal(password);
        return List.of(
                "CREATE USER IF NOT EXISTS " + login,
                "ALTER USER "
                        + login
                        + " REQUIRE "
                        + require
                        + " WITH MAX_USER_CONNECTIONS 0 PASSWORD EXPIRE NEVER PASSWORD HISTORY 0 PASSWORD REUSE INTERVAL 0 DAY PASSWORD REQUIRE CURRENT OPTIONAL ACCOUNT UNLOCK");
    }

    @Override
    public String accountsQuery() {
        return """
                SELECT concat_ws(' ', user, host, plugin, hex(authentication_string), account_locked,
                  password_expired, max_user_connections, super_priv, grant_priv, select_priv,
                  repl_slave_priv, repl_client_priv,
                  (SELECT count(*) FROM mysql.global_grants g WHERE g.user = u.user AND g.host = u.host),
                  (SELECT select_priv FROM mysql.db d
                   WHERE d.user = u.user AND d.host = u.host AND db = '%3$s'))
                FROM mysql.user u WHERE user IN ('%1$s', '%2$s') ORDER BY 1
                """;
    }

    @Override
    public String uncopiedEngines() {
        return "engine <> 'InnoDB'";
    }

    @Override
    public List<String> extractCommand(ServerLayout layout, Path into) {
        return List.of("tar", "-x", "--no-overwrite-dir", "-C", into.toString(), "-f", "-");
    }

    /** A clone knows its GTIDs, and recovers at its first start. */
    @Override
    public String prepare(SeedUnpacker unpacker, Path copy) {
        return "";
    }

    /** A transaction that no binary log has. */
    @Override
    public String leap(String position, Instant restored) {
        return UUID.randomUUID() + ":1";
    }
}
