package io.understudy.backup.pack;

import io.understudy.backup.archive.EntrySink;
import io.understudy.backup.archive.EntryWriter;
import io.understudy.os.io.ChunkingOutputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Replaces the content of entries by lists of chunks, and stores the chunks that no pack has yet.
 */
final class Deduplicator implements EntrySink, AutoCloseable {
    private final List<Pack> reusable;
    private final ChunkTable known;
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
            PackWriter packs,
            EntryWriter lists,
            LongConsumer progress) {
        this.reusable = reusable;
        this.known = known;
        this.packs = packs;
        this.lists = lists;
        this.progress = progress;
    }

    @Override
    public void add(String name, EntryWriter.Content content) throws IOException {
        list = new BufferedOutputStream(lists.begin(name));
        previous = Chunk.START;
        content.writeTo(chunks);
        chunks.finish();
        hasher.flush();
        list.flush();
        lists.end();
    }

    private void addChunk(byte[] hash, byte[] bytes, int offset, int length) throws IOException {

        Optional<Chunk> found = known.find(hash);
        Chunk chunk = found.isPresent() ? found.get() : packs.add(hash, bytes, offset, length);
        Use use =
                uses.merge(
                        chunk.pack() + (found.isPresent() ? 0 : reusable.size()),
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
