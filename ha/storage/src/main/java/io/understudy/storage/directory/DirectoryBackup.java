package io.understudy.storage.directory;

import io.understudy.core.config.files.DirectoryConfiguration;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * Writes a replicated directory into a stream, with everything that replication copies. Each entry
 * is the byte 1, the entry, its extended attributes, and for a file chunks up to one of length 0.
 */
public record DirectoryBackup(Path data, DirectoryConfiguration configuration, Clock wall) {
    private FileTree tree() throws IOException {
        Path root = data.resolve(configuration.path());
        // An unmounted directory would pass for an empty one.
        new DirectoryState(root, root, false).requireMarker();
        return new FileTree(root, wall);
    }

    private TreeScanner scanner(FileTree tree) {
        return new TreeScanner(tree, new Exclusions(configuration.exclude()));
    }

    /** Returns the first files that never rested, and may therefore be torn in the backup. */
    public List<String> write(OutputStream stream) throws IOException {
        return write(tree(), stream, this::tree);
    }

    /** Writes the directory from a mirror's snapshot. The clock must show a time before that. */
    public void writeFrom(Path snapshot, OutputStream stream) throws IOException {
        write(new FileTree(snapshot, wall), stream, () -> new FileTree(snapshot, wall));
    }

    /** Opens a tree, or fails. */
    interface Source {
        FileTree open() throws IOException;
    }

    /**
     * @param again must still succeed at the end
     */
    List<String> write(FileTree tree, OutputStream stream, Source again) throws IOException {
        TreeScanner scanner = scanner(tree);
        BackupWriter writer = new BackupWriter(tree, configuration.path(), wall, stream);
        for (Optional<FileEntry> entry = scanner.next();
                entry.isPresent();
                entry = scanner.next()) {
            writer.add(entry.get());
        }
        again.open();
        return writer.finish();
    }
}
