package io.understudy.aaa.store;

import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import io.understudy.aaa.policy.PolicyTables.MemberRow;
import io.understudy.aaa.policy.UserCodec;
import io.understudy.aaa.policy.UserRows;
import io.understudy.aaa.policy.UserTable;
import io.understudy.part.store.BoundSql;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** Streams users from the database into a table, holding the rows of one user at a time. */
final class UserReader {

    private static final int FETCH_SIZE = 5_000;
    private static final int CHECK = 0;
    private static final int REPLY = 1;

    /** Sorting each table by itself lets the planner merge the ordered {@link UserIndexes}. */
    private static final String ROWS =
            """
            SELECT * FROM (
                (SELECT username::text COLLATE "C", 0, 0, id::bigint,
                    attribute::text, op::text, value::text FROM radcheck WHERE %1$s ORDER BY 1)
                UNION ALL (SELECT username::text COLLATE "C", 1, 0, id::bigint,
                    attribute::text, op::text, value::text FROM radreply WHERE %1$s ORDER BY 1)
                UNION ALL (SELECT username::text COLLATE "C", 2, priority::integer, (%2$s)::bigint,
                    groupname::text, NULL::text, NULL::text FROM radusergroup WHERE %1$s ORDER BY 1)
                %3$s
            ) r ORDER BY 1
            """;

    /**
     * A voucher is valid only under its plan. The row is not stored, as earlier releases would
     * reject it.
     */
    private static final String VOUCHER_PLANS =
            """
            UNION ALL
            (SELECT username COLLATE "C", 0, 0, code_row, 'Required-Group'::text, ':='::text, plan
                FROM understudy_voucher v JOIN understudy_voucher_batch b ON b.id = v.batch
                WHERE %s AND EXISTS (SELECT FROM radcheck c WHERE c.username = v.username) ORDER BY 1)
            """;

    private static final String HAS_MEMBERSHIP_ID =
            "SELECT count(*) FROM pg_attribute WHERE attrelid = 'radusergroup'::regclass AND attname = 'id' AND atttypid IN ('integer'::regtype, 'bigint'::regtype)";

    /** Older FreeRADIUS schemas have no id in radusergroup. */
    private static final String PHYSICAL_ORDER =
            "(ctid::text::point)[0] * 65536 + (ctid::text::point)[1]";

    private static final Comparator<Row> ORDER =
            Comparator.comparingInt(Row::priority).thenComparingLong(Row::id);

    private final Connection connection;
    private final SecretDecryptor secrets;

    /** A row of any of the three tables; {@code subject} is the attribute or the group. */
    private record Row(int table, int priority, long id, String subject, String op, String value) {
        AttributeRow toAttribute(String user, String plainValue) {
            return new AttributeRow((int) id, user, subject, op, plainValue);
        }
    }

    UserReader(Connection connection, SecretDecryptor secrets) {
        this.connection = connection;
        this.secrets = secrets;
    }

    /** Puts every user. */
    void readAll(UserTable.Editor editor) throws SQLException {
        try (PreparedStatement query = prepare("username IS NOT NULL")) {
            stream(query, (name, entry) -> editor.put(entry));
        }
    }

    /** Puts the users with these names, and removes those that have no rows. */
    void read(List<String> names, UserTable.Editor editor) throws SQLException {
        Set<String> deleted = new HashSet<>(names);
        // Just after an import there are no statistics, and the planner would scan the tables.
        BoundSql.change(connection, "SET LOCAL enable_seqscan = off");
        try (PreparedStatement query = prepare("username = ANY (?)")) {
            Array array = connection.createArrayOf("text", names.toArray());
            int tables = query.getParameterMetaData().getParameterCount();
            for (int table = 1; table <= tables; table++) {
                query.setArray(table, array);
            }
            stream(
                    query,
                    (name, entry) -> {
                        deleted.remove(name);
                        editor.put(entry);
                    });
        }
        deleted.forEach(editor::remove);
    }

    private PreparedStatement prepare(String condition) throws SQLException {
        String order = BoundSql.number(connection, HAS_MEMBERSHIP_ID) > 0 ? "id" : PHYSICAL_ORDER;
        boolean vouchers =
                BoundSql.number(connection, "SELECT count(to_regclass('understudy_voucher'))") > 0;
        return connection.prepareStatement(
                ROWS.formatted(
                        condition, order, vouchers ? VOUCHER_PLANS.formatted(condition) : ""));
    }

    private void stream(PreparedStatement query, BiConsumer<String, byte[]> users)
            throws SQLException {
        query.setFetchSize(FETCH_SIZE);
        try (ResultSet found = query.executeQuery()) {
            boolean more = found.next();
            while (more) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new SQLException("the server is stopping");
                }
                String name = found.getString(1);
                List<Row> rows = new ArrayList<>();
                do {
                    rows.add(
                            new Row(
                                    found.getInt(2),
                                    found.getInt(3),
                                    found.getLong(4),
                                    found.getString(5),
                                    found.getString(6),
                                    found.getString(7)));
                    more = found.next();
                } while (more && name.equals(found.getString(1)));
                users.accept(name, encode(name, rows));
            }
        }
    }

    /** A password that cannot be decrypted is left out, so its user is rejected. */
    private byte[] encode(String name, List<Row> rows) {
        UserRows user = UserRows.empty(name);
        rows.sort(ORDER);
        for (Row row : rows) {
            switch (row.table()) {
                case CHECK ->
                        secrets.decrypt(row.value(), () -> "radcheck " + row.id())
                                .ifPresent(
                                        value -> user.checks().add(row.toAttribute(name, value)));
                case REPLY -> user.replies().add(row.toAttribute(name, row.value()));
                default -> user.groups().add(new MemberRow(name, row.subject(), row.priority()));
            }
        }
        return UserCodec.encode(user, secrets.takeCount());
    }
}
