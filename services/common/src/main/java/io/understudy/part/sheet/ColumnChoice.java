package io.understudy.part.sheet;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The user's corrections to the automatic mapping of columns.
 *
 * @param columns from left to right: a field, {@code -} to ignore the column, or {@code auto} to go
 *     by its heading, as all further columns do
 * @param headingRow the row of the headings, 0 if there are none; empty to detect it
 */
public record ColumnChoice(List<String> columns, OptionalInt headingRow) {

    static final String AUTO = "auto";
    static final String IGNORE = "-";

    /**
     * Reads the request parameters {@code columns} and {@code headingRow}; either may be empty.
     *
     * @throws SheetException if the row is not a number
     */
    public static ColumnChoice parse(String columns, String headingRow) throws SheetException {
        if (!headingRow.matches("\\d{0,6}")) {
            throw new SheetException("sheet-heading-row", headingRow);
        }
        return new ColumnChoice(
                columns.isBlank()
                        ? List.of()
                        : Stream.of(columns.split(",", -1))
                                .map(entry -> entry.isBlank() ? AUTO : entry.strip())
                                .toList(),
                headingRow.isEmpty()
                        ? OptionalInt.empty()
                        : OptionalInt.of(Integer.parseInt(headingRow)));
    }

    String of(int column) {
        return column < columns.size() ? columns.get(column) : AUTO;
    }
}
