package io.understudy.cli.presence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.TypedPassword;
import io.understudy.core.timing.RecoveryParameter;
import io.understudy.core.view.ClusterView;
import io.understudy.presence.view.PresenceGroup;
import io.understudy.presence.view.PresenceState;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy chat}: where the users of the presence servers are, and what changes them. */
@Command(synopsisSubcommandLabel = "[COMMAND]")
public final class UserCommands extends CommandGroup {

    static final String PRESENCE = "/api/v1/presence";

    private static final int NAME = 40;

    private final Console console;

    @Mixin private NodeOptions shown;

    private UserCommands(Console console) {
        this.console = console;
    }

    public static CommandLine servers(Console console) {
        return CommandGroup.of(
                new UserCommands(console),
                "dual",
                "ha",
                "failback",
                "drain",
                "undrain",
                "upgrade",
                "parameters");
    }

    public static CommandLine users(Console console) {
        return CommandGroup.of(
                new UserCommands(console),
                "list",
                "add",
                "password",
                "home",
                "groups",
                "disable",
                "enable",
                "remove");
    }

    static String server(String node) {
        return PRESENCE + "/servers/" + RestPath.encoded(node);
    }

    private static String user(String name) {
        return PRESENCE + "/users/" + RestPath.encoded(name);
    }

    @Override
    public Integer call() {
        return show(shown, client -> client.get(PRESENCE));
    }

    private int show(NodeOptions node, Function<NodeClient, JsonNode> asking) {
        NodeClient client = node.client(console);
        JsonNode state = asking.apply(client);
        node.tell(
                console,
                state,
                () -> new PresenceScreen(console).print(client.as(state, PresenceState.class)));
        return ExitCode.DONE;
    }

    /** Shows the users with their homes. */
    @Command
    int list(
            @Mixin NodeOptions node,
            @Parameters(
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            descriptionKey = "users.TEXT")
                    String text) {
        NodeClient client = node.client(console);
        ArrayNode all = NodeClient.JSON.createArrayNode();
        String after = "";
        do {
            JsonNode page =
                    client.get(
                            PRESENCE
                                    + "/users?limit=500&text="
                                    + RestPath.encoded(text)
                                    + "&after="
                                    + RestPath.encoded(after));
            page.path("users").forEach(all::add);
            after = page.path("next").asText();
        } while (!after.isEmpty());
        node.tell(
                console,
                all,
                () -> {
                    if (all.isEmpty()) {
                        console.say("users.none");
                    }
                    for (JsonNode one : all) {
                        String name = one.path("name").asText();
                        console.out()
                                .println(
                                        Columns.fit(name, Math.max(NAME, Columns.width(name)))
                                                + " "
                                                + home(one)
                                                + (one.path("disabled").asBoolean()
                                                                || one.path("suspended").asBoolean()
                                                        ? "  "
                                                                + console.messages()
                                                                        .text("users.disabled")
                                                        : ""));
                    }
                });
        return ExitCode.DONE;
    }

    private static String home(JsonNode user) {
        return user.path("home").asText().isEmpty() ? "-" : user.path("home").asText();
    }

    /** Adds a user. */
    @Command
    int add(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = "users.USER") String name,
            @Option(
                            names = "--home",
                            defaultValue = "",
                            paramLabel = "INSTANCE",
                            descriptionKey = "users.HOME")
                    String home) {
        return put(
                node, "POST", name, Map.of("password", TypedPassword.read(console), "home", home));
    }

    /** Gives a user a new password. */
    @Command
    int password(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = "users.USER") String name) {
        return put(node, "PUT", name, Map.of("password", TypedPassword.read(console)));
    }

    /** Chooses a user's home, or leaves that to the pair again. */
    @Command
    int home(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = "users.USER") String name,
            @Parameters(
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "INSTANCE",
                            descriptionKey = "users.HOME")
                    String home) {
        return put(node, "PUT", name, Map.of("home", home));
    }

    /** Sets a user's contact groups. */
    @Command
    int groups(
            @Mixin NodeOptions node,
            @Parameters(index = "0", paramLabel = "USER", descriptionKey = "users.USER")
                    String name,
            @Parameters(index = "1", paramLabel = "GROUPS", descriptionKey = "users.CONTACT-GROUPS")
                    String groups) {
        return save(node, name, Map.of("groups", List.of(groups)));
    }

    /** Ends a user's sessions and refuses new ones. */
    @Command
    int disable(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = "users.USER") String name) {
        return save(node, name, Map.of("disabled", true));
    }

    /** Lets a disabled user log in again. */
    @Command
    int enable(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = "users.USER") String name) {
        return save(node, name, Map.of("disabled", false));
    }

    private int save(NodeOptions node, String name, Map<String, ?> request) {
        node.tell(
                console,
                node.client(console).change("PUT", user(name), request),
                () -> console.say("aaa.saved", name));
        return ExitCode.DONE;
    }

    private int put(NodeOptions node, String method, String name, Map<String, ?> order) {
        JsonNode user = node.client(console).change(method, user(name), order);
        node.tell(
                console,
                user,
                () ->
                        console.say(
                                home(user).equals("-") ? "users.saved-homeless" : "users.saved",
                                user.path("name").asText(),
                                home(user)));
        return ExitCode.DONE;
    }

    /** Removes a user. */
    @Command
    int remove(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = "users.USER") String name) {
        node.tell(
                console,
                node.client(console).delete(user(name)),
                () -> console.say("users.removed", name));
        return ExitCode.DONE;
    }

    /** Turns dual registration on or off. */
    @Command
    int dual(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "on|off", descriptionKey = "users.SWITCH") String word) {
        String method = isOn(word) ? "PUT" : "DELETE";
        return show(
                node, client -> client.change(method, PRESENCE + "/dual-registration", Map.of()));
    }

    private boolean isOn(String word) {
        if (!List.of("on", "off").contains(word)) {
            throw console.failure(ExitCode.USAGE, "users.no-switch", word);
        }
        return word.equals("on");
    }

    /** Turns high availability on or off for a group. */
    @Command
    int ha(
            @Mixin NodeOptions node,
            @Parameters(index = "0", paramLabel = "on|off", descriptionKey = "users.HA")
                    String word,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "GROUP",
                            descriptionKey = "users.GROUP")
                    String group) {
        boolean on = isOn(word);
        JsonNode answer = HighAvailability.set(console, node.client(console), group, on);
        node.tell(
                console,
                answer,
                () ->
                        console.say(
                                on ? "users.group-ha-on" : "users.group-ha-off",
                                answer.path("group").asText()));
        return ExitCode.DONE;
    }

    /** Sends those home who are at the other node. */
    @Command
    int failback(@Mixin NodeOptions node) {
        node.tell(
                console,
                node.client(console).post(PRESENCE + "/homecoming", Map.of()),
                () -> console.say("users.sent-home"));
        return ExitCode.DONE;
    }

    /** Empties a server. */
    @Command
    int drain(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", descriptionKey = "users.NODE") String name) {
        return show(node, client -> new ServerUpgrade(console, client, !node.json()).drain(name));
    }

    /** Takes a server back into use. */
    @Command
    int undrain(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", descriptionKey = "users.NODE") String name) {
        return show(
                node, client -> new ServerUpgrade(console, client, !node.json()).takeBack(name));
    }

    /** Shows the parameters of Cisco IM and Presence under their names, as they are here. */
    @Command
    int parameters(@Mixin NodeOptions node) {
        NodeClient client = node.client(console);
        PresenceState state = client.as(client.get(PRESENCE), PresenceState.class);
        Map<String, String> values = new HashMap<>();
        values.put("presence.link-port", Integer.toString(state.linkPort()));
        values.put(
                "http.port",
                Integer.toString(URI.create(node.entries(console).get(0).url()).getPort()));
        ClusterView cluster = client.as(client.get("/api/v1/cluster"), ClusterView.class);
        Optional<String> own =
                state.groups().stream()
                        .filter(group -> group.nodes().contains(cluster.node()))
                        .map(PresenceGroup::name)
                        .findFirst();
        for (ClusterView.Group group : cluster.groups()) {
            if (own.map(group.name()::equals)
                    .orElseGet(
                            () ->
                                    group.instances().stream()
                                            .anyMatch(
                                                    one ->
                                                            state.homes().stream()
                                                                    .limit(1)
                                                                    .anyMatch(
                                                                            home ->
                                                                                    home.name()
                                                                                            .equals(
                                                                                                    one
                                                                                                            .name()))))) {
                values.putAll(group.timers());
                values.put("fallback", group.fallback().toLowerCase(Locale.ROOT));
            }
        }

        Map<String, String> named = new LinkedHashMap<>();
        Stream.of(RecoveryParameter.values())
                .forEach(one -> named.put(one.title(), values.getOrDefault(one.key(), "-")));
        node.tell(
                console,
                NodeClient.JSON.valueToTree(named),
                () -> new PresenceScreen(console).parameters(named));
        return ExitCode.DONE;
    }

    /** Upgrades both servers, one after the other. */
    @Command
    int upgrade(@Mixin NodeOptions node) {
        return show(node, client -> new ServerUpgrade(console, client, !node.json()).upgradeAll());
    }
}
