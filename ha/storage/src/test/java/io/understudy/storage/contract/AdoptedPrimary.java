package io.understudy.storage.contract;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** An adopted PostgreSQL without a standby, for the tests of other modules. */
public final class AdoptedPrimary implements AutoCloseable {
    private final EnginePair pair;
    private final Installation site;

    /** Starts it with further lines in its configuration. */
    public AdoptedPrimary(Path directory, String settings) throws Exception {
        Optional<Path> programs = PostgresInstallation.distribution();
        Assumptions.assumeTrue(programs.isPresent(), "this host has no PostgreSQL");
        pair =
                new EnginePair(
                        directory,
                        (home, port) ->
                                Optional.of(new PostgresInstallation(home, port, programs.get())));
        site = pair.alpha.site();
        site.create();
        site.configure(settings);
        pair.alpha.restartNode();
        pair.alpha.engine.primary(
                new Epoch(1), ReplicationMode.ASYNCHRONOUS, true, EnginePair.LIMIT);
    }

    public DatabaseReplica engine() {
        return pair.alpha.engine;
    }

    public DatabasePlace place() {
        return pair.alpha.place;
    }

    /** Returns the directory of its socket, which also holds {@code data}. */
    public Path home() {
        return site.home;
    }

    /** Runs a program as the owner of the data. */
    public String run(Object... command) throws Exception {
        return Installation.run(site.asOwner(command));
    }

    @Override
    public void close() throws IOException {
        pair.close();
    }
}
