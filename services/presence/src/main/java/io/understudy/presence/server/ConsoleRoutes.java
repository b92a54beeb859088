package io.understudy.presence.server;

import io.understudy.part.control.ControlRoutes;
import io.understudy.part.sheet.SheetImport;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Connections;
import io.understudy.presence.home.GroupHomes;
import io.understudy.presence.home.HomeBook;
import io.understudy.presence.home.Homing;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.store.ServerBook;
import io.understudy.presence.user.UserBook;
import io.understudy.presence.view.PresenceState;
import io.understudy.presence.view.PresenceUserOrder;
import io.understudy.presence.view.UserHome;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/**
 * The console's questions. The state comes from the database, so either node's console knows both
 * servers.
 */
final class ConsoleRoutes implements ControlRoutes {

    private final PresenceSettings settings;
    private final Connections connections;
    private final Map<String, Route> routes;

    ConsoleRoutes(
            PresenceSettings settings,
            Connections connections,
            UserBook users,
            ServerKeeper keeper) {
        this.settings = settings;
        this.connections = connections;
        routes =
                Map.ofEntries(
                        Map.entry("GET state", any -> connections.read(this::state)),
                        Map.entry("GET report", any -> keeper.standing().report()),
                        Map.entry(
                                "GET users",
                                i ->
                                        users.find(
                                                i.text("text"),
                                                i.text("home"),
                                                i.text("after"),
                                                i.limit())),
                        Map.entry(
                                "POST users",
                                i -> users.put(i.name(), i.as(PresenceUserOrder.class), true)),
                        Map.entry(
                                "PUT users",
                                i -> users.put(i.name(), i.as(PresenceUserOrder.class), false)),
                        Map.entry(
                                "DELETE users",
                                i -> {
                                    users.remove(i.name());
                                    return Map.of();
                                }),
                        Map.entry("GET table", any -> users.table()),
                        Map.entry("GET imports", any -> users.imports(false).past()),
                        Map.entry(
                                "POST imports",
                                i ->
                                        users.imports(!i.text("who").isEmpty())
                                                .bring(SheetImport.Request.of(i))),
                        Map.entry("DELETE imports", i -> users.imports(false).undo(i.number())),
                        Map.entry("PUT dual", i -> set("dual = ?", i.flag("on"))),
                        Map.entry("POST homecoming", any -> set("sent_home = sent_home + 1")),
                        Map.entry(
                                "PUT drain",
                                i ->
                                        connections.change(
                                                c -> {
                                                    ServerBook.drain(c, i.name(), i.flag("on"));
                                                    return state(c);
                                                })),
                        Map.entry(
                                "POST upgrade",
                                i ->
                                        connections.change(
                                                c -> {
                                                    ServerBook.upgrade(c, i.name());
                                                    return state(c);
                                                })));
    }

    @Override
    public Optional<Route> route(String method, String word) {
        return Optional.ofNullable(routes.get(method + " " + word));
    }

    private PresenceState set(String assignment, Object... values) throws SQLException {
        return connections.change(
                c -> {
                    BoundSql.change(
                            c, "UPDATE understudy_presence_setting SET " + assignment, values);
                    return state(c);
                });
    }

    private PresenceState state(Connection connection) throws SQLException {
        GroupHomes group = HomeBook.group(connection);
        Map<String, Homing.Share> shares = HomeBook.shares(connection);
        return new PresenceState(
                settings.domain(),
                settings.port(),
                settings.linkPort(),
                group.assignment(),
                BoundSql.number(
                                connection,
                                "SELECT count(*) FROM understudy_presence_setting WHERE dual AND assignment <> 'NONE'")
                        > 0,
                HomeBook.share(shares, Homing.NONE).users(),
                BoundSql.number(
                        connection,
                        "SELECT count(*) FROM understudy_presence_mail WHERE delivered IS NULL"),
                group.homes().stream()
                        .map(
                                one ->
                                        new UserHome(
                                                one.name(),
                                                one.node(),
                                                one.address(),
                                                HomeBook.share(shares, one.name()).users()))
                        .toList(),
                ServerBook.all(connection));
    }
}
