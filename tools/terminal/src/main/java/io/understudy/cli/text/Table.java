package io.understudy.cli.text;

import io.understudy.cli.Console;
import java.util.List;

/** Prints rows of equal length in aligned columns. */
public final class Table {

    private Table() {}

    public static void print(Console console, List<List<String>> rows) {
        int[] widths = new int[rows.isEmpty() ? 0 : rows.get(0).size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], Columns.width(row.get(i)));
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(Columns.fit(Columns.printable(row.get(i)), widths[i] + 2));
            }
            console.out().println(line.toString().stripTrailing());
        }
    }
}
