package io.understudy.storage.mariadb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;

/** The SQL that the engine's decoder makes of a binary log. */
final class DecodedLog {
    /** The last seven bytes of each statement: the decoder's delimiter and a line feed. */
    private static final long END = new BigInteger("/*!*/;\n".getBytes(ISO_8859_1)).longValue();

    private static final long END_MASK = -1L >>> 8;

    private DecodedLog() {}

    /**
     * Copies it without the comment lines between statements. MySQL's client sends them as
     * statements, which fails within CREATE TABLE ... SELECT; its own option would strip stored
     * routines too.
     */
    static void copyStatements(InputStream in, OutputStream out) throws IOException {
        byte[] buffer = new byte[64 * 1024];
        long tail = END;
        boolean skipping = false;
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            int kept = 0;
            for (int i = 0; i < count; i++) {
                byte next = buffer[i];
                if (skipping || (tail == END && next == '#')) {
                    skipping = next != '\n';
                } else {
                    buffer[kept++] = next;
                    tail = ((tail << 8) | Byte.toUnsignedLong(next)) & END_MASK;
                }
            }
            out.write(buffer, 0, kept);
        }
    }
}
