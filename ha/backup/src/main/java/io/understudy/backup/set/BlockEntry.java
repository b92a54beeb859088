package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.text.Phrase;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * One block in the list of blocks.
 *
 * @param form how it is stored: {@link #ZSTD} or {@link #ENCRYPTED}
 * @param raw how many bytes of the dump it holds, 1 to {@link Block#RAW}
 * @param stored how many bytes it takes, 1 to {@link Block#LONGEST}
 * @param hash SHA-256 of those, 32 bytes
 */
public record BlockEntry(int form, int raw, int stored, byte[] hash) {

    /** Compressed: one frame of Zstandard (RFC 8878) with checksum. */
    public static final int ZSTD = 1;

    /** The same, then encrypted: nonce, AES-256-GCM, tag (NIST SP 800-38D). */
    public static final int ENCRYPTED = 2;

    /** So many bytes an entry has where it is written. */
    public static final int BYTES = 44;

    private static final int HASH_BYTES = 32;

    /**
     * Reads an entry and refuses what no writer writes, before anything is allocated by it.
     *
     * @param from at least {@link #BYTES} bytes
     * @throws SetException if a number is out of its bounds
     */
    public static BlockEntry read(ByteBuffer from) throws SetException {
        int form = from.getInt();
        int raw = from.getInt();
        int stored = from.getInt();
        byte[] hash = new byte[HASH_BYTES];
        from.get(hash);
        boolean sound =
                (form == ZSTD || form == ENCRYPTED)
                        && raw > 0
                        && raw <= Block.RAW
                        && stored > 0
                        && stored <= Block.LONGEST;
        if (!sound) {
            throw new SetException(
                    Kind.DAMAGED,
                    Phrase.of("heard.copy-bad-list", form, raw, stored),
                    Phrase.of("heard.do-set-disk"));
        }
        return new BlockEntry(form, raw, stored, hash);
    }

    /** Appends it to {@code to}, which has room for {@link #BYTES}. */
    public void write(ByteBuffer to) {
        to.putInt(form).putInt(raw).putInt(stored).put(hash);
    }

    @Override
    public String toString() {
        return raw + " in " + stored + " bytes, " + HexFormat.of().formatHex(hash);
    }
}
