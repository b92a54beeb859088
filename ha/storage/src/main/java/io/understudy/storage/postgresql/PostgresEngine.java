package io.understudy.storage.postgresql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.storage.ReplicatingEngine;
import io.understudy.storage.adoption.Inspection;
import io.understudy.storage.adoption.ServerLayout;
import io.understudy.storage.postgresql.snapshot.PostgresSnapshots;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.storage.snapshot.ClientPrograms;
import io.understudy.storage.snapshot.Snapshots;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** PostgreSQL: bundled or adopted and replicated, or cold. */
public final class PostgresEngine implements ReplicatingEngine {

    private static final Path DEBIAN_CLUSTERS = Path.of("/etc/postgresql");
    private static final Pattern RED_HAT_DATA = Pattern.compile("/var/lib/pgsql(?:/(\\d+))?/data");

    @Override
    public Snapshots snapshots() {
        return new PostgresSnapshots(clientPrograms().search());
    }

    @Override
    public ClientPrograms clientPrograms() {
        return new ClientPrograms(
                PostgresPrograms.search(System.getenv()), List.of("pg_dump", "pg_restore"));
    }

    @Override
    public DatabaseReplica replica(DatabasePlace place, Context context) throws DatabaseException {
        if (place.isAdopted()) {
            return PostgresReplica.adopted(
                    place,
                    context.children(),
                    context.source(),
                    context.workers(),
                    context.nanos());
        }
        return new PostgresReplica(
                place,
                PostgresBinaries.of(
                        context.node().postgresqlDirectory(), place.data().resolve("cache")),
                context.children(),
                context.source(),
                context.workers(),
                context.nanos());
    }

    @Override
    public RestoredCopy restoredCopy(DatabasePlace place, RestoreOptions options)
            throws DatabaseException, IOException {
        return new PostgresRestore(place, options);
    }

    @Override
    public void inspect(Inspection inspection, DatabaseConfiguration database)
            throws IOException, InterruptedException {
        PostgresInspection.run(inspection, database);
    }

    @Override
    public String stopSignal() {
        return "INT";
    }

    @Override
    public ServerLayout locate(Adoption adoption, Path data) throws IOException {
        Path configFile =
                adoption.configFile().isPresent()
                        ? Path.of(adoption.configFile().get())
                        : debianConfiguration(data).orElse(data.resolve("postgresql.conf"));
        Path versionFile = data.resolve("PG_VERSION");
        String major = Files.exists(versionFile) ? Files.readString(versionFile).strip() : "";
        Path programs = ServerLayout.holding("postgres", PostgresPrograms.directories(major));
        return new ServerLayout(
                data,
                configFile,
                adoption.programs().map(Path::of).orElse(programs),
                adoption.unit().or(() -> postgresqlUnit(configFile, adoption.directory())),
                ServerLayout.owner(data, "postgres"));
    }

    private static Optional<Path> debianConfiguration(Path data) throws IOException {
        if (!Files.isDirectory(DEBIAN_CLUSTERS) || !Files.exists(data)) {
            return Optional.empty();
        }
        Pattern setting = Pattern.compile("(?m)^\\s*data_directory\\s*=?\\s*'([^']+)'");
        try (Stream<Path> files = Files.walk(DEBIAN_CLUSTERS, 3)) {
            for (Path file : files.filter(one -> one.endsWith("postgresql.conf")).toList()) {
                Matcher found = setting.matcher(Files.readString(file, ISO_8859_1));
                if (found.find()
                        && Files.exists(Path.of(found.group(1)))
                        && Files.isSameFile(Path.of(found.group(1)), data)) {
                    return Optional.of(file);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> postgresqlUnit(Path configFile, String data) {
        if (configFile.startsWith(DEBIAN_CLUSTERS) && configFile.getNameCount() == 5) {
            return Optional.of(
                    "postgresql@%s-%s.service"
                            .formatted(configFile.getName(2), configFile.getName(3)));
        }
        Matcher redHat = RED_HAT_DATA.matcher(data);
        if (!redHat.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                "postgresql" + (redHat.group(1) == null ? "" : "-" + redHat.group(1)) + ".service");
    }

    /** Checks the structure of a backup if it is one of the bundled engine. */
    public static void checkIfBundled(InputStream backup) throws IOException {
        InputStream in = new BufferedInputStream(backup);
        int length = Short.BYTES + SeedWriter.MARK.length();
        in.mark(length);
        if (new String(in.readNBytes(length), ISO_8859_1).endsWith(SeedWriter.MARK)) {
            in.reset();
            try {
                new SeedReader(Optional.empty(), Optional.empty(), Progress.ignored(), () -> {})
                        .read(in);
            } catch (DatabaseException neverCut) {
                throw new IllegalStateException(neverCut);
            }
        }
    }
}
