package io.understudy.presence.store.audit;

import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/**
 * A user's change of their own password. ejabberd queues it in the transaction of the change.
 *
 * @param address the client's IP address
 */
public record PasswordChange(String user, String address, Instant time) {

    /** Has its own version, so that a node of an earlier release still accepts the other tables. */
    public static final Schema SCHEMA =
            new Schema(PasswordChange.class, "understudy_presence_audit_version", 1);

    private static final int BATCH = 200;

    /** Removes the oldest changes from the queue and returns them. The caller commits. */
    public static List<PasswordChange> take(Connection connection) throws SQLException {
        if (BoundSql.number(
                        connection,
                        "SELECT count(to_regclass('understudy_presence_password_change'))")
                == 0) {
            return List.of();
        }
        return BoundSql.all(
                connection,
                """
                WITH taken AS (
                    DELETE FROM understudy_presence_password_change WHERE id IN (
                        SELECT id FROM understudy_presence_password_change
                        ORDER BY changed LIMIT ? FOR UPDATE SKIP LOCKED)
                    RETURNING name, address, changed)
                SELECT * FROM taken ORDER BY changed""",
                row ->
                        new PasswordChange(
                                row.getString(1),
                                row.getString(2),
                                row.getTimestamp(3).toInstant()),
                BATCH);
    }
}
