package io.understudy.backup.set;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.understudy.backup.set.SetException.Kind;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.text.Phrase;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Makes raw blocks of stored ones. Nothing is given out before the block's SHA-256 was compared,
 * and never more than a block holds. For one thread.
 */
final class BlockDecoder implements AutoCloseable {

    private final String id;
    private final ZstdDecompressCtx zstd = new ZstdDecompressCtx();
    private final MessageDigest sha256 = NativeCrypto.sha256();
    private final Optional<BlockCipher> cipher;
    private final byte[] decrypted;

    BlockDecoder(String id, Optional<BlockCipher> cipher) {
        this.id = id;
        this.cipher = cipher;
        this.decrypted = cipher.isPresent() ? new byte[Block.LONGEST] : new byte[0];
    }

    /**
     * Checks a block's hash alone.
     *
     * @throws SetException if its bytes are not those that were written
     */
    static void check(String id, Block block, MessageDigest sha256) throws SetException {
        sha256.update(block.bytes(), 0, block.entry().stored());
        if (!MessageDigest.isEqual(sha256.digest(), block.entry().hash())) {
            throw damaged(id, block, null);
        }
    }

    /**
     * Writes the raw block to the beginning of {@code into}.
     *
     * @param into has room for {@link Block#RAW} bytes
     * @return how many there are
     */
    int decode(Block block, byte[] into) throws SetException {
        check(id, block, sha256);
        BlockEntry entry = block.entry();
        byte[] from = block.bytes();
        int length = entry.stored();
        if (entry.form() == BlockEntry.ENCRYPTED) {
            length = decrypt(block);
            from = decrypted;
        }
        int raw;
        try {
            raw = zstd.decompressByteArray(into, 0, Block.RAW, from, 0, length);
        } catch (ZstdException e) {
            throw damaged(id, block, e);
        }
        if (raw != entry.raw()) {
            throw damaged(id, block, null);
        }
        return raw;
    }

    private int decrypt(Block block) throws SetException {
        if (cipher.isEmpty()) {
            throw otherKey(id, "heard.copy-no-key");
        }
        if (block.entry().stored() < BlockCipher.MORE) {
            throw damaged(id, block, null);
        }
        try {
            return cipher.get()
                    .decrypt(block.number(), block.bytes(), block.entry().stored(), decrypted);
        } catch (GeneralSecurityException e) {
            // Its hash was right, so these are the bytes that were written.
            throw otherKey(id, "heard.copy-other-key");
        }
    }

    static SetException otherKey(String id, String why) {
        return new SetException(Kind.OTHER_KEY, Phrase.of(why, id), Phrase.of("heard.do-key-file"));
    }

    static SetException damaged(String id, Block block, Throwable cause) {
        return new SetException(
                Kind.DAMAGED,
                Phrase.of("heard.copy-bad-block", block.number(), id),
                Phrase.of("heard.do-set-disk"),
                cause);
    }

    @Override
    public void close() {
        zstd.close();
    }
}
