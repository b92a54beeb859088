package io.understudy.storage.snapshot;

import io.understudy.cluster.tls.NativeCrypto;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The name of a database's directory or file: as the database, with a percent sign and two digits
 * for each byte that is not plain ASCII. So it can be made on every disk, whatever the process
 * takes for the encoding of file names.
 */
public final class DatabaseFileName {

    /** Leaves room for an ending. */
    private static final int LONGEST = 200;

    private static final int HASHED = 16;

    private DatabaseFileName() {}

    /** Returns the name; no two databases have the same. */
    public static String of(String database) {
        StringBuilder name = new StringBuilder();
        byte[] bytes = database.getBytes(StandardCharsets.UTF_8);
        for (byte one : bytes) {
            boolean plain = one > 0 && (Character.isLetterOrDigit(one) || one == '_' || one == '-');
            name.append(plain ? String.valueOf((char) one) : "%%%02x".formatted(one & 0xff));
        }
        if (name.length() <= LONGEST) {
            return name.toString();
        }
        byte[] hash = NativeCrypto.sha256().digest(bytes);
        String end = "%%" + HexFormat.of().formatHex(hash, 0, HASHED / 2);
        return name.substring(0, LONGEST - end.length()) + end;
    }
}
