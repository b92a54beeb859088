package io.understudy.part.sheet;

import io.understudy.part.sheet.CellGrid.Line;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;

/** The first sheet of a workbook (.xlsx). */
final class Workbook {

    private static final int MOST_COLUMNS = 100;

    /** A small file can unpack to a thousand times its size, and the library keeps all texts. */
    private static final long LARGEST = 64L << 20;

    /** The library throws when it is asked what a shorter file is. */
    private static final int SHORTEST = 8;

    /** Excel stores this many digits of a number. */
    private static final int EXACT_DIGITS = 15;

    private Workbook() {}

    static boolean is(byte[] file) {
        return file.length >= SHORTEST && ReadableWorkbook.isOOXMLZipHeader(file);
    }

    /** Whether it is a workbook of the years before 2007, or one with a password. */
    static boolean isOld(byte[] file) {
        return file.length >= SHORTEST && ReadableWorkbook.isOLE2Header(file);
    }

    static CellGrid read(byte[] file, int mostLines) throws SheetException {
        List<Line> lines = new ArrayList<>();
        try {
            if (isTooLarge(file)) {
                throw new SheetException("sheet-unpacked", LARGEST >> 20);
            }
        } catch (IOException | RuntimeException e) {
            throw new SheetException("sheet-broken");
        }
        try (ReadableWorkbook book =
                        new ReadableWorkbook(
                                new ByteArrayInputStream(file), new ReadingOptions(true, true));
                Stream<Row> rows = book.getFirstSheet().openStream()) {
            Iterator<Row> each = rows.iterator();
            while (each.hasNext() && lines.size() <= mostLines) {
                Row row = each.next();
                List<String> cells = new ArrayList<>();
                for (int i = 0; i < Math.min(row.getCellCount(), MOST_COLUMNS); i++) {
                    cells.add(row.getOptionalCell(i).map(Workbook::text).orElse(""));
                }
                Line line = new Line(row.getRowNum(), cells);
                if (!line.isEmpty()) {
                    lines.add(line);
                }
            }
            return new CellGrid("xlsx", lines);
        } catch (IOException | RuntimeException e) {
            // A broken workbook makes the library throw many kinds, also of indexes and numbers.
            throw new SheetException("sheet-broken");
        }
    }

    /** Reads it as the library does, so that both see the same files; the sizes in it may lie. */
    private static boolean isTooLarge(byte[] file) throws IOException {
        byte[] part = new byte[1 << 16];
        long left = LARGEST;
        try (ZipFile book =
                ZipFile.builder()
                        .setSeekableByteChannel(new SeekableInMemoryByteChannel(file))
                        .get()) {
            for (ZipArchiveEntry entry : Collections.list(book.getEntries())) {
                try (InputStream content = book.getInputStream(entry)) {
                    for (int read = 0; read >= 0 && left >= 0; read = content.read(part)) {
                        left -= read;
                    }
                }
            }
        }
        return left < 0;
    }

    /** A day is a number that is only shown as one. */
    private static String text(Cell cell) {
        if (!(cell.getValue() instanceof BigDecimal value)) {
            return cell.getText();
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
