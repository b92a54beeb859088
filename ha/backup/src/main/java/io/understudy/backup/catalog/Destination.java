package io.understudy.backup.catalog;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.UUID;

/**
 * Tells a backup directory from whatever is at its path once its share is unmounted. The directory
 * gets a marker file, and the node records in its data directory that it has seen it. Methods block
 * for as long as the share does.
 */
public final class Destination {

    private static final String MARKER = ".understudy-backups";

    /**
     * This node's observations.
     *
     * @param setup the setup to which the record belongs; empty if unknown
     */
    record Seen(String path, String setup, boolean mounted) {}

    private final Path data;
    private final Path path;

    /**
     * @param directory absolute, or relative to the data directory
     */
    public Destination(Path data, String directory) {
        this.data = data.toAbsolutePath().normalize();
        this.path = this.data.resolve(directory).normalize();
    }

    public Path path() {
        return path;
    }

    /** Returns the node's record. Without it, any directory at the path is accepted. */
    public Path recordFile() {
        UUID name = UUID.nameUUIDFromBytes(path.toString().getBytes(StandardCharsets.UTF_8));
        return data.resolve("backup-directories").resolve(name + ".json");
    }

    /** Returns whether the path is on another file system than both / and the data directory. */
    public boolean isMounted() throws IOException {
        Object device = device(path);
        return !device.equals(device(data)) && !device.equals(device(path.getRoot()));
    }

    private static Object device(Path path) throws IOException {
        Path existing = path;
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        return Files.getAttribute(existing, "unix:dev");
    }

    /**
     * Returns whether the directory is not the one that this node has accepted.
     *
     * @param setup records of another setup do not count; empty for any
     */
    public boolean isReplaced(String setup) throws IOException {
        Optional<Seen> seen = seen(setup);
        if (seen.isEmpty()) {
            return false;
        }
        // A share that is mounted only now is no loss.
        return isMounted() != seen.get().mounted()
                ? seen.get().mounted()
                : !Files.exists(path.resolve(MARKER));
    }

    /** Returns whether the node has a record of this setup that a new mount has not outdated. */
    public boolean isAccepted(String setup) throws IOException {
        Optional<Seen> seen = seen(setup);
        return seen.isPresent() && (seen.get().mounted() || !isMounted());
    }

    /**
     * Accepts the directory as it is now, and creates it if necessary. Does nothing if it was
     * accepted before, because its share may have vanished since the caller's check.
     */
    public void accept(String setup) throws IOException {
        if (isAccepted(setup)) {
            return;
        }
        boolean mounted = isMounted();
        if (!mounted && path.startsWith(data)) {
            // The node's own directories may be deleted, and are created again.
            Files.deleteIfExists(recordFile());
            return;
        }
        create();
        try {
            Files.createFile(path.resolve(MARKER));
            DurableFile.syncDirectory(path);
        } catch (FileAlreadyExistsException marked) {
            // By an earlier backup, the other node or another cluster.
        }
        String known = setup.isEmpty() ? seen("").map(Seen::setup).orElse("") : setup;
        DurableFile.makeDirectories(recordFile().getParent());
        DurableFile.replace(
                recordFile(), PeerJson.write(new Seen(path.toString(), known, mounted)));
    }

    /** Creates the directory, for its owner only, unless it exists. */
    public void create() throws IOException {
        if (!Files.isDirectory(path)) {
            DurableFile.makeDirectories(path);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        }
    }

    private Optional<Seen> seen(String setup) throws IOException {
        if (!Files.exists(recordFile())) {
            return Optional.empty();
        }
        return Optional.ofNullable(PeerJson.read(Files.readAllBytes(recordFile()), Seen.class))
                .filter(seen -> setup.isEmpty() || seen.setup().equals(setup));
    }
}
