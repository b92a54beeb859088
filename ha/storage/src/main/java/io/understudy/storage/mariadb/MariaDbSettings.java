package io.understudy.storage.mariadb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.os.io.Digests;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.ServerKey;
import io.understudy.storage.replica.DatabasePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/** Writes the option file and the start-up statements of the server. */
record MariaDbSettings(DatabasePlace place, AdoptedServer host) {

    /** Understudy's own schema. */
    static final String SCHEMA = "understudy_ha";

    /** In milliseconds, 49 days. Only the ledger may end the waiting for the standby. */
    static final long SEMI_SYNC_TIMEOUT = 4_294_967_295L;

    static final long MAX_BINLOG_BYTES = 64L << 20;

    /** The size of all binary logs, unless the site keeps them itself. */
    static final long BINLOG_BUDGET = 4L << 30;

    private static final int PASSWORD_LENGTH = 32;

    Path file() {
        return host.directory().settings().resolve("my.cnf");
    }

    Path backupFile() {
        return host.directory().settings().resolve("backup.cnf");
    }

    /** Returns a password that is short enough for CHANGE MASTER. */
    static String password(DatabasePlace place, String purpose) {
        byte[] digest = digest("SHA-256", place.passwordFor().apply(purpose).getBytes(UTF_8));
        return HexFormat.of().formatHex(digest).substring(0, PASSWORD_LENGTH);
    }

    /**
     * Writes everything for the next start, and returns the site's options.
     *
     * @param addressList whether the server accepts several bind addresses
     */
    SiteOptions write(boolean addressList) throws IOException {
        SiteOptions site = SiteOptions.read(host.layout());
        CopyDirectory directory = host.directory();
        Path init = directory.settings().resolve("init.sql");
        directory.replace(init, initStatements(site).getBytes(ISO_8859_1), "rw-------");

        List<String> lines = new ArrayList<>();
        lines.add("# Written by Understudy; own settings go into the included file.");
        lines.add("!include " + host.layout().configFile());
        lines.add("[mariadbd]");
        lines.add(path("datadir", directory.data()));
        lines.add(path("init_file", init));
        lines.addAll(logLines());
        lines.addAll(semiSyncLines());
        lines.addAll(networkLines(site, addressList));
        if (site.get("slave_parallel_threads")
                .or(() -> site.get("slave_parallel_workers"))
                .isEmpty()) {
            // A single applier syncs each commit separately and falls behind.
            lines.add("slave_parallel_threads = 8");
        }
        directory.replace(file(), text(lines), "rw-r--r--");
        writeSiteFile(site);
        createRunDirectories(site);
        return site;
    }

    /**
     * These also apply to a server that somebody starts by hand, so that no write goes unlogged.
     */
    private List<String> logLines() {
        CRC32 id = new CRC32();
        id.update(place.self().name().value().getBytes(UTF_8));
        return List.of(
                "read_only = ON",
                "skip_slave_start = ON",
                "event_scheduler = OFF",
                "server_id = " + (id.getValue() | 1L << 31),
                "log_bin = " + DataFiles.BINLOG,
                "log_bin_index = " + DataFiles.BINLOG + ".index",
                "relay_log = " + DataFiles.RELAY_LOG,
                "relay_log_index = " + DataFiles.RELAY_LOG + ".index",
                "master_info_file = " + DataFiles.MASTER_INFO,
                "relay_log_info_file = " + DataFiles.RELAY_INFO,
                "log_slave_updates = ON",
                "binlog_format = ROW",
                "gtid_strict_mode = ON",
                "sync_binlog = 1",
                "innodb_flush_log_at_trx_commit = 1",
                "max_binlog_size = " + MAX_BINLOG_BYTES,
                // Without a binary log, applications could create triggers and functions freely.
                "log_bin_trust_function_creators = ON");
    }

    private static List<String> semiSyncLines() {
        return List.of(
                "sync_relay_log = 1",
                "relay_log_recovery = OFF",
                "relay_log_purge = ON",
                "max_relay_log_size = 16M",
                "slave_net_timeout = 3",
                // A full dump drops this table, in which the applier records every transaction.
                "replicate_ignore_table = mysql.gtid_slave_pos",
                "rpl_semi_sync_master_enabled = OFF",
                "rpl_semi_sync_master_wait_point = AFTER_SYNC",
                "rpl_semi_sync_master_wait_no_slave = ON",
                "rpl_semi_sync_master_timeout = " + SEMI_SYNC_TIMEOUT,
                // Older releases truncate the binary log if this is on at the start (MDEV-33465).
                "rpl_semi_sync_slave_enabled = OFF",
                "init_rpl_role = MASTER",
                "rpl_semi_sync_slave_kill_conn_timeout = 1");
    }

    private List<String> networkLines(SiteOptions site, boolean addressList) throws IOException {
        String own = site.isOn("skip_networking") ? "" : site.get("bind_address").orElse("*");
        List<String> addresses = AdoptedServer.listenAddresses(own, place.listens().get());
        List<String> lines = new ArrayList<>();
        lines.add("skip_networking = OFF");
        lines.add("port = " + place.port());
        lines.add(
                "bind_address = "
                        + (addressList || addresses.size() == 1
                                ? String.join(",", addresses)
                                : "*"));
        if (site.get("ssl_cert").isEmpty()) {
            ServerKey key = new ServerKey(host.directory(), place.self().name());
            key.keep();
            lines.add(path("ssl_cert", key.file()));
            lines.add(path("ssl_key", key.file()));
        }
        lines.add("ssl = ON");
        return lines;
    }

    /** The accounts are set at every start, so they follow a change of the cluster's secret. */
    private String initStatements(SiteOptions site) throws IOException {
        List<String> lines = new ArrayList<>();
        accountStatements().forEach(statement -> lines.add(statement + ";"));
        if (site.get("init_file").isPresent()) {
            Path own = host.layout().data().resolve(site.get("init_file").get());
            lines.add(new ConfigurationFiles(host.layout()).read(own));
        }
        return String.join("\n", lines) + "\n";
    }

    /** Returns the statements that create both accounts anew, and turn the session's log off. */
    List<String> accountStatements() {
        List<String> statements = new ArrayList<>();
        statements.add("SET sql_log_bin = 0, @strict = @@strict_password_validation");
        statements.add("SET GLOBAL strict_password_validation = OFF");
        for (String from : List.of("127.0.0.1", "::1", "localhost")) {
            String admin = "'" + place.superuser() + "'@'" + from + "'";
            statements.add(createUser(admin, "superuser") + " PASSWORD EXPIRE NEVER");
            statements.add("GRANT ALL ON *.* TO " + admin + " WITH GRANT OPTION");
        }
        String replicator = "'" + place.replicator() + "'@'%'";
        statements.add(
                createUser(replicator, "replication") + " REQUIRE SSL PASSWORD EXPIRE NEVER");
        statements.add("GRANT REPLICATION SLAVE, SLAVE MONITOR ON *.* TO " + replicator);
        statements.add("GRANT SELECT ON " + SCHEMA + ".* TO " + replicator);
        statements.add("SET GLOBAL strict_password_validation = @strict");
        return statements;
    }

    private String createUser(String account, String purpose) {
        byte[] hash = digest("SHA-1", digest("SHA-1", password(place, purpose).getBytes(UTF_8)));
        return "CREATE OR REPLACE USER %s IDENTIFIED BY PASSWORD '*%s'"
                .formatted(account, HexFormat.of().withUpperCase().formatHex(hash));
    }

    /** Writes the options of mariadb-backup, which must not be on its command line. */
    void writeBackupFile(Path socket) throws IOException {
        List<String> lines =
                List.of(
                        "!include " + file(),
                        "[mariadb-backup]",
                        "user = " + place.superuser(),
                        "password = " + password(place, "superuser"),
                        path("datadir", host.layout().data()),
                        path("socket", socket));
        host.directory().replace(backupFile(), text(lines), "rw-------");
    }

    private void writeSiteFile(SiteOptions site) throws IOException {
        if (site.includeDirectory().isPresent()) {
            List<String> lines = new ArrayList<>();
            lines.add("# Written by Understudy, which starts this server. Removed at the release.");
            lines.add("[mariadbd]");
            lines.addAll(logLines());
            Path file = site.includeDirectory().get().resolve(SiteOptions.OWN_FILE);
            new CopyDirectory(place.root(), Optional.empty())
                    .replace(file, text(lines), "rw-r--r--");
        }
    }

    void removeSiteFile() throws IOException {
        Optional<Path> directory = SiteOptions.read(host.layout()).includeDirectory();
        if (directory.isPresent()) {
            Files.deleteIfExists(directory.get().resolve(SiteOptions.OWN_FILE));
        }
    }

    /** After a boot, only the distribution's unit would create /run/mysqld. */
    private void createRunDirectories(SiteOptions site) throws IOException {
        for (String option : List.of("socket", "pid_file")) {
            Optional<Path> parent =
                    site.get(option).map(file -> host.layout().data().resolve(file).getParent());
            if (parent.filter(Files::notExists).isPresent()) {
                Files.createDirectories(parent.get());
                Files.setPosixFilePermissions(
                        parent.get(), PosixFilePermissions.fromString("rwxr-xr-x"));
                host.directory().own(parent.get());
            }
        }
    }

    private static String path(String option, Path value) {
        return option + " = \"" + value + "\"";
    }

    private static byte[] text(List<String> lines) {
        return (String.join("\n", lines) + "\n").getBytes(UTF_8);
    }

    private static byte[] digest(String algorithm, byte[] input) {
        return Digests.of(algorithm).digest(input);
    }
}
