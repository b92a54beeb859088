package io.understudy.ejb.aaa.selfservice;

import io.understudy.access.account.CookieSigner;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Signs the sessions of self-service. The key exists only in this process and is used for nothing
 * else, so such a session means nothing to the rest of the API, and ends with a failover.
 */
final class SelfServiceSessions {
    private static final Duration LIFETIME = Duration.ofMinutes(15);
    private static final int KEY_BYTES = 32;

    private final CookieSigner signer;

    /** The content of a session that has a valid signature and has not expired. */
    record Session(String name, String credentials) {}

    SelfServiceSessions() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        signer = new CookieSigner(key);
    }

    String begin(OwnAccount account, Instant now) {
        return sign(
                now.plus(LIFETIME).getEpochSecond()
                        + " "
                        + fingerprint(account)
                        + " "
                        + account.name());
    }

    /** Accepts null. */
    Optional<Session> read(String signed, Instant now) {
        return signer.verify(signed)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8).split(" ", 3))
                .filter(fields -> now.getEpochSecond() < Long.parseLong(fields[0]))
                .map(fields -> new Session(fields[2], fields[1]));
    }

    /**
     * Returns whether the user still has the password and the token that the session began with.
     */
    boolean isCurrent(Session session, OwnAccount account) {
        return session.name().equals(account.name())
                && session.credentials().equals(fingerprint(account));
    }

    private String fingerprint(OwnAccount account) {
        return CookieSigner.hash(sign(account.credentials()));
    }

    private String sign(String text) {
        return signer.sign(text.getBytes(StandardCharsets.UTF_8));
    }
}
