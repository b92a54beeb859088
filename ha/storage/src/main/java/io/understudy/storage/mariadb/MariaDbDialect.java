package io.understudy.storage.mariadb;

import io.understudy.os.io.Digests;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.ServerKind;
import io.understudy.storage.adoption.ServerLayout;
import io.understudy.storage.data.ServerKey;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** MariaDB 10.6 and later. */
final class MariaDbDialect implements Dialect {
    @Override
    public Programs programs() {
        return new Programs(
                "mariadbd", "mariadb", "mariadb-binlog", "mariadb-check", "mariadb-backup");
    }

    /** The packages' upgrade scripts look for the extra files. */
    @Override
    public SeedFormat seedFormat() {
        return new SeedFormat(
                "understudy-mariadb-copy-1",
                "debian-[\\d.]+\\.flag|(mysql|mariadb)_upgrade_info",
                Duration.ofMinutes(10));
    }

    @Override
    public ServerKind kind() {
        return new MariaDbEngine();
    }

    @Override
    public ReplicationChannel channel(
            DatabasePlace place, AdoptedServer host, MariaDbServer server, Connections own) {
        return new MariaDbChannel(place, host, server, own);
    }

    @Override
    public List<String> logOptions() {
        return List.of(
                "skip_slave_start = ON",
                "master_info_file = " + DataFiles.MASTER_INFO,
                "relay_log_info_file = " + DataFiles.RELAY_INFO,
                "log_slave_updates = ON",
                "gtid_strict_mode = ON");
    }

    @Override
    public List<String> replicationOptions(
            DatabasePlace place, AdoptedServer host, SiteOptions site) throws IOException {
        List<String> lines = new ArrayList<>(semiSyncLines());
        if (site.get("ssl_cert").isEmpty()) {
            ServerKey key = new ServerKey(host.directory(), place.self().name());
            key.keep();
            lines.add(MariaDbSettings.path("ssl_cert", key.file()));
            lines.add(MariaDbSettings.path("ssl_key", key.file()));
        }
        lines.add("ssl = ON");
        if (site.get("slave_parallel_threads")
                .or(() -> site.get("slave_parallel_workers"))
                .isEmpty()) {
            // A single applier syncs each commit separately and falls behind.
            lines.add("slave_parallel_threads = 8");
        }
        return lines;
    }

    private static List<String> semiSyncLines() {
        return List.of(
                "sync_relay_log = 1",
                "relay_log_recovery = OFF",
                "relay_log_purge = ON",
                // From 11.4 on, a server without a replica would never expire its binary logs.
                "loose_slave_connections_needed_for_purge = 0",
                "max_relay_log_size = 16M",
                "slave_net_timeout = 3",
                // A full dump drops this table, in which the applier records every transaction.
                "replicate_ignore_table = mysql.gtid_slave_pos",
                "rpl_semi_sync_master_enabled = OFF",
                "rpl_semi_sync_master_wait_point = AFTER_SYNC",
                "rpl_semi_sync_master_wait_no_slave = ON",
                "rpl_semi_sync_master_timeout = " + MariaDbSettings.SEMI_SYNC_TIMEOUT,
                // Older releases truncate the binary log if this is on at the start (MDEV-33465).
                "rpl_semi_sync_slave_enabled = OFF",
                "init_rpl_role = MASTER",
                "rpl_semi_sync_slave_kill_conn_timeout = 1");
    }

    @Override
    public List<String> restoreOptions(Path data) {
        return List.of(
                "!include " + data.resolve("backup-my.cnf"),
                "[mariadbd]",
                "skip_slave_start",
                // Ignores DATA DIRECTORY, which names a directory of the live server.
                "skip_symbolic_links");
    }

    @Override
    public List<String> createAccount(String account, String password, String require) {
        byte[] hash =
                Digests.of("SHA-1")
                        .digest(
                                Digests.of("SHA-1")
                                        .digest(password.getBytes(StandardCharsets.UTF_8)));
        return List.of(
                "SET @strict = @@strict_password_validation",
                "SET GLOBAL strict_password_validation = OFF",
                "CREATE OR REPLACE USER %s IDENTIFIED BY PASSWORD '*%s' REQUIRE %s PASSWORD EXPIRE NEVER"
                        .formatted(
                                account, HexFormat.of().withUpperCase().formatHex(hash), require),
                "SET GLOBAL strict_password_validation = @strict");
    }

    @Override
    public String accountsQuery() {
        return """
                SELECT concat_ws(' ', user, host, json_remove(priv, '$.password_last_changed', '$.version_id'))
                FROM mysql.global_priv
                WHERE user = '%1$s' AND host IN ('127.0.0.1', '::1', 'localhost') OR user = '%2$s' AND host = '%%'
                UNION ALL SELECT select_priv FROM mysql.db WHERE user = '%2$s' AND host = '%%' AND db = '%3$s'
                ORDER BY 1
                """;
    }

    @Override
    public String uncopiedEngines() {
        return "engine = 'MEMORY'";
    }

    @Override
    public List<String> extractCommand(ServerLayout layout, Path into) {
        return List.of(layout.program("mbstream").toString(), "-x", "-C", into.toString());
    }

    @Override
    public String prepare(SeedUnpacker unpacker, Path copy)
            throws IOException, InterruptedException {
        unpacker.await(
                unpacker.starter()
                        .start(
                                List.of(
                                        unpacker.host()
                                                .layout()
                                                .program("mariadb-backup")
                                                .toString(),
                                        "--prepare",
                                        "--target-dir=" + copy)));
        return position(copy);
    }

    /** The file has the binary log's name, an offset and the GTIDs, separated by tabs. */
    private static String position(Path copy) throws IOException {
        for (String name : List.of("mariadb_backup_binlog_info", "xtrabackup_binlog_info")) {
            if (Files.exists(copy.resolve(name))) {
                String[] fields = Files.readString(copy.resolve(name)).strip().split("\t");
                if (fields.length == 3) {
                    return fields[2];
                }
            }
        }
        throw new PhrasedIOException("storage.no-gtid");
    }

    @Override
    public String leap(String position, Instant restored) {
        long leap = TimeUnit.MILLISECONDS.toMicros(restored.toEpochMilli());
        return GtidPosition.parse(position).ranges().entrySet().stream()
                .map(
                        domain ->
                                domain.getKey()
                                        + "-1-"
                                        + Math.max(
                                                leap,
                                                domain.getValue().lastEntry().getValue()
                                                        + (1L << 40)))
                .collect(Collectors.joining(","));
    }
}
