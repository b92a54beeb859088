package io.understudy.storage.directory;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Where a replicated path is. A single file is a tree of one entry in its parent directory.
 *
 * @param only the name of that file as a byte string; empty for a directory
 */
record TreeRoot(Path directory, String only) {

    /** A path that was replicated as a file stays one while the file is missing. */
    static TreeRoot of(Path path) {
        TreeRoot file = ofFile(path);
        return !Files.isDirectory(path)
                        && (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                                || Files.exists(file.markerPath()))
                ? file
                : new TreeRoot(path, "");
    }

    static TreeRoot ofFile(Path path) {
        return new TreeRoot(
                path.toAbsolutePath().getParent(), FileNames.encode(path.getFileName()));
    }

    boolean isFile() {
        return !only.isEmpty();
    }

    /** Returns the marker's name. Its ending keeps it out of patterns such as {@code *.conf}. */
    String marker() {
        return DirectoryState.MARKER + (isFile() ? "-" + only + "~" : "");
    }

    Path markerPath() {
        return directory.resolve(FileNames.decode(marker()));
    }
}
