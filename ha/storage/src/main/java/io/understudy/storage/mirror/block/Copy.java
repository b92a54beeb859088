package io.understudy.storage.mirror.block;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * This host's image with its state. A region is marked durably before it is written. After an
 * exception of its files, it must not be used again. Thread-safe.
 */
public final class Copy {

    static final int HASH_BYTES = 16;

    private final Layout layout;
    private final BlockFile image;
    private final BlockFile stateFile;
    private final RedoLog redo;
    private final ActiveRanges ranges;
    private final ByteBuffer slot;
    private final ByteBuffer hashed;
    private final ByteBuffer preserved;
    private final ByteBuffer heldWrites;
    private final MessageDigest digest;
    private final byte[] hashOfZeros;
    private final AtomicLong replayed = new AtomicLong();
    private long sequence;
    private volatile CopyState state;
    private volatile Optional<Snapshot> snapshot = Optional.empty();

    /** Opens it, and completes a catch-up that a crash has interrupted. */
    public Copy(
            Layout layout, BlockFile image, BlockFile stateFile, RedoLog redo, MessageDigest digest)
            throws IOException {
        this.layout = layout;
        this.image = image;
        this.stateFile = stateFile;
        this.redo = redo;
        this.digest = digest;
        ranges = new ActiveRanges(layout);
        hashed = Layout.buffer(layout.chunk());
        preserved = Layout.buffer(layout.chunk());
        heldWrites = Layout.buffer(layout.chunk());
        hashOfZeros = digest.digest(new byte[layout.chunk()]);
        slot = Layout.buffer(2 * CopyState.BYTES);
        stateFile.allocate(slot.capacity());
        // A killed process may have left writes that are visible, but not durable.
        stateFile.sync();
        stateFile.read(0, slot);
        state = CopyState.newest(slot).orElse(CopyState.NONE);
        sequence =
                Math.max(
                        CopyState.sequence(slot.slice(0, CopyState.BYTES)),
                        CopyState.sequence(slot.slice(CopyState.BYTES, CopyState.BYTES)));
        image.sync();
        redo.discard();
        applyRedoLog(() -> {});
    }

    public CopyState state() {
        return state;
    }

    /** Counts the messages that it has applied from redo logs. */
    public long replayed() {
        return replayed.get();
    }

    Layout layout() {
        return layout;
    }

    ActiveRanges ranges() {
        return ranges;
    }

    /** Returns the memory in which a standby holds writes, for one connection at a time. */
    ByteBuffer heldWrites() {
        return heldWrites;
    }

    RedoLog redo() {
        return redo;
    }

    /** Changes the state durably, in the slot that does not hold the present one. */
    synchronized void update(UnaryOperator<CopyState> change) throws IOException {
        CopyState next = change.apply(state);
        if (!next.equals(state)) {
            sequence++;
            stateFile.write(sequence % 2 * CopyState.BYTES, next.write(sequence, slot));
            stateFile.sync();
            state = next;
        }
    }

    /** Makes the next catch-up compare everything. */
    public void forgetCheckpoints() throws IOException {
        update(now -> now.naming(0, 0));
    }

    /** Replaces an image that is of no use by an empty one. */
    void reset(long identity) throws IOException {
        update(any -> CopyState.NONE);
        image.clear();
        update(any -> CopyState.empty(identity, 0));
    }

    /** Does nothing if it is that large already. A lack of space leaves the copy intact. */
    void grow(long size) throws IOException {
        if (size % layout.region() != 0 || size > CopyState.MAX_SIZE) {
            throw new ProtocolException("an image cannot have " + size + " bytes");
        }
        if (size > state.size()) {
            image.allocate(size);
            update(now -> now.sized(Math.max(size, now.size())));
        }
    }

    /** The caller holds the range. */
    synchronized void mark(long offset, int length) throws IOException {
        if (offset < 0 || length == 0 || offset > state.size() - length) {
            throw new ProtocolException(length + " bytes at " + offset + " are outside the image");
        }
        int first = layout.regionOf(offset);
        int last = layout.regionOf(offset + length - 1);
        if (state.marks().nextClearBit(first) <= last) {
            BitSet marks = (BitSet) state.marks().clone();
            marks.set(first, last + 1);
            update(now -> now.marked(marks));
        }
    }

    /** The caller holds the range, and has marked it. */
    void store(long offset, ByteBuffer data) throws IOException {
        snapshot.ifPresent(one -> one.preserve(offset, data.remaining()));
        image.write(offset, data);
    }

    void read(long offset, ByteBuffer into) throws IOException {
        image.read(offset, into);
    }

    void sync() throws IOException {
        image.sync();
    }

    /** Applies a write or a checkpoint of the primary. The caller holds the range. */
    void apply(Message message) throws IOException {
        if (message.type() == Message.Type.WRITE) {
            mark(message.number(), message.data().limit());
            store(message.number(), message.data());
        } else {
            CopyState told = CopyState.read(message.data());
            image.sync();
            update(
                    now ->
                            now.keeping(told.marks())
                                    .naming(told.proposed(), 0)
                                    .at(told.position(), told.position())
                                    .leading(0)
                                    .usable(true));
        }
    }

    void applyRedoLog(Runnable progress) throws IOException {
        ranges.holdAll(
                () ->
                        redo.replay(
                                message -> {
                                    apply(message);
                                    replayed.incrementAndGet();
                                    progress.run();
                                }));
    }

    /** Returns the hashes of a region's chunks, one after the other. */
    public byte[] hashes(int region) throws IOException {
        if (region < 0 || region >= layout.regionOf(state.size())) {
            throw new ProtocolException("region " + region + " is outside the image");
        }
        ByteBuffer hashes = ByteBuffer.allocate(layout.chunksPerRegion() * HASH_BYTES);
        synchronized (digest) {
            for (long at = region * layout.region(); hashes.hasRemaining(); at += layout.chunk()) {
                byte[] hash = hashOfZeros;
                if (!image.isUnwritten(at, layout.chunk())) {
                    image.read(at, hashed.clear());
                    digest.update(hashed);
                    hash = digest.digest();
                }
                hashes.put(hash, 0, HASH_BYTES);
            }
        }
        return hashes.array();
    }

    /** Takes a snapshot between two writes, which ends the previous one. */
    public Snapshot snapshot(BlockFile side) throws IOException {
        endSnapshot();
        ranges.holdAll(
                () -> {
                    if (!state.usable()) {
                        throw new ProtocolException("the copy is being rebuilt");
                    }
                    snapshot =
                            Optional.of(new Snapshot(image, side, layout, state.size(), preserved));
                });
        return snapshot.orElseThrow();
    }

    public void endSnapshot() {
        snapshot.ifPresent(Snapshot::end);
        snapshot = Optional.empty();
    }
}
