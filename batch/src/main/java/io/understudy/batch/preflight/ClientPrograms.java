package io.understudy.batch.preflight;

import io.understudy.core.config.database.ColdDatabase.Engine;
import io.understudy.core.copy.HostFacts.Program;
import io.understudy.os.process.ProgramSearch;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which programs of an engine this host has, and their versions. */
final class ClientPrograms {

    /** Where distributions keep programs of PostgreSQL beside one another. */
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

    private static final long LIMIT_SECONDS = 3;
    private static final int MOST_BYTES = 4096;

    /**
     * As in {@code pg_dump (PostgreSQL) 15.4}, {@code mariadb Ver 15.1 Distrib 10.11.6-MariaDB} and
     * {@code mariadb-dump from 11.4.2-MariaDB}.
     */
    private static final Pattern VERSION =
            Pattern.compile("(?:\\(PostgreSQL\\)|Distrib|from) ([0-9]{1,9}(?:\\.[0-9]{1,9})*)");

    private ClientPrograms() {}

    /** Returns the programs that dump and load databases of an engine; empty: it needs none. */
    static List<String> of(Engine engine) {
        return switch (engine) {
            case POSTGRESQL -> List.of("pg_dump", "pg_restore");
            case MARIADB -> List.of("mariadb-dump", "mariadb");
            case H2, UNDERSTUDY, REPLICATED -> List.of();
        };
    }

    /**
     * Returns a program in each version that this host has, newest first, or without a version if
     * it has none. Each one found is waited for 3 s at most.
     */
    static List<Program> find(String name) throws InterruptedException {
        List<String> versions = new ArrayList<>();
        for (Path command : ProgramSearch.ofHost(VERSIONS).all(name)) {
            String version = ask(command);
            if (version != null && !versions.contains(version)) {
                versions.add(version);
            }
        }
        versions.sort((one, other) -> Arrays.compare(numbers(other), numbers(one)));
        return versions.isEmpty()
                ? List.of(new Program(name, null))
                : versions.stream().map(version -> new Program(name, version)).toList();
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }

    /** Returns the version that a program says it has; null if it is not there or says none. */
    private static String ask(Path command) throws InterruptedException {
        try {
            Process process =
                    new ProcessBuilder(command.toString(), "--version")
                            .redirectInput(Path.of("/dev/null").toFile())
                            .redirectError(Redirect.DISCARD)
                            .start();
            try {
                return process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)
                        ? version(said(process))
                        : null;
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException notThere) {
            return null;
        }
    }

    private static String said(Process process) throws IOException {
        return new String(process.getInputStream().readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
    }

    /** Returns the version in what a program says; null if there is none. */
    static String version(String said) {
        Matcher matcher = VERSION.matcher(said);
        return matcher.find() ? matcher.group(1) : null;
    }
}
