package io.understudy.aaa.data;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.view.UserSession;
import io.understudy.aaa.view.UserSessions;
import io.understudy.part.store.Connections;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Sessions: those who are on line, and those who were. */
public final class SessionHistory {

    /** A device that has missed so many of its own turns has probably lost the session. */
    private static final int MISSED_TURNS = 3;

    private static final Duration LOOKED_BACK = Duration.ofDays(90);

    private static final String COLUMNS =
            "SELECT radacctid, username, callingstationid, host(nasipaddress), nasportid,"
                    + " host(coalesce(framedipaddress, framedipv6address)), acctstarttime,"
                    + " coalesce(acctupdatetime, acctstarttime), acctsessiontime, acctinputoctets,"
                    + " acctoutputoctets, acctinterval, acctstoptime, acctterminatecause";

    private final Connections connections;
    private final Function<String, Optional<String>> deviceNames;
    private final Clock clock;

    /**
     * @param deviceNames says how the device of an address is called
     */
    public SessionHistory(
            Connections connections, Function<String, Optional<String>> deviceNames, Clock clock) {
        this.connections = connections;
        this.deviceNames = deviceNames;
        this.clock = clock;
    }

    /** A condition on radacct with its parameters. */
    private record Condition(String sql, List<Object> values) {}

    /**
     * Returns those who are on line, the youngest session first.
     *
     * @param text in the user's name; a hardware address, an address, or a device; empty for all
     * @param after what {@code next} of the page before said; empty for the first page
     */
    public UserSessions online(String text, String after, int limit) throws SQLException {
        return connections.read(
                connection -> {
                    Condition fits = onlineFits(connection, text.strip());
                    Condition all =
                            new Condition("acctstoptime IS NULL AND " + fits.sql(), fits.values());
                    return page(connection, all, after, limit, true);
                });
    }

    /** Returns the sessions of one user, also those that have ended, the youngest first. */
    public UserSessions of(String user, String after, int limit) throws SQLException {
        List<String> names =
                MacAddress.read(user).map(MacAddress::spellings).orElse(List.of(user.strip()));
        return connections.read(
                connection ->
                        page(
                                connection,
                                new Condition(
                                        "username = ANY (?) AND acctstarttime > ?",
                                        List.of(
                                                connection.createArrayOf("text", names.toArray()),
                                                Timestamp.from(
                                                        clock.instant().minus(LOOKED_BACK)))),
                                after,
                                limit,
                                false));
    }

    private static Condition onlineFits(Connection connection, String text) throws SQLException {
        if (text.isEmpty()) {
            return new Condition("true", List.of());
        }
        Optional<MacAddress> station = MacAddress.read(text);
        if (station.isPresent()) {
            return new Condition(
                    "(understudy_station(callingstationid) = ?"
                            + " OR understudy_person(username) = lower(?))",
                    List.of(station.get().digits(), text));
        }
        if (AddressRange.address(text).length > 0) {
            return new Condition(
                    "?::inet IN (nasipaddress, framedipaddress, framedipv6address)", List.of(text));
        }
        return new Condition(
                "(position(lower(?) IN lower(username)) > 0 OR nasipaddress <<= ANY (?::inet[]))",
                List.of(text, connection.createArrayOf("text", devices(connection, text))));
    }

    private static Object[] devices(Connection connection, String name) throws SQLException {
        List<String> ranges = new ArrayList<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT nasname FROM nas WHERE lower(shortname) = lower(?)")) {
            select.setString(1, name);
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    if (AddressRange.read(found.getString(1)).isPresent()) {
                        ranges.add(found.getString(1).strip());
                    }
                }
            }
        }
        return ranges.toArray();
    }

    private UserSessions page(
            Connection connection, Condition condition, String after, int limit, boolean counted)
            throws SQLException {
        Optional<PageEnd> pageEnd = PageEnd.read(after);
        String order =
                (pageEnd.isPresent() ? " AND (acctstarttime, radacctid) < (?, ?)" : "")
                        + " ORDER BY acctstarttime DESC, radacctid DESC LIMIT ?";
        String from = " FROM radacct WHERE acctstarttime IS NOT NULL AND " + condition.sql();
        List<UserSession> sessions = new ArrayList<>();
        String next = "";
        try (PreparedStatement select = connection.prepareStatement(COLUMNS + from + order)) {
            int at = bind(select, condition);
            if (pageEnd.isPresent()) {
                at = pageEnd.get().bind(select, at);
            }
            select.setInt(at, limit);
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    sessions.add(session(found));
                    next =
                            new PageEnd(found.getTimestamp(7).toInstant(), found.getLong(1))
                                    .toString();
                }
            }
        }
        long total = -1;
        if (counted) {
            try (PreparedStatement count = connection.prepareStatement("SELECT count(*)" + from)) {
                bind(count, condition);
                try (ResultSet found = count.executeQuery()) {
                    found.next();
                    total = found.getLong(1);
                }
            }
        }
        return new UserSessions(sessions, total, sessions.size() < limit ? "" : next);
    }

    private static int bind(PreparedStatement statement, Condition condition) throws SQLException {
        int at = 1;
        for (Object value : condition.values()) {
            statement.setObject(at++, value);
        }
        return at;
    }

    private UserSession session(ResultSet found) throws SQLException {
        String device = found.getString(4);
        Instant heard = found.getTimestamp(8).toInstant();
        Timestamp ended = found.getTimestamp(13);
        long interval = found.getLong(12);
        boolean silent =
                ended == null
                        && interval > 0
                        && heard.plusSeconds(interval * MISSED_TURNS).isBefore(clock.instant());
        return new UserSession(
                found.getLong(1),
                found.getString(2),
                found.getString(3),
                deviceNames.apply(device).orElse(device),
                device,
                found.getString(5),
                found.getString(6),
                found.getTimestamp(7).toInstant().toString(),
                heard.toString(),
                found.getLong(9),
                found.getLong(10),
                found.getLong(11),
                silent,
                ended == null ? null : ended.toInstant().toString(),
                found.getString(14));
    }
}
