package io.understudy.node.paths;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the units of one instance were seen to use on this host. It is kept on disk. Not
 * thread-safe.
 *
 * @param written the directories and files that have to be replicated, each with the unit
 * @param named likewise, those that only the configuration names
 * @param read the files that a start has opened
 * @param compared what both hosts compare beside the configured paths: files, {@code user NAME} and
 *     {@code group NAME}
 */
public record UsedPaths(
        Map<String, String> written, Set<String> named, Set<String> read, Set<String> compared) {

    static final int MAX_WRITTEN = 64;
    static final int MAX_READ = 500;

    static UsedPaths none() {
        return new UsedPaths(Map.of(), Set.of(), Set.of(), Set.of()).copy();
    }

    UsedPaths copy() {
        return new UsedPaths(
                new TreeMap<>(written),
                new TreeSet<>(named),
                new TreeSet<>(read),
                new TreeSet<>(compared));
    }

    /** Returns whether an instance replicates or compares a path, or declares it local. */
    public static boolean isAccountedFor(String path, InstanceConfiguration instance) {
        return Stream.of(
                        instance.directories().stream().map(DirectoryConfiguration::path),
                        instance.databases().stream()
                                .flatMap(one -> one.adoption().stream())
                                .map(Adoption::directory),
                        instance.compare().stream(),
                        instance.local().stream())
                .flatMap(paths -> paths)
                .anyMatch(
                        outer ->
                                PathRules.within(path, outer)
                                        || PathRules.within(path, real(outer)));
    }

    static String real(String path) {
        try {
            return path.startsWith("/") ? Path.of(path).toRealPath().toString() : path;
        } catch (IOException absent) {
            return path;
        }
    }

    /** Returns the owners of the upper entries of these trees, as names for {@link #compared}. */
    public static Set<String> owners(Collection<String> roots) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String root : roots) {
            File top = new File(root);
            for (File entry :
                    Stream.concat(
                                    Stream.of(top),
                                    Stream.ofNullable(top.listFiles()).flatMap(Stream::of))
                            .limit(MAX_READ)
                            .toList()) {
                try {
                    PosixFileAttributes found =
                            Files.readAttributes(
                                    entry.toPath(),
                                    PosixFileAttributes.class,
                                    LinkOption.NOFOLLOW_LINKS);
                    names.add("user " + found.owner().getName());
                    names.add("group " + found.group().getName());
                } catch (NoSuchFileException gone) {
                    // It needs no owner then.
                }
            }
        }
        return names;
    }
}
