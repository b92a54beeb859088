package io.understudy.otp;

/** Base32 (RFC 4648) without padding, as authenticator apps use it. */
final class Base32 {
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int BITS = 5;

    private Base32() {}

    static String encode(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (int bit = 0; bit < bytes.length * Byte.SIZE; bit += BITS) {
            int index = bit / Byte.SIZE;
            int pair =
                    (bytes[index] & 0xff) << Byte.SIZE
                            | (index + 1 < bytes.length ? bytes[index + 1] & 0xff : 0);
            text.append(ALPHABET.charAt(pair >> (Short.SIZE - BITS - bit % Byte.SIZE) & 0x1f));
        }
        return text.toString();
    }

    /** Decodes text that has only characters of the alphabet. */
    static byte[] decode(String text) {
        byte[] bytes = new byte[text.length() * BITS / Byte.SIZE];
        int buffer = 0;
        for (int i = 0, written = 0; i < text.length(); i++) {
            buffer = buffer << BITS | ALPHABET.indexOf(text.charAt(i));
            int spare = (i + 1) * BITS - (written + 1) * Byte.SIZE;
            if (spare >= 0) {
                bytes[written++] = (byte) (buffer >> spare);
            }
        }
        return bytes;
    }
}
