package io.understudy.ejb.aaa.voucher;

import java.security.SecureRandom;

/** Generates voucher codes of 58 random bits. */
final class VoucherCodes {

    private static final int LENGTH = 12;
    private static final String LETTERS = "abcdefghjkmnpqrstuvwxyz";

    /** Without characters that look alike, and in the case that a phone's keyboard starts with. */
    private static final String CHARACTERS = LETTERS + "23456789";

    private static final SecureRandom RANDOM = new SecureRandom();

    private VoucherCodes() {}

    /** Returns a new code. It begins with a letter, so that no spreadsheet reads it as a number. */
    static String next() {
        StringBuilder code = new StringBuilder();
        while (code.length() < LENGTH) {
            String choice = code.isEmpty() ? LETTERS : CHARACTERS;
            code.append(choice.charAt(RANDOM.nextInt(choice.length())));
        }
        return code.toString();
    }
}
