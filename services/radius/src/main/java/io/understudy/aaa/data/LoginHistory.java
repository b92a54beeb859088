package io.understudy.aaa.data;

import io.understudy.aaa.view.LoginEntries;
import io.understudy.aaa.view.LoginEntry;
import io.understudy.aaa.view.LoginFigures;
import io.understudy.aaa.view.NetworkUser;
import io.understudy.aaa.view.WhyRefused;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answered logins, and why somebody was refused. */
public final class LoginHistory {

    private static final String ACCEPTED = "Access-Accept";
    private static final Duration LOOKED_BACK = Duration.ofDays(30);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration FRESH = Duration.ofSeconds(20);
    private static final int TOLD = 20;

    private static final String SELECT =
            "SELECT id, authdate, reply, username, method, callingstationid, nasname,"
                    + " host(nasipaddress), nasportid, reason, rule, node FROM radpostauth WHERE ";

    private final Connections connections;
    private final UserStore users;
    private final Clock clock;
    private LoginFigures figures;
    private Instant counted = Instant.MIN;

    public LoginHistory(Connections connections, UserStore users, Clock clock) {
        this.connections = connections;
        this.users = users;
        this.clock = clock;
    }

    /**
     * Returns logins, the newest first.
     *
     * @param text a user, hardware address or device; empty for all
     * @param refused whether only refusals
     * @param after what {@code next} of the page before said; empty for the first page
     */
    public LoginEntries list(String text, boolean refused, String after, int limit)
            throws SQLException {
        return connections.read(
                connection -> {
                    Subject subject = subject(connection, text);
                    return page(connection, subject, refused, after, limit);
                });
    }

    private Subject subject(Connection connection, String text) throws SQLException {
        Subject subject = Subject.of(text);
        if (subject.kind() == Subject.Kind.STATION
                && page(connection, subject, false, "", 1).logins().isEmpty()) {
            subject = Subject.user(text.strip());
        }
        return subject.kind() == Subject.Kind.USER
                        && page(connection, subject, false, "", 1).logins().isEmpty()
                ? subject.asDevice()
                : subject;
    }

    private LoginEntries page(
            Connection connection, Subject subject, boolean refused, String after, int limit)
            throws SQLException {
        Optional<PageEnd> pageEnd = PageEnd.read(after);
        String sql =
                SELECT
                        + subject.condition()
                        + " AND authdate > ?"
                        + (refused ? " AND reply = 'Access-Reject'" : "")
                        + (pageEnd.isPresent() ? " AND (authdate, id) < (?, ?)" : "")
                        + " ORDER BY authdate DESC, id DESC LIMIT ?";
        List<LoginEntry> logins = new ArrayList<>();
        PageEnd last = null;
        try (PreparedStatement select = connection.prepareStatement(sql)) {
            int at = subject.bind(select, 1);
            select.setTimestamp(at++, Timestamp.from(clock.instant().minus(LOOKED_BACK)));
            if (pageEnd.isPresent()) {
                at = pageEnd.get().bind(select, at);
            }
            select.setInt(at, limit);
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    logins.add(entry(found));
                    last = new PageEnd(found.getTimestamp(2).toInstant(), found.getLong(1));
                }
            }
        }
        return new LoginEntries(logins, logins.size() < limit ? "" : last.toString());
    }

    private static LoginEntry entry(ResultSet found) throws SQLException {
        boolean accepted = ACCEPTED.equals(found.getString(3));
        return new LoginEntry(
                found.getLong(1),
                found.getTimestamp(2).toInstant().toString(),
                accepted,
                found.getString(4),
                found.getString(5),
                found.getString(6),
                found.getString(7),
                found.getString(8),
                found.getString(9),
                LoginReasons.read(found.getString(10), accepted),
                found.getString(11) == null ? "" : found.getString(11),
                found.getString(12));
    }

    /** Returns what explains the last refusal of a user, hardware address or device. */
    public WhyRefused why(String text) throws SQLException {
        WhyRefused found =
                connections.read(
                        connection -> {
                            Subject subject = subject(connection, text);
                            LoginEntries all = page(connection, subject, false, "", TOLD);
                            LoginEntry refusal =
                                    page(connection, subject, true, "", 1).logins().stream()
                                            .findFirst()
                                            .orElse(null);
                            long[] counts = count(connection, subject);
                            boolean isIn =
                                    refusal != null
                                            && !all.logins().isEmpty()
                                            && all.logins().get(0).accepted();
                            return new WhyRefused(
                                    all.logins().isEmpty()
                                            ? Subject.Kind.NOBODY.name()
                                            : subject.kind().name(),
                                    text.strip(),
                                    counts[1],
                                    counts[0],
                                    refusal,
                                    isIn,
                                    null,
                                    all.logins());
                        });
        boolean device = found.subject().equals(Subject.Kind.DEVICE.name());
        return new WhyRefused(
                found.subject(),
                found.name(),
                found.refused(),
                found.accepted(),
                found.refusal(),
                found.letIn(),
                device ? null : user(found),
                found.logins());
    }

    private NetworkUser user(WhyRefused found) throws SQLException {
        String sent = found.refusal() == null ? found.name() : found.refusal().user();
        Optional<NetworkUser> user = users.find(sent);
        if (user.isEmpty()) {
            String bare = sent.substring(sent.indexOf('\\') + 1);
            user =
                    users.find(
                            bare.indexOf('@') > 0
                                    ? bare.substring(0, bare.lastIndexOf('@'))
                                    : bare);
        }
        return user.orElse(null);
    }

    /** Returns how many were accepted and refused in a day. */
    private long[] count(Connection connection, Subject subject) throws SQLException {
        long[] counts = new long[2];
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT reply, count(*) FROM radpostauth WHERE "
                                + subject.condition()
                                + " AND authdate > ? GROUP BY reply")) {
            int at = subject.bind(select, 1);
            select.setTimestamp(at, Timestamp.from(clock.instant().minus(DAY)));
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    counts[ACCEPTED.equals(found.getString(1)) ? 0 : 1] += found.getLong(2);
                }
            }
        }
        return counts;
    }

    /** Returns how it goes; counted anew after some seconds, however many look. */
    public synchronized LoginFigures figures() throws SQLException {
        Instant now = clock.instant();
        if (figures == null || Duration.between(counted, now).compareTo(FRESH) > 0) {
            boolean readOnly = !connections.isWritable();
            figures = connections.read(connection -> figures(connection, readOnly));
            counted = now;
        }
        return figures;
    }

    private LoginFigures figures(Connection connection, boolean readOnly) throws SQLException {
        Timestamp since = Timestamp.from(clock.instant().minus(DAY));
        Map<String, long[]> nodes = new HashMap<>();
        long[] all = new long[2];
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT coalesce(node, ''), reply, count(*) FROM radpostauth"
                                + " WHERE authdate > ? GROUP BY 1, 2")) {
            select.setTimestamp(1, since);
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    int which = ACCEPTED.equals(found.getString(2)) ? 0 : 1;
                    all[which] += found.getLong(3);
                    nodes.computeIfAbsent(found.getString(1), k -> new long[2])[which] +=
                            found.getLong(3);
                }
            }
        }
        return new LoginFigures(
                number(connection, "SELECT count(*) FROM radacct WHERE acctstoptime IS NULL"),
                number(connection, "SELECT count(DISTINCT username) FROM radcheck"),
                number(connection, "SELECT count(*) FROM nas"),
                all[0],
                all[1],
                refusals(connection, since),
                nodes.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(
                                one ->
                                        new LoginFigures.Answered(
                                                one.getKey(), one.getValue()[0], one.getValue()[1]))
                        .toList(),
                readOnly);
    }

    private static List<LoginFigures.Refusals> refusals(Connection connection, Timestamp since)
            throws SQLException {
        List<LoginFigures.Refusals> refusals = new ArrayList<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        "SELECT reason, count(*), count(DISTINCT username) FROM radpostauth"
                                + " WHERE reply = 'Access-Reject' AND authdate > ?"
                                + " GROUP BY 1 ORDER BY 2 DESC LIMIT 8")) {
            select.setTimestamp(1, since);
            try (ResultSet found = select.executeQuery()) {
                while (found.next()) {
                    refusals.add(
                            new LoginFigures.Refusals(
                                    LoginReasons.read(found.getString(1), false),
                                    found.getLong(2),
                                    found.getLong(3)));
                }
            }
        }
        return refusals;
    }

    private static long number(Connection connection, String sql) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(sql);
                ResultSet found = select.executeQuery()) {
            found.next();
            return found.getLong(1);
        }
    }
}
