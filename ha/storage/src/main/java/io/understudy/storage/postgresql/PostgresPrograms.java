package io.understudy.storage.postgresql;

import io.understudy.os.process.ProgramSearch;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Where distributions install PostgreSQL's programs: a directory for each major version. */
public final class PostgresPrograms {
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final Path RED_HAT = Path.of("/usr");
    private static final String RED_HAT_PREFIX = "pgsql-";

    private PostgresPrograms() {}

    /** Returns the directories for one major version, the most specific first. */
    static List<Path> directories(String major) {
        return List.of(
                DEBIAN.resolve(major).resolve("bin"),
                RED_HAT.resolve(RED_HAT_PREFIX + major).resolve("bin"),
                Path.of("/usr/bin"));
    }

    /** Searches the directories of all installed versions, and then the environment's PATH. */
    public static ProgramSearch search(Map<String, String> environment) {
        Stream<Path> versions =
                Stream.concat(children(DEBIAN, ""), children(RED_HAT, RED_HAT_PREFIX))
                        .map(version -> version.resolve("bin"));
        return new ProgramSearch(
                Stream.concat(versions, ProgramSearch.ofPath(environment).directories().stream())
                        .toList());
    }

    private static Stream<Path> children(Path directory, String prefix) {
        return Stream.ofNullable(directory.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> name.startsWith(prefix))
                .sorted()
                .map(directory::resolve);
    }
}
