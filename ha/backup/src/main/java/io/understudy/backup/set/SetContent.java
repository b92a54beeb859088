package io.understudy.backup.set;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The dump in a set, also while the set grows. Every block is checked before a byte of it is given
 * out, and whether the blocks are those that were sealed is known at the end: nothing that was made
 * of the content may be used before {@link #finish} has returned. For one thread.
 */
public final class SetContent extends InputStream {

    /** A pipe takes so much at once; larger writes are copied to fresh memory by the JDK. */
    private static final int SLICE = 64 << 10;

    private final SetBlocks blocks;
    private final BlockDecoder decoder;
    private final Optional<SetKey> key;
    private final SetId id;
    private final Duration limit;
    private final byte[] raw = new byte[Block.RAW];
    private int at;
    private int length;
    private long before;

    SetContent(SetId id, SetBlocks blocks, Optional<SetKey> key, Duration limit)
            throws IOException {
        this.id = id;
        this.blocks = blocks;
        this.key = key;
        this.limit = limit;
        checkKey();
        this.decoder = new BlockDecoder(id.text(), key.map(k -> new BlockCipher(id, k)));
    }

    /** Tells of a wrong key before the first block does, where the set is whole. */
    private void checkKey() throws SetException {
        Optional<String> made = blocks.manifest().map(Manifest::keyId);
        if (made.isPresent() && !made.equals(key.map(SetKey::id))) {
            throw BlockDecoder.otherKey(
                    id.text(), key.isEmpty() ? "heard.copy-no-key" : "heard.copy-other-key");
        }
    }

    /** Gets the next block if all of this one was read; false: that was the last. */
    private boolean fill() throws IOException {
        if (at < length) {
            return true;
        }
        before += length;
        at = 0;
        length = 0;
        Optional<Block> next = blocks.next(limit);
        if (next.isPresent()) {
            length = decoder.decode(next.get(), raw);
        }
        return next.isPresent();
    }

    @Override
    public int read() throws IOException {
        return fill() ? raw[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int most) throws IOException {
        Objects.checkFromIndexSize(offset, most, into.length);
        if (most == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int part = Math.min(most, length - at);
        System.arraycopy(raw, at, into, offset, part);
        at += part;
        return part;
    }

    /** Writes what is left to {@code out}, without a copy in between. */
    @Override
    public long transferTo(OutputStream out) throws IOException {
        long begun = position();
        while (fill()) {
            int part = Math.min(SLICE, length - at);
            out.write(raw, at, part);
            at += part;
        }
        return position() - begun;
    }

    /** Returns how many bytes were given out. */
    public long position() {
        return before + at;
    }

    /**
     * Reads what is left and confirms that all of it is what was sealed.
     *
     * @throws SetException if it is not: what was made of it is to be thrown away
     */
    public Manifest finish() throws IOException {
        while (fill()) {
            at = length;
        }
        return blocks.manifest().orElseThrow();
    }

    @Override
    public void close() throws IOException {
        decoder.close();
        blocks.close();
    }
}
