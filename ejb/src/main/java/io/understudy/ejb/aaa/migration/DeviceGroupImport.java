package io.understudy.ejb.aaa.migration;

import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Stores the device groups of an upload, in the caller's transaction. */
record DeviceGroupImport(Connection connection) {

    /** Creates empty groups after all others, in the order of the rows. */
    void declare(List<String[]> rows) throws SQLException {
        ManyRows.execute(
                connection,
                """
                INSERT INTO understudy_huntgroup (name, position)
                SELECT name, n + (SELECT coalesce(max(position), 0) FROM understudy_huntgroup)
                FROM unnest(?) WITH ORDINALITY u (name, n)
                ON CONFLICT (name) DO UPDATE SET position = EXCLUDED.position,
                    devices = '{}', users = '{}', groups = '{}', conditions = '{}'
                """,
                rows);
    }

    /** Appends lines to a list of the groups that the rows name. */
    void append(String column, List<String[]> rows) throws SQLException {
        ManyRows.execute(
                connection,
                """
                UPDATE understudy_huntgroup g SET %1$s = g.%1$s || r.lines
                FROM (SELECT name, array_agg(line ORDER BY n) AS lines
                    FROM unnest(?, ?) WITH ORDINALITY u (name, line, n) GROUP BY name) r
                WHERE g.name = r.name
                """
                        .formatted(column),
                rows);
    }
}
