package io.understudy.storage.mariadb;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.ReplicatingEngine;
import io.understudy.storage.adoption.Inspection;
import io.understudy.storage.adoption.ServerLayout;
import io.understudy.storage.mariadb.snapshot.MariaDbSnapshots;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.storage.snapshot.ClientPrograms;
import io.understudy.storage.snapshot.Snapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** MariaDB: adopted and replicated, or cold. */
public final class MariaDbEngine implements ReplicatingEngine {
    @Override
    public Snapshots snapshots() {
        return new MariaDbSnapshots();
    }

    @Override
    public ClientPrograms clientPrograms() {
        return new ClientPrograms(ProgramSearch.ofPath(), List.of("mariadb-dump", "mariadb"));
    }

    @Override
    public DatabaseReplica replica(DatabasePlace place, Context context) throws DatabaseException {
        return new MariaDbReplica(
                new MariaDbDialect(),
                place,
                context.children(),
                context.source(),
                context.workers(),
                context.nanos());
    }

    @Override
    public RestoredCopy restoredCopy(DatabasePlace place, RestoreOptions options)
            throws DatabaseException, IOException {
        return new MariaDbRestore(new MariaDbDialect(), place, options);
    }

    @Override
    public void inspect(Inspection inspection, DatabaseConfiguration database)
            throws IOException, InterruptedException {
        MariaDbInspection.run(inspection, database);
    }

    @Override
    public String stopSignal() {
        return "TERM";
    }

    @Override
    public ServerLayout locate(Adoption adoption, Path data) throws IOException {
        Path debian = Path.of("/etc/mysql/my.cnf");
        Path usual = Files.exists(debian) ? debian : Path.of("/etc/my.cnf");
        return new ServerLayout(
                data,
                adoption.configFile().map(Path::of).orElse(usual),
                adoption.programs()
                        .map(Path::of)
                        .orElseGet(
                                () ->
                                        ServerLayout.holding(
                                                "mariadbd",
                                                List.of(
                                                        Path.of("/usr/libexec"),
                                                        Path.of("/usr/sbin")))),
                adoption.configFile().isEmpty()
                        ? adoption.unit().or(() -> Optional.of("mariadb.service"))
                        : adoption.unit(),
                ServerLayout.owner(data, "mysql"));
    }
}
