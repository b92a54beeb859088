package io.understudy.devices.template;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The configuration of a device as it prints it: lines, and below some of them others that stand
 * further in.
 */
public final class ConfigurationText {

    private final List<String> lines;

    public ConfigurationText(String text) {
        lines = text.lines().map(String::stripTrailing).toList();
    }

    List<String> lines() {
        return lines;
    }

    /** Returns whether a line matches as a whole. */
    boolean has(Pattern line) {
        return lines.stream().anyMatch(one -> line.matcher(one).matches());
    }

    /** Returns what matches among all lines. */
    Stream<Matcher> find(Pattern line) {
        return find(lines, line);
    }

    /** Returns what matches below a line, down to the next one that stands as far out. */
    Stream<Matcher> findBelow(Pattern head, Pattern line) {
        return find(below(head), line);
    }

    private static Stream<Matcher> find(List<String> lines, Pattern line) {
        return lines.stream().map(line::matcher).filter(Matcher::matches);
    }

    private List<String> below(Pattern head) {
        List<String> found = new ArrayList<>();
        int outside = -1;
        for (String line : lines) {
            int indent = line.length() - line.stripLeading().length();
            if (outside >= 0 && !line.isBlank() && indent > outside) {
                found.add(line);
            } else {
                outside = head.matcher(line).matches() ? indent : -1;
            }
        }
        return found;
    }

    /** Returns what is defined below lines with a name, each with that name's match. */
    Stream<Named> findNamed(Pattern head, Pattern line) {
        List<Named> found = new ArrayList<>();
        Matcher name = null;
        int outside = -1;
        for (String one : lines) {
            int indent = one.length() - one.stripLeading().length();
            if (outside >= 0 && !one.isBlank() && indent > outside) {
                Matcher inside = line.matcher(one);
                if (inside.matches()) {
                    found.add(new Named(name.group("name"), inside));
                }
            } else {
                name = head.matcher(one);
                outside = name.matches() ? indent : -1;
            }
        }
        return found.stream();
    }

    /** A line, and the name of what it stands in. */
    record Named(String name, Matcher line) {}
}
