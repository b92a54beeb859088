package io.understudy.aaa.login;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Checks passwords whose hash is slow on purpose. A password that was right is remembered by a
 * keyed sum, so that the next login of the same user takes no time; a changed hash forgets it.
 */
public final class SlowHashes {

    private static final int REMEMBERED = 20_000;
    private static final int MOST_ITERATIONS = 10_000_000;
    private static final int LONGEST_HASH = 64;

    private final SecretKeySpec key;

    private final Map<ByteBuffer, Boolean> right =
            new LinkedHashMap<>() {
                @Override
                protected boolean removeEldestEntry(Map.Entry<ByteBuffer, Boolean> eldest) {
                    return size() > REMEMBERED;
                }
            };

    /**
     * @param random makes the key, which never leaves this process
     */
    public SlowHashes(SecureRandom random) {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        key = new SecretKeySpec(bytes, "HmacSHA256");
    }

    /**
     * Returns whether {@code stored}, {@code HMACSHA2+256:ITERATIONS:SALT:HASH}, is of a password.
     */
    boolean isOf(byte[] password, String stored) {
        if (remembers(password, stored)) {
            return true;
        }
        boolean same = matches(password, stored);
        if (same) {
            synchronized (right) {
                right.put(sum(password, stored), true);
            }
        }
        return same;
    }

    /** Returns whether a password was right before; takes no time. */
    boolean remembers(byte[] password, String stored) {
        ByteBuffer sum = sum(password, stored);
        synchronized (right) {
            return right.containsKey(sum);
        }
    }

    private ByteBuffer sum(byte[] password, String stored) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(key);
            mac.update(stored.getBytes(StandardCharsets.UTF_8));
            mac.update((byte) 0);
            return ByteBuffer.wrap(mac.doFinal(password));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each Java has HMAC-SHA-256", e);
        }
    }

    private static boolean matches(byte[] password, String stored) {
        String[] parts = stored.split(":");
        if (parts.length != 4 || !parts[0].equals("HMACSHA2+256") || password.length == 0) {
            return false;
        }
        byte[] salt;
        byte[] hash;
        int iterations;
        try {
            iterations = ByteBuffer.wrap(Base64.getDecoder().decode(parts[1])).getInt();
            salt = Base64.getDecoder().decode(parts[2]);
            hash = Base64.getDecoder().decode(parts[3]);
        } catch (IllegalArgumentException | java.nio.BufferUnderflowException e) {
            return false;
        }
        if (iterations < 1 || iterations > MOST_ITERATIONS || salt.length == 0) {
            return false;
        }
        if (hash.length == 0 || hash.length > LONGEST_HASH) {
            return false;
        }
        PBEKeySpec spec =
                new PBEKeySpec(
                        new String(password, StandardCharsets.UTF_8).toCharArray(),
                        salt,
                        iterations,
                        hash.length * 8);
        try {
            byte[] made =
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                            .generateSecret(spec)
                            .getEncoded();
            return MessageDigest.isEqual(made, hash);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each Java has PBKDF2", e);
        }
    }
}
