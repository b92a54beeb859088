package io.understudy.ejb.aaa.user;

import io.understudy.part.store.BoundSql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The names of all users, so that a text search need not scan every rule. They are kept in one
 * array, each followed by a zero byte; 200,000 names take about 3 MB.
 */
final class UserNames {

    private final byte[] names;

    private UserNames(byte[] names) {
        this.names = names;
    }

    static UserNames read(Connection connection) throws SQLException {
        UserSearch.preferIndexOrder(connection);
        String sql =
                "SELECT coalesce(string_agg(convert_to(username, 'UTF8') || decode('00', 'hex'), ''), '') FROM ("
                        + UserSearch.ALL_NAMES
                        + ") u";
        byte[] names = BoundSql.first(connection, sql, row -> row.getBytes(1)).orElseThrow();
        UserSearch.resetPlanner(connection);
        return new UserNames(names);
    }

    /**
     * Returns the names that may contain the text. Only the database can fold the case of those
     * that are not ASCII.
     */
    List<String> candidates(String text) {
        String wanted = text.toLowerCase(Locale.ROOT);
        List<String> found = new ArrayList<>();
        int start = 0;
        for (int end = 0; end < names.length; end++) {
            if (names[end] == 0) {
                String name = new String(names, start, end - start, StandardCharsets.UTF_8);
                if (name.length() < end - start || name.toLowerCase(Locale.ROOT).contains(wanted)) {
                    found.add(name);
                }
                start = end + 1;
            }
        }
        return found;
    }
}
