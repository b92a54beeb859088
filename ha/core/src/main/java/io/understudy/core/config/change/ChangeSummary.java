package io.understudy.core.config.change;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Describes a configuration change in one line. It names objects and keys, never their values. */
public final class ChangeSummary {

    private static final int MAX_CLAUSES = 5;
    private static final String GROUPS = "groups";
    private static final Set<String> OBJECT_LISTS = Set.of("instances", "services", "databases");

    private final List<Phrase> removals = new ArrayList<>();
    private final List<Phrase> others = new ArrayList<>();

    private ChangeSummary() {}

    /** Returns a text such as "Removed service devices of demo". Removals come first. */
    public static Phrase of(List<GroupConfiguration> before, List<GroupConfiguration> after) {
        ChangeSummary summary = new ChangeSummary();
        summary.compareLists(
                GROUPS,
                "",
                before.stream().map(GroupFile::toTree).toList(),
                after.stream().map(GroupFile::toTree).toList());
        List<Phrase> clauses = new ArrayList<>(summary.removals);
        clauses.addAll(summary.others);
        Phrase shown =
                Phrase.list(clauses.stream().limit(MAX_CLAUSES).toList())
                        .orElse(Phrase.of("change.none"));
        return clauses.size() > MAX_CLAUSES
                ? Phrase.of("change.more", shown, clauses.size() - MAX_CLAUSES)
                : shown;
    }

    /** Returns whether it found an added, removed or changed object. */
    private boolean compareLists(String kind, String parent, Object before, Object after) {
        Map<String, Map<?, ?>> old = byName(kind, before);
        Map<String, Map<?, ?>> now = byName(kind, after);
        for (String name : old.keySet()) {
            if (!now.containsKey(name)) {
                removals.add(Phrase.of("change.removed", label(kind, name, parent)));
            }
        }
        now.forEach(
                (name, object) -> {
                    Phrase label = label(kind, name, parent);
                    if (old.containsKey(name)) {
                        compareObjects(name, label, old.get(name), object);
                    } else {
                        others.add(Phrase.of("change.added", label));
                    }
                });
        return !old.equals(now);
    }

    private void compareObjects(String name, Phrase label, Map<?, ?> before, Map<?, ?> after) {
        Set<String> keys = new TreeSet<>();
        before.keySet().forEach(key -> keys.add(key.toString()));
        after.keySet().forEach(key -> keys.add(key.toString()));
        List<String> changed = new ArrayList<>();
        for (String key : keys) {
            boolean described =
                    OBJECT_LISTS.contains(key)
                            && compareLists(key, name, before.get(key), after.get(key));
            if (!described && !Objects.equals(before.get(key), after.get(key))) {
                changed.add(key);
            }
        }
        if (!changed.isEmpty()) {
            others.add(Phrase.of("change.changed", label, String.join(", ", changed)));
        }
    }

    private static Map<String, Map<?, ?>> byName(String kind, Object list) {
        Map<String, Map<?, ?>> named = new LinkedHashMap<>();
        if (list instanceof List<?> elements) {
            for (Object element : elements) {
                Map<?, ?> object = (Map<?, ?>) element;
                named.put(
                        String.valueOf(object.get(kind.equals(GROUPS) ? "group" : "name")), object);
            }
        }
        return named;
    }

    private static Phrase label(String kind, String name, String parent) {
        return switch (kind) {
            case GROUPS -> Phrase.of("change.group", name);
            case "instances" -> Phrase.of("change.instance", name);
            case "services" -> Phrase.of("change.service", name, parent);
            default -> Phrase.of("change.database", name, parent);
        };
    }
}
