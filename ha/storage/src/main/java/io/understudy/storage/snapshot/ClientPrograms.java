package io.understudy.storage.snapshot;

import io.understudy.core.copy.HostFacts.Program;
import io.understudy.os.process.Command;
import io.understudy.os.process.ProgramSearch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The client programs of an engine on this host.
 *
 * @param names those that a dump and a load need
 */
public record ClientPrograms(ProgramSearch search, List<String> names) {
    public static final ClientPrograms NONE =
            new ClientPrograms(new ProgramSearch(List.of()), List.of());

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /**
     * As in "pg_dump (PostgreSQL) 15.4", "Distrib 10.11.6-MariaDB" "from 11.4.2-MariaDB" and "Ver
     * 8.4.2 for Linux".
     */
    private static final Pattern VERSION =
            Pattern.compile(
                    "(?:\\(PostgreSQL\\)|Distrib|from|Ver(?= \\S+ for )) ([0-9]{1,9}(?:\\.[0-9]{1,9})*)");

    /** A program that runs, and the version that it reports. */
    public record Installed(Path path, String version) {
        public int major() {
            return numbers(version)[0];
        }
    }

    /**
     * Returns the programs of that name in search order. Each is run when the stream reaches it.
     */
    public static Stream<Installed> installed(ProgramSearch search, String name) {
        return search.all(name).stream().flatMap(path -> ask(path).stream());
    }

    /** Runs a program for its version; empty if it fails or reports none. */
    public static Optional<Installed> ask(Path program) {
        return Command.of(program.toString(), "--version")
                .ignoreErrors()
                .output(LIMIT)
                .flatMap(ClientPrograms::version)
                .map(version -> new Installed(program, version));
    }

    /**
     * Returns each installed version of a program, newest first; or one entry without a version.
     */
    public List<Program> versions(String name) {
        List<Program> found =
                installed(search, name)
                        .map(Installed::version)
                        .distinct()
                        .sorted((one, other) -> Arrays.compare(numbers(other), numbers(one)))
                        .map(version -> new Program(name, version))
                        .toList();
        return found.isEmpty() ? List.of(new Program(name, null)) : found;
    }

    /** Finds the version in a program's output. */
    public static Optional<String> version(String output) {
        return VERSION.matcher(output).results().map(found -> found.group(1)).findFirst();
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }
}
