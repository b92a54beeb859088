package io.understudy.aaa.place;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Knows which devices have given a sign of life of late: a login or a record of any session. */
final class DeviceSigns {

    /** A silent device costs a look at all logins of a day. */
    private static final Duration REMEMBERED = Duration.ofMinutes(5);

    private static final int MOST = 10_000;

    private final Map<String, Look> looks = new HashMap<>();

    /** The last look at a device: when, and whether it was alive. */
    private record Look(Instant at, boolean alive) {}

    /** Returns whether a device has said anything within the time after which it counts as dead. */
    boolean isAlive(String device, Connection connection, Instant now) throws SQLException {
        Look last = looks.get(device);
        if (last == null || last.at().plus(REMEMBERED).isBefore(now)) {
            if (looks.size() >= MOST) {
                looks.clear();
            }
            last = new Look(now, look(device, connection, now.minus(Sitting.LONGEST_SILENCE)));
            looks.put(device, last);
        }
        return last.alive();
    }

    private static boolean look(String device, Connection connection, Instant since)
            throws SQLException {
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT EXISTS (SELECT FROM radacct WHERE nasipaddress = ?::inet"
                                + " AND acctstoptime IS NULL AND acctupdatetime > ?)"
                                + " OR EXISTS (SELECT FROM radpostauth WHERE authdate > ?"
                                + " AND nasipaddress = ?::inet)")) {
            select.setString(1, device);
            select.setTimestamp(2, Timestamp.from(since));
            select.setTimestamp(3, Timestamp.from(since));
            select.setString(4, device);
            try (ResultSet found = select.executeQuery()) {
                return found.next() && found.getBoolean(1);
            }
        }
    }
}
