package io.understudy.ejb.aaa.migration;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.understudy.aaa.migration.MigrationTable;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.ByteSource;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Reads and validates an upload, plain or compressed with gzip, one chunk at a time. */
final class MigrationReader {

    private static final int CHUNK_ROWS = 5_000;
    private static final int CHUNK_CHARACTERS = 1 << 20;
    private static final int GZIP_FIRST_BYTE = 0x1f;
    private static final JsonFactory JSON =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxStringLength(1 << 16).build())
                    .build();
    private static final Map<String, MigrationTable> TABLES =
            Stream.of(MigrationTable.values())
                    .collect(Collectors.toMap(MigrationTable::label, table -> table));

    /** Receives the rows of a chunk, in the order of {@link MigrationTable}. */
    interface ChunkHandler<X extends Exception> {
        void accept(MigrationTable table, List<String[]> rows, int done) throws X, ServiceException;
    }

    private final Map<MigrationTable, List<String[]>> chunk = new EnumMap<>(MigrationTable.class);
    private int rows;
    private int characters;

    private MigrationReader() {}

    /** Passes all rows to a handler, and returns their number. */
    static <X extends Exception> int forEachChunk(ByteSource upload, ChunkHandler<X> handler)
            throws X, ServiceException {
        MigrationReader reader = new MigrationReader();
        try (JsonParser parser = JSON.createParser(decompressed(upload.open()))) {
            while (reader.readRow(parser)) {
                if (reader.rows % CHUNK_ROWS == 0 || reader.characters > CHUNK_CHARACTERS) {
                    reader.flush(handler);
                }
            }
        } catch (IOException e) {
            // The parser's message may quote a password.
            throw reader.invalid();
        }
        reader.flush(handler);
        return reader.rows;
    }

    private static InputStream decompressed(InputStream upload) throws IOException {
        InputStream in = new BufferedInputStream(upload);
        in.mark(1);
        boolean compressed = in.read() == GZIP_FIRST_BYTE;
        in.reset();
        return compressed ? new GZIPInputStream(in) : in;
    }

    /** Returns false at the end of the upload. */
    private boolean readRow(JsonParser parser) throws IOException, ServiceException {
        require(parser.nextToken() == JsonToken.START_ARRAY);
        String label = parser.nextTextValue();
        if (MigrationTable.END.equals(label)) {
            require(parser.nextToken() == JsonToken.END_ARRAY && parser.nextToken() == null);
            return false;
        }
        MigrationTable table = TABLES.get(label);
        require(table != null && rows < MigrationTable.MAX_ROWS);
        String[] values = new String[table.columns().size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = parser.nextTextValue();
            require(values[i] != null || parser.currentToken() == JsonToken.VALUE_NULL);
            characters += parser.getTextLength();
        }
        require(parser.nextToken() == JsonToken.END_ARRAY && table.invalidColumn(values).isEmpty());
        chunk.computeIfAbsent(table, any -> new ArrayList<>()).add(values);
        rows++;
        return true;
    }

    private <X extends Exception> void flush(ChunkHandler<X> handler) throws X, ServiceException {
        for (Map.Entry<MigrationTable, List<String[]>> table : chunk.entrySet()) {
            handler.accept(table.getKey(), table.getValue(), rows);
        }
        chunk.clear();
        characters = 0;
    }

    private void require(boolean valid) throws ServiceException {
        if (!valid) {
            throw invalid();
        }
    }

    private ServiceException invalid() {
        return new ServiceException(
                ServiceException.Kind.MALFORMED_REQUEST, "migration-invalid", rows + 1);
    }
}
