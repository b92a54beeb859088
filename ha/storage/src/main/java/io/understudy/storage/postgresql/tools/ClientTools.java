package io.understudy.storage.postgresql.tools;

import io.understudy.core.database.PostgresRelease;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.postgresql.PostgresPrograms;
import io.understudy.storage.snapshot.ClientPrograms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Runs this host's psql and pg_dump on a bundled database. The bundled PostgreSQL has neither. */
public record ClientTools(Map<String, String> environment) {
    /** Names the only directory to search; a directory without them selects the built-in tools. */
    public static final String DIRECTORY_VARIABLE = "UNDERSTUDY_POSTGRESQL_CLIENTS";

    /** Lists the tables of a database, as psql's own command does. */
    public static final String LIST_TABLES =
            "SELECT schemaname AS schema, tablename AS name FROM pg_catalog.pg_tables"
                    + " WHERE schemaname NOT IN ('pg_catalog', 'information_schema') ORDER BY 1, 2";

    /** The first psql that can sign in with SCRAM. */
    private static final int MIN_PSQL = 10;

    /**
     * Prepares an SQL shell; empty if the host has none.
     *
     * @param command runs instead of the standard input
     */
    public Optional<ProcessBuilder> shell(DatabaseLogin login, Optional<String> command) {
        List<String> options = new ArrayList<>(List.of("--set=ON_ERROR_STOP=1"));
        command.ifPresent(sql -> options.add("--command=" + sql));
        return prepare("psql", MIN_PSQL, login, options);
    }

    /** Prepares a dump to standard output; empty if the host has no program that is new enough. */
    public Optional<ProcessBuilder> dump(DatabaseLogin login, DumpFormat format) {
        return prepare(
                "pg_dump",
                PostgresRelease.MAJOR,
                login,
                List.of(
                        "--format=" + format.name().toLowerCase(Locale.ROOT),
                        "--no-owner",
                        "--no-privileges",
                        "--lock-wait-timeout=" + SqlDumpWriter.LOCK_TIMEOUT.toMillis()));
    }

    private Optional<ProcessBuilder> prepare(
            String name, int minimum, DatabaseLogin login, List<String> options) {
        String chosen = environment.getOrDefault(DIRECTORY_VARIABLE, "");
        ProgramSearch search =
                chosen.isEmpty()
                        ? PostgresPrograms.search(environment)
                        : new ProgramSearch(List.of(Path.of(chosen)));
        return ClientPrograms.installed(search, name)
                .filter(program -> program.major() >= minimum)
                .min(
                        Comparator.comparingInt(
                                program -> Math.abs(program.major() - PostgresRelease.MAJOR)))
                .map(
                        program -> {
                            ProcessBuilder builder =
                                    new ProcessBuilder(program.path().toString(), "--no-password");
                            builder.command().addAll(options);
                            login.exportTo(builder.environment());
                            return builder;
                        });
    }
}
