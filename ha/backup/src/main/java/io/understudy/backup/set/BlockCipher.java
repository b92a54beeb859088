package io.understudy.backup.set;

import io.understudy.cluster.tls.NativeCrypto;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Objects;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and decrypts the blocks of one set: nonce, AES-256-GCM, tag. A nonce is never used twice
 * under a key: the key is the set's own, the nonce has the block's number in it, and eight random
 * bytes for a set that is begun again under its old name. For one thread.
 */
final class BlockCipher {

    /** So many bytes a block grows. */
    static final int MORE = 12 + 16;

    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;

    private final SecretKeySpec key;
    private final byte[] set;
    private final long session = new SecureRandom().nextLong();

    BlockCipher(SetId id, SetKey key) {
        this(id.text(), key.of(id));
    }

    BlockCipher(String name, byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
        this.set = name.getBytes(StandardCharsets.US_ASCII);
    }

    /** Encrypts and returns how long the result is. */
    int encrypt(int number, byte[] from, int length, byte[] into) {
        byte[] nonce = ByteBuffer.allocate(NONCE).putLong(session).putInt(number).array();
        System.arraycopy(nonce, 0, into, 0, NONCE);
        try {
            return NONCE
                    + cipher(Cipher.ENCRYPT_MODE, nonce, 0, number)
                            .doFinal(from, 0, length, into, NONCE);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM does not encrypt", e);
        }
    }

    /**
     * Decrypts and returns how long the result is.
     *
     * @throws GeneralSecurityException if it was not encrypted with this key as this block
     */
    int decrypt(int number, byte[] from, int length, byte[] into) throws GeneralSecurityException {
        Objects.checkFromIndexSize(0, MORE, length);
        return cipher(Cipher.DECRYPT_MODE, from, 0, number)
                .doFinal(from, NONCE, length - NONCE, into, 0);
    }

    private Cipher cipher(int mode, byte[] nonce, int at, int number)
            throws GeneralSecurityException {
        Cipher cipher = NativeCrypto.aesGcm();
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce, at, NONCE));
        cipher.updateAAD(set);
        cipher.updateAAD(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        return cipher;
    }
}
