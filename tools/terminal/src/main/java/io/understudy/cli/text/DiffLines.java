package io.understudy.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lays out a configuration change for a terminal.
 *
 * <p>A node reports each change as one line: {@code + field: value}, {@code - field: value} or
 * {@code ~ field: before -> after}, with maps and lists in flow style. A line that is too wide
 * becomes an indented block. The node does not quote strings, so lists of strings are never split,
 * and a value with unbalanced brackets is printed as it is. No text is ever dropped.
 */
public final class DiffLines {

    private static final int WIDTH = 80;
    private static final int MAX_DEPTH = 16;
    private static final String INDENT = "  ";
    private static final Pattern CHANGE = Pattern.compile("([-+~]) (.+?): (.*)", Pattern.DOTALL);
    private static final Pattern ENTRY = Pattern.compile("([\\w.-]+): (.*)", Pattern.DOTALL);

    private DiffLines() {}

    /** Returns the indented lines for one change; other text, such as a warning, stays one line. */
    public static List<String> of(String change) {
        Matcher parts = CHANGE.matcher(change);
        if (fits(INDENT + change) || !parts.matches()) {
            return List.of(INDENT + change);
        }
        String field = parts.group(2);
        if (!parts.group(1).equals("~")) {
            return block(parts.group(1), field, parts.group(3));
        }
        List<String> sides = split(parts.group(3), " -> ");
        if (sides.size() != 2) {
            return List.of(INDENT + change);
        }
        List<String> lines = new ArrayList<>(block("-", field, sides.get(0)));
        lines.addAll(block("+", field, sides.get(1)));
        return lines;
    }

    private static List<String> block(String sign, String field, String value) {
        String margin = INDENT + sign + " ";
        return entry(field, value, WIDTH - margin.length(), 0).stream()
                .flatMap(String::lines)
                .map(line -> margin + line)
                .toList();
    }

    private static List<String> entry(String key, String value, int room, int depth) {
        String inline = key + ": " + value;
        List<String> children =
                Columns.width(inline) <= room
                        ? List.of()
                        : expand(value, room - INDENT.length(), depth + 1);
        if (children.isEmpty()) {
            return List.of(inline);
        }
        List<String> lines = new ArrayList<>(List.of(key + ":"));
        children.forEach(child -> lines.add(INDENT + child));
        return lines;
    }

    /** Returns a map or a list of maps in block style, and no lines for any other value. */
    private static List<String> expand(String value, int room, int depth) {
        List<String> lines = new ArrayList<>();
        if (depth > MAX_DEPTH) {
            return lines;
        }
        if (value.startsWith("{") && value.endsWith("}")) {
            for (String text : entries(inner(value))) {
                Matcher entry = ENTRY.matcher(text);
                if (!entry.matches()) {
                    return List.of();
                }
                lines.addAll(entry(entry.group(1), entry.group(2), room, depth));
            }
        } else if (value.startsWith("[{") && value.endsWith("}]")) {
            for (String element : split(inner(value), ", ")) {
                List<String> fields = expand(element, room - INDENT.length(), depth + 1);
                if (fields.isEmpty()) {
                    return List.of();
                }
                lines.add("- " + fields.get(0));
                fields.stream().skip(1).forEach(field -> lines.add(INDENT + field));
            }
        }
        return lines;
    }

    /** Splits a map; a comma that is not followed by a key belongs to the value before it. */
    private static List<String> entries(String map) {
        List<String> entries = new ArrayList<>();
        for (String part : split(map, ", ")) {
            int last = entries.size() - 1;
            if (last < 0 || ENTRY.matcher(part).matches()) {
                entries.add(part);
            } else {
                entries.set(last, entries.get(last) + ", " + part);
            }
        }
        return entries;
    }

    /** Splits at separators outside brackets. Returns no parts if the brackets are unbalanced. */
    private static List<String> split(String text, String separator) {
        List<String> parts = new ArrayList<>();
        int open = 0;
        int start = 0;
        for (int i = 0; i < text.length() && open >= 0; i++) {
            char c = text.charAt(i);
            if (c == '{' || c == '[') {
                open++;
            } else if (c == '}' || c == ']') {
                open--;
            } else if (open == 0 && i >= start && text.startsWith(separator, i)) {
                parts.add(text.substring(start, i));
                start = i + separator.length();
            }
        }
        parts.add(text.substring(start));
        return open == 0 ? parts : List.of();
    }

    private static String inner(String bracketed) {
        return bracketed.substring(1, bracketed.length() - 1);
    }

    private static boolean fits(String line) {
        return Columns.width(line) <= WIDTH;
    }
}
