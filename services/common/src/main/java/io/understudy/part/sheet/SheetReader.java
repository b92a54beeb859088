package io.understudy.part.sheet;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads a CSV file or a workbook row by row, with its columns mapped to fields. */
public final class SheetReader implements Closeable {

    /** The limit for the rows below the headings. */
    public static final int MAX_ROWS = 200_000;

    /** Above the headings there may be a title. */
    private static final int TITLE_LINES = 10;

    /**
     * A row with its cells by field.
     *
     * @param row as a spreadsheet counts it
     * @param overflows whether it has more values than the table has columns
     */
    public record Entry(int row, Map<String, String> cells, boolean overflows) {}

    private final SheetLines lines;

    /** The rows that were read ahead to find the headings. */
    private final Deque<SheetLine> top = new ArrayDeque<>();

    private final List<String> headingCells;
    private final SheetLayout layout;
    private int rows;

    private SheetReader(SheetLines lines, Headings headings, ColumnChoice choice)
            throws IOException, SheetException {
        this.lines = lines;
        for (int i = 0; i < TITLE_LINES && top.size() == i; i++) {
            lines.next().ifPresent(top::add);
        }
        OptionalInt headingRow =
                choice.headingRow().isPresent() ? choice.headingRow() : detect(top, headings);
        headingCells = headingCells(top, headingRow.orElse(0));
        layout =
                new SheetLayout(
                        lines.encoding(),
                        headingRow,
                        ColumnMapping.of(headingCells, headings, choice));
        top.removeIf(line -> line.number() <= headingRow.orElse(0));
    }

    /**
     * Opens a file and reads its headings.
     *
     * @param encoding chosen by the user; empty for UTF-8. A byte order mark overrides it
     * @throws SheetException if it is not a table, or the choice does not fit it
     */
    public static SheetReader open(
            ByteSource file, String encoding, Headings headings, ColumnChoice choice)
            throws IOException, SheetException {
        byte[] signature;
        try (InputStream start = file.open()) {
            signature = start.readNBytes(Workbook.SHORTEST);
        }
        if (signature.length == 0) {
            throw new SheetException("sheet-empty");
        }
        if (Workbook.isOld(signature)) {
            throw new SheetException("sheet-old");
        }
        SheetLines lines =
                Workbook.is(signature)
                        ? new Workbook(file, line -> namesRequiredField(line, headings))
                        : new TextSheet(file, encoding);
        try {
            return new SheetReader(lines, headings, choice);
        } catch (IOException | SheetException e) {
            lines.close();
            throw e;
        }
    }

    public SheetLayout layout() {
        return layout;
    }

    /** Returns the next row; nothing at the end of the file, or if the columns are not mapped. */
    public Optional<Entry> next() throws IOException, SheetException {
        ColumnMapping mapping = layout.mapping();
        while (layout.isMapped()) {
            Optional<SheetLine> line = top.isEmpty() ? lines.next() : Optional.of(top.remove());
            if (line.isEmpty()) {
                break;
            }
            if (++rows > MAX_ROWS) {
                throw new SheetException("sheet-rows", MAX_ROWS);
            }
            List<String> cells = line.get().cells();
            // Joined lists repeat their headings. In a workbook, no separator can shift cells.
            if (!cells.equals(headingCells) || mapping.fields().size() < 2) {
                boolean overflows = lines instanceof TextSheet && mapping.overflows(cells);
                return Optional.of(new Entry(line.get().number(), mapping.read(cells), overflows));
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }

    /** Finds the first row with the most known headings; one with the required field wins. */
    private static OptionalInt detect(Collection<SheetLine> top, Headings headings) {
        OptionalInt best = OptionalInt.empty();
        int bestScore = 0;
        for (SheetLine line : top) {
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
    private static List<String> headingCells(Collection<SheetLine> top, int row)
            throws SheetException {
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

    private static boolean namesRequiredField(SheetLine line, Headings headings) {
        return line.cells().stream()
                .flatMap(cell -> headings.match(cell).stream())
                .anyMatch(match -> match.field().equals(headings.required()));
    }
}
