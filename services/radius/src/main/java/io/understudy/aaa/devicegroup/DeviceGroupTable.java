package io.understudy.aaa.devicegroup;

import io.understudy.aaa.policy.PolicyTables.DeviceGroupRow;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Schema;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Creates and reads {@code understudy_huntgroup}. */
public final class DeviceGroupTable {

    /** Separate, because the older node of a rolling upgrade refuses a newer main schema. */
    private static final Schema SCHEMA =
            new Schema(DeviceGroupTable.class, "understudy_huntgroup_schema", 1)
                    .extendedBy("huntgroup_totp");

    private DeviceGroupTable() {}

    /** Creates the table if it is missing, and commits. */
    public static void prepare(Connection connection) throws SQLException {
        SCHEMA.bringUpToDate(connection);
    }

    /** Returns the groups in their order; none until the table exists. */
    public static List<DeviceGroupRow> read(Connection connection) throws SQLException {
        return !exists(connection)
                ? List.of()
                : BoundSql.all(
                        connection,
                        // A standby may not have the last column yet.
                        "SELECT name, devices, users, groups, conditions, to_jsonb(g) ->> 'totp'"
                                + " FROM understudy_huntgroup g ORDER BY position, name",
                        row ->
                                new DeviceGroupRow(
                                        row.getString(1),
                                        texts(row, 2),
                                        texts(row, 3),
                                        texts(row, 4),
                                        texts(row, 5),
                                        row.getString(6)));
    }

    /** Returns whether a server of this release has created the table yet. */
    public static boolean exists(Connection connection) throws SQLException {
        return BoundSql.number(connection, "SELECT count(to_regclass('understudy_huntgroup'))") > 0;
    }

    private static List<String> texts(ResultSet row, int column) throws SQLException {
        return Stream.of((Object[]) row.getArray(column).getArray())
                .map(value -> Objects.toString(value, ""))
                .toList();
    }
}
