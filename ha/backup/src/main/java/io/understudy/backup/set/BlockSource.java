package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.text.Phrase;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Reads the blocks of a set one after another, from files that may still grow. For one thread. */
final class BlockSource implements Closeable {

    private final SetDirectory set;
    private final FileChannel data;
    private final FileChannel index;
    private final MessageDigest list = NativeCrypto.sha256();
    private final ByteBuffer entry = ByteBuffer.allocate(BlockEntry.BYTES);
    private byte[] bytes = new byte[0];
    private int next;
    private long raw;
    private long stored;

    BlockSource(SetDirectory set) throws IOException {
        this.set = set;
        try {
            this.data = FileChannel.open(set.data(), StandardOpenOption.READ);
        } catch (NoSuchFileException e) {
            throw truncated(e);
        }
        try {
            this.index = FileChannel.open(set.index(), StandardOpenOption.READ);
        } catch (IOException e) {
            data.close();
            throw e instanceof NoSuchFileException ? truncated(e) : e;
        }
    }

    /** Returns whether the list has an entry for the block. */
    boolean has(int number) throws IOException {
        return index.size() >= (number + 1L) * BlockEntry.BYTES;
    }

    /** Passes over the next block and returns what the list says of it, without its bytes. */
    Block entry(int number) throws IOException {
        if (number != next) {
            throw new IllegalStateException("block " + number + " asked for, " + next + " is next");
        }
        entry.clear();
        fill(index, entry, (long) number * BlockEntry.BYTES);
        BlockEntry read = BlockEntry.read(entry.flip());
        list.update(entry.array());
        next++;
        raw += read.raw();
        stored += read.stored();
        return new Block(number, read, bytes);
    }

    /** Reads the next block; its bytes are good until the next call. */
    Block read(int number) throws IOException {
        long at = stored;
        BlockEntry read = entry(number).entry();
        if (bytes.length < read.stored()) {
            bytes = new byte[Block.LONGEST];
        }
        fill(data, ByteBuffer.wrap(bytes, 0, read.stored()), at);
        return new Block(number, read, bytes);
    }

    private void fill(FileChannel from, ByteBuffer into, long at) throws IOException {
        long position = at;
        while (into.hasRemaining()) {
            int read = from.read(into, position);
            if (read < 0) {
                throw truncated(null);
            }
            position += read;
        }
    }

    /**
     * Compares all that was read, and the files' sizes, with what was sealed. To be called after
     * the last block.
     */
    void compare(Manifest manifest) throws IOException {
        boolean same =
                next == manifest.blocks()
                        && raw == manifest.rawBytes()
                        && stored == manifest.storedBytes()
                        && HexFormat.of().formatHex(list.digest()).equals(manifest.blocksHash());
        if (!same) {
            throw new SetException(
                    Kind.DAMAGED,
                    Phrase.of("heard.copy-other-blocks", set),
                    Phrase.of("heard.do-set-disk"));
        }
        compareSizes(manifest);
    }

    /** Finds what is cut off or put on without reading a block. */
    void compareSizes(Manifest manifest) throws IOException {
        compareSize(data, manifest.storedBytes());
        compareSize(index, (long) manifest.blocks() * BlockEntry.BYTES);
    }

    private void compareSize(FileChannel file, long sealed) throws IOException {
        if (file.size() != sealed) {
            throw truncated(null);
        }
    }

    private SetException truncated(IOException cause) {
        return new SetException(
                Kind.TRUNCATED,
                Phrase.of("heard.copy-other-size", set),
                Phrase.of("heard.do-set-disk"),
                cause);
    }

    @Override
    public void close() throws IOException {
        try (data) {
            index.close();
        }
    }
}
