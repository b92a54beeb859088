package io.understudy.backup.pack;

import io.understudy.backup.repository.FileSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Downloads packs ahead of a reader, and keeps each until its last use. The chunks of a file are
 * spread over the packs of many nights, so several are in use at once.
 */
final class PackCache implements AutoCloseable {
    private static final int MAX_BATCH = 8;

    /**
     * One more pack is fetched ahead for each such amount that was read, and none for a small file.
     */
    private static final long READ_AHEAD_STEP = 32L << 20;

    /** Below this, used packs are kept too: the next entry often begins in one of them. */
    private static final long MIN_BYTES = 128L << 20;

    private static final long MAX_BYTES = 4L << 30;

    private final List<Pack> packs;
    private final FileSource source;
    private final Path directory;
    private final LongConsumer progress;
    private final Background downloads = new Background("understudy-backup-download");

    /** Least recently used first. */
    private final Map<Integer, Pack> present = new LinkedHashMap<>(16, 0.75f, true);

    private List<Integer> pending = List.of();
    private Map<Integer, Integer> uses = Map.of();
    private long readBytes;
    private volatile Path root;

    PackCache(List<Pack> packs, FileSource source, Path directory, LongConsumer progress) {
        this.packs = packs;
        this.source = source;
        this.directory = directory;
        this.progress = progress;
    }

    /**
     * Takes over the number of chunks that will be read from each pack, in the order of first use.
     */
    void expect(Map<Integer, Integer> counts) {
        uses = counts;
        readBytes = 0;
    }

    /** Returns the pack of a chunk, once it has been fetched. */
    Pack use(Chunk chunk) throws IOException {
        int number = chunk.pack();
        if (!present.containsKey(number)) {
            awaitPending();
            evict();
            if (!present.containsKey(number)) {
                fetch(List.of(number));
                awaitPending();
            }
            fetch(
                    uses.keySet().stream()
                            .filter(next -> !present.containsKey(next))
                            .limit(Math.min(MAX_BATCH, readBytes / READ_AHEAD_STEP))
                            .toList());
        }
        uses.computeIfPresent(number, (same, count) -> count > 1 ? count - 1 : null);
        readBytes += chunk.storedBytes();
        return present.get(number);
    }

    Path path(Pack pack) {
        return root.resolve(pack.name());
    }

    private void fetch(List<Integer> numbers) throws IOException {
        if (directory.equals(root)) {
            PackStore.requireSpace(
                    directory,
                    numbers.stream().mapToLong(number -> packs.get(number).bytes()).sum());
        }
        List<String> names = numbers.stream().map(number -> packs.get(number).name()).toList();
        pending = numbers;
        downloads.start(() -> root = source.fetch(names, directory, progress));
    }

    private void awaitPending() throws IOException {
        downloads.await();
        pending.forEach(number -> present.put(number, packs.get(number)));
        pending = List.of();
    }

    private void evict() throws IOException {
        long bytes = present.values().stream().mapToLong(Pack::bytes).sum();
        for (int number : List.copyOf(present.keySet())) {
            if (bytes > (uses.containsKey(number) ? MAX_BYTES : MIN_BYTES)) {
                Pack pack = present.remove(number);
                Files.deleteIfExists(directory.resolve(pack.name()));
                bytes -= pack.bytes();
            }
        }
    }

    @Override
    public void close() {
        downloads.close();
    }
}
