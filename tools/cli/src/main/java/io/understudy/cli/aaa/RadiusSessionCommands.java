package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Columns;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius sessions}. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class RadiusSessionCommands extends CommandGroup {

    private static final String SESSIONS = AaaCommands.API + "sessions/";
    private static final String SESSION = "aaa.option.session";

    private final Console console;

    RadiusSessionCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(
            @Mixin NodeOptions node,
            @Mixin ListOptions list,
            @Option(names = "--history", paramLabel = "USER") String user) {
        return user == null
                ? list.print(
                        console,
                        node,
                        "sessions",
                        "",
                        "id",
                        "user",
                        "station",
                        "address",
                        "device",
                        "since")
                : list.print(
                        console,
                        node,
                        "sessions",
                        "&user=" + RestPath.encoded(user),
                        "id",
                        "station",
                        "address",
                        "device",
                        "since",
                        "ended");
    }

    @Command
    int disconnect(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ID", descriptionKey = SESSION) long id) {
        return report(node, id, node.client(console).delete(SESSIONS + id));
    }

    @Command
    int change(
            @Mixin NodeOptions node,
            @Parameters(index = "0", paramLabel = "ID", descriptionKey = SESSION) long id,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "ATTRIBUTE=VALUE",
                            descriptionKey = "aaa.option.attributes")
                    Map<String, String> attributes) {
        return report(
                node,
                id,
                node.client(console)
                        .change("PUT", SESSIONS + id, Map.of("attributes", attributes)));
    }

    private int report(NodeOptions node, long id, JsonNode answer) {
        String outcome = answer.path("outcome").asText();
        if (!outcome.equals("DONE")) {
            node.tell(console, answer, () -> {});
            throw console.failure(
                    ExitCode.FAILED,
                    "aaa.unconfirmed",
                    id,
                    Columns.printable(answer.path("words").asText()),
                    outcome);
        }
        node.tell(console, answer, () -> console.say("aaa.confirmed", id));
        return ExitCode.DONE;
    }
}
