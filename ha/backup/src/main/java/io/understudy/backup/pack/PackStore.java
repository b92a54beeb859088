package io.understudy.backup.pack;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.ArchiveWriter;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.EntryReader;
import io.understudy.backup.archive.EntryWriter;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.Repository;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Scratch;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * Writes incremental archives into a repository. Only one may be written at a time with the same
 * work directory.
 *
 * @param inventory of the cluster's part of the repository
 * @param work for temporary files, and the cache of this repository's indexes
 * @param expiry the age at which the site deletes files by itself
 * @param progress is told the stored size of each chunk, and 0 while a transfer is alive
 */
public record PackStore(
        Repository repository,
        Inventory inventory,
        Path work,
        Optional<Duration> expiry,
        LongConsumer progress) {
    /** The databases may be on the same file system, and must not run out of space. */
    private static final long RESERVE_BYTES = 256L << 20;

    /**
     * Stores the new chunks, and then writes the archive that lists them.
     *
     * @param keys creates a key if the passphrase opens no pack
     */
    public void write(
            OutputStream out,
            ArchiveName name,
            Passphrase passphrase,
            Function<Passphrase, ArchiveKey> keys,
            BackupManifest manifest,
            ArchiveWriter.Entries entries)
            throws IOException {
        try (Scratch scratch = scratch(work)) {
            PackIndexes indexes =
                    PackIndexes.fetch(
                            new ReadableFiles(repository, name.prefix(), work),
                            ReusePolicy.reusable(inventory, name.created(), expiry),
                            inventory.index().packFiles(),
                            work.resolve("indexes"),
                            progress);
            ArchiveKey key =
                    indexes.key(passphrase).orElseGet(() -> keys.apply(passphrase).incremental());
            long capacity = indexes.maxChunks();
            requireSpace(work, 2 * capacity * (Chunk.HASH_BYTES + Chunk.BYTES));
            Path lists = scratch.file("lists");
            Deduplicator.Result result;
            try (ChunkTable known = new ChunkTable(scratch.file("table"), capacity)) {
                indexes.load(key, known, progress);
                try (KnownSegments segments =
                                new KnownSegments(
                                        work.resolve("segments"),
                                        scratch.file("segments"),
                                        known,
                                        name.number());
                        PackWriter packs =
                                new PackWriter(
                                        repository, name, key, scratch.file("staging"), progress);
                        OutputStream file = new BufferedOutputStream(Files.newOutputStream(lists));
                        Deduplicator deduplicator =
                                new Deduplicator(
                                        indexes.packs(),
                                        known,
                                        segments,
                                        packs,
                                        new EntryWriter(file),
                                        progress)) {
                    entries.addTo(deduplicator);
                    result = deduplicator.finish();
                }
            }
            out.write(key.header());
            ArchiveWriter.writeBlocks(
                    out,
                    PackList.write(out, key, result.size(), result.usedBytes()),
                    manifest,
                    sink -> {
                        try (InputStream in = Files.newInputStream(lists)) {
                            new EntryReader(in).copyTo(sink);
                        }
                    });
        }
    }

    /** Creates a temporary directory, and deletes those that killed processes have left. */
    public static Scratch scratch(Path parent) throws BackupException {
        try {
            return Scratch.in(parent);
        } catch (EngineException e) {
            throw new BackupException(e.phrase(), e.next());
        }
    }

    static void requireSpace(Path directory, long bytes) throws BackupException {
        long usable = directory.toFile().getUsableSpace();
        if (usable < bytes + RESERVE_BYTES) {
            throw BackupException.noSpace(directory, bytes + RESERVE_BYTES, usable);
        }
    }
}
