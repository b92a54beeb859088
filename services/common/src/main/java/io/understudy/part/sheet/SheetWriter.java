package io.understudy.part.sheet;

import java.util.List;
import java.util.stream.Collectors;

/** Writes a table (RFC 4180) that a spreadsheet takes as text, whatever people typed. */
public final class SheetWriter {

    /** Beginnings that make a spreadsheet calculate, full-width forms too. */
    private static final String FORMULA = "=+-@\t\r\n\uff1d\uff0b\uff0d\uff20";

    private final StringBuilder table = new StringBuilder("\ufeff");

    /** Adds a row; null is an empty cell. */
    public void add(List<?> cells) {
        table.append(
                cells.stream()
                        .map(cell -> field(cell == null ? "" : cell.toString()))
                        .collect(Collectors.joining(",", "", "\r\n")));
    }

    private static String field(String text) {
        return '"' + (calculates(text) ? "'" : "") + text.replace("\"", "\"\"") + '"';
    }

    private static boolean calculates(String text) {
        String rest = text.stripLeading();
        return !text.isEmpty() && FORMULA.indexOf(text.charAt(0)) >= 0
                || !rest.isEmpty() && FORMULA.indexOf(rest.charAt(0)) >= 0;
    }

    /** Returns a cell without the sign that {@link #add} put before it. */
    static String bare(String cell) {
        return cell.startsWith("'") && calculates(cell.substring(1)) ? cell.substring(1) : cell;
    }

    @Override
    public String toString() {
        return table.toString();
    }
}
