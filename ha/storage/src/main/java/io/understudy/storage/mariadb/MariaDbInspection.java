package io.understudy.storage.mariadb;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseConfiguration.Protection;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.adoption.AppArmorCheck;
import io.understudy.storage.adoption.Inspection;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks a site's MariaDB before its adoption, with the site's own client. */
public final class MariaDbInspection {

    private static final int OLDEST = 1006;

    /** Options under which the standby would not get everything. */
    private static final Pattern UNSUPPORTED =
            Pattern.compile(
                    "binlog_(do|ignore)_db|replicate_(wild_)?(do|ignore|rewrite)_\\w+|skip_grant_tables|skip_ssl");

    /** Options that can place the server's own files outside the data directory. */
    private static final List<String> DIRECTORIES =
            List.of(
                    "aria_log_dir_path",
                    "innodb_data_home_dir",
                    "innodb_log_group_home_dir",
                    "innodb_undo_directory");

    private static final String WITHOUT_TRANSACTIONS =
            "engine IN ('MyISAM', 'Aria', 'ARCHIVE', 'MRG_MyISAM')";

    /** A conversion blocks the writes to its table, and would break a MERGE table over it. */
    public static final String CONVERTIBLE =
            WITHOUT_TRANSACTIONS
                    + " AND data_length + index_length <= 100 << 20 AND NOT EXISTS"
                    + " (SELECT 1 FROM information_schema.tables WHERE engine = 'MRG_MyISAM')";

    private static final String SITES_TABLES =
            """
            FROM information_schema.tables t
            WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')
              AND table_type <> 'VIEW' AND
            """;

    private static final String CONVERSION =
            """
            SET lock_wait_timeout = 10//
            BEGIN NOT ATOMIC FOR one IN (SELECT concat('`', replace(table_schema, '`', '``'),
                '`.`', replace(table_name, '`', '``'), '`') AS name
            """
                    + SITES_TABLES
                    + " %s) DO EXECUTE IMMEDIATE concat('ALTER TABLE ', one.name, ' ENGINE=InnoDB');"
                    + " END FOR; END";

    private static final String WITHOUT_KEY =
            """
            (table_schema, table_name) NOT IN
              (SELECT table_schema, table_name FROM information_schema.statistics)
            AND table_rows > 1000
            """;

    private static final String IGNORE_READ_ONLY =
            """
            SELECT DISTINCT grantee FROM information_schema.user_privileges
            WHERE privilege_type IN ('READ_ONLY ADMIN', 'SUPER') AND grantee NOT LIKE '_understudy\\_%'
            ORDER BY 1
            """;

    private final Inspection found;
    private final SiteOptions options;

    private final String client;

    /** Reads the site's options; {@code client} is the name of its client program. */
    public MariaDbInspection(Inspection found, String client) throws IOException {
        this.client = client;
        this.found = found;
        this.options = SiteOptions.read(found.layout());
    }

    /** Makes the checks; see {@link ServerKind}. */
    public static void run(Inspection found, DatabaseConfiguration database)
            throws IOException, InterruptedException {
        MariaDbInspection inspection = new MariaDbInspection(found, "mariadb");
        inspection.checkPrograms();
        AppArmorCheck.run(found, "mariadbd");
        found.reserve(MariaDbSettings.BINLOG_BUDGET);
        if (found.isSource()) {
            inspection.checkSource(database.port(), "SHOW ALL SLAVES STATUS");
            found.problemWith("adopt.memory-tables", inspection.tables("engine = 'MEMORY'"));
            inspection.checkEngines(database.protection() == Protection.SYNCHRONOUS);
            found.warningWith("heard.check-ignore-read-only", inspection.query(IGNORE_READ_ONLY));
        }
    }

    private void checkEngines(boolean synchronous) throws IOException, InterruptedException {
        List<String> others = new ArrayList<>(tables("engine NOT IN ('InnoDB', 'MEMORY')"));
        if (synchronous) {
            List<String> small = tables(CONVERTIBLE);
            List<String> rest = new ArrayList<>(tables(WITHOUT_TRANSACTIONS));
            others.removeAll(rest);
            rest.removeAll(small);
            found.problemWith("adopt.myisam-tables", small);
            found.problemWith("adopt.not-innodb", rest);
        }
        found.warningWith("heard.check-not-innodb", others);
    }

    /** Returns the client's command that converts the tables that meet a condition to InnoDB. */
    public static Command conversion(String condition) {
        return Command.of(
                "mariadb",
                "--default-character-set=utf8mb4",
                "--delimiter=//",
                "--execute=" + CONVERSION.formatted(condition));
    }

    private void checkPrograms() throws IOException, InterruptedException {
        String said =
                found.run(
                                List.of(found.program("mariadbd"), "--no-defaults", "--version"),
                                Map.of())
                        .lastLine();
        Matcher version = MariaDbServer.VERSION.matcher(said);
        if (!version.find()
                || Integer.parseInt(version.group(1)) * 100 + Integer.parseInt(version.group(2))
                        < OLDEST) {
            throw new PhrasedIOException("adopt.version", said, "MariaDB 10.6+");
        }
        String series = version.group(1) + "." + version.group(2);
        found.version(series + "." + version.group(3), series);
        if (!Files.isExecutable(found.layout().program("mariadb-backup"))
                || !Files.isExecutable(found.layout().program("mbstream"))) {
            found.problem("adopt.no-backup-tool");
        }
    }

    private void checkFiles() throws IOException {
        List<String> unsupported =
                new ArrayList<>(
                        options.values().keySet().stream()
                                .filter(UNSUPPORTED.asMatchPredicate())
                                .sorted()
                                .toList());
        if (options.isOn("wsrep_on")) {
            unsupported.add("wsrep_on");
        }
        found.problemWith("adopt.options", unsupported);
        found.problemWith("adopt.outside-files", filesOutside());

        try (Stream<Path> files = Files.walk(found.layout().data(), 2)) {
            found.problemWith(
                    "adopt.links",
                    files.filter(
                                    file ->
                                            Files.isSymbolicLink(file)
                                                    || file.toString().endsWith(".isl"))
                            .map(Path::toString)
                            .toList());
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private List<String> filesOutside() throws IOException {
        Path data = found.layout().data();
        List<String> outside = new ArrayList<>();
        for (String option : DIRECTORIES) {
            Path directory = data.resolve(options.get(option).orElse(""));
            if (!Files.exists(directory) || !Files.isSameFile(directory, data)) {
                outside.add(option + " = " + directory);
            }
        }
        options.get("innodb_data_file_path")
                .filter(files -> files.contains("/"))
                .ifPresent(files -> outside.add("innodb_data_file_path = " + files));
        return outside;
    }

    /**
     * Makes the checks of the data that both engines need; {@code replicas} lists its primaries.
     */
    public void checkSource(int port, String replicas) throws IOException, InterruptedException {
        checkFiles();
        String[] server = query("SELECT @@datadir, @@port, @@log_bin").get(0).split("\t");
        if (!Files.isSameFile(Path.of(server[0]), found.layout().data())
                || !List.of("0", Integer.toString(port)).contains(server[1])) {
            throw new PhrasedIOException("adopt.other-server", server[1], server[0]);
        }
        if (server[2].equals("1")) {
            found.warning("heard.check-own-binlog");
        }
        if (!query(replicas).isEmpty()) {
            found.problem("adopt.replicated", replicas);
        }
        found.warningWith("heard.check-no-key", tables(WITHOUT_KEY));
    }

    /** Returns the site's tables that meet a condition. */
    public List<String> tables(String condition) throws IOException, InterruptedException {
        return query(
                "SELECT concat(table_schema, '.', table_name) " + SITES_TABLES + " " + condition);
    }

    /** Connects as this node's user through the socket, with ~/.my.cnf if there is one. */
    public List<String> query(String sql) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                found.program(client),
                                "--batch",
                                "--skip-column-names",
                                "--protocol=socket"));
        options.get("socket")
                .ifPresent(
                        socket -> command.add("--socket=" + found.layout().data().resolve(socket)));
        command.addAll(List.of("--default-character-set=utf8mb4", "--execute=" + sql));
        CommandResult result =
                found.run(
                        command, Map.of("HOME", System.getProperty("user.home")), Optional.empty());
        if (!result.succeeded()) {
            throw new PhrasedIOException(
                    "adopt.no-mariadb", result.timedOut() ? "timeout" : result.lastLine());
        }
        // Clients from 11.4 on warn about TLS at a login without a password.
        return result.output().lines().filter(line -> !line.startsWith("WARNING: option")).toList();
    }
}
