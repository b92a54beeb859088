package io.understudy.storage.mariadb;

import java.util.List;
import java.util.regex.Pattern;

/** The ID of one MariaDB transaction. */
record Gtid(long domain, long server, long sequence) {

    private static final Pattern FORMAT = Pattern.compile("(\\d+)-(\\d+)-(\\d+)");

    /** Returns the GTIDs in a text, such as {@code BEGIN GTID 0-1-17} or {@code [0-1-17,2-1-5]}. */
    static List<Gtid> findAll(String text) {
        return FORMAT.matcher(text)
                .results()
                .map(
                        gtid ->
                                new Gtid(
                                        Long.parseLong(gtid.group(1)),
                                        Long.parseLong(gtid.group(2)),
                                        Long.parseLong(gtid.group(3))))
                .toList();
    }

    /** Returns the position that ends with this transaction. */
    GtidPosition position() {
        return GtidPosition.parse(toString());
    }

    @Override
    public String toString() {
        return domain + "-" + server + "-" + sequence;
    }
}
