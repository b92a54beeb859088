package io.understudy.ejb.presence;

import io.understudy.presence.name.ChatNames;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** A password as SCRAM-SHA-1 (RFC 5802) keeps it: the one mechanism that all XMPP clients have. */
final class ScramPassword {

    /** As ejabberd's own; a client pays for each iteration at each login. */
    private static final int ITERATIONS = 4096;

    private static final int SALT_BYTES = 16;
    private static final int KEY_BITS = 160;

    private ScramPassword() {}

    /**
     * Returns {@code ITERATIONS:SALT:STORED KEY:SERVER KEY}.
     *
     * @param former is returned if it is of the same password; empty for none
     */
    static String of(String password, String former, SecureRandom random) {
        if (!former.isEmpty()) {
            String[] parts = former.split(":", -1);
            if (former.equals(
                    of(
                            password,
                            Integer.parseInt(parts[0]),
                            Base64.getDecoder().decode(parts[1])))) {
                return former;
            }
        }
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return of(password, ITERATIONS, salt);
    }

    static String of(String password, int iterations, byte[] salt) {
        try {
            char[] prepared = ChatNames.password(password).toCharArray();
            byte[] salted =
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA1")
                            .generateSecret(new PBEKeySpec(prepared, salt, iterations, KEY_BITS))
                            .getEncoded();
            byte[] stored = MessageDigest.getInstance("SHA-1").digest(key(salted, "Client Key"));
            return Stream.of(salt, stored, key(salted, "Server Key"))
                    .map(Base64.getEncoder()::encodeToString)
                    .collect(Collectors.joining(":", iterations + ":", ""));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }

    private static byte[] key(byte[] salted, String name) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(salted, "HmacSHA1"));
        return mac.doFinal(name.getBytes(StandardCharsets.US_ASCII));
    }
}
