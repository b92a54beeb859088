package io.understudy.devices.snapshot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A device's configuration at one moment. The order of lines does not count, because devices print
 * a line that was entered again in another place; the order of servers does.
 *
 * @param serverOrder the entries of all ordered server lists, as the device tries them
 */
public record ConfigurationSnapshot(Set<ConfigurationLine> lines, List<String> serverOrder) {

    /** Stands for a configuration that was not read. */
    public static final ConfigurationSnapshot EMPTY =
            new ConfigurationSnapshot(Set.of(), List.of());

    /** Separators, comments and headers, which contain times and sizes. */
    private static final Pattern COMMENT =
            Pattern.compile("[!#].*|Building configuration.*|Current configuration ?:.*");

    public ConfigurationSnapshot {
        lines = Collections.unmodifiableSet(new LinkedHashSet<>(lines));
        serverOrder = List.copyOf(serverOrder);
    }

    /**
     * Parses a configuration in which indentation shows the sections.
     *
     * @param ignored patterns of lines that the device changes by itself
     */
    public static ConfigurationSnapshot parse(
            List<String> printed, List<Pattern> ignored, List<String> serverOrder) {
        Set<ConfigurationLine> lines = new LinkedHashSet<>();
        TreeMap<Integer, String> headingsByIndent = new TreeMap<>();
        for (String line : printed) {
            String text = line.strip();
            if (text.isEmpty() || ignored.stream().anyMatch(one -> one.matcher(line).matches())) {
                continue;
            }
            int indent = line.length() - line.stripLeading().length();
            headingsByIndent.tailMap(indent).clear();
            if (!COMMENT.matcher(text).matches()) {
                lines.add(new ConfigurationLine(new ArrayList<>(headingsByIndent.values()), text));
                headingsByIndent.put(indent, text);
            }
        }
        return new ConfigurationSnapshot(lines, serverOrder);
    }

    /** Returns the lines of this snapshot that are not among the given ones. */
    List<ConfigurationLine> without(Collection<ConfigurationLine> others) {
        Set<ConfigurationLine> rest = new LinkedHashSet<>(lines);
        others.forEach(rest::remove);
        return List.copyOf(rest);
    }

    /** Describes, without secrets, how this differs from an earlier snapshot; empty if equal. */
    public List<String> differencesFrom(ConfigurationSnapshot before) {
        return describe(before.without(lines), without(before.lines), before.serverOrder);
    }

    /** Marks missing lines with {@code -}, extra ones with {@code +}, an order with {@code ~}. */
    List<String> describe(
            List<ConfigurationLine> missing, List<ConfigurationLine> extra, List<String> order) {
        List<String> found = new ArrayList<>();
        missing.forEach(line -> found.add("- " + line));
        extra.forEach(line -> found.add("+ " + line));
        List<String> expected = order.stream().filter(serverOrder::contains).distinct().toList();
        List<String> actual = serverOrder.stream().filter(order::contains).distinct().toList();
        if (!expected.equals(actual)) {
            found.add("~ " + String.join(", ", actual));
        }
        return found;
    }
}
