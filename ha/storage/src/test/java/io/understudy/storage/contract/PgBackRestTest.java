package io.understudy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.postgresql.QuickDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's recipe for a site that keeps pgBackRest. */
@Tag("servers")
@Tag("full")
class PgBackRestTest {
    @TempDir(factory = QuickDirectory.class)
    Path directory;

    private static String recipe(String firstLine) throws IOException {
        String manual = Files.readString(Path.of("../../docs/operate/backup.md"));
        int start = manual.indexOf(firstLine);
        return manual.substring(start, manual.indexOf("```", start));
    }

    private void configure(Installation site, String repository) throws IOException {
        Files.writeString(
                site.home.resolve("pgbackrest.conf"),
                recipe("# /etc/pgbackrest.conf")
                                .replace("/var/lib/postgresql/15/main", site.data().toString())
                                .replace(
                                        "repo1-path=/mnt/backup/pgbackrest",
                                        "repo1-path="
                                                + repository
                                                + "\nlog-level-file=off\nlock-path="
                                                + site.home)
                        + "pg1-socket-path="
                        + site.home
                        + "\npg1-port="
                        + site.port
                        + "\n");
    }

    private static void pgbackrest(Installation site, String... arguments) throws Exception {
        ProcessBuilder command =
                site.asOwner(
                        "pgbackrest",
                        "--config=" + site.home.resolve("pgbackrest.conf"),
                        "--stanza=main");
        command.command().addAll(List.of(arguments));
        Installation.run(command);
    }

    @Test
    void itRestoresToASecondAcrossAFailoverWithWalThatThePrimaryNeverArchived() throws Exception {
        Optional<Path> programs = PostgresInstallation.distribution();
        assumeTrue(
                programs.isPresent() && !ProgramSearch.ofPath().all("pgbackrest").isEmpty(),
                "there is no pgBackRest; run bin/install-test-tools");
        try (EnginePair pair =
                new EnginePair(
                        directory,
                        (home, port) ->
                                Optional.of(
                                        new PostgresInstallation(home, port, programs.get())))) {
            pair.install();
            Installation alpha = pair.alpha.site();
            Installation beta = pair.beta.site();
            String repository = alpha.home.resolve("repository").toString();
            configure(alpha, repository);
            configure(beta, repository);
            alpha.configure(
                    recipe("# postgresql.conf")
                            .replace(
                                    "pgbackrest --stanza",
                                    "pgbackrest --config=$(dirname $PWD)/pgbackrest.conf --stanza"));
            pgbackrest(alpha, "stanza-create");
            pair.pair();
            pgbackrest(alpha, "backup", "--start-fast");
            configure(alpha, "/nowhere");
            pair.alpha.sql("INSERT INTO items VALUES (1)");
            alpha.admin("SELECT pg_switch_wal()");
            pair.alpha.sql("INSERT INTO items VALUES (2)");
            pair.alpha.kill();
            pair.beta.promote(2);
            pair.beta.sql("INSERT INTO items VALUES (3)");
            // pgBackRest needs a backup that ended in an earlier second.
            beta.admin("SELECT pg_sleep(1)");
            String target = beta.admin("SELECT clock_timestamp()");
            pair.beta.sql("DROP TABLE items");
            beta.admin("CHECKPOINT");
            pgbackrest(beta, "check");
            pair.beta.engine.stop(new Epoch(2), StopMode.ORDERLY, EnginePair.LIMIT);
            pair.beta.engine.leaveBehind(true);
            pgbackrest(
                    beta,
                    "restore",
                    "--delta",
                    "--type=time",
                    "--target=" + target,
                    "--target-action=promote");
            beta.start();
            Wait.until("the recovery", EnginePair.LIMIT, () -> acceptsConnections(beta));
            pair.beta.restartNode();
            pair.beta.engine.primary(
                    new Epoch(3), ReplicationMode.ASYNCHRONOUS, true, EnginePair.LIMIT);
            assertEquals(List.of("1", "2", "3"), pair.beta.sql("SELECT id FROM items ORDER BY id"));
        }
    }

    /** Without hot standby, it does so only after its recovery. */
    private static boolean acceptsConnections(Installation site) throws Exception {
        try {
            return site.admin("SELECT 1").equals("1");
        } catch (IOException recovering) {
            return false;
        }
    }
}
