package io.understudy.backup.set;

/**
 * A block as it is stored and sent: compressed, maybe encrypted. Its bytes are lent: they are good
 * until the next block is asked for.
 *
 * @param number from 0
 * @param entry what the list of blocks says of it
 * @param bytes begins with its {@code entry.stored()} bytes; what follows means nothing
 */
public record Block(int number, BlockEntry entry, byte[] bytes) {

    /** So many bytes of the dump are in each block but the last, which may have fewer. */
    public static final int RAW = 1 << 20;

    /** No stored block is longer: what cannot be compressed grows a little. */
    public static final int LONGEST = RAW + (16 << 10);
}
