package io.understudy.backup.pack;

import io.understudy.backup.archive.EntrySink;
import io.understudy.backup.archive.EntryWriter;
import io.understudy.os.io.ChunkingOutputStream;
import io.understudy.os.io.SegmentedOutput;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Replaces the content of entries by lists of chunks, and stores the chunks that no pack has yet.
 */
final class Deduplicator implements EntrySink, AutoCloseable {
    private final List<Pack> reusable;
    private final ChunkTable known;
    private final KnownSegments segments;
    private final PackWriter packs;
    private final EntryWriter lists;
    private final LongConsumer progress;
    private final ChunkHasher hasher = new ChunkHasher(this::addChunk);
    private final ChunkingOutputStream chunks = new ChunkingOutputStream(hasher);

    /** By the pack's index among the reusable and then the new ones, in the order of first use. */
    private final Map<Integer, Use> uses = new LinkedHashMap<>();

    private OutputStream list;
    private Chunk previous;

    /** The number of a pack in the archive, and the bytes that are read from it. */
    private record Use(int number, long bytes) {}

    /** The packs of the archive, in the order of their numbers. */
    record Result(ArchiveSize size, Map<Pack, Integer> usedBytes) {}

    Deduplicator(
            List<Pack> reusable,
            ChunkTable known,
            KnownSegments segments,
            PackWriter packs,
            EntryWriter lists,
            LongConsumer progress) {
        this.reusable = reusable;
        this.known = known;
        this.segments = segments;
        this.packs = packs;
        this.lists = lists;
        this.progress = progress;
    }

    @Override
    public void add(String name, EntryWriter.Content content) throws IOException {
        list = new BufferedOutputStream(lists.begin(name));
        previous = Chunk.START;
        content.writeTo(new Output());
        chunks.finish();
        hasher.flush();
        list.flush();
        lists.end();
    }

    private final class Output extends SegmentedOutput {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            chunks.write(bytes, offset, length);
        }

        @Override
        public void cut() throws IOException {
            chunks.finish();
            hasher.then(segments::end);
        }

        @Override
        public boolean reuse(UUID id) throws IOException {
            cut();
            hasher.then(() -> segments.begin(id));
            if (!known().contains(id)) {
                return false;
            }
            hasher.then(
                    () -> segments.read(id, hash -> refer(hash, known.find(hash).orElseThrow())));
            cut();
            progress.accept(0);
            return true;
        }

        @Override
        public Set<UUID> known() {
            return segments.ids();
        }
    }

    private void addChunk(byte[] hash, byte[] bytes, int offset, int length) throws IOException {
        Optional<Chunk> found = known.find(hash);
        if (found.isEmpty()) {
            Chunk added = packs.add(hash, bytes, offset, length);
            found = Optional.of(added.inPack(reusable.size() + added.pack()));
            known.putIfAbsent(hash, found.get());
        }
        refer(hash, found.get());
    }

    private void refer(byte[] hash, Chunk chunk) throws IOException {
        segments.add(hash);
        Use use =
                uses.merge(
                        chunk.pack(),
                        new Use(uses.size(), chunk.storedBytes()),
                        (first, more) -> new Use(first.number(), first.bytes() + more.bytes()));
        Chunk numbered = chunk.inPack(use.number());
        list.write(numbered.encode(previous));
        previous = numbered;
        progress.accept(chunk.storedBytes());
    }

    Result finish() throws IOException {
        lists.finish();
        List<Pack> added = packs.finish();
        segments.save();
        List<Pack> all = Stream.concat(reusable.stream(), added.stream()).toList();
        Map<Pack, Integer> used = new LinkedHashMap<>();
        uses.forEach(
                (index, use) ->
                        used.put(
                                all.get(index),
                                (int) Math.min(use.bytes(), all.get(index).bytes())));
        return new Result(
                new ArchiveSize(
                        uses.values().stream().mapToLong(Use::bytes).sum(),
                        added.stream().mapToLong(Pack::bytes).sum()),
                used);
    }

    @Override
    public void close() {
        hasher.close();
    }
}
