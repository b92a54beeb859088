package io.understudy.storage.mariadb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.os.io.Digests;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.data.CopyDirectory;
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
public record MariaDbSettings(DatabasePlace place, AdoptedServer host, Dialect dialect) {

    /** Understudy's own schema. */
    static final String SCHEMA = "understudy_ha";

    /** In milliseconds, 49 days. Only the ledger may end the waiting for the standby. */
    static final long SEMI_SYNC_TIMEOUT = 4_294_967_295L;

    static final long MAX_BINLOG_BYTES = 64L << 20;

    /** The size of all binary logs, unless the site keeps them itself. */
    public static final long BINLOG_BUDGET = 4L << 30;

    private static final int PASSWORD_LENGTH = 32;

    Path file() {
        return host.directory().settings().resolve("my.cnf");
    }

    /** Returns a password that is short enough for CHANGE MASTER. */
    static String password(DatabasePlace place, String purpose) {
        byte[] digest =
                Digests.of("SHA-256").digest(place.passwordFor().apply(purpose).getBytes(UTF_8));
        // MySQL's password policy cannot be bypassed with a hash.
        String prefix =
                place.database().engine() == DatabaseConfiguration.Engine.MYSQL ? "Us1-" : "";
        return (prefix + HexFormat.of().formatHex(digest)).substring(0, PASSWORD_LENGTH);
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
        lines.add("[" + dialect.programs().server() + "]");
        lines.add(path("datadir", directory.data()));
        lines.add(path("init_file", init));
        lines.addAll(logLines());
        lines.addAll(dialect.replicationOptions(place, host, site));
        lines.addAll(networkLines(site, addressList));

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
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "read_only = ON",
                                "event_scheduler = OFF",
                                "server_id = " + (id.getValue() | 1L << 31),
                                "log_bin = " + DataFiles.BINLOG,
                                "log_bin_index = " + DataFiles.BINLOG + ".index",
                                "relay_log = " + DataFiles.RELAY_LOG,
                                "relay_log_index = " + DataFiles.RELAY_LOG + ".index",
                                "binlog_format = ROW",
                                "sync_binlog = 1",
                                "innodb_flush_log_at_trx_commit = 1",
                                "max_binlog_size = " + MAX_BINLOG_BYTES,
                                // Without a binary log, applications could create triggers and
                                // functions freely.
                                "log_bin_trust_function_creators = ON"));
        lines.addAll(dialect.logOptions());
        return lines;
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

    /**
     * Returns the statements that create both accounts anew. They may turn the session's log off.
     */
    List<String> accountStatements() {
        List<String> statements = new ArrayList<>();
        // A MySQL replica stops at a change to an account that it lacks, so a primary logs the
        // repair.
        statements.add("SET sql_log_bin = /*M! 0 */ /*!80000 (@@read_only = 0) */");
        for (String from : List.of("127.0.0.1", "::1", "localhost")) {
            String admin = "'" + place.superuser() + "'@'" + from + "'";
            statements.addAll(dialect.createAccount(admin, password(place, "superuser"), "NONE"));
            statements.add("GRANT ALL ON *.* TO " + admin + " WITH GRANT OPTION");
        }
        String replicator = "'" + place.replicator() + "'@'%'";
        statements.addAll(dialect.createAccount(replicator, password(place, "replication"), "SSL"));
        statements.add(
                "GRANT REPLICATION SLAVE, /*M! SLAVE MONITOR */ /*!80000 REPLICATION CLIENT */ ON *.* TO "
                        + replicator);
        statements.add("GRANT SELECT ON " + SCHEMA + ".* TO " + replicator);
        return statements;
    }

    /**
     * Writes the options of a backup program with the account, which must not be on its command
     * line.
     */
    public Path writeBackupFile(String... options) throws IOException {
        List<String> lines = new ArrayList<>(List.of(options));
        lines.add("user = " + place.superuser());
        lines.add("password = " + password(place, "superuser"));
        Path file = host.directory().settings().resolve("backup.cnf");
        host.directory().replace(file, text(lines), "rw-------");
        return file;
    }

    private void writeSiteFile(SiteOptions site) throws IOException {
        if (site.includeDirectory().isPresent()) {
            List<String> lines = new ArrayList<>();
            lines.add("# Written by Understudy, which starts this server. Removed at the release.");
            lines.add("[" + dialect.programs().server() + "]");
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

    public static String path(String option, Path value) {
        return option + " = \"" + value + "\"";
    }

    private static byte[] text(List<String> lines) {
        return (String.join("\n", lines) + "\n").getBytes(UTF_8);
    }
}
