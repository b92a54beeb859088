package io.understudy.backup.pack;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.repository.FileSource;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.io.Streams;
import io.understudy.storage.snapshot.Scratch;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Opens archives of any format.
 *
 * @param packs has the packs of an incremental archive
 * @param work for downloads
 * @param progress is told the stored bytes that are read, and 0 while a download is alive
 * @param damaged is told of a pack with wrong content, which no listing shows
 */
public record PackedArchives(
        FileSource packs, Path work, LongConsumer progress, Consumer<String> damaged) {

    public PackedArchives(FileSource packs, Path work) {
        this(packs, work, bytes -> {}, pack -> {});
    }

    /** Reads the header and the manifest, and takes over closing {@code archive}. */
    public ArchiveReader open(InputStream archive, Passphrase passphrase) throws IOException {
        ResourceStack resources = new ResourceStack();
        try {
            InputStream in =
                    resources.add(new BufferedInputStream(Streams.counted(archive, progress)));
            in.mark(ArchiveKey.HEADER_BYTES);
            byte[] header = in.readNBytes(ArchiveKey.HEADER_BYTES);
            if (!ArchiveKey.isIncremental(header)) {
                in.reset();
                return new ArchiveReader(in, passphrase);
            }
            ArchiveKey key = ArchiveKey.of(header, passphrase);
            PackList list = readList(in);
            Scratch scratch = resources.add(PackStore.scratch(work));
            // A connection would not stay open for the hours that the packs may take.
            Files.copy(in, scratch.file("archive"));
            PackCache cache =
                    resources.add(
                            new PackCache(
                                    list.packs(),
                                    packs,
                                    Files.createDirectory(scratch.file("packs")),
                                    progress));
            ChunkReader chunks = resources.add(new ChunkReader(key, cache, progress, damaged));
            ChunkList lists = resources.add(new ChunkList(scratch.file("chunks")));
            return new ArchiveReader(
                    Files.newInputStream(scratch.file("archive")),
                    PackList.key(key, list.checksum()),
                    new ArchiveReader.Resolver() {
                        @Override
                        public InputStream resolve(InputStream entry) throws IOException {
                            lists.load(entry);
                            return new ChunkInputStream(lists, cache, chunks);
                        }

                        @Override
                        public void close() {
                            resources.close();
                        }
                    });
        } catch (IOException | RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    private static PackList readList(InputStream in) throws IOException {
        return PackList.read(in, pack -> pack).orElseThrow(BackupException::damaged);
    }

    /** Authenticates the file of an incremental archive, without its packs. */
    public static void verifyLists(InputStream archive, Passphrase passphrase) throws IOException {
        InputStream in = new BufferedInputStream(archive);
        ArchiveKey key = ArchiveKey.of(in.readNBytes(ArchiveKey.HEADER_BYTES), passphrase);
        try (ArchiveReader reader =
                new ArchiveReader(in, PackList.key(key, readList(in).checksum()), entry -> entry)) {
            reader.read(new ArchiveReader.Visitor() {});
        }
    }

    /**
     * Returns whether a name is that of one of a cluster's packs, and therefore a safe relative
     * path.
     */
    public static boolean isPack(String name, String prefix) {
        return Pack.parse(name).filter(pack -> pack.prefix().equals(prefix)).isPresent();
    }
}
