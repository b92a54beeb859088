package io.understudy.storage.postgresql.tools;

import io.understudy.host.process.Child;
import io.understudy.host.process.Enclosure;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.Account;
import io.understudy.storage.postgresql.PostgresBinaries;
import io.understudy.storage.postgresql.SeedReader;
import io.understudy.storage.postgresql.SingleUser;
import io.understudy.storage.postgresql.TemporaryServer;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Progress;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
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
import org.postgresql.util.PasswordUtil;

/** Runs PostgreSQL on unpacked base backups, without a node. Its processes end with this one. */
public final class OfflinePostgres implements AutoCloseable {
    private static final Duration RECOVERY_LIMIT = Duration.ofHours(12);

    /** In hexadecimal, so that no name is taken for a message of the server. */
    private static final String LIST_UNLOGGED =
            "SELECT encode(convert_to(oid::regclass::text, 'UTF8'), 'hex') AS unlogged"
                    + " FROM pg_class WHERE relkind = 'r' AND relpersistence = 'u' ORDER BY relname";

    private static final Pattern UNLOGGED = Pattern.compile("unlogged = \"(\\p{XDigit}+)\"");

    private final Optional<Path> own;
    private final Path cache;
    private final Path nodeJars;
    private final Spawner spawner = new Spawner();

    /**
     * @param own the directory of the host's own PostgreSQL; empty for the bundled one
     * @param cache where the bundled one is unpacked
     * @param nodeJars the directory whose jars hold the bundled one
     */
    public OfflinePostgres(Optional<Path> own, Path cache, Path nodeJars) {
        this.own = own;
        this.cache = cache;
        this.nodeJars = nodeJars;
    }

    /** Reads a base backup to its end, and unpacks it into the empty directory if there is one. */
    public static void unpack(InputStream backup, Optional<Path> into) throws IOException {
        try {
            new SeedReader(into, Optional.empty(), Progress.ignored(), () -> {}).read(backup);
        } catch (DatabaseException neverInterrupted) {
            throw new IllegalStateException(neverInterrupted);
        }
    }

    private PostgresBinaries binaries() throws IOException, DatabaseException {
        if (own.isPresent()) {
            return new PostgresBinaries(own.get());
        }
        letThrough(Files.createDirectories(cache));
        List<URL> jars = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(nodeJars, "*postgres*.jar")) {
            for (Path jar : files) {
                jars.add(jar.toUri().toURL());
            }
        }
        try (URLClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new))) {
            return PostgresBinaries.unpacked(cache, loader);
        }
    }

    /**
     * Replays the log of an unpacked backup and reads all its tables.
     *
     * @param top the directory down from which PostgreSQL's account is let through
     * @param password a new one for the database's owner
     * @return the tables that the backup has left empty
     */
    public List<String> recover(
            String database, Path top, Path directory, Optional<String> password)
            throws IOException, DatabaseException, InterruptedException {
        handOver(top, directory);
        List<String> statements =
                new ArrayList<>(
                        List.of(
                                "SET search_path = pg_catalog",
                                SingleUser.READ_ALL,
                                LIST_UNLOGGED));
        if (password.isPresent()) {
            statements.add(
                    "ALTER ROLE \"%s\" PASSWORD '%s'"
                            .formatted(
                                    database,
                                    PasswordUtil.encodeScramSha256(password.get().toCharArray())));
        }
        String output =
                new SingleUser(
                                binaries(),
                                (command, input, limit) ->
                                        spawner.run(launch(command, directory), input, limit),
                                true)
                        .run(directory, database, statements, RECOVERY_LIMIT);
        return UNLOGGED.matcher(output)
                .results()
                .map(
                        found ->
                                new String(
                                        HexFormat.of().parseHex(found.group(1)),
                                        StandardCharsets.UTF_8))
                .toList();
    }

    /** Returns the wanted port, or any for 0; throws if it is taken. */
    public static int freePort(int wanted) throws IOException {
        return TemporaryServer.freePort(wanted);
    }

    /** Starts a server on a recovered backup that admits only the database's owner. */
    public Child start(String database, Path directory, int port, Path log)
            throws IOException, DatabaseException, InterruptedException {
        Files.writeString(
                directory.resolve("pg_hba.conf"),
                "host \"%1$s\" \"%1$s\" 127.0.0.1/32 scram-sha-256\n".formatted(database));
        Optional<TemporaryServer> server =
                TemporaryServer.start(
                        binaries(),
                        directory,
                        port,
                        List.of(),
                        command -> spawner.start(launch(command, log), Enclosure.none()));
        if (server.isEmpty()) {
            throw new DatabaseException(Phrase.plain(Files.readString(log).strip()));
        }
        return server.get().child();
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

    private static Launch launch(List<String> command, Path log) throws IOException {
        return new Launch(
                command.get(0),
                command,
                Map.of("LC_ALL", "C"),
                false,
                Path.of("/"),
                log,
                Account.unprivileged());
    }

    @Override
    public void close() {
        spawner.close();
    }
}
