package io.understudy.storage.postgresql;

import io.understudy.os.files.DurableFile;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** What an adopted PostgreSQL needs beyond the bundled one. */
record PostgresAdoption(DatabasePlace place, AdoptedServer host, SiteConfiguration configuration) {

    /** ALTER SYSTEM writes this file first, so a directory of that name blocks it. */
    private static final String ALTER_SYSTEM_BLOCK = "postgresql.auto.conf.tmp";

    private static final Duration LIMIT = Duration.ofMinutes(10);

    PostgresBinaries binaries() {
        return new PostgresBinaries(host.layout().programs().getParent());
    }

    private Path data() {
        return host.layout().data();
    }

    int major() throws IOException {
        return Integer.parseInt(Files.readString(data().resolve("PG_VERSION")).strip());
    }

    /** Stops the site's server and adds the two roles. Repeatable until the marker is written. */
    void adopt(boolean create, PostgresServer server)
            throws DatabaseException, IOException, InterruptedException {
        host.requireAdoptable(create);
        host.directory().beginCreation();
        host.takeOver();
        List<String> statements = new ArrayList<>(List.of(dropRoles()));
        statements.addAll(OwnRoles.statements(place));
        run(server, statements);
        host.mark(data(), UUID.randomUUID().toString());
        host.directory().endCreation();
    }

    private String dropRoles() {
        return "DO $$BEGIN DROP OWNED BY %2$s; EXCEPTION WHEN undefined_object THEN NULL; END$$; DROP ROLE IF EXISTS %1$s, %2$s"
                .formatted(place.superuser(), place.replicator());
    }

    /** Runs statements in the stopped server, with the site's settings. */
    void run(PostgresServer server, List<String> statements)
            throws DatabaseException, IOException, InterruptedException {
        List<String> settings =
                List.of(
                        "config_file=" + configuration.file(),
                        "data_directory=" + data(),
                        "log_destination=stderr",
                        "log_min_messages=warning",
                        "log_statement=none",
                        "log_min_duration_statement=-1",
                        "lc_messages=C",
                        "default_transaction_read_only=off",
                        "synchronous_commit=local");
        new SingleUser(binaries(), server::run, false)
                .run(data(), "postgres", statements, settings, LIMIT);
    }

    /** Prepares the host and the data directory for a start. */
    void beforeStart() throws IOException, InterruptedException {
        host.takeOver();
        Path block = data().resolve(ALTER_SYSTEM_BLOCK);
        if (major() < 17 && !Files.isDirectory(block)) {
            Files.deleteIfExists(block);
            host.directory().own(Files.createDirectory(block));
        }
    }

    /** Gives the stopped server back to the distribution. */
    void release(boolean served, PostgresServer server) throws DatabaseException {
        host.release(
                served,
                () -> {

                    // A forgotten slot would fill the disk with WAL.
                    for (Path slot : DurableFile.list(data().resolve("pg_replslot"))) {
                        if (slot.getFileName()
                                .toString()
                                .matches("understudy_.*|" + WriteAheadLog.SLOT)) {
                            DurableFile.removeTree(slot);
                        }
                    }
                    run(server, List.of(dropRoles()));
                },
                () -> Files.deleteIfExists(data().resolve(ALTER_SYSTEM_BLOCK)));
    }
}
