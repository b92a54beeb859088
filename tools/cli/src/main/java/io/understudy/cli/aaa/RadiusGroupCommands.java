package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code understudy radius groups}. A group exists as long as it has members or rules. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class RadiusGroupCommands extends CommandGroup {

    private static final String GROUPS = AaaCommands.API + "groups";
    private static final String GROUP = "aaa.option.group";

    private final Console console;

    RadiusGroupCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(@Mixin NodeOptions node) {
        JsonNode groups = node.client(console).get(GROUPS);
        JsonTable table = new JsonTable(console);
        node.tell(
                console,
                groups,
                () -> table.printRows(groups, "name", "members", "vlan", "acl", "times", "places"));
        return ExitCode.DONE;
    }

    @Command
    int show(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "GROUP", descriptionKey = GROUP) String name) {
        JsonNode group = find(node.client(console).get(GROUPS), name);
        if (group.isEmpty()) {
            throw console.failure(ExitCode.FAILED, "aaa.no-group", name);
        }
        JsonTable table = new JsonTable(console);
        node.tell(
                console,
                group,
                () ->
                        table.printFields(
                                group, "name", "members", "vlan", "acl", "times", "places",
                                "others"));
        return ExitCode.DONE;
    }

    @Command
    int set(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "GROUP", descriptionKey = GROUP) String name,
            @Mixin PolicyFields fields) {
        NodeClient client = node.client(console);
        ObjectNode request =
                find(client.get(GROUPS), name).remove(List.of("name", "members", "others"));
        fields.applyTo(request);
        JsonNode groups =
                client.change(
                        "PUT", AaaCommands.API + "group?name=" + RestPath.encoded(name), request);
        node.tell(console, find(groups, name), () -> console.say("aaa.saved", name));
        return ExitCode.DONE;
    }

    /** Returns an empty object if there is no such group. */
    static ObjectNode find(JsonNode groups, String name) {
        for (JsonNode group : groups) {
            if (group.path("name").asText().equals(name)) {
                return group.deepCopy();
            }
        }
        return NodeClient.JSON.createObjectNode();
    }
}
