package io.understudy.storage.postgresql;

import io.understudy.os.process.CommandResult;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.Retention;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Makes an empty database: initdb, then roles and database in single-user mode, so that no server
 * is ever reachable without its passwords.
 */
record NewDatabase(
        DatabasePlace place,
        CopyDirectory directory,
        PostgresBinaries binaries,
        PostgresServer server) {

    /** A promotion writes a whole segment of the log anew, and clients wait; usual are 16 MB. */
    private static final int SEGMENT_MB = 4;

    void create(Duration limit) throws DatabaseException, IOException, InterruptedException {
        Path fresh = directory.freshIncoming();
        CommandResult made =
                server.run(
                        List.of(
                                binaries.initdb().toString(),
                                "-D",
                                fresh.toString(),
                                "-U",
                                DatabasePlace.SUPERUSER,
                                "-A",
                                "reject",
                                "-k",
                                "--no-sync",
                                "--wal-segsize=" + SEGMENT_MB,
                                "-E",
                                "UTF8",
                                // Sorts alike on both hosts, whatever their C libraries are.
                                "--locale-provider=builtin",
                                "--builtin-locale=C.UTF-8",
                                "--locale=C"),
                        "",
                        limit);
        if (!made.succeeded()) {
            throw new DatabaseException(
                    made.timedOut()
                            ? Phrase.of("storage.initdb-late", place)
                            : Phrase.of("storage.initdb-failed", place, SingleUser.errors(made)));
        }
        populate(fresh, limit);
        server.syncToDisk(fresh);
        directory.install(Retention.PERMANENT);
    }

    private void populate(Path fresh, Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        try {
            new SingleUser(binaries, server::run, true).run(fresh, "postgres", statements(), limit);
        } catch (DatabaseException e) {
            throw new DatabaseException("storage.roles-not-made", place, e);
        }
    }

    private List<String> statements() {
        String own = "\"" + place.name() + "\"";
        return List.of(
                RolePasswords.of(place, "ALTER", DatabasePlace.SUPERUSER, "superuser"),
                RolePasswords.of(place, "CREATE", DatabasePlace.REPLICATOR, "replication")
                        + " LOGIN REPLICATION",
                "GRANT pg_monitor TO " + DatabasePlace.REPLICATOR,
                RolePasswords.of(place, "CREATE", own, "application") + " LOGIN",
                "CREATE DATABASE " + own + " OWNER " + own);
    }
}
