package io.understudy.backup.set;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Writes the blocks of a set into one stream, each after its entry. Without {@link #finish} it is
 * truncated.
 */
public final class BlockOutputStream extends OutputStream {
    /** Authenticated with each block, where a set has its ID. */
    static final String NAME = "archive";

    private final OutputStream out;
    private final BlockEncoder encoder;
    private final byte[] raw = new byte[Block.RAW];
    private int filled;
    private int number;

    /**
     * @param key 32 bytes that encrypt this stream only
     */
    public BlockOutputStream(OutputStream out, byte[] key) throws IOException {
        ZstdLibrary.load();
        this.out = out;
        encoder = new BlockEncoder(Optional.of(new BlockCipher(NAME, key)));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (filled == raw.length) {
                writeBlock();
            }
            int count = Math.min(length - done, raw.length - filled);
            System.arraycopy(bytes, offset + done, raw, filled, count);
            filled += count;
            done += count;
        }
    }

    /** Writes the last block and an entry of zeros. */
    public void finish() throws IOException {
        if (filled > 0) {
            writeBlock();
        }
        out.write(new byte[BlockEntry.BYTES]);
        out.flush();
    }

    private void writeBlock() throws IOException {
        Block block = encoder.encode(number++, raw, filled);
        ByteBuffer entry = ByteBuffer.allocate(BlockEntry.BYTES);
        block.entry().write(entry);
        out.write(entry.array());
        out.write(block.bytes(), 0, block.entry().stored());
        filled = 0;
    }

    /** Leaves the underlying stream open. */
    @Override
    public void close() {
        encoder.close();
    }
}
