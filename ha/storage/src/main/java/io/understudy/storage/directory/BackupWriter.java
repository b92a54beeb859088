package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.os.io.SegmentedOutput;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Writes the entries of a {@link DirectoryBackup}, each file as it once was. A file that changes
 * meanwhile is written again, and a restore takes the last entry of a path.
 */
final class BackupWriter {
    /**
     * An insertion into a file moves all later lengths, which an incremental backup sends again.
     */
    private static final int FRAME_BYTES = 4 << 20;

    /** Smaller files share a segment of about this size. */
    private static final int SEGMENT_BYTES = 2048;

    private static final int ENTRY_BYTES = 100;

    /** A smaller file is read even if it has not changed. */
    private static final int REUSED_BYTES = 64 << 10;

    private static final int SNAPSHOT_ATTEMPTS = 3;
    private static final int MAX_NAMED = 10;

    private final FileTree tree;
    private final String root;
    private final Clock wall;
    private final MappedFiles mapped;
    private final ContentReader contents;
    private final Optional<SegmentedOutput> segments;
    private final PathIndex index;
    private final DataOutputStream out;
    private final ByteArrayOutputStream frame = new ByteArrayOutputStream();
    private final CRC32C checksum = new CRC32C();
    private final List<String> torn = new ArrayList<>();

    /**
     * @param root the configured path
     */
    BackupWriter(FileTree tree, String root, Clock wall, OutputStream stream) throws IOException {
        this.tree = tree;
        this.root = root;
        this.wall = wall;
        mapped = new MappedFiles(tree, wall, true);
        contents = new ContentReader(tree);
        segments = stream instanceof SegmentedOutput one ? Optional.of(one) : Optional.empty();
        index = new PathIndex(new BufferedOutputStream(stream, ContentReader.CHUNK_BYTES));
        out = new DataOutputStream(index);
        if (!tree.top().isEmpty()) {
            // A top entry with a name announces a single file.
            writeEntry(tree.stat("").orElseThrow().withPath(tree.top()));
        }
    }

    void add(FileEntry entry) throws IOException {
        index.beginEntry(entry.path());
        if (entry.type() != FileEntry.Type.FILE) {
            writeEntry(entry);
            return;
        }
        try (FileChannel file = tree.openFile(entry.path())) {
            if (!(isSettled(entry) && writeSettled(entry, file))
                    && !writeBusy(entry, file)
                    && torn.size() < MAX_NAMED) {
                torn.add(tree.display(entry.path()));
            }
        } catch (NoSuchFileException deleted) {
            return;
        }
        // The choice depends on this file alone, so the other cuts stay where they were.
        checksum.reset();
        checksum.update(entry.path().getBytes(UTF_8));
        if (segments.isPresent()
                && checksum.getValue() % SEGMENT_BYTES < entry.attributes().size() + ENTRY_BYTES) {
            out.flush();
            segments.get().cut();
        }
    }

    /** Returns the first files that never rested. */
    List<String> finish() throws IOException {
        out.writeBoolean(false);
        index.finish();
        return torn;
    }

    /** Returns whether every write from now on changes the file's times. */
    private boolean isSettled(FileEntry entry) throws IOException {
        return entry.stamp().changedMillis() < wall.millis() - FileEntry.Stamp.RESOLUTION.toMillis()
                && !mapped.mayHaveChanged(entry)
                && mapped.trackWrites(entry);
    }

    /** Returns false if the file has changed after all. */
    private boolean writeSettled(FileEntry entry, FileChannel file) throws IOException {
        long size = entry.attributes().size();
        writeEntry(entry);
        if (segments.isPresent() && size >= REUSED_BYTES) {
            out.flush();
            String version =
                    String.join(
                            "\0",
                            root,
                            entry.path(),
                            entry.stamp() + " " + size + " " + entry.attributes().modifiedNanos());
            if (segments.get().reuse(UUID.nameUUIDFromBytes(version.getBytes(UTF_8)))) {
                index.skip(size + Integer.BYTES * ((size + FRAME_BYTES - 1) / FRAME_BYTES + 1));
                return true;
            }
        }
        boolean whole = writeContent(file, size) == size;
        if (segments.isPresent() && size >= REUSED_BYTES) {
            out.flush();
            segments.get().cut();
        }
        return whole && tree.stat(entry.path()).filter(entry::isUnchangedSince).isPresent();
    }

    /** See {@link FileTransfer} for why two equal readings show a state that the file had. */
    private boolean writeBusy(FileEntry entry, FileChannel file) throws IOException {
        long limit = FileTransfer.limit(entry);
        writeEntry(entry);
        long end = writeContent(file, limit);
        long written = checksum.getValue();
        checksum.reset();
        if (contents.scan(file, 0, end, (chunk, length) -> checksum.update(chunk, 0, length)) == end
                && checksum.getValue() == written) {
            return true;
        }
        try (FileSnapshot snapshot =
                new FileSnapshot(
                        tree.resolve(tree.own("snapshot-" + UUID.randomUUID())), () -> {})) {
            for (int attempt = 0;
                    attempt < SNAPSHOT_ATTEMPTS && snapshot.hasRoomFor(limit);
                    attempt++) {
                OptionalLong size = snapshot.take(file, limit);
                if (size.isPresent()) {
                    writeEntry(entry);
                    writeContent(snapshot.channel(), size.getAsLong());
                    return true;
                }
            }
        }
        return false;
    }

    private void writeEntry(FileEntry entry) throws IOException {
        out.writeBoolean(true);
        // The stamp differs between the nodes, and a restore does not need it.
        entry.withStamp(FileEntry.Stamp.UNKNOWN).write(out);
        entry.attributes().extended().write(out);
    }

    /** Returns where the file ended, and leaves the checksum of its bytes. */
    private long writeContent(FileChannel file, long limit) throws IOException {
        checksum.reset();
        long end =
                contents.scan(
                        file,
                        0,
                        limit,
                        (chunk, length) -> {
                            checksum.update(chunk, 0, length);
                            frame.write(chunk, 0, length);
                            if (frame.size() >= FRAME_BYTES) {
                                writeFrame();
                            }
                        });
        writeFrame();
        out.writeInt(0);
        return end;
    }

    private void writeFrame() throws IOException {
        if (frame.size() > 0) {
            out.writeInt(frame.size());
            frame.writeTo(out);
            frame.reset();
        }
    }
}
