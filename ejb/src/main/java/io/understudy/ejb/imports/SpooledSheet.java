package io.understudy.ejb.imports;

import io.understudy.part.control.ServiceException;
import io.understudy.part.control.ServiceException.Kind;
import io.understudy.part.sheet.ColumnChoice;
import io.understudy.part.sheet.DateOrders;
import io.understudy.part.sheet.Headings;
import io.understudy.part.sheet.SheetException;
import io.understudy.part.sheet.SheetLayout;
import io.understudy.part.sheet.SheetReader;
import io.understudy.part.sheet.SheetSubject;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An uploaded file and, once it is parsed, the mapped cells of its rows. Both stay on disk. */
final class SpooledSheet {

    static final int CHUNK_ROWS = 1_000;

    private static final int CHUNK_CHARACTERS = 1 << 20;

    /** A small workbook can repeat one long shared string in every row. */
    private static final int MAX_BYTES = 256 << 20;

    /** Receives rows in the order of the file. */
    interface ChunkHandler {
        void accept(List<SheetReader.Entry> chunk) throws SQLException, ServiceException;
    }

    private final SpoolFile upload;
    private final SpoolFile parsed;
    private final SheetSubject subject;
    private final List<String> fields;
    private final DateOrders dates = new DateOrders();
    private SheetLayout layout;
    private int rows;

    SpooledSheet(SpoolFile upload, SpoolFile parsed, SheetSubject subject, List<String> fields) {
        this.upload = upload;
        this.parsed = parsed;
        this.subject = subject;
        this.fields = fields;
    }

    /** Parses the upload and discards it. */
    void parse(ImportJob job) throws IOException, SheetException, ServiceException {
        ImportRequest request = job.request();
        ColumnChoice choice = ColumnChoice.parse(request.columns(), request.headingRow());
        try (upload;
                SheetReader reader =
                        SheetReader.open(
                                upload::open,
                                request.encoding(),
                                new Headings(subject, fields),
                                choice)) {
            layout = reader.layout();
            // A preview with `columns` may be unmapped: its report lists what to choose from.
            if (!request.isPreview() || request.columns().isEmpty()) {
                layout.requireMapped(fields);
            }
            List<String> mapped = layout.mapping().fields();
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(parsed.output()));
            for (var entry = reader.next(); entry.isPresent(); entry = reader.next()) {
                write(out, entry.get(), mapped);
                dates.observe(entry.get().cells());
                if (out.size() > MAX_BYTES) {
                    throw new ServiceException(
                            Kind.MALFORMED_REQUEST, "sheet-unpacked", MAX_BYTES >> 20);
                }
                job.advance(ImportPhase.READING, ++rows, 0);
            }
            out.flush();
        }
    }

    SheetLayout layout() {
        return layout;
    }

    int rows() {
        return rows;
    }

    /** Reads all rows. Calls may be nested. */
    void forEachChunk(ChunkHandler handler) throws SQLException, ServiceException {
        List<String> mapped = layout.mapping().fields();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(parsed.open()))) {
            List<SheetReader.Entry> chunk = new ArrayList<>();
            int characters = 0;
            for (int row = 1; row <= rows; row++) {
                SheetReader.Entry entry = read(in, mapped);
                chunk.add(entry);
                characters += entry.cells().values().stream().mapToInt(String::length).sum();
                if (row == rows || chunk.size() == CHUNK_ROWS || characters > CHUNK_CHARACTERS) {
                    handler.accept(chunk);
                    chunk = new ArrayList<>();
                    characters = 0;
                }
            }
        } catch (IOException e) {
            throw new ServiceException(Kind.IMPORT_ABORTED, "import-spool", e.getMessage());
        }
    }

    private static void write(DataOutputStream out, SheetReader.Entry entry, List<String> mapped)
            throws IOException {
        out.writeInt(entry.row());
        out.writeBoolean(entry.overflows());
        for (String field : mapped) {
            byte[] cell = entry.cells().get(field).getBytes(StandardCharsets.UTF_8);
            out.writeInt(cell.length);
            out.write(cell);
        }
    }

    private SheetReader.Entry read(DataInputStream in, List<String> mapped) throws IOException {
        int row = in.readInt();
        boolean overflows = in.readBoolean();
        Map<String, String> cells = new HashMap<>();
        for (String field : mapped) {
            String cell = new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
            cells.put(field, dates.resolve(field, cell));
        }
        return new SheetReader.Entry(row, cells, overflows);
    }
}
