package io.understudy.backup.pack;

import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.set.ZstdLibrary;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.os.io.ChunkingOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Compresses and encrypts chunks. Each pack has its own key, and a chunk's offset is its nonce. A
 * pack therefore needs no framing, which would reveal the chunks' lengths. For one thread.
 */
final class ChunkCodec implements AutoCloseable {
    static final int MAX_STORED_BYTES = ChunkingOutputStream.MAX_CHUNK_BYTES + 4096;

    private final ArchiveKey key;
    private final ZstdCompressCtx compressor;
    private final ZstdDecompressCtx decompressor;
    private final byte[] compressed = new byte[MAX_STORED_BYTES];
    private SecretKeySpec packKey;
    private Cipher cipher;

    ChunkCodec(ArchiveKey key) throws IOException {
        ZstdLibrary.load();
        this.key = key;
        compressor = new ZstdCompressCtx().setLevel(1).setChecksum(true);
        decompressor = new ZstdDecompressCtx();
    }

    void usePack(String id) {
        packKey = new SecretKeySpec(key.derive("pack " + id), "AES");
    }

    /** Returns the length of the result. */
    int encode(int packOffset, byte[] plain, int offset, int length, byte[] into) {
        int count =
                compressor.compressByteArray(
                        compressed, 0, compressed.length, plain, offset, length);
        try {
            return cipher(Cipher.ENCRYPT_MODE, packOffset).doFinal(compressed, 0, count, into, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM does not encrypt", e);
        }
    }

    /** Returns false if the stored bytes are not those that were written at this location. */
    boolean decode(Chunk chunk, byte[] stored, byte[] into) {
        try {
            int count =
                    cipher(Cipher.DECRYPT_MODE, chunk.offset())
                            .doFinal(stored, 0, chunk.storedBytes(), compressed, 0);
            return decompressor.decompressByteArray(into, 0, into.length, compressed, 0, count)
                    == chunk.plainBytes();
        } catch (GeneralSecurityException | ZstdException damaged) {
            return false;
        }
    }

    private Cipher cipher(int mode, int packOffset) throws GeneralSecurityException {
        if (cipher == null) {
            cipher = NativeCrypto.aesGcm();
        }
        cipher.init(
                mode,
                packKey,
                new GCMParameterSpec(128, ByteBuffer.allocate(12).putInt(8, packOffset).array()));
        return cipher;
    }

    @Override
    public void close() {
        compressor.close();
        decompressor.close();
    }
}
