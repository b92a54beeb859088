package io.understudy.os.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where client programs are looked for.
 *
 * @param directories in this order; missing ones do not matter
 */
public record ProgramSearch(List<Path> directories) {

    private static final System.Logger LOG = System.getLogger(ProgramSearch.class.getName());

    public ProgramSearch {
        directories = List.copyOf(directories);
    }

    /**
     * Returns this host's: {@code bin} of each directory in {@code versions}, where an engine has
     * one for each of its versions, then those of PATH.
     */
    public static ProgramSearch ofHost(Path versions) {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(versions)) {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(versions)) {
                all.forEach(one -> found.add(one.resolve("bin")));
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "cannot look into " + versions, e);
            }
        }
        found.addAll(ofPath().directories());
        return new ProgramSearch(found);
    }

    /** Returns those of PATH, and where distributions put programs. */
    public static ProgramSearch ofPath() {
        String path = System.getenv("PATH");
        return new ProgramSearch(
                Stream.concat(
                                Stream.of((path == null ? "" : path).split(":")),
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
