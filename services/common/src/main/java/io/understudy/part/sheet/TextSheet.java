package io.understudy.part.sheet;

import de.siegmar.fastcsv.reader.CloseableIterator;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.FieldModifier;
import io.understudy.part.control.ServiceException.Kind;
import io.understudy.text.TextDecoder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Optional;

/** Text with separators, as spreadsheets save it: comma, semicolon, tab or stroke. */
final class TextSheet implements SheetLines {

    private static final String SEPARATORS = "\t,;|";
    private static final int MARK_BYTES = 4;

    private final Charset charset;
    private final String encoding;
    private final CloseableIterator<CsvRecord> records;
    private int lastLine;

    /**
     * Opens a text file.
     *
     * @param named the encoding of a file without a byte order mark; empty for UTF-8
     */
    TextSheet(ByteSource file, String named) throws IOException, SheetException {
        Optional<Charset> declared;
        try (InputStream in = file.open()) {
            declared = TextDecoder.declared(in.readNBytes(MARK_BYTES));
        }
        encoding = declared.map(Charset::name).orElse(named.isEmpty() ? "UTF-8" : named);
        charset =
                Encodings.named(encoding)
                        .orElseThrow(() -> new SheetException("sheet-encoding-unknown", named));
        String beginning;
        try {
            beginning = beginning(file);
        } catch (CharacterCodingException e) {
            throw declared.isPresent()
                    ? new SheetException("sheet-encoding-broken", encoding)
                    : new SheetException(Kind.ENCODING_MISMATCH, "sheet-encoding-other", encoding);
        }
        records =
                CsvReader.builder()
                        .fieldSeparator(separator(beginning))
                        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                        .trimWhitespacesAroundQuotes(true)
                        .maxBufferSize(4 * SheetLine.MAX_CHARACTERS)
                        .build(trimming(), reader(file))
                        .iterator();
    }

    /** Returns the start of the text, after checking that all of it is in the encoding. */
    private String beginning(ByteSource file) throws IOException {
        CharBuffer start = CharBuffer.allocate(SheetLine.MAX_CHARACTERS);
        try (Reader text = reader(file)) {
            int read = 0;
            while (read >= 0 && start.hasRemaining()) {
                read = text.read(start);
            }
            text.transferTo(Writer.nullWriter());
        }
        return start.flip().toString();
    }

    /** Skips the byte order mark. FastCSV's own reader would replace invalid bytes silently. */
    private Reader reader(ByteSource file) throws IOException {
        BufferedReader text =
                new BufferedReader(new InputStreamReader(file.open(), charset.newDecoder()));
        try {
            text.mark(1);
            if (text.read() != '\uFEFF') {
                text.reset();
            }
            return text;
        } catch (IOException e) {
            text.close();
            throw e;
        }
    }

    @Override
    public String encoding() {
        return encoding;
    }

    @Override
    public Optional<SheetLine> next() throws IOException, SheetException {
        try {
            while (records.hasNext()) {
                CsvRecord record = records.next();
                SheetLine line =
                        new SheetLine((int) record.getStartingLineNumber(), record.getFields());
                if (!line.isEmpty()) {
                    lastLine = line.number();
                    return Optional.of(line);
                }
            }
            return Optional.empty();
        } catch (CsvParseException e) {
            // An oversized row ends here too: its usual cause is an unclosed quotation mark.
            throw new SheetException("sheet-quotation", lastLine);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void close() throws IOException {
        records.close();
    }

    /** Spaces around a value belong to it only inside quotation marks. */
    private static CsvRecordHandler trimming() {
        FieldModifier trim =
                new FieldModifier() {
                    @Override
                    public String modify(long line, int column, boolean quoted, String field) {
                        return quoted ? field : Cells.trim(field);
                    }
                };
        return CsvRecordHandler.of(
                handler ->
                        handler.fieldModifier(trim)
                                .maxFieldSize(SheetLine.MAX_CHARACTERS)
                                .maxRecordSize(SheetLine.MAX_CHARACTERS));
    }

    /** The one that the first lines have most of; titles above the headings have few. */
    private static char separator(String text) {
        String first = text.lines().limit(10).reduce("", (a, b) -> a + b + "\n");
        char most = ',';
        long count = 0;
        for (char one : SEPARATORS.toCharArray()) {
            long found = first.chars().filter(c -> c == one).count();
            if (found > count) {
                most = one;
                count = found;
            }
        }
        return most;
    }
}
