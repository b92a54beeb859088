package io.understudy.web.problem;

import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;

/** Reads parameters strictly: what is out of range is refused, not bent. */
public final class Malformed {

    private Malformed() {}

    /** Returns the refusal of a request that cannot be read, in the language of whoever asked. */
    public static RefusedException because(Phrase message) {
        return new RefusedException(ErrorCode.MALFORMED_REQUEST, message);
    }

    /** Returns the refusal of a body that has not all of these keys. */
    public static RefusedException lacks(String... keys) {
        return keys.length == 1
                ? missing(keys[0])
                : because(Phrase.of("body-lacks-one-of", String.join(", ", keys)));
    }

    /** Returns the refusal of a request without a value that it needs. */
    public static RefusedException missing(String name) {
        return because(Phrase.of("value-missing", name));
    }

    /**
     * Returns the refusal of a value.
     *
     * @param mend what to write instead
     */
    public static RefusedException value(String name, Object value, Phrase mend) {
        return because(Phrase.of("value-is", name, value, mend));
    }

    /**
     * Reads a whole number.
     *
     * @param text as given, null if it was not
     * @param absent what to return then
     */
    public static long number(String name, String text, long least, long most, long absent)
            throws RefusedException {
        if (text == null) {
            return absent;
        }
        try {
            long value = Long.parseLong(text);
            if (value >= least && value <= most) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            throw outside(name, text, least, most);
        }
        throw outside(name, text, least, most);
    }

    /**
     * Reads true or false.
     *
     * @param text as given, null if it was not, and then it is false
     */
    public static boolean flag(String name, String text) throws RefusedException {
        if (text == null || text.equals("false")) {
            return false;
        }
        if (text.equals("true")) {
            return true;
        }
        throw value(name, text, Phrase.of("write-flag"));
    }

    private static RefusedException outside(String name, String text, long least, long most) {
        return value(
                name,
                text,
                most == Long.MAX_VALUE
                        ? Phrase.of("write-number-from", least)
                        : Phrase.of("write-whole", least, most));
    }
}
