package io.understudy.storage.mirror.block;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.BitSet;
import java.util.Optional;

/**
 * An image as it was at one moment. It can be written, as a mount does to replay its journal. A
 * side file holds each chunk that has changed since. Thread-safe.
 */
public final class Snapshot {

    private final BlockFile image;
    private final BlockFile side;
    private final Layout layout;
    private final long size;
    private final BitSet held = new BitSet();
    private final ByteBuffer buffer;
    private Optional<IOException> failure = Optional.empty();

    Snapshot(BlockFile image, BlockFile side, Layout layout, long size, ByteBuffer buffer) {
        this.image = image;
        this.side = side;
        this.layout = layout;
        this.size = size;
        this.buffer = buffer;
    }

    public long size() {
        return size;
    }

    /** Keeps a range before the image changes. A failure ends only the snapshot. */
    synchronized void preserve(long offset, int length) {
        try {
            int last = layout.chunkOf(Math.min(offset + length, size) - 1);
            for (int chunk = layout.chunkOf(offset); chunk <= last && failure.isEmpty(); chunk++) {
                if (!held.get(chunk)) {
                    image.read((long) chunk * layout.chunk(), buffer);
                    side.write((long) chunk * layout.chunk(), buffer);
                    held.set(chunk);
                }
            }
        } catch (IOException e) {
            failure = Optional.of(e);
        }
    }

    /** Makes every further access fail. */
    synchronized void end() {
        failure = Optional.of(new ClosedChannelException());
    }

    public synchronized void read(long offset, ByteBuffer into) throws IOException {
        requireIntact();
        int done = 0;
        while (done < into.remaining()) {
            long at = offset + done;
            int length =
                    (int) Math.min(into.remaining() - done, layout.chunk() - at % layout.chunk());
            (held.get(layout.chunkOf(at)) ? side : image)
                    .read(at, into.slice(into.position() + done, length));
            done += length;
        }
    }

    public synchronized void write(long offset, ByteBuffer from) throws IOException {
        preserve(offset, from.remaining());
        requireIntact();
        side.write(offset, from);
    }

    private void requireIntact() throws IOException {
        if (failure.isPresent()) {
            throw new IOException("the snapshot has ended", failure.get());
        }
    }
}
