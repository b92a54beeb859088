package io.understudy.cli.people;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Columns;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy access tokens}: which programs may ask. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class TokenCommands extends CommandGroup {

    private static final String TOKENS = "/api/v1/people/tokens";

    private final Console console;

    TokenCommands(Console console) {
        this.console = console;
    }

    /** Shows which programs may ask. */
    @Command
    int list(@Mixin NodeOptions node) {
        JsonNode tokens = node.client(console).get(TOKENS);
        node.tell(
                console,
                tokens,
                () -> {
                    if (tokens.isEmpty()) {
                        console.say("people.token.none");
                    }
                    for (JsonNode one : tokens) {
                        String name = Columns.fit(one.path("name").asText(), PeopleCommands.NAME);
                        String role = PeopleCommands.role(console, one);
                        String until = one.path("until").asText();
                        String rest = console.messages().text("people.token.line", role, until);
                        console.out().println(name + " " + rest);
                    }
                });
        return ExitCode.DONE;
    }

    /** Makes a token and shows it once. */
    @Command
    int add(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PROGRAM", descriptionKey = "PROGRAM") String name,
            @Parameters(paramLabel = "ROLE", descriptionKey = "ROLE") String role,
            @Option(names = "--days", paramLabel = "DAYS", defaultValue = "90") int days,
            @Option(names = "--permission", paramLabel = "PERMISSION") List<String> permissions) {
        Map<String, Object> order =
                Map.of(
                        "name", name,
                        "role", role,
                        "days", days,
                        "permissions", permissions == null ? List.of() : permissions);
        JsonNode made = node.client(console).post(TOKENS, order);
        node.tell(
                console,
                made,
                () -> {
                    String until = made.path("view").path("until").asText();
                    console.say("people.token.added", name, until);
                    console.out().println(made.path("token").asText());
                });
        return ExitCode.DONE;
    }

    /** Removes a token: the program is refused from then on. */
    @Command
    int remove(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PROGRAM", descriptionKey = "PROGRAM") String name) {
        JsonNode removed = node.client(console).delete(TOKENS + "/" + RestPath.encoded(name));
        node.tell(console, removed, () -> console.say("people.token.removed", name));
        return ExitCode.DONE;
    }
}
