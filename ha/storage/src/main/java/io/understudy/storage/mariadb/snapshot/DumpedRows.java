package io.understudy.storage.mariadb.snapshot;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the rows of each table in the text of a {@code mariadb-dump} while it passes by. MariaDB
 * does not lend a snapshot to another session, so only the dump itself knows what it holds.
 */
final class DumpedRows extends FilterInputStream {

    private static final String TABLE = "CREATE TABLE `";
    private static final String ROWS = "INSERT INTO `";

    private enum Place {
        /** In a line that may say which table follows. Line ends within texts are escaped. */
        LINE,
        /** Among the rows of an INSERT. */
        ROWS,
        /** In a text of a row. */
        TEXT,
        /** In a text, after a backslash. */
        ESCAPED
    }

    private final Map<String, Long> counted = new TreeMap<>();
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private Place place = Place.LINE;
    private String table = "";
    private long rows;

    DumpedRows(InputStream dump) {
        super(dump);
    }

    /** Returns the rows by table, when all was read. */
    Map<String, Long> counted() {
        return counted;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = super.read(bytes, offset, length);
        for (int i = offset; i < offset + read; i++) {
            pass(bytes[i]);
        }
        return read;
    }

    private void pass(byte next) {
        switch (place) {
            case TEXT -> {
                if (next == '\'') {
                    place = Place.ROWS;
                } else if (next == '\\') {
                    place = Place.ESCAPED;
                }
            }
            case ESCAPED -> place = Place.TEXT;
            case ROWS -> {
                if (next == '\'') {
                    place = Place.TEXT;
                } else if (next == '(') {
                    rows++;
                } else if (next == ';') {
                    counted.merge(table, rows, Long::sum);
                    place = Place.LINE;
                }
            }
            case LINE -> passInLine(next);
        }
    }

    private void passInLine(byte next) {
        if (next != '\n' && next != '(') {
            line.write(next);
            return;
        }
        String text = line.toString(StandardCharsets.UTF_8);
        // Some versions begin each row on a line of its own, others the first behind VALUES.
        if (text.startsWith(ROWS) && text.stripTrailing().endsWith(" VALUES")) {
            table = name(text, ROWS.length());
            rows = next == '(' ? 1 : 0;
            place = Place.ROWS;
            line.reset();
        } else if (next == '(') {
            line.write(next);
        } else {
            if (text.startsWith(TABLE)) {
                counted.putIfAbsent(name(text, TABLE.length()), 0L);
            }
            line.reset();
        }
    }

    /** Returns the name that begins there; a backtick in it is doubled. */
    private static String name(String text, int begin) {
        int end = text.indexOf('`', begin);
        while (text.startsWith("``", end)) {
            end = text.indexOf('`', end + 2);
        }
        return text.substring(begin, end).replace("``", "`");
    }
}
