package io.understudy.access.account.model;

/**
 * A password hash: PBKDF2 with HMAC-SHA-512 (RFC 8018), then HMAC-SHA-512 with a key that is stored
 * elsewhere.
 *
 * @param rounds PBKDF2 iterations
 * @param salt 16 random bytes, hexadecimal
 * @param hash 64 bytes, hexadecimal, followed by the account's TOTP token if it has one. An older
 *     member would drop a separate field and then accept the password alone. This way it keeps the
 *     token, and no password matches there.
 */
public record StoredPassword(int rounds, String salt, String hash) {

    private static final int HASH_DIGITS = 128;

    /** Returns the hash without the token. */
    public String passwordHash() {
        return hash.substring(0, Math.min(HASH_DIGITS, hash.length()));
    }

    /** Returns the token, hexadecimal; empty if there is none. */
    public String token() {
        return hash.substring(passwordHash().length());
    }

    StoredPassword withToken(String token) {
        return new StoredPassword(rounds, salt, passwordHash() + token);
    }
}
