package io.understudy.os.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Where client programs are looked for.
 *
 * @param directories in this order; missing ones do not matter
 */
public record ProgramSearch(List<Path> directories) {

    public ProgramSearch {
        directories = List.copyOf(directories);
    }

    /** Returns those of PATH, and where distributions put programs. */
    public static ProgramSearch ofPath() {
        return ofPath(System.getenv());
    }

    /** As {@link #ofPath()}, for another environment. */
    public static ProgramSearch ofPath(Map<String, String> environment) {
        return new ProgramSearch(
                Stream.concat(
                                Stream.of(environment.getOrDefault("PATH", "").split(":")),
                                Stream.of("/usr/bin", "/usr/local/bin"))
                        .filter(one -> one.startsWith("/"))
                        .distinct()
                        .map(Path::of)
                        .toList());
    }

    /** Returns every program of that name, in the order of the directories. */
    public List<Path> all(String name) {
        return directories.stream()
                .map(one -> one.resolve(name))
                .filter(Files::isExecutable)
                .toList();
    }
}
