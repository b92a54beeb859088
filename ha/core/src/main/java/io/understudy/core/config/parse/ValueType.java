package io.understudy.core.config.parse;

import io.understudy.core.time.DurationText;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The type of a configuration value: how it is parsed, validated and written.
 *
 * @param <T> the Java type
 * @param form a description of the allowed values
 * @param reader reads a key from a section; empty if it is missing or invalid
 * @param writer the inverse of the reader
 */
public record ValueType<T>(
        String form, BiFunction<Section, String, Optional<T>> reader, Function<T, Object> writer) {

    private static final ValueType<Object> ANY = new ValueType<>("", Section::value, v -> v);

    /** A string; numbers and booleans are converted. */
    public static final ValueType<String> TEXT =
            ANY.to(Scalars::text, Phrase.of("write-quoted"), t -> t).called("a string");

    public static final ValueType<Boolean> FLAG =
            ANY.to(Scalars::flag, Phrase.of("write-flag"), f -> f);
    public static final ValueType<Double> DECIMAL =
            ANY.to(Scalars::decimal, Phrase.of("write-decimal"), n -> n);

    public static final ValueType<String> NAME =
            TEXT.where(ConfigSyntax::isName, Phrase.of("use-name"));
    public static final ValueType<String> ABSOLUTE_PATH =
            TEXT.where(path -> path.startsWith("/"), Phrase.of("write-path"));
    public static final ValueType<String> PATH =
            TEXT.where(
                    path -> !path.isBlank() && !List.of(path.split("/")).contains(".."),
                    Phrase.of("write-any-path"));

    /** A list of strings; numbers and booleans are converted. */
    public static final ValueType<List<String>> TEXTS =
            new ValueType<>("a list of strings", ValueType::texts, t -> t);

    /** A program and its arguments, run without a shell. */
    public static final ValueType<List<String>> COMMAND =
            new ValueType<>("a program and its arguments, as a list", ValueType::command, c -> c);

    /** A map of strings; numbers and booleans are converted. */
    public static final ValueType<Map<String, String>> TEXT_MAP =
            new ValueType<>("names and their values", ValueType::textMap, TreeMap::new);

    /** Environment variables of a process. */
    public static final ValueType<Map<String, String>> VARIABLES =
            TEXT_MAP.checked(ValueType::checkVariables);

    public static ValueType<Integer> number(int least, int most) {
        return ANY.to(
                v -> Scalars.whole(v, least, most), Phrase.of("write-whole", least, most), n -> n);
    }

    public static ValueType<Duration> duration(Duration least, Duration most) {
        String from = DurationText.format(least);
        String to = DurationText.format(most);
        return ANY.to(
                        v -> DurationText.parse(v.toString()),
                        Phrase.of("write-duration"),
                        DurationText::format)
                .checked(
                        (section, key, value) -> {
                            if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
                                section.report(
                                        key,
                                        Phrase.of("is-plain", section.values().get(key)),
                                        Phrase.of("choose-from", from, to));
                            }
                        })
                .called(from + " to " + to);
    }

    /** The constants of an enum, in lower case and with dashes. */
    public static <E extends Enum<E>> ValueType<E> word(Class<E> type) {
        Map<String, E> words = new LinkedHashMap<>();
        Arrays.stream(type.getEnumConstants()).forEach(e -> words.put(ConfigSyntax.of(e), e));
        Phrase mend = ConfigSyntax.write(words.keySet());
        return TEXT.to(
                t -> Optional.ofNullable(words.get(t)),
                t -> Phrase.of("unknown-word", t),
                mend,
                ConfigSyntax::of);
    }

    /** A nested section; {@code rules} validates combinations of its keys. */
    public static <R> ValueType<R> section(
            String form, Function<Keys<R>, R> table, BiConsumer<Section, R> rules) {
        return new ValueType<>(
                form,
                (section, key) -> section.section(key).flatMap(s -> Keys.read(s, table, rules)),
                value -> Keys.write(value, table));
    }

    /** A list of nested sections; invalid ones are reported and omitted. */
    public static <R> ValueType<List<R>> list(
            String form, Function<Keys<R>, R> table, BiConsumer<Section, R> rules) {
        return new ValueType<>(
                "a list of " + form,
                (section, key) -> {
                    List<R> all = new ArrayList<>();
                    for (Section one : section.sections(key)) {
                        Keys.read(one, table, rules).ifPresent(all::add);
                    }
                    return Optional.of(all);
                },
                all -> all.stream().map(value -> Keys.write(value, table)).toList());
    }

    /** Returns the value of a key; empty if it is missing or invalid. */
    public Optional<T> read(Section section, String key) {
        return reader.apply(section, key);
    }

    /** A string that matches a pattern; {@code mend} is the hint on failure. */
    public static ValueType<String> matching(String pattern, Phrase mend) {
        return TEXT.where(text -> text.matches(pattern), mend);
    }

    /** Adds a conversion that can fail; {@code mend} is the hint on failure. */
    public <U> ValueType<U> to(
            Function<T, Optional<U>> meaning, Phrase mend, Function<U, Object> writer) {
        return to(meaning, Section::is, mend, writer);
    }

    private <U> ValueType<U> to(
            Function<T, Optional<U>> meaning,
            Function<T, Phrase> problem,
            Phrase mend,
            Function<U, Object> writer) {
        return new ValueType<>(
                formOf(mend),
                (section, key) -> {
                    Optional<T> value = read(section, key);
                    Optional<U> meant = value.flatMap(meaning);
                    if (value.isPresent() && meant.isEmpty()) {
                        section.report(key, problem.apply(value.get()), mend);
                    }
                    return meant;
                },
                writer);
    }

    /** Replaces the description of the allowed values. */
    public ValueType<T> called(String words) {
        return new ValueType<>(words, reader, writer);
    }

    /** Adds a conversion that cannot fail. */
    public <U> ValueType<U> as(Function<T, U> to, Function<U, T> from) {
        return new ValueType<>(form, (s, key) -> read(s, key).map(to), from.andThen(writer));
    }

    /** Adds a constraint; {@code mend} is the hint on failure. */
    public ValueType<T> where(Predicate<T> fits, Phrase mend) {
        return checked(
                        (section, key, value) -> {
                            if (!fits.test(value)) {
                                section.report(key, Phrase.of("is", value), mend);
                            }
                        })
                .called(formOf(mend));
    }

    /** Adds a rule that reports its own problems. The value is returned even if it fails. */
    public ValueType<T> checked(Rule<T> rule) {
        return new ValueType<>(
                form,
                (section, key) -> {
                    Optional<T> value = read(section, key);
                    value.ifPresent(v -> rule.check(section, key, v));
                    return value;
                },
                writer);
    }

    /** A rule for the value of one key. */
    public interface Rule<T> {
        void check(Section section, String key, T value);
    }

    /** Derives the description from a hint such as "write a path" by dropping the verb. */
    private static String formOf(Phrase mend) {
        String text = mend.toString();
        return text.substring(text.indexOf(' ') + 1);
    }

    private static Optional<List<String>> texts(Section section, String key) {
        List<String> texts = new ArrayList<>();
        List<Object> list = section.list(key);
        for (int i = 0; i < list.size(); i++) {
            scalar(section, key + "[" + i + "]", list.get(i)).ifPresent(texts::add);
        }
        return section.has(key) ? Optional.of(texts) : Optional.empty();
    }

    private static Optional<Map<String, String>> textMap(Section section, String key) {
        Optional<Section> map = section.section(key);
        Map<String, String> texts = new LinkedHashMap<>();
        for (String name : map.map(m -> m.values().keySet()).orElse(Set.of())) {
            Object value = map.get().values().get(name);
            scalar(map.get(), name, value).ifPresent(text -> texts.put(name, text));
        }
        return map.map(m -> texts);
    }

    private static Optional<String> scalar(Section section, String key, Object value) {
        Optional<String> text = Scalars.text(value);
        if (text.isEmpty()) {
            section.report(key, Section.is(value), Phrase.of("write-text"));
        }
        return text;
    }

    private static Optional<List<String>> command(Section section, String key) {
        int before = section.problems().size();
        List<String> command = TEXTS.read(section, key).orElse(List.of());
        if (section.has(key) && command.isEmpty() && section.problems().size() == before) {
            section.report(
                    key, Phrase.of("is-empty-list"), Phrase.of("write-program-and-arguments"));
        } else if (!command.isEmpty() && command.get(0).isBlank()) {
            section.report(key + "[0]", Phrase.of("is-blank"), Phrase.of("write-program"));
        }
        return Optional.of(command).filter(c -> !c.isEmpty());
    }

    private static void checkVariables(Section section, String key, Map<String, String> variables) {
        for (String name : variables.keySet()) {
            if (!name.matches("[A-Za-z_][A-Za-z0-9_]*")) {
                section.report(
                        key + "." + name, Phrase.of("no-variable"), Phrase.of("use-variable-name"));
            }
        }
    }
}
