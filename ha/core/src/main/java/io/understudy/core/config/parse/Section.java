package io.understudy.core.config.parse;

import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One map of a document being read. Tracks the requested keys and reports the others as unknown at
 * {@link #end()}. Values are validated by their {@link ValueType}.
 */
public final class Section {

    private static final Pattern GLUED =
            Pattern.compile("([A-Za-z][A-Za-z0-9-]*)[:\uFF1A](.*)", Pattern.DOTALL);

    private final Map<String, Object> values = new LinkedHashMap<>();
    private final String path;
    private final List<Problem> problems;
    private final Set<String> known = new LinkedHashSet<>();

    public Section(Map<?, ?> map, String path, List<Problem> problems) {
        map.forEach((key, value) -> values.put(String.valueOf(key), value));
        this.path = path;
        this.problems = problems;
    }

    /** Returns an empty section whose problems are discarded. */
    public static Section empty() {
        return new Section(Map.of(), "", new ArrayList<>());
    }

    /** Opens the element of a list, or reports that it is no map. */
    public static Optional<Section> open(Object value, String path, List<Problem> problems) {
        if (value instanceof Map<?, ?> map) {
            return Optional.of(new Section(map, path, problems));
        }
        Phrase mend = value instanceof String text ? apart(text) : Phrase.of("write-below");
        problems.add(new Problem(path, is(value), mend));
        return Optional.empty();
    }

    /** Without a space after the colon, YAML reads key and value as one string. */
    private static Phrase apart(String text) {
        Matcher glued = GLUED.matcher(text);
        return glued.matches()
                ? Phrase.of("write-apart", glued.group(1) + ": " + Lookalikes.strip(glued.group(2)))
                : Phrase.of("write-below");
    }

    public String path(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    public void report(String key, Phrase problem, Phrase mend) {
        problems.add(new Problem(path(key), problem, mend));
    }

    public boolean has(String key) {
        known.add(key);
        return values.containsKey(key);
    }

    /** Returns whether the key is present and has no reported problem. */
    public boolean isGood(String key) {
        return values.containsKey(key)
                && problems.stream().noneMatch(p -> p.field().equals(path(key)));
    }

    /** Returns the value as it is; empty, and reported, if the key is there without a value. */
    public Optional<Object> value(String key) {
        if (has(key) && values.get(key) == null) {
            report(key, Phrase.of("no-value"), Phrase.of("write-value"));
        }
        return Optional.ofNullable(values.get(key));
    }

    public List<Object> list(String key) {
        Optional<Object> value = value(key);
        if (value.isPresent() && !(value.get() instanceof List<?>)) {
            report(key, is(value.get()), Phrase.of("write-list"));
            return List.of();
        }
        return new ArrayList<>((List<?>) value.orElse(List.of()));
    }

    /** Opens the maps of a list; elements that are no maps are reported and left out. */
    public List<Section> sections(String key) {
        List<Section> sections = new ArrayList<>();
        List<Object> list = list(key);
        for (int i = 0; i < list.size(); i++) {
            open(list.get(i), path(key) + "[" + i + "]", problems).ifPresent(sections::add);
        }
        return sections;
    }

    public Optional<Section> section(String key) {
        return value(key).flatMap(v -> open(v, path(key), problems));
    }

    public Map<String, Object> values() {
        return values;
    }

    public List<Problem> problems() {
        return problems;
    }

    /** Suppresses unknown-key reports for the remaining keys. */
    public void leaveRest() {
        known.addAll(values.keySet());
    }

    /** Reports every key that was never asked for. */
    public void end() {
        for (String key : values.keySet()) {
            if (!known.contains(key)) {
                problems.add(ConfigSyntax.unknown(path(key), key, known));
            }
        }
    }

    /** Describes an unexpected value. */
    public static Phrase is(Object value) {
        if (value == null) {
            return Phrase.of("is-empty");
        }
        return value instanceof Map
                ? Phrase.of("is-map")
                : value instanceof List ? Phrase.of("is-list") : Phrase.of("is", value);
    }
}
