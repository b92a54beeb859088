package io.understudy.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.database.PostgresRelease;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.Retention;
import io.understudy.storage.replica.BundledBackups;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Base backups with the log that they need, and what becomes of them elsewhere.
 *
 * @param live the directory of the live copy, which is only read
 * @param server of the live copy
 * @param own sessions of the live copy
 * @param primary whether that is a running primary
 */
record PostgresBaseBackups(
        DatabasePlace place,
        CopyDirectory live,
        PostgresBinaries binaries,
        PostgresServer server,
        Sessions own,
        UnloggedTables unlogged,
        Optional<PostgresAdoption> adoption,
        BooleanSupplier primary)
        implements BundledBackups {

    private static final Duration CONNECT = Duration.ofSeconds(5);

    /** For recovery and for reading everything once. */
    private static final Duration READ = Duration.ofHours(12);

    @Override
    public String version() {
        return Integer.toString(PostgresRelease.MAJOR);
    }

    @Override
    public long bytes() throws IOException {
        return live.exists() ? writer(OutputStream.nullOutputStream()).size() : 0;
    }

    @Override
    public void copy(OutputStream out) throws DatabaseException, InterruptedException {
        if (!primary.getAsBoolean()) {
            throw new DatabaseException("storage.not-primary-to-copy", place);
        }
        try (Connection connection = own.open(CONNECT)) {
            if (adoption.isPresent()) {
                adoption.get().configuration().send(out);
            }
            List<String> damaged = writer(out).writeAlone(connection).confirm(own);
            if (damaged.isEmpty()) {
                Files.deleteIfExists(finding());
            } else {
                live.replace(finding(), String.join(", ", damaged).getBytes(UTF_8), "rw-------");
            }
        } catch (IOException | SQLException e) {
            throw new DatabaseException("storage.not-copied", place, e);
        }
    }

    @Override
    public List<String> uncopiedTables() throws DatabaseException {
        try {
            return unlogged.convert();
        } catch (SQLException e) {
            throw new DatabaseException("storage.no-answer", place, e);
        }
    }

    @Override
    public boolean lacksChecksums() throws DatabaseException {
        try {
            return own.run(
                    CONNECT,
                    connection ->
                            Queries.truth(
                                    connection,
                                    "SELECT current_setting('data_checksums') = 'off'"));
        } catch (SQLException e) {
            throw new DatabaseException("storage.no-answer", place, e);
        }
    }

    @Override
    public Optional<ChangeLog> changeLog() {
        return Optional.of(new WriteAheadLog(place, live.data(), own));
    }

    @Override
    public Optional<String> damage() throws IOException {
        return Files.exists(finding())
                ? Optional.of(Files.readString(finding()))
                : Optional.empty();
    }

    private Path finding() {
        return live.data().resolve(PageChecksums.FINDING_FILE);
    }

    private SeedWriter writer(OutputStream out) {
        return new SeedWriter(live.data(), () -> true, out);
    }

    @Override
    public void unpack(InputStream copy, Path root) throws DatabaseException, InterruptedException {
        CopyDirectory directory = new CopyDirectory(root, live.account());
        try {
            directory.prepare();
            Path incoming = directory.freshIncoming();
            new SeedReader(Optional.of(incoming), directory.account(), Progress.ignored(), () -> {})
                    .read(copy);
            new SingleUser(binaries, server::run, true)
                    .run(incoming, place.name(), List.of(SingleUser.READ_ALL), READ);
            server.syncToDisk(incoming);
            directory.install(Retention.NONE);
            new StartByHand(place, directory, new PostgresSettings(place, directory), binaries)
                    .write();
        } catch (IOException | DatabaseException e) {
            throw new DatabaseException("storage.copy-unusable", place, e);
        }
    }
}
