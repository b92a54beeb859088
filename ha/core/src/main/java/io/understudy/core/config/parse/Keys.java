package io.understudy.core.config.parse;

import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Declares the keys of a section. A table function calls one method per key, giving its name, type,
 * default, accessor and description. The same function reads a document, writes a record and
 * generates the reference page, so each key is defined once.
 *
 * @param <R> the record of the section
 */
public final class Keys<R> {

    private final Section section;
    private final Optional<R> record;
    private final Map<String, Object> tree = new LinkedHashMap<>();
    private final List<Row> rows = new ArrayList<>();

    private Keys(Section section, Optional<R> record) {
        this.section = section;
        this.record = record;
    }

    /** Reads a section; empty if it has any problem. */
    public static <R> Optional<R> read(
            Section section, Function<Keys<R>, R> table, BiConsumer<Section, R> rules) {
        int before = section.problems().size();
        R record = readLeniently(section, table, rules);
        return section.problems().size() == before ? Optional.of(record) : Optional.empty();
    }

    /** Reads a section, with placeholders for invalid values. */
    public static <R> R readLeniently(
            Section section, Function<Keys<R>, R> table, BiConsumer<Section, R> rules) {
        R record = table.apply(new Keys<>(section, Optional.empty()));
        rules.accept(section, record);
        section.end();
        return record;
    }

    /** Writes a record as a section; the inverse of {@link #read}. */
    public static <R> Map<String, Object> write(R record, Function<Keys<R>, R> table) {
        return filled(Section.empty(), Optional.of(record), table).tree;
    }

    /** Writes only the keys declared with {@link Key#atStart}. */
    public static <R> Map<String, Object> writeForStart(R record, Function<Keys<R>, R> table) {
        Keys<R> keys = filled(Section.empty(), Optional.of(record), table);
        keys.rows.stream().filter(row -> !row.atStart()).forEach(r -> keys.tree.remove(r.key()));
        return keys.tree;
    }

    /** Returns the record with all defaults. */
    public static <R> R usual(Function<Keys<R>, R> table) {
        return table.apply(new Keys<>(Section.empty(), Optional.empty()));
    }

    /** Returns the reference rows for the keys that this section may have. */
    public static <R> List<Row> rows(Section section, Function<Keys<R>, R> table) {
        return filled(section, Optional.empty(), table).rows;
    }

    /** Runs the table function and returns what it declared. */
    private static <R> Keys<R> filled(
            Section section, Optional<R> record, Function<Keys<R>, R> table) {
        Keys<R> keys = new Keys<>(section, record);
        Objects.requireNonNull(table.apply(keys), "record");
        return keys;
    }

    /** A required key. If it is missing, {@code example} is the hint and the placeholder. */
    public <T> Key<T> required(String key, ValueType<T> kind, T example, Function<R, T> value) {
        Optional<T> given = ask(key, kind, value.andThen(Optional::of), v -> true);
        if (record.isEmpty() && !section.has(key)) {
            section.report(
                    key,
                    Phrase.of("missing"),
                    example instanceof Enum
                            ? Phrase.of("add-one-of", key, kind.form().replace("one of ", ""))
                            : Phrase.of("add-line", key + ": " + example));
        }
        return new Key<>(rows, key, kind, "-", given.orElse(example));
    }

    /** A key with a default, which is always written. */
    public <T> Key<T> or(String key, ValueType<T> kind, T usual, Function<R, T> value) {
        Optional<T> given = ask(key, kind, value.andThen(Optional::of), v -> true);
        return new Key<>(rows, key, kind, shown(kind, usual), given.orElse(usual));
    }

    /** A key with a default, which is written only if it differs. */
    public <T> Key<T> rare(String key, ValueType<T> kind, T usual, Function<R, T> value) {
        Optional<T> given = ask(key, kind, value.andThen(Optional::of), v -> !v.equals(usual));
        return new Key<>(rows, key, kind, shown(kind, usual), given.orElse(usual));
    }

    /** An optional key without a default. */
    public <T> Key<Optional<T>> optional(
            String key, ValueType<T> kind, Function<R, Optional<T>> value) {
        return new Key<>(rows, key, kind, "-", ask(key, kind, value, v -> true));
    }

    /** Rejects a key that conflicts with another key's value. */
    public void refuse(String key, Phrase problem, Phrase mend) {
        if (section.has(key)) {
            section.report(key, problem, mend);
        }
    }

    /** Returns whether a key that the others depend on is unusable; they are then not checked. */
    public boolean endsWithout(String key) {
        boolean ends = record.isEmpty() && !section.isGood(key);
        if (ends) {
            section.leaveRest();
        }
        return ends;
    }

    /**
     * Accepts another spelling of a key. The key itself is stored, so that every release can read
     * it.
     */
    public void alias(String alias, String key) {
        if (section.values().containsKey(alias) && !section.values().containsKey(key)) {
            section.values().put(key, section.values().remove(alias));
        }
    }

    /** Reads {@code false} and {@code no} as {@code off}, as YAML 1.1 does. */
    public void withOff(String... names) {
        for (String key : names) {
            if (!Scalars.flag(section.values().get(key)).orElse(true)) {
                section.values().put(key, "off");
            }
        }
    }

    private <T> Optional<T> ask(
            String key, ValueType<T> kind, Function<R, Optional<T>> value, Predicate<T> written) {
        if (record.isEmpty()) {
            return kind.read(section, key);
        }
        Optional<T> had = value.apply(record.get());
        had.filter(written).ifPresent(v -> tree.put(key, kind.writer().apply(v)));
        return had;
    }

    private static <T> String shown(ValueType<T> kind, T usual) {
        String text = kind.writer().apply(usual).toString();
        return Set.of("", "[]", "{}").contains(text) ? "none" : "`" + text + "`";
    }

    /** A declared key that still needs its description. */
    public record Key<T>(List<Row> rows, String name, ValueType<?> kind, String usual, T value) {

        /** Describes the key and returns its value. */
        public T describe(String meaning) {
            return describe(usual, meaning);
        }

        /** Describes the key and its default, and returns its value. */
        public T describe(String without, String meaning) {
            rows.add(new Row(name, kind.form(), without, meaning, false));
            return value;
        }

        /**
         * Like {@link #describe(String, String)}, for a key that takes effect at the next start.
         */
        public T atStart(String without, String meaning) {
            rows.add(new Row(name, kind.form(), without, meaning, true));
            return value;
        }
    }

    /**
     * A row of the reference page.
     *
     * @param form the allowed values
     * @param without the default
     * @param atStart whether a change takes effect at the next start
     */
    public record Row(String key, String form, String without, String meaning, boolean atStart) {}
}
