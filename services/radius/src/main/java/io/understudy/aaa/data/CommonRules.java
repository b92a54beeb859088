package io.understudy.aaa.data;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rules that users and groups have alike, and the rows that they are.
 *
 * @param vlan null for none, as all others
 */
record CommonRules(String vlan, String acl, String times, Integer places) {

    private static final String TYPE = "Tunnel-Type";
    private static final String MEDIUM = "Tunnel-Medium-Type";
    private static final String VLAN = "Tunnel-Private-Group-Id";
    private static final String FILTER = "Filter-Id";
    private static final String TIMES = "Login-Time";
    private static final String PLACES = "Simultaneous-Use";

    static CommonRules of(List<TableRow> checks, List<TableRow> replies) {
        String places = value(checks, PLACES);
        return new CommonRules(
                value(replies, VLAN),
                value(replies, FILTER),
                value(checks, TIMES),
                places != null && places.matches("\\d{1,6}") ? Integer.valueOf(places) : null);
    }

    static String value(List<TableRow> rows, String attribute) {
        return rows.stream()
                .filter(row -> row.is(attribute))
                .map(TableRow::value)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a row is one of those that this record stands for. */
    static boolean has(TableRow row) {
        return Stream.of(TYPE, MEDIUM, VLAN, FILTER, TIMES, PLACES).anyMatch(row::is);
    }

    List<TableRow> checks() {
        List<TableRow> rows = new ArrayList<>();
        if (times != null) {
            rows.add(TableRow.set(TIMES, times));
        }
        if (places != null) {
            rows.add(TableRow.set(PLACES, places));
        }
        return rows;
    }

    List<TableRow> replies() {
        List<TableRow> rows = new ArrayList<>();
        if (vlan != null) {
            rows.add(TableRow.set(TYPE, "VLAN"));
            rows.add(TableRow.set(MEDIUM, "IEEE-802"));
            rows.add(TableRow.set(VLAN, vlan));
        }
        if (acl != null) {
            rows.add(TableRow.set(FILTER, acl));
        }
        return rows;
    }
}
