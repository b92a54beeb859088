package io.understudy.storage.postgresql;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseConfiguration.Protection;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.adoption.Inspection;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks a site's PostgreSQL before its adoption, with the site's own psql. */
public final class PostgresInspection {

    private static final int OLDEST = 13;
    private static final int NEWEST = 18;
    private static final long SLOT_LIMIT = 4L << 30;

    /** Settings that Understudy writes, each with the values that ALTER SYSTEM may have given. */
    private static final Map<String, String> MANAGED =
            Map.of(
                    "listen_addresses", "\\*",
                    "ssl", "on",
                    "wal_level", "replica|logical",
                    "hot_standby", "on",
                    "full_page_writes", "on",
                    "max_wal_senders", "[1-9]\\d+",
                    "synchronous_standby_names", "(?!)",
                    "primary_conninfo", "(?!)",
                    "primary_slot_name", "(?!)",
                    "recovery_min_apply_delay", "0");

    private static final String IN_EACH_DATABASE =
            """
            SELECT 'e' || extname FROM pg_extension UNION ALL
            SELECT CASE WHEN %s THEN 'u' ELSE 'l' END || current_database() || '.' || oid::regclass
            FROM pg_class c WHERE relpersistence = 'u' AND relkind = 'r'
            """
                    .formatted(UnloggedTables.CONVERTIBLE);

    /** Understudy's pg_hba.conf is in another directory, so relative names would not be found. */
    private static final Pattern RELATIVE_FILE =
            Pattern.compile("^\\s*include\\w*\\s+\"?[^/\"\\s].*|.*[\\s,]@[^/].*");

    private final Inspection found;
    private final int port;
    private final boolean synchronous;
    private final SiteConfiguration site;

    private PostgresInspection(Inspection found, DatabaseConfiguration database) {
        this.found = found;
        this.port = database.port();
        this.synchronous = database.protection() == Protection.SYNCHRONOUS;
        this.site = new SiteConfiguration(found.layout());
    }

    /** Makes the checks; see {@link ServerKind}. */
    public static void run(Inspection found, DatabaseConfiguration database)
            throws IOException, InterruptedException {
        PostgresInspection inspection = new PostgresInspection(found, database);
        inspection.checkPrograms();
        if (found.isSource()) {
            inspection.checkFiles();
            inspection.checkServer();
        } else {
            inspection.listExtensions();
        }
    }

    private void checkPrograms() throws IOException, InterruptedException {
        String postgres = found.program("postgres");
        Path programs = found.layout().programs();
        if (!programs.endsWith("bin")) {
            throw new PhrasedIOException("adopt.no-program", programs.resolve("bin/postgres"));
        }
        String version =
                new PostgresBinaries(programs.getParent())
                        .version()
                        .orElseThrow(() -> new PhrasedIOException("storage.no-version", programs));
        int major = Integer.parseInt(version.replaceFirst("\\..*", ""));
        found.version(version, Integer.toString(major));
        if (major < OLDEST || major > NEWEST) {
            throw new PhrasedIOException("adopt.version", version, OLDEST + " - " + NEWEST);
        }
        String libc = found.run(List.of("getconf", "GNU_LIBC_VERSION"), Map.of()).lastLine();
        found.collation(
                TextIndexes.describe(libc, found.run(List.of("ldd", postgres), Map.of()).output()));
    }

    private void listExtensions() throws IOException {
        Path home = found.layout().programs().getParent();
        for (Path share :
                List.of(
                        Path.of("/usr/share/postgresql")
                                .resolve(String.valueOf(home.getFileName())),
                        home.resolve("share"),
                        home.resolve("share/postgresql"),
                        home.resolve("share/pgsql"))) {
            if (Files.isDirectory(share.resolve("extension"))) {
                found.extensions(
                        ConfigurationFiles.in(share.resolve("extension"), ".control").stream()
                                .map(file -> file.getFileName().toString().replace(".control", ""))
                                .toList());
            }
        }
    }

    private void checkFiles() throws IOException {
        Path data = found.layout().data();
        found.problemWith(
                "adopt.links",
                DurableFile.list(data).stream()
                        .filter(one -> Files.isSymbolicLink(one) && !one.endsWith("pg_wal"))
                        .map(Path::toString)
                        .toList());
        if (Files.isSymbolicLink(data.resolve("pg_wal"))) {
            found.warning("heard.check-wal-link");
        }
        String altered = site.alterSystem();
        found.problemWith(
                "adopt.alter-system",
                MANAGED.keySet().stream()
                        .filter(
                                name ->
                                        SiteConfiguration.value(altered, name)
                                                .filter(value -> !value.matches(MANAGED.get(name)))
                                                .isPresent())
                        .sorted()
                        .toList());
        found.problemWith(
                "adopt.relative-hba",
                site.content()
                        .clientRules()
                        .lines()
                        .map(line -> line.replaceFirst("#.*", "").strip())
                        .filter(RELATIVE_FILE.asMatchPredicate())
                        .toList());
    }

    private void checkServer() throws IOException, InterruptedException {
        String data = query("postgres", "SHOW data_directory").get(0);
        if (!Files.isSameFile(Path.of(data), found.layout().data())) {
            throw new PhrasedIOException("adopt.other-server", port, data);
        }
        String replicated =
                """
                SELECT 'standby.signal' WHERE pg_is_in_recovery() UNION ALL
                SELECT name FROM pg_settings
                WHERE name = 'synchronous_standby_names' AND setting <> '' AND setting !~ 'understudy_'
                """;
        found.problemWith("adopt.replicated", query("postgres", replicated));
        found.problemWith(
                "adopt.invalid-settings",
                query(
                        "postgres",
                        "SELECT sourcefile || ':' || sourceline FROM pg_file_settings WHERE error IS NOT NULL AND error <> 'setting could not be applied'"));
        found.problemWith(
                "adopt.tablespaces",
                query("postgres", "SELECT spcname FROM pg_tablespace WHERE spcname !~ '^pg_'"));
        found.warningWith("heard.check-not-waiting", query("postgres", LoweredCommits.NAMES));
        found.warningWith(
                "heard.check-slots",
                query(
                        "postgres",
                        "SELECT slot_name FROM pg_replication_slots WHERE slot_name !~ '^understudy_'"));
        found.warningWith(
                "heard.check-made-durable",
                query(
                        "postgres",
                        "SELECT name FROM pg_settings WHERE setting <> 'on' AND name IN ('fsync', 'full_page_writes', 'synchronous_commit')"));
        if (query("postgres", "SHOW data_checksums").contains("off")) {
            found.warning("heard.check-no-checksums");
        }
        String walSize = "SELECT pg_size_bytes(current_setting('max_wal_size'))";
        found.reserve(SLOT_LIMIT + Long.parseLong(query("postgres", walSize).get(0)));
        checkDatabases();
    }

    private void checkDatabases() throws IOException, InterruptedException {
        List<String> rows = new ArrayList<>();
        for (String name :
                query("postgres", "SELECT datname FROM pg_database WHERE datallowconn")) {
            rows.addAll(query(name, IN_EACH_DATABASE));
        }
        found.extensions(tagged(rows, "e"));
        if (synchronous) {
            found.warningWith("heard.check-made-logged", tagged(rows, "u"));
            found.problemWith("adopt.unlogged-tables", tagged(rows, "l"));
        } else {
            found.warningWith(
                    "heard.check-unlogged",
                    Stream.concat(tagged(rows, "u").stream(), tagged(rows, "l").stream()).toList());
        }
    }

    private static List<String> tagged(List<String> rows, String tag) {
        return rows.stream()
                .filter(row -> row.startsWith(tag))
                .map(row -> row.substring(1))
                .toList();
    }

    /** Connects as the owner of the data, who is a superuser on a usual installation. */
    private List<String> query(String database, String sql)
            throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>();
        environment.put("PGDATABASE", database);
        environment.put("PGPORT", Integer.toString(port));
        environment.put("PGCLIENTENCODING", "UTF8");
        environment.put("PGOPTIONS", "-c search_path=pg_catalog -c client_min_messages=error");
        SiteConfiguration.value(site.content().settings(), "unix_socket_directories")
                .map(directories -> directories.replaceFirst(",.*", "").strip())
                .ifPresent(
                        first -> environment.put("PGHOST", first.isEmpty() ? "localhost" : first));
        CommandResult result =
                found.run(List.of(found.program("psql"), "-XwAt", "-c", sql), environment);
        if (!result.succeeded()) {
            String said = result.output().lines().findFirst().orElse("timeout");
            throw new PhrasedIOException("adopt.no-psql", port, said);
        }
        return result.output().lines().toList();
    }
}
