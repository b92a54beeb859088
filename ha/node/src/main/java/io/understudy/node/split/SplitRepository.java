package io.understudy.node.split;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.os.files.DurableFile;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores this node's records of splits. Changes are durable on return. Thread safe. */
public final class SplitRepository {

    private final Path file;
    private volatile List<SplitRecord> records;

    /** Loads the records from a data directory. */
    public SplitRepository(Path data) throws IOException {
        file = data.resolve("splits.json");
        records = Files.exists(file) ? load(file) : List.of();
    }

    private static List<SplitRecord> load(Path file) throws IOException {
        try {
            SplitRecord[] stored = PeerJson.read(Files.readAllBytes(file), SplitRecord[].class);
            if (stored == null) {
                throw new IOException("it is empty");
            }
            return List.of(stored);
        } catch (IOException e) {
            throw new PhrasedIOException("host.split-unreadable", file, e);
        }
    }

    /** Returns the splits that were not dropped, oldest first. Does not block. */
    public List<SplitRecord> open() {
        return records;
    }

    Optional<SplitRecord> find(String id) {
        return records.stream().filter(split -> split.id().equals(id)).findFirst();
    }

    /** Stores a split or merges it into its record; returns whether it or an instance is new. */
    synchronized boolean save(SplitRecord split) throws IOException {
        Optional<SplitRecord> known = find(split.id());
        SplitRecord merged = known.map(earlier -> earlier.merge(split)).orElse(split);
        store(Stream.concat(without(split.id()), Stream.of(merged)).toList());
        return known.isEmpty() || !known.get().instances().containsAll(split.instances());
    }

    synchronized void remove(String id) throws IOException {
        store(without(id).toList());
    }

    private Stream<SplitRecord> without(String id) {
        return records.stream().filter(split -> !split.id().equals(id));
    }

    private void store(List<SplitRecord> next) throws IOException {
        DurableFile.replace(file, PeerJson.write(next));
        records = next;
    }
}
