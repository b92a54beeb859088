package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.understudy.os.files.DurableFile;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;

/**
 * What a node keeps about a replicated directory: a marker inside it, and the origin and index in
 * the data directory. An origin without a marker means that the directory is not mounted.
 *
 * <p>The origin is a random ID that the standby takes from the active node. A standby with another
 * origin cannot assume that the active node has ever seen its files.
 *
 * @param root the replicated directory
 * @param directory this directory's place in the data directory
 * @param createRoot whether a missing root is created at its first use
 */
record DirectoryState(Path root, Path directory, boolean createRoot) {

    /** The marker: a directory at the top of the tree, which is not replicated. */
    static final String MARKER = ".understudy";

    /** Where incoming files are written, in the marker. */
    static final String STAGING = "staging";

    private static final Set<PosixFilePermission> PRIVATE =
            PosixFilePermissions.fromString("rwx------");

    /** The entries as they were after the last round. */
    Path index() {
        return directory.resolve("index");
    }

    /** Exists while the index is that of a standby. */
    Path standbyMarker() {
        return directory.resolve("standby");
    }

    /** Exists until a node that was active has received a whole round. */
    Path returnMarker() {
        return directory.resolve("returning");
    }

    /** See {@link DirectoryHistory}. */
    Path rounds() {
        return directory.resolve("rounds");
    }

    Path nextIndex() {
        return directory.resolve("index.new");
    }

    /** On the standby: the entries received in a round that may not have ended. */
    Path received() {
        return directory.resolve("received");
    }

    /** The standby's listing on the active node, or the pending deletions on the standby. */
    Path scratch() {
        return directory.resolve("scratch");
    }

    /** Fails unless the marker exists. */
    void requireMarker() throws IOException {
        if (!Files.isDirectory(marker(), NOFOLLOW_LINKS)) {
            throw new PhrasedIOException(
                    "heard.files-no-marker",
                    ShellWord.of(marker().getParent()),
                    marker().getFileName());
        }
    }

    /** Fails if services would start on a directory that is not mounted, or was never filled. */
    void requireServable() throws IOException {
        if (Files.exists(originFile())
                || (!Files.isRegularFile(root) && (!Files.isDirectory(root) || isEmpty(root)))) {
            requireMarker();
        }
    }

    /** Creates the marker at the first use, and returns the origin. */
    synchronized String open() throws IOException {
        if (!Files.exists(originFile())) {
            boolean file = TreeRoot.of(root).isFile();
            if (createRoot && !file) {
                DurableFile.makeDirectories(root);
            }
            if (!file && !Files.isDirectory(root)) {
                throw new PhrasedIOException("heard.files-no-directory", root);
            }
            DurableFile.makeDirectories(marker());
        }
        requireMarker();
        DurableFile.makeDirectories(directory);
        Files.setPosixFilePermissions(directory, PRIVATE);
        // A recursive chown or chmod of the tree must not expose deleted files.
        Files.setAttribute(marker(), "posix:owner", Files.getOwner(directory), NOFOLLOW_LINKS);
        Files.setAttribute(marker(), "posix:permissions", PRIVATE, NOFOLLOW_LINKS);
        boolean markedByHand = !Files.isDirectory(marker().resolve(STAGING), NOFOLLOW_LINKS);
        if (markedByHand || !DurableFile.hasContent(originFile())) {
            renewOrigin();
            DurableFile.makeDirectories(marker().resolve(STAGING));
        }
        return origin();
    }

    String origin() throws IOException {
        return Files.readString(originFile(), US_ASCII);
    }

    /** Makes the standby set aside whatever differs at the next connection. */
    String renewOrigin() throws IOException {
        String origin = UUID.randomUUID().toString();
        setOrigin(origin);
        return origin;
    }

    /** As {@link #renewOrigin}, unless the directory was never used. */
    synchronized void forgetOrigin() throws IOException {
        if (Files.exists(originFile())) {
            renewOrigin();
        }
    }

    void setOrigin(String origin) throws IOException {
        Files.deleteIfExists(rounds());
        DurableFile.replace(originFile(), origin.getBytes(US_ASCII));
    }

    /** Forgets the directory. Its files and its marker stay. */
    void delete() throws IOException {
        DurableFile.removeTree(directory);
    }

    private Path marker() {
        return TreeRoot.of(root).markerPath();
    }

    private Path originFile() {
        return directory.resolve("origin");
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            return !entries.iterator().hasNext();
        }
    }
}
