package io.understudy.backup.set;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import io.understudy.cluster.tls.NativeCrypto;
import java.security.MessageDigest;
import java.util.Optional;

/** Makes stored blocks of raw ones: compresses, encrypts, hashes. For one thread. */
final class BlockEncoder implements AutoCloseable {

    /**
     * The fastest of zstd's levels that still compresses letters (those below 1 do not), with a
     * table that fits into the processor's first cache: text 1.8:1 at 125 % of the speed of the
     * level's own table, which makes 1.9:1.
     */
    private static final int LEVEL = 1;

    private static final int HASH_LOG = 12;

    private final ZstdCompressCtx zstd = new ZstdCompressCtx();
    private final MessageDigest sha256 = NativeCrypto.sha256();
    private final byte[] compressed = new byte[(int) Zstd.compressBound(Block.RAW)];
    private final Optional<BlockCipher> cipher;
    private final byte[] encrypted;

    BlockEncoder(Optional<BlockCipher> cipher) {
        zstd.setLevel(LEVEL);
        zstd.setHashLog(HASH_LOG);
        // Finds what memory or the library itself got wrong, at next to no cost.
        zstd.setChecksum(true);
        this.cipher = cipher;
        this.encrypted = cipher.isPresent() ? new byte[Block.LONGEST] : new byte[0];
    }

    /** Returns the block as it is stored; its bytes are good until the next call. */
    Block encode(int number, byte[] raw, int length) {
        int stored = zstd.compressByteArray(compressed, 0, compressed.length, raw, 0, length);
        byte[] bytes = compressed;
        if (cipher.isPresent()) {
            stored = cipher.get().encrypt(number, compressed, stored, encrypted);
            bytes = encrypted;
        }
        sha256.update(bytes, 0, stored);
        int form = cipher.isPresent() ? BlockEntry.ENCRYPTED : BlockEntry.ZSTD;
        return new Block(number, new BlockEntry(form, length, stored, sha256.digest()), bytes);
    }

    @Override
    public void close() {
        zstd.close();
    }
}
