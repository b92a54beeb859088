package io.understudy.backup.pack;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.backup.set.BlockOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/** Collects new chunks in packs, and stores each batch of packs while the next one is filled. */
final class PackWriter implements Closeable {
    private static final int PACK_BYTES = 16 << 20;
    private static final int MAX_CHUNKS = 16_384;
    private static final int MAX_BATCH = 8;

    private final Repository repository;
    private final ArchiveName archive;
    private final ArchiveKey key;
    private final Path staging;
    private final LongConsumer progress;
    private final ChunkCodec codec;
    private final Background uploads = new Background("understudy-backup-upload");
    private final byte[] stored = new byte[ChunkCodec.MAX_STORED_BYTES];
    private final ByteArrayOutputStream index = new ByteArrayOutputStream();
    private final CRC32C checksum = new CRC32C();
    private final List<Pack> packs = new ArrayList<>();
    private int submitted;
    private OutputStream out = OutputStream.nullOutputStream();
    private String id;
    private int bytes;

    PackWriter(
            Repository repository,
            ArchiveName archive,
            ArchiveKey key,
            Path staging,
            LongConsumer progress)
            throws IOException {
        this.repository = repository;
        this.archive = archive;
        this.key = key;
        this.staging = staging;
        this.progress = progress;
        Files.createDirectories(staging.resolve(archive.prefix() + RepositoryIndex.PACKS));
        codec = new ChunkCodec(key);
    }

    /** Returns the chunk's location among the packs that {@link #finish} returns. */
    Chunk add(byte[] hash, byte[] plain, int offset, int length) throws IOException {
        if (bytes == 0) {
            beginPack();
        }
        Chunk chunk =
                new Chunk(
                        packs.size(),
                        bytes,
                        codec.encode(bytes, plain, offset, length, stored),
                        length);
        out.write(stored, 0, chunk.storedBytes());
        checksum.update(stored, 0, chunk.storedBytes());
        bytes += chunk.storedBytes();
        index.write(hash);
        index.write(chunk.inPack(0).encode(Chunk.START));
        if (bytes >= PACK_BYTES || index.size() >= MAX_CHUNKS * (Chunk.HASH_BYTES + Chunk.BYTES)) {
            endPack();
            if (uploads.isIdle() || packs.size() - submitted >= MAX_BATCH) {
                submit();
            }
        }
        return chunk;
    }

    private void beginPack() throws IOException {
        PackStore.requireSpace(staging, PACK_BYTES);
        id = UUID.randomUUID().toString().replace("-", "");
        codec.usePack(id);
        checksum.reset();
        index.reset();
        out = Files.newOutputStream(staging.resolve(id));
    }

    private void endPack() throws IOException {
        out.close();
        Pack pack =
                new Pack(archive.prefix(), archive.created(), id, (int) checksum.getValue(), bytes);
        Files.move(staging.resolve(id), staging.resolve(pack.name()));
        try (OutputStream file = Files.newOutputStream(staging.resolve(pack.indexName()));
                BlockOutputStream blocks = new BlockOutputStream(file, key.derive("index " + id))) {
            file.write(key.header());
            index.writeTo(blocks);
            blocks.finish();
        }
        packs.add(pack);
        bytes = 0;
    }

    /** The indexes come last, so that a later backup reuses only packs that were verified. */
    private void submit() throws IOException {
        List<Pack> batch = List.copyOf(packs.subList(submitted, packs.size()));
        submitted = packs.size();
        uploads.start(
                () -> {
                    move(batch.stream().map(Pack::name).toList());
                    move(batch.stream().map(Pack::indexName).toList());
                });
    }

    private void move(List<String> names) throws IOException {
        repository.putAll(names, staging, readBack -> progress.accept(0));
        new DirectoryRepository(staging).delete(names);
    }

    /** Returns the new packs, once all are stored. */
    List<Pack> finish() throws IOException {
        if (bytes > 0) {
            endPack();
        }
        if (submitted < packs.size()) {
            submit();
        }
        uploads.await();
        return packs;
    }

    @Override
    public void close() throws IOException {
        uploads.close();
        codec.close();
        out.close();
    }
}
