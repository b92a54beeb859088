package io.understudy.core.config.parse;

import io.understudy.text.Phrase;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A validation error in a configuration.
 *
 * @param field the key path, such as {@code instances[0].services[1].delay}, or a line; empty for
 *     the whole document
 * @param problem what is wrong, phrased to follow the field name
 * @param mend how to fix it, in the imperative
 */
public record Problem(String field, Phrase problem, Phrase mend) {

    private static final Pattern LINE = Pattern.compile("\\bline ([0-9]+)");

    /** Formats the problem as one translated line. */
    public String in(Locale locale) {
        return Phrase.of("problem", place(field, locale), problem, mend).in(locale);
    }

    /** Formats a location. Line references are translated; key paths are not. */
    public static String place(String field, Locale locale) {
        return field.isEmpty()
                ? Phrase.of("the-document").in(locale)
                : LINE.matcher(field)
                        .replaceAll(line -> Phrase.of("line", line.group(1)).in(locale));
    }

    /** Formats the problem as one English line, for logs. */
    public String sentence() {
        return in(Locale.ENGLISH);
    }

    @Override
    public String toString() {
        return sentence();
    }
}
