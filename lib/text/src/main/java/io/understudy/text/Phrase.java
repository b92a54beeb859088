package io.understudy.text;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A sentence for people, or a part of one, that is told in the language of whoever reads it: its
 * key in the bundle {@code phrases} or in that of {@link Messages}, and the values for {@code {0}},
 * {@code {1}} and so on. Logs and programs get it in English, as {@link #toString} has it.
 *
 * @param key which text
 * @param values in their order, each a text, a phrase, something {@link Phrased}, or an exception
 */
public record Phrase(String key, List<Object> values) {

    private static final String BUNDLE = "io.understudy.text.phrases";
    private static final Pattern PLACE = Pattern.compile("\\{([0-9])\\}");

    /** Takes a phrase among the values also as the map that JSON makes of it. */
    public Phrase {
        values = values.stream().map(Phrase::value).toList();
    }

    private static Object value(Object value) {
        if (value instanceof Map<?, ?> map && map.get("values") instanceof List<?> inner) {
            return new Phrase(String.valueOf(map.get("key")), List.copyOf(inner));
        }
        if (value instanceof Throwable thrown) {
            return cause(thrown);
        }
        if (value instanceof Phrased phrased) {
            return phrased.phrase();
        }
        return value instanceof Phrase ? value : String.valueOf(value);
    }

    /** Returns the coded message of an exception, or else its text as an opaque argument. */
    public static Phrase cause(Throwable thrown) {
        return Failure.of(thrown).cause();
    }

    /** Returns the text of {@code key} with these values. */
    public static Phrase of(String key, Object... values) {
        return new Phrase(key, Arrays.asList(values));
    }

    /**
     * Returns words that are the same in every language: names of keys, or what another program or
     * an older node says.
     */
    public static Phrase plain(String words) {
        return of("plain", words);
    }

    /** Returns every text in that language, by its key. */
    static Map<String, String> texts(Locale locale) {
        ResourceBundle bundle = Messages.bundle(BUNDLE, locale);
        return bundle.keySet().stream().collect(Collectors.toMap(key -> key, bundle::getString));
    }

    /** Returns whether this version has all texts of it; a newer node may say what it has not. */
    public boolean known() {
        return (Messages.bundle(BUNDLE, Locale.ENGLISH).containsKey(key)
                        || Messages.in(Locale.ENGLISH).has(key))
                && values.stream().allMatch(v -> !(v instanceof Phrase part) || part.known());
    }

    /** Returns it in that language; in English where there is no translation. */
    public String in(Locale locale) {
        ResourceBundle bundle = Messages.bundle(BUNDLE, locale);
        String text =
                bundle.containsKey(key) ? bundle.getString(key) : Messages.in(locale).text(key);
        Matcher place = PLACE.matcher(text);
        return place.replaceAll(
                found -> {
                    int index = Integer.parseInt(found.group(1));
                    Object value = index < values.size() ? values.get(index) : found.group();
                    String told = value instanceof Phrase part ? part.in(locale) : value.toString();
                    return Matcher.quoteReplacement(told);
                });
    }

    /** Returns it in English. */
    @Override
    public String toString() {
        return in(Locale.ENGLISH);
    }
}
