package io.understudy.part.sheet;

import io.understudy.part.view.SheetColumn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Which column holds which field. It is made from the heading row alone and then converts one row
 * at a time.
 *
 * @param columns all columns, from left to right
 * @param unresolved fields for which the user has to choose a column: the required field if it has
 *     none, and those that several headings name equally well
 * @param ambiguous whether there are fields of the second sort
 */
public record ColumnMapping(List<SheetColumn> columns, List<String> unresolved, boolean ambiguous) {

    /**
     * Maps columns by the user's choice, and the remaining ones by their headings.
     *
     * @param headingCells one for each column; empty strings if the table has no headings
     * @throws SheetException if the choice does not fit the table or the import
     */
    public static ColumnMapping of(
            List<String> headingCells, Headings headings, ColumnChoice choice)
            throws SheetException {
        List<String> fields = chosen(headingCells, headings, choice);
        List<String> unresolved = new ArrayList<>();
        for (String field : headings.fields()) {
            if (!fields.contains(field)) {
                List<Integer> best = bestColumns(field, headingCells, headings, choice);
                if (best.size() == 1) {
                    fields.set(best.get(0), field);
                } else if (best.size() > 1) {
                    unresolved.add(field);
                }
            }
        }
        boolean ambiguous = !unresolved.isEmpty();
        if (!fields.contains(headings.required()) && !unresolved.contains(headings.required())) {
            unresolved.add(0, headings.required());
        }
        return new ColumnMapping(
                IntStream.range(0, fields.size())
                        .mapToObj(
                                i ->
                                        new SheetColumn(
                                                Cells.trim(headingCells.get(i)), fields.get(i)))
                        .toList(),
                List.copyOf(unresolved),
                ambiguous);
    }

    /** Returns the field that the user chose for each column, or an empty string. */
    private static List<String> chosen(
            List<String> headingCells, Headings headings, ColumnChoice choice)
            throws SheetException {
        if (choice.columns().size() > Math.max(1, headingCells.size())) {
            throw new SheetException(
                    "sheet-columns-count", choice.columns().size(), headingCells.size());
        }
        List<String> fields = new ArrayList<>(Collections.nCopies(headingCells.size(), ""));
        for (int i = 0; i < fields.size(); i++) {
            String entry = choice.of(i);
            if (entry.equals(ColumnChoice.AUTO) || entry.equals(ColumnChoice.IGNORE)) {
                continue;
            }
            if (!headings.fields().contains(entry) || fields.contains(entry)) {
                throw new SheetException(
                        "sheet-columns-field", entry, String.join(", ", headings.fields()));
            }
            boolean holdsSecrets =
                    headings.match(headingCells.get(i))
                            .filter(match -> Cells.isSecret(match.field()))
                            .isPresent();
            if (holdsSecrets && !Cells.isSecret(entry)) {
                throw new SheetException("sheet-columns-secret", headingCells.get(i), entry);
            }
            fields.set(i, entry);
        }
        return fields;
    }

    private static List<Integer> bestColumns(
            String field, List<String> headingCells, Headings headings, ColumnChoice choice) {
        List<Integer> best = new ArrayList<>();
        int bestRank = Integer.MAX_VALUE;
        for (int i = 0; i < headingCells.size(); i++) {
            Optional<Headings.Match> match =
                    headings.match(headingCells.get(i)).filter(one -> one.field().equals(field));
            if (match.isEmpty() || !choice.of(i).equals(ColumnChoice.AUTO)) {
                continue;
            }
            if (match.get().rank() < bestRank) {
                bestRank = match.get().rank();
                best.clear();
            }
            if (match.get().rank() == bestRank) {
                best.add(i);
            }
        }
        return best;
    }

    /** Returns the fields that have a column, from left to right. */
    public List<String> fields() {
        return columns.stream().map(SheetColumn::field).filter(field -> !field.isEmpty()).toList();
    }

    /** Returns the headings of the columns that are not read. */
    public List<String> ignored() {
        return columns.stream()
                .filter(column -> column.field().isEmpty() && !column.heading().isEmpty())
                .map(SheetColumn::heading)
                .toList();
    }

    /** Returns the cleaned cells of a row by field. Cells that a short row lacks are empty. */
    public Map<String, String> read(List<String> row) {
        Map<String, String> cells = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            String field = columns.get(i).field();
            if (!field.isEmpty()) {
                cells.put(field, Cells.clean(field, i < row.size() ? row.get(i) : ""));
            }
        }
        return cells;
    }

    /** Returns whether a row has values to the right of the last column. */
    public boolean overflows(List<String> row) {
        return row.stream().skip(columns.size()).anyMatch(cell -> !Cells.trim(cell).isEmpty());
    }
}
