package io.understudy.storage.mirror.block;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * What is stored beside an image. The invariant: outside its marks, the image equals the content
 * that both copies had at the checkpoint {@code shared}, and at {@code proposed}. Immutable.
 *
 * @param identity the same in both copies of a mirror; 0 before there is an image
 * @param size a multiple of a region
 * @param usable whether the image is in a state that the primary once had
 * @param ledEpoch in which it was the primary; 0 if it has caught up with another one since
 * @param shared the random name of the last checkpoint that both copies have; 0 if there is none
 * @param proposed that of a checkpoint which the standby has not confirmed yet, or 0
 * @param position counts the checkpoints up to the newest that this copy has
 * @param confirmed the newest position that the other copy is known to have had
 */
public record CopyState(
        long identity,
        long size,
        boolean usable,
        long ledEpoch,
        long shared,
        long proposed,
        long position,
        long confirmed,
        BitSet marks) {

    /** The length of a stored state. Its marks cover {@link #MAX_SIZE}. */
    public static final int BYTES = 2 * Layout.PAGE;

    public static final long MAX_SIZE = 2L << 40;

    static final CopyState NONE = empty(0, 0);

    private static final int FORMAT = 1;

    /** Returns the state of an image that has nothing yet. */
    static CopyState empty(long identity, long size) {
        return new CopyState(identity, size, false, 0, 0, 0, 0, 0, new BitSet());
    }

    /** Returns the state of a mirror's first image. */
    public static CopyState first(long identity, long size) {
        return empty(identity, size).usable(true);
    }

    CopyState usable(boolean now) {
        return new CopyState(
                identity, size, now, ledEpoch, shared, proposed, position, confirmed, marks);
    }

    CopyState sized(long bytes) {
        return new CopyState(
                identity, bytes, usable, ledEpoch, shared, proposed, position, confirmed, marks);
    }

    CopyState leading(long epoch) {
        return new CopyState(
                identity, size, usable, epoch, shared, proposed, position, confirmed, marks);
    }

    CopyState marked(BitSet regions) {
        return new CopyState(
                identity, size, usable, ledEpoch, shared, proposed, position, confirmed, regions);
    }

    CopyState naming(long nowShared, long nowProposed) {
        return new CopyState(
                identity,
                size,
                usable,
                ledEpoch,
                nowShared,
                nowProposed,
                position,
                confirmed,
                marks);
    }

    CopyState at(long own, long others) {
        return new CopyState(
                identity, size, usable, ledEpoch, shared, proposed, own, others, marks);
    }

    /** Returns it with only those of its marks that are among these. */
    CopyState keeping(BitSet regions) {
        BitSet kept = (BitSet) marks.clone();
        kept.and(regions);
        return marked(kept);
    }

    /** Returns whether the marks of both copies cover all their differences. */
    boolean hasCheckpointOf(CopyState other) {
        return (shared != 0 && (shared == other.shared || shared == other.proposed))
                || (proposed != 0 && proposed == other.shared);
    }

    /**
     * Fills {@link #BYTES} of a buffer. Of two stored states, the higher sequence number counts.
     */
    public ByteBuffer write(long sequence, ByteBuffer into) {
        byte[] bits = marks.toByteArray();
        into.clear().limit(BYTES).position(Integer.BYTES);
        into.putLong(sequence)
                .putInt(FORMAT)
                .putLong(identity)
                .putLong(size)
                .put((byte) (usable ? 1 : 0));
        into.putLong(ledEpoch)
                .putLong(shared)
                .putLong(proposed)
                .putLong(position)
                .putLong(confirmed);
        into.putInt(bits.length).put(bits).put(new byte[into.remaining()]);
        return into.putInt(0, checksum(into)).rewind();
    }

    ByteBuffer bytes() {
        return write(0, ByteBuffer.allocate(BYTES));
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes.slice(Integer.BYTES, BYTES - Integer.BYTES));
        return (int) sum.getValue();
    }

    /** Returns the sequence number of a stored state; -1 if it is torn or absent. */
    static long sequence(ByteBuffer bytes) {
        return bytes.limit() == BYTES && bytes.getInt(0) == checksum(bytes)
                ? bytes.getLong(Integer.BYTES)
                : -1;
    }

    static CopyState read(ByteBuffer bytes) throws IOException {
        ByteBuffer in = bytes.duplicate();
        if (sequence(bytes) < 0 || in.position(Integer.BYTES + Long.BYTES).getInt() != FORMAT) {
            throw new IOException("the state of the copy is damaged, or of a later release");
        }
        return new CopyState(
                in.getLong(),
                in.getLong(),
                in.get() == 1,
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                BitSet.valueOf(in.slice(in.position() + Integer.BYTES, in.getInt())));
    }

    /**
     * Reads the newer of the two slots of a state file; empty if neither was ever written whole.
     */
    public static Optional<CopyState> newest(ByteBuffer file) throws IOException {
        if (file.limit() < 2 * BYTES) {
            return Optional.empty();
        }
        ByteBuffer first = file.slice(0, BYTES);
        ByteBuffer second = file.slice(BYTES, BYTES);
        ByteBuffer newer = sequence(first) > sequence(second) ? first : second;
        return sequence(newer) < 0 ? Optional.empty() : Optional.of(read(newer));
    }
}
