package io.understudy.presence.name;

import com.ongres.saslprep.SASLprep;
import com.ongres.stringprep.Tables;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Prepares names and passwords as ejabberd and clients do: by nodeprep (RFC 3920) and SASLprep (RFC
 * 4013).
 */
public final class ChatNames {

    /** The characters of a user name. */
    public static final Pattern USER = Pattern.compile("[\\p{L}\\p{M}\\p{Nd}._+=!#$%~-]{1,64}");

    /** ejabberd takes what follows an @ for a domain. */
    public static final String GROUP = "[^@,;，、；\\p{C}]{1,64}";

    private static final SASLprep SASLPREP = new SASLprep();

    private ChatNames() {}

    /** Normalises a name: full-width letters, case and a trailing own domain are ignored. */
    public static String key(String name, String domain) {
        String plain =
                Normalizer.normalize(name, Normalizer.Form.NFKC)
                        .strip()
                        .toLowerCase(Locale.ROOT)
                        .replace("\u00df", "ss")
                        .replace('\u03c2', '\u03c3');
        return plain.endsWith("@" + domain)
                ? plain.substring(0, plain.length() - domain.length() - 1)
                : plain;
    }

    /**
     * Returns a character, as U+XXXX, for which nodeprep would reject or change a {@link #USER}
     * name.
     */
    public static Optional<String> rejectedInName(String key) {
        return first(
                        key,
                        one ->
                                Tables.mapToNothing(one)
                                        || !Normalizer.normalize(folded(one), Normalizer.Form.NFKC)
                                                .equals(Character.toString(one)))
                .or(() -> rejectedInPassword(key));
    }

    private static String folded(int codePoint) {
        int[] mapped = Tables.mapWithNfkc(codePoint);
        return new String(mapped, 0, mapped.length);
    }

    /** Returns a character, as U+XXXX, for which SASLprep rejects a text. */
    public static Optional<String> rejectedInPassword(String text) {
        return first(text, Tables::unassignedCodePoints)
                .or(
                        () ->
                                isPreparable(text)
                                        ? Optional.empty()
                                        : first(
                                                        text,
                                                        one ->
                                                                !Tables.mapToNothing(one)
                                                                        && !isPreparable(
                                                                                Character.toString(
                                                                                        one)))
                                                .or(
                                                        () ->
                                                                first(
                                                                        text,
                                                                        Tables
                                                                                ::bidirectionalPropertyRorAL))
                                                .or(() -> first(text, one -> true)));
    }

    /** Returns the form of an acceptable password that clients hash. */
    public static String password(String text) {
        return SASLPREP.prepareStored(text);
    }

    private static boolean isPreparable(String text) {
        try {
            return !text.codePoints().allMatch(Tables::mapToNothing) && !password(text).isEmpty();
        } catch (IllegalArgumentException prohibited) {
            return false;
        }
    }

    private static Optional<String> first(String text, IntPredicate test) {
        return text.codePoints().filter(test).mapToObj("U+%04X"::formatted).findFirst();
    }
}
