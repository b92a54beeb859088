package io.understudy.backup.source;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Named copies in one directory. Each lies in a directory with a number that never changes its
 * place, and a name is a symbolic link to it: renaming a link over another one is a single step, so
 * that whoever opens a name finds the old or the new copy, whole. For one thread at a time.
 */
final class Shelf {

    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,99}");

    private final Path directory;

    /**
     * @param directory made when it is needed
     */
    Shelf(Path directory) {
        this.directory = directory;
    }

    /** Returns the path by which a copy is opened, whether it is there or not. */
    Path path(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name + "' is no name of a database");
        }
        return directory.resolve(name);
    }

    boolean has(String name) {
        return Files.isDirectory(path(name));
    }

    /** Makes an empty directory under a name, in place of what had it. */
    Path make(String name) throws IOException {
        DurableFile.makeDirectories(directory);
        drop(name);
        long number = 1 + numbered().stream().mapToLong(Shelf::number).max().orElse(0);
        Path made = Files.createDirectory(directory.resolve(Long.toString(number)));
        link(name, made.getFileName());
        return made;
    }

    /** Gives a copy a further name, in one step, in place of what had it. */
    void name(String copy, String further) throws IOException {
        link(further, Files.readSymbolicLink(path(copy)));
    }

    /** Gives a copy another name, in one step, in place of what had it. */
    void rename(String from, String to) throws IOException {
        DurableFile.rename(path(from), path(to));
    }

    /** Takes a name away, and what no name leads to any more. */
    void drop(String name) throws IOException {
        if (Files.deleteIfExists(path(name))) {
            DurableFile.syncDirectory(directory);
        }
        tidy();
    }

    /** Removes what no name leads to: also what was left when this was cut. */
    void tidy() throws IOException {
        Set<String> named = new HashSet<>();
        for (Path link : children()) {
            if (Files.isSymbolicLink(link)) {
                named.add(Files.readSymbolicLink(link).toString());
            }
        }
        for (Path copy : numbered()) {
            if (!named.contains(copy.getFileName().toString())) {
                DurableFile.removeTree(copy);
            }
        }
    }

    private void link(String name, Path target) throws IOException {
        Path link = path(name);
        Path fresh = directory.resolve(".new");
        Files.deleteIfExists(fresh);
        Files.createSymbolicLink(fresh, target);
        DurableFile.rename(fresh, link);
    }

    private List<Path> numbered() throws IOException {
        return children().stream()
                .filter(p -> p.getFileName().toString().matches("[0-9]{1,18}"))
                .filter(p -> Files.isDirectory(p, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    private List<Path> children() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        return DurableFile.list(directory);
    }

    private static long number(Path copy) {
        return Long.parseLong(copy.getFileName().toString());
    }
}
