package io.understudy.access.account;

import io.understudy.access.account.model.PasswordPolicy;
import io.understudy.access.account.model.StoredPassword;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Hashes and verifies passwords with PBKDF2. Only one hash runs at a time, so that login attempts
 * cannot starve lease renewal of CPU.
 */
public final class PasswordHasher {

    /** PBKDF2 iterations: about half a second with the app server's compiler settings. */
    public static final int ROUNDS = 220_000;

    private static final int MAX_WAITING = 8;
    private static final int MAX_ROUNDS = 10_000_000;
    private static final long LONGEST_WAIT_SECONDS = 15;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BITS = 512;
    private static final String KEY = "HmacSHA512";

    private final byte[] key;
    private final int rounds;
    private final SecureRandom random;
    private final StoredPassword dummyHash;
    private final Semaphore one = new Semaphore(1, true);
    private final AtomicInteger strangers = new AtomicInteger();
    private final AtomicInteger others = new AtomicInteger();

    /**
     * @param key the cluster's pepper, which prevents offline guessing from the hashes alone
     * @param rounds PBKDF2 iterations for new passwords
     */
    public PasswordHasher(byte[] key, int rounds, SecureRandom random) {
        this.key = key.clone();
        this.rounds = rounds;
        this.random = random;
        this.dummyHash = new StoredPassword(rounds, hex(SALT_BYTES), hex(HASH_BITS / Byte.SIZE));
    }

    private String hex(int bytes) {
        byte[] made = new byte[bytes];
        random.nextBytes(made);
        return HexFormat.of().formatHex(made);
    }

    /**
     * Hashes a new password.
     *
     * @throws RefusedException if it violates the policy or the queue is full
     */
    StoredPassword make(String password) throws RefusedException {
        if (!PasswordPolicy.keeps(password)) {
            throw new RefusedException(
                    ErrorCode.MALFORMED_REQUEST,
                    Phrase.of("password-too-short-or", PasswordPolicy.LEAST, PasswordPolicy.MOST),
                    Phrase.of("choose-another-one-few"));
        }
        String salt = hex(SALT_BYTES);
        return new StoredPassword(rounds, salt, queuedHash(password, salt, rounds, true));
    }

    /**
     * Verifies a password. Takes the same time whether or not the account exists.
     *
     * @param stored empty for an unknown account
     * @param known whether the browser has signed in before; such requests have their own queue
     * @throws RefusedException if the queue is full
     */
    boolean matches(String offered, Optional<StoredPassword> stored, boolean known)
            throws RefusedException {
        StoredPassword kept = stored.orElse(dummyHash);
        String hash = queuedHash(offered, kept.salt(), Math.min(kept.rounds(), MAX_ROUNDS), known);
        boolean same = MessageDigest.isEqual(bytes(kept.passwordHash()), bytes(hash));
        return same && stored.isPresent();
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    private String queuedHash(String password, String salt, int count, boolean known)
            throws RefusedException {
        AtomicInteger line = known ? others : strangers;
        try {
            if (line.incrementAndGet() > MAX_WAITING + 1
                    || !one.tryAcquire(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new RefusedException(
                        ErrorCode.TOO_MANY_ATTEMPTS,
                        Phrase.of("too-many-passwords-are"),
                        Phrase.of("wait-few-seconds-then"));
            }
            try {
                return hash(password, salt, count);
            } finally {
                one.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RefusedException(ErrorCode.NOT_READY, Phrase.of("this-node-stopping"));
        } finally {
            line.decrementAndGet();
        }
    }

    private String hash(String password, String salt, int count) {
        char[] typed = PasswordPolicy.normal(password).toCharArray();
        PBEKeySpec slow = new PBEKeySpec(typed, bytes(salt), count, HASH_BITS);
        try {
            byte[] hash =
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                            .generateSecret(slow)
                            .getEncoded();
            Mac mac = Mac.getInstance(KEY);
            mac.init(new SecretKeySpec(key, KEY));
            return HexFormat.of().formatHex(mac.doFinal(hash));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has PBKDF2 with HMAC-SHA-512", e);
        } finally {
            slow.clearPassword();
        }
    }
}
