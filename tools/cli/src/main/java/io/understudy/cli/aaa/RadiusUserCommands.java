package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.TypedPassword;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius users}. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class RadiusUserCommands extends CommandGroup {

    private static final String USER = "aaa.option.user";

    private final Console console;

    RadiusUserCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(@Mixin NodeOptions node, @Mixin ListOptions list) {
        return list.print(
                console, node, "users", "", "name", "groups", "vlan", "ends", "blocked", "note");
    }

    @Command
    int show(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = USER) String name) {
        JsonNode user = node.client(console).get(path(name));
        node.tell(console, user, () -> print(user));
        return ExitCode.DONE;
    }

    private void print(JsonNode user) {
        new JsonTable(console)
                .printFields(
                        user,
                        "name",
                        "hasPassword",
                        "withoutPassword",
                        "blocked",
                        "groups",
                        "ends",
                        "vlan",
                        "acl",
                        "times",
                        "places",
                        "note",
                        "host",
                        "others");
    }

    @Command
    int add(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = USER) String name,
            @Option(names = "--no-password") boolean noPassword,
            @Mixin UserFields fields) {
        NodeClient client = node.client(console);
        ObjectNode request =
                NodeClient.JSON
                        .createObjectNode()
                        .put("name", name)
                        .put("withoutPassword", noPassword);
        if (!noPassword) {
            request.put("password", TypedPassword.read(console));
        }
        fields.applyTo(request);
        node.tell(
                console,
                client.post(AaaCommands.API + "users", request),
                () -> console.say("aaa.added", name));
        return ExitCode.DONE;
    }

    @Command
    int set(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = USER) String name,
            @Mixin UserFields fields) {
        return update(node, name, fields::applyTo);
    }

    @Command
    int password(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = USER) String name) {
        return update(
                node,
                name,
                request ->
                        request.put("password", TypedPassword.read(console))
                                .put("withoutPassword", false));
    }

    @Command
    int remove(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = USER) String name) {
        node.tell(
                console,
                node.client(console).delete(path(name)),
                () -> console.say("aaa.removed", name));
        return ExitCode.DONE;
    }

    /** Sends back the version that it read, so that a concurrent change is not overwritten. */
    private int update(NodeOptions node, String name, Consumer<ObjectNode> edit) {
        NodeClient client = node.client(console);
        ObjectNode request = client.get(path(name)).deepCopy();
        request.remove(List.of("hasPassword", "others"));
        edit.accept(request);
        node.tell(
                console,
                client.change("PUT", path(name), request),
                () -> console.say("aaa.saved", name));
        return ExitCode.DONE;
    }

    private static String path(String name) {
        return AaaCommands.API + "user?name=" + RestPath.encoded(name);
    }
}
