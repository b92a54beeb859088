package io.understudy.backup.set;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads what a {@link BlockOutputStream} wrote. The content itself must show that it is complete.
 */
public final class BlockReader implements AutoCloseable {
    private final DataInputStream in;
    private final BlockDecoder decoder;
    private final byte[] stored = new byte[Block.LONGEST];
    private final byte[] raw = new byte[Block.RAW];
    private int number;

    public BlockReader(InputStream in, byte[] key) throws IOException {
        ZstdLibrary.load();
        this.in = new DataInputStream(in);
        decoder =
                new BlockDecoder(
                        BlockOutputStream.NAME,
                        Optional.of(new BlockCipher(BlockOutputStream.NAME, key)));
    }

    /**
     * Returns the next authenticated block, valid until the next call; empty after the last.
     *
     * @throws SetException if it is damaged, moved or not encrypted
     */
    public Optional<ByteBuffer> next() throws IOException {
        byte[] head = new byte[BlockEntry.BYTES];
        in.readFully(head);
        if (Arrays.equals(head, new byte[BlockEntry.BYTES])) {
            return Optional.empty();
        }
        BlockEntry entry = BlockEntry.read(ByteBuffer.wrap(head));
        in.readFully(stored, 0, entry.stored());
        Block block = new Block(number++, entry, stored);
        if (entry.form() != BlockEntry.ENCRYPTED) {
            throw BlockDecoder.damaged(BlockOutputStream.NAME, block, null);
        }
        return Optional.of(ByteBuffer.wrap(raw, 0, decoder.decode(block, raw)));
    }

    @Override
    public void close() {
        decoder.close();
    }
}
