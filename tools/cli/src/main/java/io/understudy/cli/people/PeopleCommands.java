package io.understudy.cli.people;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.TypedPassword;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy access users}: accounts, and beside them tokens and who else says who people
 * are.
 */
@Command(synopsisSubcommandLabel = "COMMAND")
public final class PeopleCommands extends CommandGroup {

    /** So wide is a name in a list. */
    static final int NAME = 32;

    private static final String ACCOUNTS = "/api/v1/people/accounts";

    private final Console console;

    private PeopleCommands(Console console) {
        this.console = console;
    }

    public static CommandLine users(Console console) {
        return CommandGroup.of(
                new PeopleCommands(console),
                "list",
                "add",
                "role",
                "password",
                "reset-totp",
                "remove",
                "link");
    }

    public static CommandLine tokens(Console console) {
        return CommandGroup.of(new TokenCommands(console), "list", "add", "remove");
    }

    public static CommandLine ldap(Console console) {
        return source(console, "directory", "password")
                .addSubcommand(new TryDirectoryCommand(console));
    }

    public static CommandLine oidc(Console console) {
        return source(console, "provider", "secret");
    }

    private static CommandLine source(Console console, String which, String secret) {
        return CommandGroup.of(new SourceCommands(console, which, secret), "show", "set", "remove");
    }

    private static String account(String name) {
        return ACCOUNTS + "/" + RestPath.encoded(name);
    }

    /** Shows who may sign in. */
    @Command
    int list(@Mixin NodeOptions node) {
        JsonNode accounts = node.client(console).get(ACCOUNTS);
        node.tell(
                console,
                accounts,
                () -> {
                    if (accounts.isEmpty()) {
                        console.say("people.none");
                    }
                    for (JsonNode one : accounts) {
                        String name = Columns.fit(one.path("name").asText(), NAME);
                        String totp = one.path("totp").asBoolean() ? ", TOTP" : "";
                        console.out().println(name + " " + role(console, one) + totp);
                    }
                });
        return ExitCode.DONE;
    }

    static String role(Console console, JsonNode one) {
        return console.messages().text("people.role." + one.path("role").asText());
    }

    /** Makes an account. */
    @Command
    int add(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PERSON", descriptionKey = "PERSON") String name,
            @Parameters(paramLabel = "ROLE", descriptionKey = "ROLE") String role) {
        Map<String, Object> order =
                Map.of("name", name, "role", role, "password", TypedPassword.read(console));
        JsonNode made = node.client(console).post(ACCOUNTS, order);
        node.tell(console, made, () -> console.say("people.added", made.path("name").asText()));
        return ExitCode.DONE;
    }

    /** Changes what an account may do. */
    @Command
    int role(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PERSON", descriptionKey = "PERSON") String name,
            @Parameters(paramLabel = "ROLE", descriptionKey = "ROLE") String role) {
        return change(node, name, Map.of("role", role));
    }

    /** Gives an account a new password. */
    @Command
    int password(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PERSON", descriptionKey = "PERSON") String name) {
        return change(node, name, Map.of("password", TypedPassword.read(console)));
    }

    private int change(NodeOptions node, String name, Map<String, Object> order) {
        JsonNode changed = node.client(console).change("PUT", account(name), order);
        node.tell(
                console,
                changed,
                () -> console.say("people.changed", changed.path("name").asText()));
        return ExitCode.DONE;
    }

    /** Removes a lost TOTP token. */
    @Command(name = "reset-totp")
    int resetTotp(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PERSON", descriptionKey = "PERSON") String name) {
        node.tell(
                console,
                node.client(console).delete(account(name) + "/totp"),
                () -> console.say("totp.reset", name));
        return ExitCode.DONE;
    }

    /** Removes an account with its tokens. */
    @Command
    int remove(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PERSON", descriptionKey = "PERSON") String name) {
        JsonNode removed = node.client(console).change("DELETE", account(name), Map.of());
        node.tell(console, removed, () -> console.say("people.removed", name));
        return ExitCode.DONE;
    }

    /** Shows the first administrator's way in, and a locked-out site's. */
    @Command
    int link(@Mixin NodeOptions node) {
        JsonNode link = node.client(console).post("/api/v1/people/links", Map.of());
        node.tell(
                console,
                link,
                () -> {
                    boolean first = link.path("first").asBoolean();
                    console.say(first ? "people.link.first" : "people.link.back");
                    console.out().println(link.path("url").asText());
                });
        return ExitCode.DONE;
    }
}
