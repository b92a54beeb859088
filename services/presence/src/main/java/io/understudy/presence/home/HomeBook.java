package io.understudy.presence.home;

import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The homes in the database, and how many users each has. */
public final class HomeBook {

    private HomeBook() {}

    /** Writes the homes as the group has them now, and spreads the users over them. */
    public static void adopt(Connection connection, GroupHomes group) throws SQLException {
        BoundSql.change(
                connection,
                "UPDATE understudy_presence_setting SET assignment = ?, relogin_least = ?, relogin_most = ?",
                group.assignment(),
                group.reloginLeastMillis(),
                group.reloginMostMillis());
        BoundSql.change(connection, "DELETE FROM understudy_presence_home");
        int place = 0;
        for (GroupHomes.Home home : group.homes()) {
            BoundSql.change(
                    connection,
                    "INSERT INTO understudy_presence_home VALUES (?, ?, ?, ?)",
                    home.name(),
                    home.node(),
                    home.address(),
                    place++);
        }
        BoundSql.change(
                connection,
                "UPDATE understudy_presence_user SET home = '', pinned = false"
                        + " WHERE home <> '' AND home NOT IN (SELECT name FROM understudy_presence_home)");
        even(connection);
    }

    /** Returns the homes that were written last, each with one address at most. */
    public static GroupHomes group(Connection connection) throws SQLException {
        List<GroupHomes.Home> homes =
                BoundSql.all(
                        connection,
                        "SELECT name, node, address FROM understudy_presence_home ORDER BY place",
                        row ->
                                new GroupHomes.Home(
                                        row.getString(1),
                                        row.getString(2),
                                        row.getString(3).isEmpty()
                                                ? List.of()
                                                : List.of(row.getString(3))));
        return BoundSql.first(
                        connection,
                        "SELECT assignment, relogin_least, relogin_most FROM understudy_presence_setting",
                        row ->
                                new GroupHomes(
                                        row.getString(1), row.getLong(2), row.getLong(3), homes))
                .orElseThrow();
    }

    /** Returns the users of each home that has any, those without one under {@link Homing#NONE}. */
    public static Map<String, Homing.Share> shares(Connection connection) throws SQLException {
        return BoundSql.byFirst(
                connection,
                "SELECT home, count(*), count(*) FILTER (WHERE pinned) FROM understudy_presence_user GROUP BY home",
                row -> new Homing.Share(row.getString(1), row.getLong(2), row.getLong(3)));
    }

    /** Returns the users of one home among {@link #shares}. */
    public static Homing.Share share(Map<String, Homing.Share> shares, String home) {
        return shares.getOrDefault(home, new Homing.Share(home, 0, 0));
    }

    /**
     * Spreads the users evenly, unless the group says not to; the newest ones change their home.
     */
    public static void even(Connection connection) throws SQLException {
        BoundSql.number(connection, "SELECT 1 FROM understudy_presence_setting FOR UPDATE");
        GroupHomes group = group(connection);
        if (group.assignment().equals("NONE")) {
            return;
        }
        Map<String, Homing.Share> shares = shares(connection);
        List<Homing.Share> homes =
                group.homes().stream().map(one -> share(shares, one.name())).toList();
        for (Homing.Rehoming change : Homing.even(homes, share(shares, Homing.NONE).users())) {
            BoundSql.change(
                    connection,
                    "UPDATE understudy_presence_user SET home = ? WHERE name IN (SELECT name FROM understudy_presence_user"
                            + " WHERE home = ? AND NOT pinned ORDER BY made DESC LIMIT ?)",
                    change.to(),
                    change.from(),
                    change.users());
        }
    }
}
