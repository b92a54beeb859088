package io.understudy.systemtests;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;

/** What a cluster leaves on disk. */
public final class ClusterFiles {

    private ClusterFiles() {}

    /** Copies what tells of a failure under target/, without databases and secrets. */
    public static void keep(Path directory, String name) throws IOException {
        Path target = Path.of("target", "cluster-logs", name.replaceAll("[^A-Za-z0-9]+", "-"));
        System.out.println("the logs of the cluster are in " + target.toAbsolutePath());
        // Members that run on there may take files away meanwhile.
        Files.walkFileTree(
                directory,
                Set.of(),
                6,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        Path relative = directory.relativize(file);
                        if (attributes.isRegularFile() && tells(relative.toString())) {
                            Path copy = target.resolve(relative);
                            Files.createDirectories(copy.getParent());
                            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException gone) {
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    private static boolean tells(String file) {
        return file.endsWith(".log")
                || file.endsWith(".jsonl")
                || file.endsWith("group.yaml")
                || file.contains("/logs/")
                || file.contains("/events/");
    }

    /**
     * Keeps the logs under the directory's own name, then deletes it. They are kept after a success
     * too, because whoever closes a cluster cannot know whether a test or its set-up has failed.
     */
    public static void keepLogsAndDelete(Path directory) throws IOException {
        keep(directory, directory.getFileName().toString());
        delete(directory);
    }

    /** Deletes the directory and all that is in it. */
    public static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
