package io.understudy.part.sheet;

import io.understudy.part.sheet.CellGrid.Line;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A table whose columns are mapped to fields.
 *
 * @param encoding in which the text was read; {@code xlsx} for a workbook
 * @param headingRow 0 if the table has no headings; empty if they were not found
 * @param entries empty unless the sheet {@link #isMapped}
 */
public record NamedSheet(
        String encoding, OptionalInt headingRow, ColumnMapping mapping, List<Entry> entries) {

    /** So many rows a table may have. */
    public static final int MOST_ROWS = 10_000;

    /** Above the headings there may be a title. */
    private static final int TITLE_LINES = 10;

    /**
     * A row with its cells by field.
     *
     * @param row as a spreadsheet counts it
     * @param overflows whether it has more values than the table has columns
     */
    public record Entry(int row, Map<String, String> cells, boolean overflows) {}

    /**
     * Reads a file.
     *
     * @param encoding chosen by a person; empty to have it found
     * @param language of the reader
     * @throws SheetException if it is no table, or the choice does not fit it
     */
    public static NamedSheet read(
            byte[] file, String encoding, String language, Headings headings, ColumnChoice choice)
            throws SheetException {
        if (file.length == 0) {
            throw new SheetException("sheet-empty");
        }
        if (Workbook.isOld(file)) {
            throw new SheetException("sheet-old");
        }
        int most = MOST_ROWS + TITLE_LINES + 1;
        boolean workbook = Workbook.is(file);
        CellGrid grid =
                workbook
                        ? Workbook.read(file, most)
                        : TextSheet.read(file, encoding, language, most);
        List<Line> top = grid.lines().subList(0, Math.min(grid.lines().size(), TITLE_LINES));
        OptionalInt headingRow =
                choice.headingRow().isPresent() ? choice.headingRow() : detect(top, headings);
        List<String> headingCells = headingCells(top, headingRow.orElse(0));
        ColumnMapping mapping = ColumnMapping.of(headingCells, headings, choice);
        NamedSheet empty = new NamedSheet(grid.encoding(), headingRow, mapping, List.of());
        if (!empty.isMapped()) {
            return empty;
        }
        List<Line> rows =
                grid.lines().stream()
                        .filter(line -> line.number() > headingRow.getAsInt())
                        .toList();
        if (rows.size() > MOST_ROWS) {
            throw new SheetException("sheet-rows", MOST_ROWS);
        }
        // Joined lists repeat their headings. In a workbook, no separator can shift cells.
        List<Entry> entries =
                rows.stream()
                        .filter(
                                line ->
                                        mapping.fields().size() < 2
                                                || !line.cells().equals(headingCells))
                        .map(
                                line ->
                                        new Entry(
                                                line.number(),
                                                mapping.read(line.cells()),
                                                !workbook && mapping.overflows(line.cells())))
                        .toList();
        return new NamedSheet(grid.encoding(), headingRow, mapping, entries);
    }

    /** Returns whether the rows can be read without a further choice by the user. */
    public boolean isMapped() {
        return headingRow.isPresent() && mapping.unresolved().isEmpty();
    }

    /** Finds the first row with the most known headings; one with the required field wins. */
    private static OptionalInt detect(List<Line> top, Headings headings) {
        OptionalInt best = OptionalInt.empty();
        int bestScore = 0;
        for (Line line : top) {
            Set<String> fields =
                    line.cells().stream()
                            .map(headings::match)
                            .flatMap(Optional::stream)
                            .map(Headings.Match::field)
                            .collect(Collectors.toSet());
            boolean required = fields.contains(headings.required());
            int score = fields.size() + (required ? headings.fields().size() : 0);
            if (score > bestScore) {
                best = OptionalInt.of(line.number());
                bestScore = score;
            }
        }
        return best;
    }

    /** Without a heading row the headings are blank: the first row may hold a password. */
    private static List<String> headingCells(List<Line> top, int row) throws SheetException {
        if (row == 0) {
            return Collections.nCopies(
                    top.stream().mapToInt(line -> line.cells().size()).max().orElse(0), "");
        }
        return top.stream()
                .filter(line -> line.number() == row)
                .findFirst()
                .orElseThrow(() -> new SheetException("sheet-heading-row", row))
                .cells();
    }
}
