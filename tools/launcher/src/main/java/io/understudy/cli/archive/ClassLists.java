package io.understudy.cli.archive;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;

/**
 * Lists of classes that an archive must hold, each line as {@code -XX:DumpLoadedClassList} writes
 * it.
 */
public final class ClassLists {

    private static final String CLASS = ".class";

    private ClassLists() {}

    /**
     * Returns the classes that a running process notes.
     *
     * @param file named by {@link ClassArchive#options(Path)}; missing: it notes nothing
     */
    public static ArchiveMaker.ClassList noted(Path file) {
        return (runner, scratch) -> Files.exists(file) ? whole(Files.readString(file)) : List.of();
    }

    /** Returns the classes that a command loads when it is tried with these options. */
    public static ArchiveMaker.ClassList rehearsed(List<String> options) {
        return (runner, scratch) -> {
            List<String> command = new ArrayList<>(List.of("-XX:DumpLoadedClassList=" + scratch));
            command.addAll(options);
            // How it ends says nothing: it may find nobody to speak to.
            runner.run(command);
            return noted(scratch).read(runner, scratch);
        };
    }

    /** Returns the classes of a list, and every class of some jars; none if the list has none. */
    public static ArchiveMaker.ClassList with(ArchiveMaker.ClassList list, List<Path> wholly) {
        return (runner, scratch) -> {
            Set<String> lines = new LinkedHashSet<>(list.read(runner, scratch));
            for (Path jar : lines.isEmpty() ? List.<Path>of() : wholly) {
                lines.addAll(classes(jar.toFile()));
            }
            return List.copyOf(lines);
        };
    }

    /**
     * The last line may be half written. Later JDKs note the application's classes too, with a
     * source that the next start makes anew.
     */
    private static List<String> whole(String text) {
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> !line.contains(" source: "))
                // Resolving these links picocli's Java 5 classes, which excludes them from the
                // archive.
                .filter(line -> !(line.startsWith("@") && line.contains("picocli/")))
                .toList();
    }

    private static List<String> classes(File jar) throws IOException {
        try (JarFile open = new JarFile(jar)) {
            return open.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> name.endsWith(CLASS) && !name.endsWith("-info.class"))
                    .map(name -> name.substring(0, name.length() - CLASS.length()))
                    .toList();
        }
    }
}
