package io.understudy.os.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/** Keeps a service's data from other local users, without changing the process's umask. */
public final class PrivateFiles {

    private static final Set<PosixFilePermission> DIRECTORY =
            PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE =
            PosixFilePermissions.fromString("rw-------");

    /** For a new directory that only its owner may enter. */
    public static final FileAttribute<?> NEW_DIRECTORY =
            PosixFilePermissions.asFileAttribute(DIRECTORY);

    /** For a new file that only its owner may read. */
    public static final FileAttribute<?> NEW_FILE = PosixFilePermissions.asFileAttribute(FILE);

    private PrivateFiles() {}

    /**
     * Creates a data directory that only this user can enter, or restricts an existing one. A
     * directory that also holds other programs' files keeps its mode, because they may need it; the
     * service's own entries are restricted in either case.
     *
     * @param prefixes how the names of the service's own entries begin
     */
    public static void dataDirectory(Path directory, List<String> prefixes) throws IOException {
        Files.createDirectories(directory);
        boolean shared = false;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (prefixes.stream().noneMatch(name::startsWith)) {
                    shared |= !name.equals("lost+found");
                } else if (!Files.isSymbolicLink(entry)) {
                    restrict(entry, Files.isDirectory(entry) ? DIRECTORY : FILE);
                }
            }
        }
        if (!shared) {
            restrict(directory, DIRECTORY);
        }
    }

    /** Creates a directory that only this user can enter, or restricts an existing one. */
    public static Path directory(Path directory) throws IOException {
        restrict(Files.createDirectories(directory), DIRECTORY);
        return directory;
    }

    /** Creates an empty file that only this user can read, unless the file exists. */
    public static Path file(Path file) throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            Files.createFile(file, NEW_FILE);
        }
        return file;
    }

    /** A path of another owner must not keep the service from starting. */
    private static void restrict(Path path, Set<PosixFilePermission> mode) {
        try {
            Files.setPosixFilePermissions(path, mode);
        } catch (IOException e) {
            System.getLogger(PrivateFiles.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "other users may be able to read {0} ({1}); as its owner, run chmod go="
                                    + " {0}",
                            path,
                            e.getMessage());
        }
    }
}
