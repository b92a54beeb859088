package io.understudy.backup.archive;

import io.understudy.cluster.tls.NativeCrypto;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Reads the chunks of archive format 1, which release f481223b wrote. They hold one gzip stream.
 */
final class GzipChunks implements DecryptingInputStream.Source {
    private static final int TAG_BYTES = 16;

    private final DataInputStream in;
    private final SecretKeySpec key;
    private final byte[] encrypted = new byte[64 * 1024 + TAG_BYTES];
    private long index;
    private boolean ended;

    GzipChunks(InputStream in, byte[] key) {
        this.in = new DataInputStream(in);
        this.key = new SecretKeySpec(key, "AES");
    }

    /**
     * The nonce holds the position and whether the chunk is the last, so none can be moved or
     * dropped.
     */
    @Override
    public Optional<ByteBuffer> next() throws IOException {
        if (ended) {
            return Optional.empty();
        }
        int last = in.readUnsignedByte();
        int length = in.readInt();
        if (last > 1 || length < TAG_BYTES || length > encrypted.length) {
            throw BackupException.damaged();
        }
        in.readFully(encrypted, 0, length);
        ended = last == 1;
        try {
            Cipher cipher = NativeCrypto.aesGcm();
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    key,
                    new GCMParameterSpec(
                            128, ByteBuffer.allocate(12).putLong(index++).putInt(last).array()));
            return Optional.of(ByteBuffer.wrap(cipher.doFinal(encrypted, 0, length)));
        } catch (GeneralSecurityException e) {
            throw BackupException.damaged();
        }
    }
}
