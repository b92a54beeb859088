package io.understudy.aaa.policy;

/**
 * A user's password as the tables have it.
 *
 * @param form how it is written
 * @param rule the row that it is from
 */
public record KnownPassword(Form form, String value, String rule) {

    /** How passwords may be stored. */
    public enum Form {
        CLEAR,
        /** The MD4 sum that Windows keeps, as 32 hexadecimal digits. */
        NT,
        /** {@code HMACSHA2+256:ITERATIONS:SALT:HASH}, the last three in Base64. */
        PBKDF2
    }
}
