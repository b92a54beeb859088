package io.understudy.storage.compare;

import io.understudy.cluster.tls.NativeCrypto;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Collects the fingerprints of a range in bounded memory. */
public final class Fingerprints {
    /** Begins the one fingerprint that stands for all rows of a range that has too many. */
    static final String FOLDED = "#";

    private static final int MAX_ROWS = 50_000;

    private final List<String> rows = new ArrayList<>();
    private final Map<String, Integer> repeats = new HashMap<>();
    private long count;
    private long sum;

    /** Reads a query whose only column has 16 hexadecimal digits. */
    public static List<String> query(Connection connection, String sql) throws SQLException {
        Fingerprints found = new Fingerprints();
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.setFetchSize(5000);
            try (ResultSet result = statement.executeQuery(sql)) {
                while (result.next()) {
                    found.add(result.getString(1));
                }
            }
        }
        return found.count > MAX_ROWS
                ? List.of(FOLDED + found.count + ":" + found.sum)
                : found.rows;
    }

    /** A table without a key may have equal rows. */
    private void add(String row) {
        sum += Long.parseUnsignedLong(row, 16);
        if (++count <= MAX_ROWS) {
            rows.add(row + repeats.merge(row, 1, Integer::sum));
        }
    }

    /** Returns a checksum of fingerprints, whatever their order. */
    public static String digest(List<String> rows) {
        MessageDigest digest = NativeCrypto.sha256();
        rows.stream()
                .sorted()
                .forEach(row -> digest.update((row + "\0").getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(digest.digest());
    }
}
