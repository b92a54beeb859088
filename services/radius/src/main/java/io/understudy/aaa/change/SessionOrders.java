package io.understudy.aaa.change;

import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Orders on sessions, for any program that reaches the database. The server to which the device
 * speaks carries them out within a second, as devices take them from no other; the answer is there
 * after five seconds at most. Commit before waiting for it.
 */
public final class SessionOrders {

    /** The maker of the requests that follow from the rules. */
    public static final String AUTOMATIC = "(policy)";

    private SessionOrders() {}

    /** Parses the stored first record of a session, which may be null. */
    public static Optional<Packet> packet(byte[] stored) {
        try {
            return stored == null
                    ? Optional.empty()
                    : Optional.of(Packet.read(ByteBuffer.wrap(stored)));
        } catch (MalformedPacketException e) {
            return Optional.empty();
        }
    }

    /**
     * Orders that a session is ended.
     *
     * @param session its {@code radacctid}
     * @param maker who wants it
     * @return the order's number
     */
    public static long end(Connection connection, long session, String maker) throws SQLException {
        return order(connection, session, null, maker);
    }

    /**
     * Orders that a session goes on otherwise.
     *
     * @param change attributes by name, like {@code Filter-Id}
     * @return the order's number
     */
    public static long change(
            Connection connection, long session, Map<String, String> change, String maker)
            throws SQLException {
        return change(
                connection,
                session,
                change.entrySet().stream().map(e -> e.getKey() + " = " + e.getValue()).toList(),
                maker);
    }

    /** As above, with lines like {@code Filter-Id = guests}, which may repeat an attribute. */
    public static long change(
            Connection connection, long session, List<String> change, String maker)
            throws SQLException {
        String lines =
                change.stream()
                        .map(line -> line.replaceAll("\\R", " "))
                        .collect(Collectors.joining("\n"));
        return order(connection, session, lines, maker);
    }

    private static long order(Connection connection, long session, String change, String maker)
            throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "INSERT INTO understudy_session_order (session, change, maker)"
                                + " VALUES (?, ?, ?) RETURNING id")) {
            insert.setLong(1, session);
            insert.setString(2, change);
            insert.setString(3, maker);
            try (ResultSet row = insert.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    /** Returns the answer to an order; empty as long as there is none. */
    public static Optional<ChangeAnswer> answer(Connection connection, long order)
            throws SQLException {
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT outcome, cause, answer FROM understudy_session_order"
                                + " WHERE id = ? AND outcome IS NOT NULL")) {
            select.setLong(1, order);
            try (ResultSet row = select.executeQuery()) {
                return row.next()
                        ? Optional.of(
                                new ChangeAnswer(
                                        ChangeOutcome.valueOf(row.getString(1)),
                                        row.getInt(2),
                                        row.getString(3)))
                        : Optional.empty();
            }
        }
    }
}
