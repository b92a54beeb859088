package io.understudy.storage.directory;

import io.understudy.core.config.files.DirectoryConfiguration;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/**
 * Writes a replicated directory into a stream, with everything that replication copies. Each entry
 * is the byte 1, the entry, its extended attributes, and for a file chunks up to one of length 0.
 */
public record DirectoryBackup(Path data, DirectoryConfiguration configuration, Clock wall) {
    private static final int READ_ATTEMPTS = 3;

    /**
     * An insertion into a file moves all later lengths, which an incremental backup sends again.
     */
    private static final int FRAME_BYTES = 4 << 20;

    private FileTree tree() throws IOException {
        Path root = data.resolve(configuration.path());
        // An unmounted directory would pass for an empty one.
        new DirectoryState(root, root, false).requireMarker();
        return new FileTree(root, wall);
    }

    private TreeScanner scanner(FileTree tree) {
        return new TreeScanner(tree, new Exclusions(configuration.exclude()));
    }

    public void write(OutputStream stream) throws IOException {
        write(tree(), stream, this::tree);
    }

    /** Writes the directory from where a mirror's snapshot shows it. */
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
    void write(FileTree tree, OutputStream stream, Source again) throws IOException {
        TreeScanner scanner = scanner(tree);
        ContentReader contents = new ContentReader(tree);
        PathIndex index =
                new PathIndex(new BufferedOutputStream(stream, ContentReader.CHUNK_BYTES));
        DataOutputStream out = new DataOutputStream(index);
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        if (!tree.top().isEmpty()) {
            // A top entry with a name announces a single file.
            FileEntry parent = tree.stat("").orElseThrow();
            writeEntry(
                    new FileEntry(
                            tree.top(),
                            parent.type(),
                            parent.attributes(),
                            parent.stamp(),
                            "",
                            0,
                            false),
                    out);
        }
        for (Optional<FileEntry> entry = scanner.next();
                entry.isPresent();
                entry = scanner.next()) {
            index.beginEntry(entry.get().path());
            if (entry.get().type() == FileEntry.Type.FILE) {
                writeFile(tree, contents, entry.get(), frame, out);
            } else {
                writeEntry(entry.get(), out);
            }
        }
        again.open();
        out.writeBoolean(false);
        index.finish();
    }

    private static void writeEntry(FileEntry entry, DataOutputStream out) throws IOException {
        out.writeBoolean(true);
        // The stamp differs between the nodes, and a restore does not need it.
        entry.withStamp(FileEntry.Stamp.UNKNOWN).write(out);
        entry.attributes().extended().write(out);
    }

    /** A file that changed while it was read is written again, unless it has grown, as logs do. */
    private static void writeFile(
            FileTree tree,
            ContentReader contents,
            FileEntry first,
            ByteArrayOutputStream frame,
            DataOutputStream out)
            throws IOException {
        Optional<FileEntry> next = Optional.of(first);
        for (int attempt = 0; attempt < READ_ATTEMPTS && next.isPresent(); attempt++) {
            FileEntry entry = next.get();
            try (FileChannel file = tree.openFile(entry.path())) {
                writeEntry(entry, out);
                contents.scan(
                        file,
                        0,
                        entry.attributes().size(),
                        (chunk, length) -> {
                            frame.write(chunk, 0, length);
                            if (frame.size() >= FRAME_BYTES) {
                                writeFrame(frame, out);
                            }
                        });
                writeFrame(frame, out);
                out.writeInt(0);
            } catch (NoSuchFileException deleted) {
                return;
            }
            next =
                    tree.stat(entry.path())
                            .filter(
                                    now ->
                                            now.type() == FileEntry.Type.FILE
                                                    && !now.isUnchangedSince(entry))
                            .filter(
                                    now ->
                                            !now.hasInodeOf(entry)
                                                    || now.attributes().size()
                                                            <= entry.attributes().size());
        }
    }

    private static void writeFrame(ByteArrayOutputStream frame, DataOutputStream out)
            throws IOException {
        if (frame.size() > 0) {
            out.writeInt(frame.size());
            frame.writeTo(out);
            frame.reset();
        }
    }
}
