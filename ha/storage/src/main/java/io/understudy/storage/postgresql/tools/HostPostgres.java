package io.understudy.storage.postgresql.tools;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.database.PostgresRelease;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.Account;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.postgresql.PostgresBinaries;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Whether the host's own PostgreSQL can run a node's databases, asked before anything starts. */
public final class HostPostgres {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private HostPostgres() {}

    /** Returns what is wrong with the programs in a directory; empty: nothing. */
    public static Optional<Problem> look(String directory) {
        Path bin = Path.of(directory, "bin");
        for (String program : List.of("postgres", "initdb", "pg_ctl")) {
            if (!Files.exists(bin.resolve(program))) {
                return problem(
                        Phrase.of("has-no-program", bin.resolve(program)),
                        Phrase.of("install-postgresql", PostgresRelease.MAJOR));
            }
        }
        Path server = bin.resolve("postgres");
        String account = System.getProperty("user.name");
        try (Spawner spawner = new Spawner()) {
            Optional<Account> other = Account.unprivileged();
            account = other.map(Account::user).orElse(account);
            CommandResult said =
                    spawner.run(
                            new Launch(
                                    "postgres --version",
                                    List.of(server.toString(), "--version"),
                                    Map.of(),
                                    false,
                                    Path.of("/"),
                                    Path.of("/dev/null"),
                                    other),
                            "",
                            LIMIT);
            return said.succeeded()
                    ? release(server, said.output())
                    : notRun(server, account, said.lastLine());
        } catch (IOException e) {
            return notRun(server, account, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return notRun(server, account, "interrupted");
        }
    }

    private static Optional<Problem> release(Path server, String said) {
        Optional<PostgresRelease> release = PostgresRelease.said(said);
        if (release.filter(r -> r.major() == PostgresRelease.MAJOR).isPresent()) {
            return Optional.empty();
        }
        return problem(
                release.map(
                                r ->
                                        Phrase.of(
                                                "other-postgresql",
                                                server,
                                                r.number(),
                                                PostgresRelease.MAJOR))
                        .orElse(Phrase.of("no-postgresql", server, PostgresRelease.MAJOR)),
                Phrase.of("name-postgresql", PostgresRelease.MAJOR));
    }

    private static Optional<Problem> notRun(Path server, String account, String why) {
        return problem(Phrase.of("cannot-run", server, account, why), Phrase.of("let-account-run"));
    }

    private static Optional<Problem> problem(Phrase what, Phrase mend) {
        return Optional.of(new Problem(NodeFile.POSTGRESQL, what, mend));
    }

    /** Returns the version of the PostgreSQL that a node would run; empty if there is none. */
    public static Optional<String> version(NodeConfiguration node, Path data)
            throws DatabaseException {
        return PostgresBinaries.of(node.postgresqlDirectory(), data.resolve("cache")).version();
    }
}
