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
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius clients}: the network access servers. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class RadiusClientCommands extends CommandGroup {

    private static final String RESOURCE = "devices";
    private static final String CLIENT = "aaa.option.client";
    private static final String ADDRESS = "aaa.option.address";
    private static final String SHORT = "aaa.option.short-secret";

    private final Console console;

    /** The options that describe a client. */
    static final class ClientFields {

        @Option(names = "--name", paramLabel = "NAME", descriptionKey = "aaa.option.name")
        private String name;

        @Option(names = "--type", paramLabel = "TYPE", descriptionKey = "aaa.option.type")
        private String type;

        @Option(
                names = "--message-authenticator",
                paramLabel = "MODE",
                descriptionKey = "aaa.option.signed")
        private String signed;

        @Option(names = "--note", paramLabel = "TEXT", descriptionKey = "aaa.option.note")
        private String note;

        @Option(names = "--coa-port", paramLabel = "PORT", descriptionKey = "aaa.option.coa-port")
        private Integer coaPort;

        void applyTo(ObjectNode request, String address) {
            if (coaPort != null) {
                request.put("coaPort", coaPort);
            }
            PolicyFields.set(request, "address", address);
            PolicyFields.set(request, "name", name);
            PolicyFields.set(request, "kind", type);
            PolicyFields.set(request, "signed", signed);
            PolicyFields.set(request, "note", note);
        }
    }

    RadiusClientCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(@Mixin NodeOptions node, @Mixin ListOptions list) {
        return list.print(
                console,
                node,
                RESOURCE,
                "",
                "name",
                "address",
                "kind",
                "signed",
                "note",
                "lastSuccess",
                "lastFailure",
                "lastFailureCause");
    }

    @Command
    int add(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ADDRESS", descriptionKey = ADDRESS) String address,
            @Mixin ClientFields fields,
            @Option(names = "--short-secret", descriptionKey = SHORT) boolean shortSecret) {
        NodeClient client = node.client(console);
        ObjectNode request =
                NodeClient.JSON.createObjectNode().put("name", address).put("secret", readSecret());
        fields.applyTo(request, address);
        node.tell(
                console,
                client.post(AaaCommands.API + RESOURCE + query(shortSecret), request),
                () -> console.say("aaa.added", address));
        return ExitCode.DONE;
    }

    @Command
    int set(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "CLIENT", descriptionKey = CLIENT) String name,
            @Option(names = "--address", paramLabel = "ADDRESS", descriptionKey = ADDRESS)
                    String address,
            @Mixin ClientFields fields) {
        return update(node, name, false, request -> fields.applyTo(request, address));
    }

    @Command
    int secret(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "CLIENT", descriptionKey = CLIENT) String name,
            @Option(names = "--short-secret", descriptionKey = SHORT) boolean shortSecret) {
        return update(node, name, shortSecret, request -> request.put("secret", readSecret()));
    }

    @Command
    int remove(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "CLIENT", descriptionKey = CLIENT) String name) {
        NodeClient client = node.client(console);
        node.tell(
                console,
                client.delete(path(find(client, name))),
                () -> console.say("aaa.removed", name));
        return ExitCode.DONE;
    }

    private int update(
            NodeOptions node, String name, boolean shortSecret, Consumer<ObjectNode> edit) {
        NodeClient client = node.client(console);
        JsonNode current = find(client, name);
        ObjectNode request = current.deepCopy();
        edit.accept(request.remove(List.of("id", "hasSecret")));
        node.tell(
                console,
                client.change("PUT", path(current) + query(shortSecret), request),
                () -> console.say("aaa.saved", name));
        return ExitCode.DONE;
    }

    /** Finds a client by its address, or else by a name that only one client has. */
    private JsonNode find(NodeClient client, String name) {
        List<JsonNode> named = new ArrayList<>();
        for (JsonNode found :
                ListOptions.fetch(
                                client,
                                RESOURCE,
                                "text=" + RestPath.encoded(name),
                                ListOptions.MAX_ROWS)
                        .path(RESOURCE)) {
            if (found.path("address").asText().equals(name)) {
                return found;
            }
            if (found.path("name").asText().equals(name)) {
                named.add(found);
            }
        }
        if (named.size() != 1) {
            throw console.failure(ExitCode.FAILED, "aaa.no-client", named.size(), name);
        }
        return named.get(0);
    }

    private static String query(boolean shortSecret) {
        return shortSecret ? "?shortSecret=true" : "";
    }

    private String readSecret() {
        return TypedPassword.readTwice(console, "aaa.secret");
    }

    private static String path(JsonNode client) {
        return AaaCommands.API + RESOURCE + "/" + client.path("id").asLong();
    }
}
