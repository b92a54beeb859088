package io.understudy.storage.mariadb;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Carries the state of scheduled events to the standby. A replica marks every replicated event as
 * SLAVESIDE_DISABLED, whether it is enabled or not, so the primary records the disabled ones.
 */
record ScheduledEvents(Connections own) {

    private static final String TABLE = MariaDbSettings.SCHEMA + ".disabled_events";
    private static final String NAME = "concat(event_schema, '.', event_name)";

    /** On the primary: updates the record if it has changed. */
    void record() throws SQLException {
        List<String> disabled =
                own.column(
                        "SELECT "
                                + NAME
                                + " FROM information_schema.events WHERE status = 'DISABLED'");
        List<String> recorded = own.column("SELECT name FROM " + TABLE);
        for (String name : disabled) {
            if (!recorded.contains(name)) {
                own.execute(
                        "REPLACE INTO " + TABLE + " VALUES (" + Connections.literal(name) + ")");
            }
        }
        for (String name : recorded) {
            if (!disabled.contains(name)) {
                own.execute("DELETE FROM " + TABLE + " WHERE name = " + Connections.literal(name));
            }
        }
    }

    /** On a new primary: gives each replicated event the state that it had. */
    void restore() throws SQLException {
        List<Map<String, String>> events =
                own.rows(
                        Connections.USUAL_LIMIT,
                        "SELECT event_schema s, event_name n, definer d,  collation_connection co FROM information_schema.events WHERE status LIKE '%SIDE_DISABLED'");
        List<String> disabled =
                events.isEmpty() ? List.of() : own.column("SELECT name FROM " + TABLE);
        for (Map<String, String> event : events) {
            // Without the clause, the event would run with this account's privileges.
            String definer = event.get("d");
            int at = definer.lastIndexOf('@');
            String account =
                    Connections.literal(definer.substring(0, at))
                            + (definer.endsWith("@")
                                    ? ""
                                    : "@" + Connections.literal(definer.substring(at + 1)));
            String alter =
                    "ALTER DEFINER = %s EVENT %s.%s %s"
                            .formatted(
                                    account,
                                    Connections.identifier(event.get("s")),
                                    Connections.identifier(event.get("n")),
                                    disabled.contains(event.get("s") + "." + event.get("n"))
                                            ? "DISABLE"
                                            : "ENABLE");
            // The statement gives the event the collation of this session.
            own.execute(
                    "SET @collation = @@collation_connection",
                    "SET sql_log_bin = 0,  collation_connection = %s"
                            .formatted(Connections.literal(event.get("co"))),
                    alter,
                    "SET sql_log_bin = 1,  collation_connection = @collation");
        }
    }
}
