package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.text.Phrase;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.function.IntConsumer;

/**
 * The blocks of a set that is being made: one thread appends, any other may {@link #force}. An
 * entry is written after its block, so what the list names is there, though not yet durably.
 */
final class BlockFile implements Closeable {

    /** Opens the file with the blocks; tests have it on a full disk. */
    interface Opening {
        FileChannel open(Path file) throws IOException;

        /** For appending, made if it is not there. */
        Opening USUAL =
                file ->
                        FileChannel.open(
                                file,
                                StandardOpenOption.CREATE,
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE);
    }

    private final SetDirectory set;
    private final FileChannel data;
    private final FileChannel index;
    private final MessageDigest list = NativeCrypto.sha256();
    private volatile long raw;
    private volatile long stored;
    private volatile int blocks;

    /** Opens the files of a set, empty ones if they are not there. */
    BlockFile(SetDirectory set, Opening opening) throws IOException {
        this.set = set;
        this.data = opening.open(set.data());
        try {
            this.index = Opening.USUAL.open(set.index());
        } catch (IOException e) {
            data.close();
            throw e;
        }
    }

    /**
     * Takes over the blocks that are there, as far as they are good, and cuts off the rest.
     *
     * @param known so many were found good by this process before: only counted
     * @param checked told the number of blocks looked at, now and then
     */
    void resume(int known, IntConsumer checked) throws IOException {
        MessageDigest sha256 = NativeCrypto.sha256();
        try (BlockSource there = new BlockSource(set)) {
            while (there.has(blocks) && !isComplete()) {
                Block block = blocks < known ? there.entry(blocks) : there.read(blocks);
                if (blocks >= known) {
                    BlockDecoder.check(set.id().text(), block, sha256);
                }
                count(block.entry());
                if (blocks % 64 == 0) {
                    checked.accept(blocks);
                }
            }
        } catch (SetException e) {
            // The block that a kill or a power cut left half written; it will be sent again.
            System.getLogger(BlockFile.class.getName())
                    .log(System.Logger.Level.INFO, "{0} goes on at block {1}", set, blocks);
        }
        data.truncate(stored);
        index.truncate((long) blocks * BlockEntry.BYTES);
    }

    /** Appends a block and its entry. */
    void append(Block block) throws IOException {
        if (block.number() != blocks || isComplete()) {
            throw new SetException(
                    Kind.TRUNCATED,
                    Phrase.of("heard.copy-block-order", block.number(), set, blocks),
                    Phrase.of("heard.do-same-version"));
        }
        ByteBuffer entry = ByteBuffer.allocate(BlockEntry.BYTES);
        block.entry().write(entry);
        try {
            write(data, stored, ByteBuffer.wrap(block.bytes(), 0, block.entry().stored()));
            write(index, (long) blocks * BlockEntry.BYTES, entry.flip());
        } catch (IOException e) {
            throw FullDisk.explain(set.path(), set.toString(), e);
        }
        count(block.entry());
    }

    /** Only the last block holds less than the others. */
    private boolean isComplete() {
        return raw < (long) blocks * Block.RAW;
    }

    private void count(BlockEntry entry) {
        ByteBuffer bytes = ByteBuffer.allocate(BlockEntry.BYTES);
        entry.write(bytes);
        list.update(bytes.array());
        raw += entry.raw();
        stored += entry.stored();
        blocks++;
    }

    private static void write(FileChannel to, long at, ByteBuffer bytes) throws IOException {
        long next = at;
        while (bytes.hasRemaining()) {
            next += to.write(bytes, next);
        }
    }

    /** Returns how many blocks are durable: all that were there when it was called. */
    int force() throws IOException {
        int now = blocks;
        try {
            data.force(false);
            index.force(false);
        } catch (IOException e) {
            throw FullDisk.explain(set.path(), set.toString(), e);
        }
        return now;
    }

    int blocks() {
        return blocks;
    }

    long rawBytes() {
        return raw;
    }

    long storedBytes() {
        return stored;
    }

    /** Returns the SHA-256 over the list; no block may be appended afterwards. */
    String hash() {
        return HexFormat.of().formatHex(list.digest());
    }

    @Override
    public void close() throws IOException {
        try (data) {
            index.close();
        }
    }
}
