package io.understudy.cli.presence;

import io.understudy.cli.Console;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.ShortNames;
import io.understudy.core.timing.RecoveryParameter;
import io.understudy.presence.view.PresenceGroup;
import io.understudy.presence.view.PresenceServer;
import io.understudy.presence.view.PresenceState;
import io.understudy.presence.view.SessionCount;
import io.understudy.presence.view.UserHome;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The homes and servers of a chat domain as text, with a column for each node. */
final class PresenceScreen {

    private static final int FIRST = 34;
    private static final int CELL = 20;
    private static final int TITLE = 36;
    private static final int VALUE = 12;

    private final Console console;

    PresenceScreen(Console console) {
        this.console = console;
    }

    void print(PresenceState state) {
        List<PresenceServer> servers = state.servers();
        console.say(
                state.dualRegistration() ? "users.head-dual" : "users.head",
                state.domain(),
                state.waiting());
        for (PresenceGroup group : state.groups()) {
            if (group.nodes().size() > 1) {
                console.say(
                        group.highAvailability() ? "users.group-ha-on" : "users.group-ha-off",
                        group.name());
            }
        }
        for (UserHome home : state.homes()) {
            String node =
                    servers.stream()
                            .filter(one -> one.report().serves().contains(home.name()))
                            .map(PresenceServer::node)
                            .findFirst()
                            .orElse("");
            String key =
                    node.isEmpty()
                            ? "users.unserved"
                            : node.equals(home.node()) ? "users.at-home" : "users.away";
            console.say(
                    key,
                    (home.name() + " " + home.address()).strip(),
                    home.users(),
                    node,
                    home.node());
        }
        if (state.homeless() > 0) {
            console.say("users.homeless", state.homeless());
        }
        console.out().println();
        ShortNames nodes =
                ShortNames.of(servers.stream().map(PresenceServer::node).toList(), CELL - 1);
        row("", servers, one -> nodes.fit(one.node()).strip());
        row(text("users.server"), servers, one -> text("users.state-" + condition(one)));
        row("ejabberd", servers, one -> one.report().version());
        for (UserHome home : state.homes()) {
            row(
                    console.messages().text("users.of-home", home.name()),
                    servers,
                    one -> one.report().sessions().users().getOrDefault(home.name(), 0));
        }
        for (String counter : SessionCount.NONE.counters().keySet()) {
            row(counter, servers, one -> one.counters().get(counter));
        }
        for (PresenceServer server : servers) {
            Stream.of(server.report().trouble(), server.upgradeTrouble())
                    .filter(trouble -> !trouble.isEmpty())
                    .distinct()
                    .forEach(trouble -> console.out().println(server.node() + ": " + trouble));
            if (server.works() && !server.report().linked() && servers.size() > 1) {
                console.say("users.unlinked", server.node());
            }
        }
    }

    /** Prints each parameter with its value here, its default there, and our key. */
    void parameters(Map<String, String> values) {
        parameter("", text("users.in-force"), text("users.their-default"), text("users.our-key"));
        for (RecoveryParameter one : RecoveryParameter.values()) {
            parameter(one.title(), values.get(one.title()), one.usual(), one.key());
        }
    }

    private void parameter(String title, String value, String usual, String key) {
        console.out()
                .println(
                        Columns.fit(title, TITLE)
                                + Columns.fit(value, VALUE)
                                + Columns.fit(usual, VALUE)
                                + key);
    }

    private static String condition(PresenceServer server) {
        if (server.silent() || server.upgrading()) {
            return server.silent() ? "SILENT" : "UPGRADING";
        }
        return server.works() && server.drained() ? "DRAINED" : server.report().state().name();
    }

    private String text(String key) {
        return console.messages().text(key);
    }

    private void row(
            String name, List<PresenceServer> servers, Function<PresenceServer, Object> cell) {
        console.out()
                .println(
                        servers.stream()
                                .map(one -> Columns.right(String.valueOf(cell.apply(one)), CELL))
                                .collect(Collectors.joining("", Columns.fit(name, FIRST), "")));
    }
}
