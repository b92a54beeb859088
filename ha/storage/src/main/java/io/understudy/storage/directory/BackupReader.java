package io.understudy.storage.directory;

import io.understudy.os.io.Streams;
import io.understudy.text.Phrase;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads the entries of a {@link DirectoryBackup} in path order. Those in a damaged part come from
 * earlier backups. Reading goes on only at indexed positions, because a file's content could look
 * like an entry.
 *
 * @param root names the directory in messages
 * @param top receives the first entry of a backup, which describes the root
 */
record BackupReader(BackupInput backup, Path root, Consumer<FileEntry> top) {
    /** Receives an entry. For a file it has to call {@link #copyContent}. */
    interface Sink {
        void accept(FileEntry entry, DataInputStream in) throws IOException;
    }

    /**
     * Reads the entries of a range of paths, from a backup that is at its start or can seek.
     *
     * @param before the first path after the range; empty for the end
     */
    void read(String from, Optional<String> before, Sink sink) throws IOException {
        NavigableMap<String, Long> index =
                from.isEmpty() ? new TreeMap<>(FileNames::compare) : PathIndex.read(backup);
        long start =
                Optional.ofNullable(index.floorEntry(from)).map(Map.Entry::getValue).orElse(0L);
        Optional<String> lost = readUntilDamage(start, from, before, sink);
        if (lost.isPresent() && index.isEmpty()) {
            index = PathIndex.read(backup);
        }
        while (lost.isPresent()) {
            Optional<String> resumed = Optional.ofNullable(index.higherKey(lost.get()));
            while (resumed.isPresent()
                    && isBefore(resumed.get(), before)
                    && !isReadable(index.get(resumed.get()))) {
                resumed = Optional.ofNullable(index.higherKey(resumed.get()));
            }
            resumed = resumed.filter(path -> isBefore(path, before));
            replace(lost.get(), resumed.or(() -> before), sink);
            lost =
                    resumed.isEmpty()
                            ? resumed
                            : readUntilDamage(
                                    index.get(resumed.get()), resumed.get(), before, sink);
        }
    }

    private boolean isReadable(long position) throws IOException {
        try {
            backup.seekable().orElseThrow().seek(position);
            return backup.read() >= 0;
        } catch (IOException e) {
            backup.requireDamage(e);
            return false;
        }
    }

    /** Returns the first path that may be lost; empty if the range has been read. */
    private Optional<String> readUntilDamage(
            long position, String from, Optional<String> before, Sink sink) throws IOException {
        if (backup.seekable().isPresent()) {
            backup.seekable().get().seek(position);
        }
        DataInputStream in = new DataInputStream(new BufferedInputStream(backup));
        String lost = from;
        try {
            for (boolean first = position == 0; in.readBoolean(); first = false) {
                FileEntry entry = FileEntry.read(in).withExtended(ExtendedAttributes.read(in));
                if (first) {
                    top.accept(entry);
                } else if (!isBefore(entry.path(), before)) {
                    break;
                } else if (FileNames.compare(entry.path(), from) >= 0) {
                    lost = entry.path();
                    sink.accept(entry, in);
                    // This sorts right after the path.
                    lost += "/";
                } else if (entry.type() == FileEntry.Type.FILE) {
                    copyContent(in, OutputStream.nullOutputStream());
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            backup.requireDamage(e);
            return Optional.of(lost);
        }
    }

    private static boolean isBefore(String path, Optional<String> limit) {
        return limit.isEmpty() || FileNames.compare(path, limit.get()) < 0;
    }

    private void replace(String from, Optional<String> before, Sink sink) throws IOException {
        String first = root.resolve(FileNames.display(from).replaceFirst("^/", "")).toString();
        Object end =
                before.<Object>map(path -> root.resolve(FileNames.display(path)))
                        .orElse(Phrase.of("backup.last-file"));
        backup.report(
                Phrase.of(
                        from.endsWith("/") ? "backup.lost-after" : "backup.lost-from",
                        first,
                        end,
                        backup.toString()));
        Optional<BackupInput> earlier = backup.earlier();
        if (earlier.isPresent()) {
            new BackupReader(earlier.get(), root, top).read(from, before, sink);
        }
    }

    static void copyContent(DataInputStream in, OutputStream out) throws IOException {
        for (int length = in.readInt(); length > 0; length = in.readInt()) {
            Streams.copy(in, length, out);
        }
    }
}
