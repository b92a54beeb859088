package io.understudy.cli.node;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.database.PostgresRelease;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.Account;
import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Whether the host's own PostgreSQL can run a node's databases, asked before anything starts. */
final class HostPostgres {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private HostPostgres() {}

    /**
     * Runs the program that the node file names, as the account that will.
     *
     * @throws Failure naming what is wrong with it and what to do
     */
    static void check(NodeSetup setup, Console console) {
        Optional<Problem> problem = setup.node().postgresqlDirectory().flatMap(HostPostgres::look);
        if (problem.isPresent()) {
            throw new Failure(
                    ExitCode.FAILED,
                    console.messages().text("node.file.wrong", setup.file()),
                    console.messages().text("node.file.wrong.next"),
                    List.of(problem.get().in(console.messages().locale())));
        }
    }

    /** Returns what is wrong with the programs in a directory; empty: nothing. */
    static Optional<Problem> look(String directory) {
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
}
