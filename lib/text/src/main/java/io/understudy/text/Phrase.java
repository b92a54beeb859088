package io.understudy.text;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    private static final String CLAUSE = "clause";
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
     * stored data says.
     */
    public static Phrase plain(String words) {
        return of("plain", words);
    }

    /** Returns every text in that language, by its key. */
    public static Map<String, String> texts(Locale locale) {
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
        String whole =
                place.replaceAll(
                        found -> {
                            int index = Integer.parseInt(found.group(1));
                            Object value =
                                    index < values.size() ? values.get(index) : found.group();
                            String told =
                                    value instanceof Phrase part
                                            ? part.in(locale)
                                            : value.toString();
                            return Matcher.quoteReplacement(told);
                        });
        return key.equals(CLAUSE) ? whole.replaceFirst("[.。]$", "") : whole;
    }

    /** Returns it in English. */
    @Override
    public String toString() {
        return in(Locale.ENGLISH);
    }

    /** Returns it as a part of another sentence: without its full stop. */
    public Phrase asClause() {
        return of(CLAUSE, this);
    }

    /** Returns the first phrase with that key: this one, or one among its arguments. */
    public Optional<Phrase> find(String wanted) {
        return key.equals(wanted)
                ? Optional.of(this)
                : values.stream()
                        .flatMap(
                                value ->
                                        value instanceof Phrase part
                                                ? part.find(wanted).stream()
                                                : Stream.empty())
                        .findFirst();
    }

    /** Joins sentences with spaces; empty for none. */
    public static Optional<Phrase> join(List<Phrase> sentences) {
        return join("pair", sentences);
    }

    /** Joins clauses with semicolons; empty for none. */
    public static Optional<Phrase> list(List<Phrase> clauses) {
        return join("joined.list", clauses);
    }

    private static Optional<Phrase> join(String key, List<Phrase> parts) {
        int half = parts.size() / 2;
        return half == 0
                ? parts.stream().findFirst()
                : Optional.of(
                        of(
                                key,
                                join(key, parts.subList(0, half)).orElseThrow(),
                                join(key, parts.subList(half, parts.size())).orElseThrow()));
    }

    /** Returns named values as English texts, for programs. */
    public static Map<String, String> english(Map<String, ?> named) {
        Map<String, String> texts = new LinkedHashMap<>();
        named.forEach((name, value) -> texts.put(name, String.valueOf(value)));
        return texts;
    }

    /** Returns the coded messages among named values. */
    public static Map<String, Phrase> among(Map<String, ?> named) {
        Map<String, Phrase> coded = new TreeMap<>();
        named.forEach(
                (name, value) -> {
                    if (value instanceof Phrase phrase) {
                        coded.put(name, phrase);
                    }
                });
        return coded;
    }

    /** Returns the texts, each replaced by its coded message if this version knows that. */
    public static Map<String, Object> merged(Map<String, String> texts, Map<String, Phrase> coded) {
        Map<String, Object> named = new LinkedHashMap<>(texts == null ? Map.of() : texts);
        coded.forEach(
                (name, phrase) -> {
                    if (phrase.known()) {
                        named.put(name, phrase);
                    }
                });
        return named;
    }

    /** Returns it as a sentence of its own: with one full stop. */
    public Phrase asSentence() {
        return of("full-stop", asClause());
    }

    /** Returns it with each text among its arguments changed, for instance to hide a secret. */
    public Phrase mapTexts(UnaryOperator<String> change) {
        return new Phrase(
                key,
                values.stream()
                        .<Object>map(
                                value ->
                                        value instanceof Phrase part
                                                ? part.mapTexts(change)
                                                : change.apply(value.toString()))
                        .toList());
    }
}
