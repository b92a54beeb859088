package io.understudy.node.paths;

import io.understudy.host.file.Mounts;
import io.understudy.host.packages.Packages;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * What follows from a path that an application reads, or that its configuration names.
 *
 * @param path without links
 */
public record PathUse(Kind kind, String path, boolean directory) {

    /** What the standby needs of it. */
    public enum Kind {
        /** The application's own: its {@link #root} has to be replicated. */
        DATA,
        /** A file that belongs to some package, or a program: it has to be equal. */
        SHARED_FILE,
        /** It comes with a package. */
        INSTALLED
    }

    /** Returns what has to be replicated, beside these paths that are replicated already. */
    public String root(Collection<String> replicated) {
        return PathRules.root(path, directory, replicated);
    }

    /** Judges paths; leaves out those that are local by rule, gone, or the host's own. */
    public static Set<PathUse> of(Collection<Path> paths) throws IOException {
        Mounts mounts = Mounts.read();
        Set<String> real = new TreeSet<>();
        for (Path path : paths) {
            if (!PathRules.isLocal(path.toString())
                    && (Files.isRegularFile(path) || Files.isDirectory(path))) {
                String name = path.toRealPath().toString();
                if (!PathRules.isLocal(name)
                        && !PathRules.belongsToHost(name)
                        && !PathRules.isShared(name)
                        && !mounts.isOffDisk(Path.of(name))) {
                    real.add(name);
                }
            }
        }
        Set<String> packaged =
                Packages.ownersByPath(
                                real.stream()
                                        .filter(path -> path.matches("/(etc|opt)/.*"))
                                        .toList())
                        .keySet();
        Set<PathUse> uses = new LinkedHashSet<>();
        for (String path : real) {
            boolean directory = Files.isDirectory(Path.of(path));
            if (PathRules.isProgram(path)
                    || (packaged.contains(path) && path.startsWith("/opt/") && !directory)) {
                uses.add(new PathUse(Kind.INSTALLED, path, directory));
            } else if (!directory
                    && (packaged.contains(path)
                            || (path.startsWith("/usr/local/")
                                    && Files.isExecutable(Path.of(path))))) {
                uses.add(new PathUse(Kind.SHARED_FILE, path, false));
            } else if (!PathRules.isUnclear(path) || !DurableFile.list(Path.of(path)).isEmpty()) {
                uses.add(new PathUse(Kind.DATA, path, directory));
            }
        }
        return uses;
    }
}
