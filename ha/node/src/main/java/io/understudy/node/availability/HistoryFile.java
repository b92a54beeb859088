package io.understudy.node.availability;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.os.files.DurableFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Keeps a {@link HistoryStore} on disk as JSON lines. Changes are appended, and the file is
 * rewritten when most of its lines are outdated. Its methods block; one thread at a time.
 */
final class HistoryFile {

    private static final System.Logger LOG = System.getLogger(HistoryFile.class.getName());
    private static final int SPARE_LINES = 10_000;
    private static final int BATCH = 5_000;

    private final Path file;
    private final HistoryStore store;
    private boolean loaded;
    private boolean appendable;
    private long lines;
    private long savedRevision;

    HistoryFile(Path file, HistoryStore store) {
        this.file = file;
        this.store = store;
    }

    /** Reads the file unless that is done. Damaged lines, as a crash leaves them, are skipped. */
    void load() throws IOException {
        if (!loaded && Files.exists(file)) {
            try (BufferedReader reader =
                    new BufferedReader(
                            new InputStreamReader(
                                    Files.newInputStream(file), StandardCharsets.UTF_8))) {
                for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                    read(line);
                }
            }
        }
        loaded = true;
    }

    private void read(String line) {
        try {
            HistoryEntry entry =
                    PeerJson.read(line.getBytes(StandardCharsets.UTF_8), HistoryEntry.class);
            if (entry != null && entry.kind() != null) {
                store.add(entry);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "skipped a damaged line of " + file, e);
        }
    }

    /** Writes what has changed. A file that could not be read is never overwritten. */
    void save() throws IOException {
        load();
        boolean rewrite = !appendable || lines > 2L * store.size() + SPARE_LINES;
        // A failed write may leave half a line.
        appendable = false;
        if (rewrite) {
            Path fresh = file.resolveSibling(file.getFileName() + ".new");
            DurableFile.replace(fresh, new byte[0]);
            lines = 0;
            savedRevision = 0;
            appendChanges(fresh);
            DurableFile.rename(fresh, file);
        } else {
            appendChanges(file);
        }
        appendable = true;
    }

    private void appendChanges(Path target) throws IOException {
        try (FileChannel channel = FileChannel.open(target, StandardOpenOption.APPEND)) {
            HistoryStore.Changes changes;
            do {
                changes = store.changesAfter(savedRevision, BATCH);
                DurableFile.write(channel, PeerJson.lines(changes.entries()));
                lines += changes.entries().size();
                savedRevision = changes.revision();
            } while (changes.more());
            channel.force(false);
        }
    }
}
