package io.understudy.part.store;

import io.understudy.part.health.KeyFingerprint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts what must not be read from a copy of the database or of a disk (AES-256 in GCM). */
public final class SealedSecrets {

    /** The beginning of each sealed text. */
    public static final String MARK = "sealed:1:";

    private static final int KEY_LENGTH = 32;
    private static final int NONCE_LENGTH = 12;
    private static final int TAG_BITS = 128;

    private final SecretKeySpec key;
    private final SecureRandom random;

    /** Creating a cipher costs more than decrypting a password with it. */
    private Cipher reusable;

    private SealedSecrets(byte[] key, SecureRandom random) {
        this.key = new SecretKeySpec(key, "AES");
        this.random = random;
    }

    /**
     * Reads the key: 32 bytes in Base64.
     *
     * @throws IOException if the file cannot be read or holds something else
     */
    public static SealedSecrets read(Path file, SecureRandom random) throws IOException {
        byte[] key;
        try {
            key = Base64.getDecoder().decode(Files.readString(file).strip());
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is no key in Base64", e);
        }
        if (key.length != KEY_LENGTH) {
            throw new IOException(file + " holds no key of 32 bytes in Base64");
        }
        return new SealedSecrets(key, random);
    }

    /** Returns the fingerprint by which the nodes compare their keys. */
    public String fingerprint() {
        return KeyFingerprint.of(key.getEncoded());
    }

    /** Returns a secret for another purpose, which is the same wherever this key is. */
    public byte[] derive(String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.getEncoded(), "HmacSHA256"));
            return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HMAC-SHA-256", e);
        }
    }

    /** Returns whether a text of the database is sealed. */
    public static boolean isSealed(String text) {
        return text.startsWith(MARK);
    }

    /** Returns the plain text of a stored value; empty if it is sealed and the key does not fit. */
    public static Optional<String> plain(Optional<SealedSecrets> key, String stored) {
        return isSealed(stored)
                ? key.flatMap(secrets -> secrets.open(stored))
                : Optional.of(stored);
    }

    /** Returns the text as it may stand in the database. */
    public String seal(String text) {
        return MARK
                + Base64.getEncoder().encodeToString(seal(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns what was sealed; empty if it was by another key, or was changed. */
    public Optional<String> open(String text) {
        if (!isSealed(text)) {
            return Optional.empty();
        }
        try {
            return open(Base64.getDecoder().decode(text.substring(MARK.length())))
                    .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns bytes as they may stand in a file. */
    public synchronized byte[] seal(byte[] text) {
        byte[] nonce = new byte[NONCE_LENGTH];
        random.nextBytes(nonce);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(text);
            return ByteBuffer.allocate(NONCE_LENGTH + sealed.length).put(nonce).put(sealed).array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each Java has AES-256 in GCM", e);
        }
    }

    /** Returns the bytes that were sealed; empty if it was by another key. */
    public synchronized Optional<byte[]> open(byte[] sealed) {
        if (sealed.length < NONCE_LENGTH) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(sealed, NONCE_LENGTH))
                            .doFinal(sealed, NONCE_LENGTH, sealed.length - NONCE_LENGTH));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = reusable == null ? Cipher.getInstance("AES/GCM/NoPadding") : reusable;
        reusable = cipher;
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
