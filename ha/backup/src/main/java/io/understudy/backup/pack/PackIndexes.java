package io.understudy.backup.pack;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.repository.FileSource;
import io.understudy.backup.set.BlockReader;
import io.understudy.backup.set.SetException;
import io.understudy.os.files.DurableFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * The indexes of the packs that a backup may reuse. A pack with an unreadable index is not reused.
 *
 * @param packs newest first
 * @param root has the files
 */
record PackIndexes(List<Pack> packs, Path root) {
    /** Each attempt takes up to a few seconds. */
    private static final int MAX_KEYS = 3;

    /** Downloads the indexes that the cache lacks, and deletes all others from it. */
    static PackIndexes fetch(
            FileSource source,
            List<Pack> packs,
            Map<String, Long> sizes,
            Path cache,
            LongConsumer progress)
            throws IOException {
        Set<String> missing =
                packs.stream().map(Pack::indexName).collect(Collectors.toCollection(HashSet::new));
        for (Path directory : DurableFile.list(Files.createDirectories(cache))) {
            for (Path file : DurableFile.list(directory)) {
                String name = cache.relativize(file).toString();
                if (Files.size(file) != sizes.getOrDefault(name, -1L) || !missing.remove(name)) {
                    Files.delete(file);
                }
            }
        }
        return new PackIndexes(packs, source.fetch(List.copyOf(missing), cache, progress));
    }

    /** Returns the key of the newest packs that the passphrase opens. */
    Optional<ArchiveKey> key(Passphrase passphrase) throws IOException {
        Set<ByteBuffer> tried = new HashSet<>();
        for (int i = 0; i < packs.size() && tried.size() < MAX_KEYS; i++) {
            try (InputStream in = open(packs.get(i))) {
                byte[] header = in.readNBytes(ArchiveKey.HEADER_BYTES);
                if (ArchiveKey.isIncremental(header) && tried.add(ByteBuffer.wrap(header))) {
                    return Optional.of(ArchiveKey.of(header, passphrase));
                }
            } catch (BackupException | FileSystemException e) {
                skipped(packs.get(i), e);
            }
        }
        return Optional.empty();
    }

    /** Returns an upper bound of the number of different chunks: hashes do not compress. */
    long maxChunks() {
        return packs.stream()
                        .mapToLong(pack -> root.resolve(pack.indexName()).toFile().length())
                        .sum()
                / Chunk.HASH_BYTES;
    }

    void load(ArchiveKey key, ChunkTable table, LongConsumer progress) throws IOException {
        byte[] hash = new byte[Chunk.HASH_BYTES];
        for (int number = 0; number < packs.size(); number++) {
            Pack pack = packs.get(number);
            try (InputStream in = open(pack);
                    BlockReader blocks = new BlockReader(in, key.derive("index " + pack.id()))) {
                in.skipNBytes(ArchiveKey.HEADER_BYTES);
                // An index fits into one block.
                ByteBuffer index = blocks.next().orElseThrow(EOFException::new);
                while (index.hasRemaining()) {
                    index.get(hash);
                    table.putIfAbsent(hash, Chunk.decode(index, Chunk.START).inPack(number));
                }
            } catch (SetException | EOFException | FileSystemException e) {
                skipped(pack, e);
            }
            progress.accept(0);
        }
    }

    private InputStream open(Pack pack) throws IOException {
        return Files.newInputStream(root.resolve(pack.indexName()));
    }

    private static void skipped(Pack pack, IOException cause) {
        System.getLogger(PackIndexes.class.getName())
                .log(
                        System.Logger.Level.DEBUG,
                        "{0} is not reused: {1}",
                        pack.name(),
                        cause.getMessage());
    }
}
