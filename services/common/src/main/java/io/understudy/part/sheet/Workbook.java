package io.understudy.part.sheet;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** One sheet of a workbook (.xlsx). */
final class Workbook implements SheetLines {

    private static final int MOST_COLUMNS = 100;
    private static final int MAX_SHEETS = 20;
    private static final int HEADING_ROWS = 30;

    /** The library throws when it is asked what a shorter file is. */
    static final int SHORTEST = 8;

    /** Excel stores this many digits of a number. */
    private static final int EXACT_DIGITS = 15;

    /** Beyond the range of a double. Written out, such a number could fill the heap. */
    private static final int MAX_EXPONENT = 400;

    private final ReadableWorkbook book;
    private final Iterator<Row> rows;

    /** Opens a workbook, which stays compressed in memory: the library needs random access. */
    Workbook(ByteSource file, Predicate<SheetLine> isHeading) throws SheetException {
        try (InputStream checked = file.open();
                InputStream read = file.open()) {
            WorkbookLimits.check(checked.readAllBytes());
            book = new ReadableWorkbook(read, new ReadingOptions(true, true));
            rows = tableSheet(isHeading).openStream().iterator();
        } catch (IOException | RuntimeException e) {
            throw new SheetException("sheet-broken");
        }
    }

    /** Returns the first visible sheet that has the headings, or else the first visible one. */
    private Sheet tableSheet(Predicate<SheetLine> isHeading) throws IOException, SheetException {
        List<Sheet> visible =
                book.getSheets()
                        .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
                        .limit(MAX_SHEETS)
                        .toList();
        for (Sheet sheet : visible.size() > 1 ? visible : List.<Sheet>of()) {
            try (Stream<Row> top = sheet.openStream()) {
                for (Row row : top.limit(HEADING_ROWS).toList()) {
                    if (isHeading.test(line(row))) {
                        return sheet;
                    }
                }
            }
        }
        return visible.isEmpty() ? book.getFirstSheet() : visible.get(0);
    }

    static boolean is(byte[] file) {
        return file.length >= SHORTEST && ReadableWorkbook.isOOXMLZipHeader(file);
    }

    /** Whether it is a workbook of the years before 2007, or one with a password. */
    static boolean isOld(byte[] file) {
        return file.length >= SHORTEST && ReadableWorkbook.isOLE2Header(file);
    }

    @Override
    public String encoding() {
        return "xlsx";
    }

    @Override
    public Optional<SheetLine> next() throws SheetException {
        try {
            while (rows.hasNext()) {
                SheetLine line = line(rows.next());
                if (!line.isEmpty()) {
                    return Optional.of(line);
                }
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            // A damaged workbook makes the library throw many kinds, also of indexes and numbers.
            throw new SheetException("sheet-broken");
        }
    }

    private static SheetLine line(Row row) throws SheetException {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < Math.min(row.getCellCount(), MOST_COLUMNS); i++) {
            cells.add(row.getOptionalCell(i).map(Workbook::text).orElse(""));
        }
        if (cells.stream().mapToInt(String::length).sum() > SheetLine.MAX_CHARACTERS) {
            throw new SheetException("sheet-row-long", row.getRowNum(), SheetLine.MAX_CHARACTERS);
        }
        return new SheetLine(row.getRowNum(), cells);
    }

    @Override
    public void close() throws IOException {
        book.close();
    }

    /** A day is a number that is only shown as one. */
    private static String text(Cell cell) {
        if (!(cell.getValue() instanceof BigDecimal value)) {
            return cell.getText();
        }
        if (Math.abs((long) value.scale()) > MAX_EXPONENT) {
            throw new NumberFormatException("no spreadsheet writes this exponent");
        }
        String form = String.valueOf(cell.getDataFormatString()).toLowerCase(Locale.ROOT);
        if (form.contains("yy") || form.contains("d") && form.contains("m")) {
            LocalDateTime day = cell.asDate();
            return day.toLocalTime().equals(LocalTime.MIDNIGHT)
                    ? day.toLocalDate().toString()
                    : day.withNano(0).toString().replace('T', ' ');
        }
        BigDecimal number = value.stripTrailingZeros();
        if (number.precision() - number.scale() > EXACT_DIGITS) {
            // Its last digits are lost. In this form Cells.damage reports it.
            return String.format(Locale.ROOT, "%.5E", number);
        }
        String digits = number.toPlainString();
        boolean padded = form.matches("0+") && digits.matches("\\d+");
        return padded ? "0".repeat(Math.max(0, form.length() - digits.length())) + digits : digits;
    }
}
