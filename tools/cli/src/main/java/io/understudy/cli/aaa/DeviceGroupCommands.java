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
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius device-groups}: who may log in where. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class DeviceGroupCommands extends CommandGroup {

    private static final String GROUPS = AaaCommands.API + "device-groups";
    private static final String NAME = "aaa.option.device-group";
    private static final List<String> FIELDS =
            List.of("position", "name", "devices", "users", "groups", "conditions", "totp");

    private final Console console;

    /** Each list that is given replaces the stored one. */
    static final class Fields {
        @Option(names = "--device", paramLabel = "LINE", descriptionKey = "aaa.option.device")
        private List<String> devices;

        @Option(
                names = "--allow-user",
                paramLabel = "USER",
                descriptionKey = "aaa.option.allow-user")
        private List<String> users;

        @Option(
                names = "--allow-group",
                paramLabel = "GROUP",
                descriptionKey = "aaa.option.allow-group")
        private List<String> groups;

        @Option(names = "--allow-if", paramLabel = "LINE", descriptionKey = "aaa.option.allow-if")
        private List<String> conditions;

        @Option(names = "--position", paramLabel = "N", descriptionKey = "aaa.option.position")
        private Integer position;

        @Option(names = "--totp", paramLabel = "MODE", descriptionKey = "aaa.option.totp-mode")
        private String totp;

        ObjectNode applyTo(ObjectNode request) {
            PolicyFields.set(request, "totp", totp);
            set(request, "devices", devices);
            set(request, "users", users);
            set(request, "groups", groups);
            set(request, "conditions", conditions);
            return request.put("position", position);
        }

        private static void set(ObjectNode request, String field, List<String> lines) {
            if (lines != null) {
                lines.forEach(request.putArray(field)::add);
            }
        }
    }

    DeviceGroupCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(@Mixin NodeOptions node) {
        JsonNode groups = node.client(console).get(GROUPS);
        node.tell(
                console,
                groups,
                () -> new JsonTable(console).printRows(groups, FIELDS.toArray(String[]::new)));
        return ExitCode.DONE;
    }

    @Command
    int show(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NAME", descriptionKey = NAME) String name) {
        JsonNode group = find(node.client(console), name);
        node.tell(
                console,
                group,
                () -> new JsonTable(console).printFields(group, FIELDS.toArray(String[]::new)));
        return ExitCode.DONE;
    }

    @Command
    int add(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NAME", descriptionKey = NAME) String name,
            @Mixin Fields fields) {
        ObjectNode request = fields.applyTo(NodeClient.JSON.createObjectNode().put("name", name));
        node.tell(
                console,
                node.client(console).post(GROUPS, request),
                () -> console.say("aaa.added", name));
        return ExitCode.DONE;
    }

    @Command
    int set(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NAME", descriptionKey = NAME) String name,
            @Mixin Fields fields) {
        NodeClient client = node.client(console);
        node.tell(
                console,
                client.change("PUT", path(name), fields.applyTo(find(client, name))),
                () -> console.say("aaa.saved", name));
        return ExitCode.DONE;
    }

    @Command
    int remove(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NAME", descriptionKey = NAME) String name) {
        node.tell(
                console,
                node.client(console).delete(path(name)),
                () -> console.say("aaa.removed", name));
        return ExitCode.DONE;
    }

    private static String path(String name) {
        return AaaCommands.API + "device-group?name=" + RestPath.encoded(name);
    }

    private ObjectNode find(NodeClient client, String name) {
        for (JsonNode group : client.get(GROUPS)) {
            if (group.path("name").asText().equals(name)) {
                return group.deepCopy();
            }
        }
        throw console.failure(ExitCode.FAILED, "aaa.no-device-group", name);
    }
}
