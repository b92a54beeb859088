package io.understudy.part.sheet;

import java.util.List;

/**
 * The cells of a file, before anybody knows what they mean.
 *
 * @param encoding in which the text was read; {@code xlsx} for a workbook
 * @param lines without the empty ones
 */
record CellGrid(String encoding, List<Line> lines) {

    /**
     * A row with its cells.
     *
     * @param number as a spreadsheet counts it
     */
    record Line(int number, List<String> cells) {

        boolean isEmpty() {
            return cells.stream().allMatch(cell -> Cells.trim(cell).isEmpty());
        }
    }
}
