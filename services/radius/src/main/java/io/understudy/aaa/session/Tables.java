package io.understudy.aaa.session;

import io.understudy.aaa.journal.CommandRecord;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.place.PlaceRelease;
import io.understudy.part.secret.CommandMask;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes radacct and radpostauth. */
final class Tables {

    private static final String SESSION_ID = "acctsessionid";

    /** In an order that is always the same, for the numbers of parameters. */
    private static final List<String> TEXTS =
            Stream.concat(Session.TEXTS.keySet().stream(), Stream.of("realm")).sorted().toList();

    private static final List<String> CHANGING =
            List.of(
                    "acctupdatetime",
                    "acctstoptime",
                    "acctinterval",
                    "acctsessiontime",
                    "acctinputoctets",
                    "acctoutputoctets",
                    "acctterminatecause",
                    "connectinfo_start",
                    "connectinfo_stop",
                    "clientaddress");

    private static final List<String> FIXED =
            List.of("sessionkey", "acctuniqueid", SESSION_ID, "nasipaddress", "acctstarttime");

    /** Key by key, and the rest afterwards: PostgreSQL would go through all open sessions. */
    private static final String FIND =
            select()
                    + " FROM unnest(?) AS wanted (key) CROSS JOIN LATERAL"
                    + " (SELECT * FROM radacct WHERE sessionkey = wanted.key OFFSET 0) AS found"
                    + " WHERE acctstoptime IS NULL OR acctstoptime >= ? AND (acctterminatecause IN ('Lost-Service', 'NAS-Reboot')"
                    + " OR acctstoptime + coalesce(acctsessiontime, 0) * interval '1 s' >= ?)"
                    + " ORDER BY acctstarttime DESC";

    /** No index has the session ID: rows are found by their first minute, or by being open. */
    private static final String FIND_INHERITED =
            select()
                    + " FROM unnest(?::timestamptz[]) AS wanted (since) CROSS JOIN LATERAL"
                    + " (SELECT * FROM radacct WHERE sessionkey IS NULL AND acctstarttime"
                    + " BETWEEN since - interval '1 min' AND since + interval '2 min' OFFSET 0)"
                    + " AS found WHERE acctsessionid = ANY (?) UNION "
                    + select()
                    + " FROM unnest(?::inet[]) AS wanted (device) CROSS JOIN LATERAL"
                    + " (SELECT * FROM radacct WHERE nasipaddress = wanted.device"
                    + " AND acctstoptime IS NULL AND sessionkey IS NULL OFFSET 0) AS found"
                    + " WHERE acctsessionid = ANY (?) AND acctstarttime IS NOT NULL";

    private static final String STORE = store();

    /** The first updates of a session may follow one another sooner than the others. */
    private static final Duration SHORTEST_SILENCE = Duration.ofMinutes(15);

    private final Connection connection;

    private final ZoneId zone;

    Tables(Connection connection, ZoneId zone) {
        this.connection = connection;
        this.zone = zone;
    }

    DayMarks newMarks() {
        return new DayMarks(zone);
    }

    private static String select() {
        String texts =
                TEXTS.stream()
                        .map(c -> isAddress(c) ? "host(" + c + ") AS " + c : c)
                        .collect(Collectors.joining(", "));
        return "SELECT "
                + String.join(", ", FIXED)
                        .replace("nasipaddress", "host(nasipaddress) AS nasipaddress")
                + ", "
                + String.join(", ", CHANGING)
                + ", "
                + texts.replace("host(framedipv6prefix)", "text(framedipv6prefix)")
                        .replace("host(delegatedipv6prefix)", "text(delegatedipv6prefix)");
    }

    private static String store() {
        List<String> columns = new ArrayList<>(FIXED);
        columns.addAll(CHANGING);
        columns.addAll(TEXTS);
        String values =
                columns.stream()
                        .map(c -> isAddress(c) ? "?::inet" : "?")
                        .collect(Collectors.joining(", "));
        String changes =
                columns.stream()
                        .skip(FIXED.size())
                        .map(c -> c + " = EXCLUDED." + c)
                        .collect(Collectors.joining(", "));
        return "INSERT INTO radacct ("
                + String.join(", ", columns)
                + ") VALUES ("
                + values
                + ") ON CONFLICT (acctuniqueid) DO UPDATE SET sessionkey = EXCLUDED.sessionkey,"
                + " acctstarttime = EXCLUDED.acctstarttime, "
                + changes;
    }

    private static boolean isAddress(String column) {
        return column.equals("nasipaddress")
                || column.equals("clientaddress")
                || column.startsWith("framedip")
                || column.equals("delegatedipv6prefix");
    }

    /** PostgreSQL keeps no NUL in a text, and devices send what users type. */
    static String storable(String text) {
        return text.replace('\0', '\ufffd');
    }

    /** Returns the sessions under some keys that events from a moment on may speak of. */
    Map<String, List<Session>> find(Collection<String> keys, Instant from, Instant reported)
            throws SQLException {
        Map<String, List<Session>> found = new HashMap<>();
        try (PreparedStatement select = connection.prepareStatement(FIND)) {
            select.setArray(1, connection.createArrayOf("text", keys.toArray()));
            select.setTimestamp(2, Timestamp.from(from.minus(SessionMatcher.REPETITION)));
            select.setTimestamp(3, Timestamp.from(reported.minus(SessionMatcher.REPETITION)));
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    Session session = session(rows);
                    found.computeIfAbsent(session.key, k -> new ArrayList<>()).add(session);
                }
            }
        }
        return found;
    }

    /** Returns the rows of FreeRADIUS that some events may continue. */
    InheritedSessions findInherited(List<SessionEvent> events) throws SQLException {
        InheritedSessions found = new InheritedSessions();
        if (events.isEmpty()) {
            return found;
        }
        try (PreparedStatement select = connection.prepareStatement(FIND_INHERITED)) {
            Array ids = array(events.stream().flatMap(InheritedSessions::storedIds));
            select.setArray(
                    1,
                    array(
                            events.stream()
                                    .map(
                                            event ->
                                                    event.began()
                                                            .truncatedTo(ChronoUnit.MINUTES)
                                                            .toString())));
            select.setArray(2, ids);
            select.setArray(
                    3,
                    array(
                            events.stream()
                                    .filter(event -> event.kind() != SessionEvent.Kind.START)
                                    .flatMap(InheritedSessions::storedDevices)));
            select.setArray(4, ids);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    found.add(session(rows));
                }
            }
        }
        return found;
    }

    private Array array(Stream<String> texts) throws SQLException {
        return connection.createArrayOf("text", texts.distinct().toArray());
    }

    private static Session session(ResultSet row) throws SQLException {
        Instant began = row.getTimestamp("acctstarttime").toInstant();
        Session session =
                new Session(
                        row.getString("sessionkey"),
                        row.getString("acctuniqueid"),
                        row.getString(SESSION_ID),
                        row.getString("nasipaddress"),
                        began,
                        Objects.requireNonNullElse(
                                instant(row.getTimestamp("acctupdatetime")), began),
                        instant(row.getTimestamp("acctstoptime")));
        session.client = row.getString("clientaddress");
        session.interval = row.getLong("acctinterval");
        session.seconds = row.getLong("acctsessiontime");
        session.received = row.getLong("acctinputoctets");
        session.sent = row.getLong("acctoutputoctets");
        session.cause = row.getString("acctterminatecause");
        session.connectedAs = row.getString("connectinfo_start");
        session.endedAs = row.getString("connectinfo_stop");
        for (String column : TEXTS) {
            if (row.getString(column) != null) {
                session.texts.put(column, row.getString(column));
            }
        }
        return session;
    }

    private static Instant instant(Timestamp time) {
        return time == null ? null : time.toInstant();
    }

    /** Returns a session that has no row yet. */
    static Session begin(SessionEvent event, StopStartCycle cycle) {
        Instant began = cycle.applies() ? cycle.began() : event.began();
        SessionClient client = SessionClient.of(event);
        String unique =
                String.join(
                        "\0",
                        event.key()
                                + began.getEpochSecond()
                                + (cycle.applies() ? "-" + event.at() : ""),
                        client.user(),
                        client.port(),
                        client.station());
        return new Session(
                event.key(),
                HexFormat.of().formatHex(Proof.md5(unique.getBytes(StandardCharsets.UTF_8))),
                event.text(Session.NUMBER),
                event.device(),
                began,
                began,
                null);
    }

    void store(Collection<Session> sessions, DayMarks marks) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(STORE)) {
            for (Session session : sessions) {
                bind(session, insert);
                insert.addBatch();
            }
            insert.executeBatch();
        }
        marks.store(connection);
        storeClasses(sessions.stream().filter(session -> session.classValue != null).toList());
    }

    /** Only tables from FreeRADIUS have this column. The first value stays. */
    private void storeClasses(List<Session> sessions) throws SQLException {
        if (sessions.isEmpty() || !hasClassColumn()) {
            return;
        }
        try (PreparedStatement update =
                connection.prepareStatement(
                        "UPDATE radacct SET class = ? WHERE acctuniqueid = ?"
                                + " AND coalesce(class, '') = ''")) {
            for (Session session : sessions) {
                update.setString(1, session.classValue);
                update.setString(2, session.uniqueId);
                update.addBatch();
            }
            update.executeBatch();
        }
    }

    private boolean hasClassColumn() throws SQLException {
        try (PreparedStatement select =
                        connection.prepareStatement(
                                "SELECT FROM pg_attribute WHERE attrelid = 'radacct'::regclass"
                                        + " AND attname = 'class' AND atttypid = 'text'::regtype");
                ResultSet column = select.executeQuery()) {
            return column.next();
        }
    }

    void release(List<PlaceRelease> releases) throws SQLException {
        PlaceRelease.apply(releases, connection);
    }

    private static void bind(Session session, PreparedStatement insert) throws SQLException {
        int at = 1;
        insert.setString(at++, session.key);
        insert.setString(at++, session.uniqueId);
        insert.setString(at++, session.sessionId);
        insert.setString(at++, session.device);
        insert.setTimestamp(at++, Timestamp.from(session.began));
        insert.setTimestamp(at++, Timestamp.from(session.updated));
        insert.setTimestamp(at++, session.stopped == null ? null : Timestamp.from(session.stopped));
        insert.setLong(at++, session.interval);
        insert.setLong(at++, session.seconds);
        insert.setLong(at++, session.received);
        insert.setLong(at++, session.sent);
        insert.setString(at++, session.cause);
        insert.setString(at++, session.connectedAs);
        insert.setString(at++, session.endedAs);
        insert.setString(at++, session.client);
        for (String column : TEXTS) {
            String text = session.texts.get(column);
            boolean none = text == null || isAddress(column) && AddressRange.read(text).isEmpty();
            insert.setString(at++, none ? null : text);
        }
    }

    /** Ends all sessions of a device that has begun anew since they began. */
    void endAll(SessionEvent event) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement(
                        "UPDATE radacct SET acctstoptime = greatest(?, acctupdatetime),"
                                + " acctterminatecause = 'NAS-Reboot'"
                                + " WHERE nasipaddress = ?::inet AND acctstoptime IS NULL"
                                + " AND acctstarttime < ? AND coalesce(clientaddress = ?::inet, true)")) {
            update.setTimestamp(1, Timestamp.from(event.at()));
            update.setString(2, event.device());
            update.setTimestamp(3, Timestamp.from(event.at()));
            update.setString(4, event.client());
            update.executeUpdate();
        }
    }

    /** Ends sessions of which their device should have spoken three times since it last did. */
    void endSilent(Instant now) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement(
                        "UPDATE radacct SET acctstoptime = acctupdatetime, acctterminatecause = ?"
                                + " WHERE acctstoptime IS NULL AND acctinterval > 0"
                                + " AND acctupdatetime < ?::timestamptz"
                                + " - greatest(3 * acctinterval, ?) * interval '1 s'")) {
            update.setString(1, Session.LOST);
            update.setTimestamp(2, Timestamp.from(now));
            update.setLong(3, SHORTEST_SILENCE.toSeconds());
            update.executeUpdate();
        }
    }

    void addCommands(List<CommandRecord> commands) throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "INSERT INTO understudy_command (at, kind, username, device, address, port,"
                                + " station, level, command, node)"
                                + " VALUES (?, ?, ?, ?, ?::inet, ?, ?, ?, ?, ?)")) {
            for (CommandRecord command : commands) {
                insert.setTimestamp(1, Timestamp.from(command.at()));
                insert.setString(2, command.kind().name());
                insert.setString(3, storable(command.user()));
                insert.setString(4, command.device());
                insert.setString(5, command.address().replaceFirst("%.*", ""));
                insert.setString(6, storable(command.port()));
                insert.setString(7, storable(command.station()));
                insert.setInt(8, command.level());
                insert.setString(9, storable(CommandMask.apply(command.command())));
                insert.setString(10, command.node());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    void add(List<LoginRecord> logins) throws SQLException {
        LoginInsert.execute(connection, logins);
    }
}
