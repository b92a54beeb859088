package io.understudy.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Breaks sentences into lines of a given width, at blanks where there are any. */
public final class Wrapping {

    /** A command in brackets or at the end of a text is one word, so that it can be pasted. */
    private static final String COMMAND = "(?:understudy|systemctl) [ -'*-~]*[\\w'](?=[)）]|$)";

    private static final Pattern WORD =
            Pattern.compile(
                    "(?<command>(?:[(（]|(?<=: |：))"
                            + COMMAND
                            + "[)）]?[,.，。]?)|\\S+?(?=\\s|$|(?:[(（]|(?<=：))"
                            + COMMAND
                            + ")");

    private Wrapping() {}

    /** Returns {@code text} in lines of at most {@code width} cells, in order. */
    public static List<String> wrap(String text, int width) {
        return wrap(text, width, width);
    }

    /**
     * Returns {@code text} in lines, in order.
     *
     * @param first at most so many cells for the first line
     * @param others at most so many for each of the others
     */
    public static List<String> wrap(String text, int first, int others) {
        List<String> lines = new ArrayList<>();
        int width = first;
        StringBuilder line = new StringBuilder();
        Matcher word = WORD.matcher(text.strip());
        for (int end = 0; word.find(); end = word.end()) {
            String rest = word.group();
            String gap = word.start() > end ? " " : "";
            if (line.length() > 0 && Columns.width(line + gap + rest) > width) {
                lines.add(line.toString());
                line.setLength(0);
                width = others;
            }
            while (word.group("command") == null && Columns.width(rest) > width) {
                int taken = prefix(rest, width);
                lines.add(rest.substring(0, taken));
                rest = rest.substring(taken);
                width = others;
            }
            line.append(line.length() > 0 ? gap : "").append(rest);
        }
        if (line.length() > 0) {
            lines.add(line.toString());
        }
        return lines;
    }

    /** Returns how many chars of {@code text} fit into {@code width} cells, at least one. */
    private static int prefix(String text, int width) {
        int end = text.offsetByCodePoints(0, 1);
        while (end < text.length()) {
            int next = text.offsetByCodePoints(end, 1);
            if (Columns.width(text.substring(0, next)) > width) {
                break;
            }
            end = next;
        }
        return end;
    }
}
