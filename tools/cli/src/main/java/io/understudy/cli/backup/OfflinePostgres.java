package io.understudy.cli.backup;

import io.understudy.cli.Console;
import io.understudy.cli.node.Distribution;
import io.understudy.cluster.backup.BackupException;
import io.understudy.cluster.backup.BackupManifest;
import io.understudy.core.database.PostgresRelease;
import io.understudy.core.database.UncopiedTables;
import io.understudy.host.process.Child;
import io.understudy.host.process.Enclosure;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.Account;
import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs PostgreSQL on unpacked base backups, without a node. Its processes end with this one. */
final class OfflinePostgres implements AutoCloseable {

    private static final Duration UNPACK_LIMIT = Duration.ofMinutes(5);
    private static final Duration RECOVERY_LIMIT = Duration.ofHours(12);
    private static final String UNPACKER =
            "io.understudy.node.database.postgresql.BundledPostgresMain";

    /** The log may hold prepared transactions, and each needs a slot. */
    private static final String PREPARED = "max_prepared_transactions=1000";

    /** Reading a page compares it with its checksum. */
    private static final String READ_ALL =
            "DO $$ DECLARE t regclass; BEGIN FOR t IN SELECT oid FROM pg_class"
                    + " WHERE relkind IN ('r', 'm', 't') AND relpersistence = 'p' LOOP"
                    + " EXECUTE format('SELECT count(*) FROM ONLY %s', t); END LOOP; END $$";

    /** In hexadecimal, so that no name is taken for a message of the server. */
    private static final String LIST_UNLOGGED =
            "SELECT encode(convert_to(oid::regclass::text, 'UTF8'), 'hex') AS unlogged"
                    + " FROM pg_class WHERE relkind = 'r' AND relpersistence = 'u' ORDER BY relname";

    private static final Pattern UNLOGGED = Pattern.compile("unlogged = \"(\\p{XDigit}+)\"");

    private final Console console;
    private final Optional<Path> own;
    private final Path cache;
    private final Spawner spawner = new Spawner();
    private Path program;

    /**
     * @param own the directory of the host's own PostgreSQL; empty for the bundled one
     * @param cache where the bundled one is unpacked
     */
    OfflinePostgres(Console console, Optional<Path> own, Path cache) {
        this.console = console;
        this.own = own;
        this.cache = cache;
    }

    static void requireSameMajor(BackupManifest manifest) throws BackupException {
        if (manifest.postgresqlMajor() != PostgresRelease.MAJOR) {
            throw new BackupException(
                    Phrase.of(
                            "backup.other-postgresql",
                            manifest.postgresqlMajor(),
                            PostgresRelease.MAJOR),
                    Phrase.of("backup.use-release", manifest.version()));
        }
    }

    private Path program() throws IOException {
        if (program == null) {
            program = (own.isPresent() ? own.get() : unpack()).resolve("bin").resolve("postgres");
        }
        return program;
    }

    private Path unpack() throws IOException {
        Path jars = Distribution.find(console).home().resolve("lib").resolve("node");
        letThrough(Files.createDirectories(cache));
        List<String> command =
                List.of(Distribution.java(), "-cp", jars + "/*", UNPACKER, cache.toString());
        CommandResult result = run(launch(command, Optional.empty(), cache), "", UNPACK_LIMIT);
        if (!result.succeeded()) {
            throw new IOException(result.output().lines().findFirst().orElse(UNPACKER));
        }
        return cache.resolve("postgresql").toRealPath();
    }

    /**
     * Replays the log of an unpacked backup, reads all its tables, and runs further statements.
     * Names the tables that the backup has left empty.
     *
     * @param top the directory down from which PostgreSQL's account is let through
     */
    void recover(BackupManifest.Database database, Path top, Path directory, String... statements)
            throws IOException {
        handOver(top, directory);
        List<String> command = postgres("--single", "-D", directory.toString());
        command.addAll(settings("fsync=off", "log_min_error_statement=panic", PREPARED));
        command.add(database.name());
        String input =
                "SET search_path = pg_catalog\n"
                        + READ_ALL
                        + "\n"
                        + LIST_UNLOGGED
                        + "\n"
                        + String.join("\n", statements)
                        + "\n";
        CommandResult result =
                run(launch(command, Account.unprivileged(), directory), input, RECOVERY_LIMIT);
        // Single-user mode goes on after an error, and exits with 0.
        Optional<String> error =
                result.output()
                        .lines()
                        .filter(line -> line.matches(".*(ERROR|FATAL|PANIC):.*"))
                        .findFirst();
        if (error.isPresent() || !result.succeeded()) {
            throw unusable(database, error.orElse(result.lastLine()));
        }
        List<String> unlogged =
                UNLOGGED.matcher(result.output())
                        .results()
                        .map(found -> HexFormat.of().parseHex(found.group(1)))
                        .map(name -> new String(name, StandardCharsets.UTF_8))
                        .toList();
        if (!unlogged.isEmpty()) {
            console.say("archive.unlogged", database, UncopiedTables.list(unlogged));
        }
    }

    static BackupException unusable(BackupManifest.Database database, String why) {
        return new BackupException(
                Phrase.of("backup.database-unusable", database, why),
                Phrase.of("backup.fix-and-repeat"));
    }

    /** Writes everything on the directory's file system to disk. */
    void sync(Path directory) throws IOException {
        List<String> command = List.of("sync", "-f", directory.toString());
        CommandResult result =
                run(launch(command, Optional.empty(), directory), "", RECOVERY_LIMIT);
        if (!result.succeeded()) {
            throw new IOException(result.lastLine());
        }
    }

    /** Starts a server on loopback that admits only the database's owner. */
    Child start(BackupManifest.Database database, Path directory, int port, Path log)
            throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("pg_hba.conf"),
                "host \"%1$s\" \"%1$s\" 127.0.0.1/32 scram-sha-256\n".formatted(database.name()));
        List<String> command = postgres("-D", directory.toString());
        command.addAll(
                settings(
                        "listen_addresses=127.0.0.1",
                        "port=" + port,
                        "unix_socket_directories=",
                        "shared_buffers=32MB",
                        "dynamic_shared_memory_type=mmap",
                        "autovacuum=off",
                        // A subscription would take changes away from the live database.
                        "max_logical_replication_workers=0",
                        "archive_mode=off",
                        PREPARED));
        return spawner.start(launch(command, Account.unprivileged(), log), Enclosure.none());
    }

    private List<String> postgres(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program().toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    private static List<String> settings(String... settings) {
        return Stream.of(settings).flatMap(setting -> Stream.of("-c", setting)).toList();
    }

    private static void handOver(Path top, Path directory) throws IOException {
        Optional<Account> account = Account.unprivileged();
        if (account.isEmpty()) {
            return;
        }
        for (Path above = directory.getParent(); above.startsWith(top); above = above.getParent()) {
            letThrough(above);
        }
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : (Iterable<Path>) all::iterator) {
                account.get().own(path);
            }
        }
    }

    private static void letThrough(Path directory) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(directory);
        permissions.add(PosixFilePermission.OTHERS_EXECUTE);
        Files.setPosixFilePermissions(directory, permissions);
    }

    private static Launch launch(List<String> command, Optional<Account> account, Path log) {
        return new Launch(
                command.get(0),
                command,
                Map.of("LC_ALL", account.isPresent() ? "C" : "C.UTF-8"),
                false,
                Path.of("/"),
                log,
                account);
    }

    private CommandResult run(Launch launch, String input, Duration limit) throws IOException {
        try {
            return spawner.run(launch, input, limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(launch.name());
        }
    }

    @Override
    public void close() {
        spawner.close();
    }
}
