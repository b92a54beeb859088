package io.understudy.cli.text;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Names in a column that is too narrow for some of them. They are cut where they are alike, so that
 * {@code NMS-Server01} and {@code NMS-Server02} stay two names; names that no cut tells apart stay
 * whole and push the rest of their line to the right.
 */
public final class ShortNames {

    private final int width;
    private final int tail;

    private ShortNames(int width, int tail) {
        this.width = width;
        this.tail = tail;
    }

    /**
     * Returns how to show these names.
     *
     * @param names all that are in the column
     * @param width its cells
     */
    public static ShortNames of(Collection<String> names, int width) {
        Set<String> different = new LinkedHashSet<>(names);
        // Half of the room for the end, where numbers are; then less and more of it.
        for (int step = 0; step <= width; step++) {
            int tail = width / 2 + (step % 2 == 0 ? -step / 2 : (step + 1) / 2);
            if (tail < 0 || tail >= width) {
                continue;
            }
            Set<String> shown = new HashSet<>();
            different.forEach(name -> shown.add(cut(name, width, tail)));
            if (shown.size() == different.size()) {
                return new ShortNames(width, tail);
            }
        }
        return new ShortNames(width, width);
    }

    /** Returns the name, cut if need be and filled with blanks to the column's width. */
    public String fit(String name) {
        String shown = tail == width ? name : cut(name, width, tail);
        return shown + " ".repeat(Math.max(0, width - Columns.width(shown)));
    }

    private static String cut(String name, int width, int tail) {
        if (Columns.width(name) <= width) {
            return name;
        }
        int from = name.length();
        while (from > 0 && Columns.width(name.substring(from - 1)) <= tail) {
            from--;
        }
        return Columns.cut(name, width - Columns.width(name.substring(from)))
                + name.substring(from);
    }
}
