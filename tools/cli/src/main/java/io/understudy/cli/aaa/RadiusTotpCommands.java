package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.TypedPassword;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius totp}. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class RadiusTotpCommands extends CommandGroup {
    private static final String USER = "aaa.option.user";

    private final Console console;

    RadiusTotpCommands(Console console) {
        this.console = console;
    }

    @Command
    int show(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = USER) String name) {
        JsonNode status = node.client(console).get(path(name));
        node.tell(console, status, () -> printStatus(name, status));
        return ExitCode.DONE;
    }

    private void printStatus(String name, JsonNode status) {
        if (status.hasNonNull("since")) {
            console.say(
                    "totp.enabled",
                    name,
                    status.path("since").asText(),
                    status.path("recoveryCodesLeft").asText());
        } else {
            console.say(
                    status.path("enabled").asBoolean() ? "totp.missing" : "totp.disabled", name);
        }
        if (status.path("throttledSeconds").asLong() > 0) {
            console.say("totp.throttled", status.path("throttledSeconds").asText());
        }
    }

    @Command
    int enrol(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = USER) String name,
            @Option(names = "--secret") boolean ownSecret) {
        NodeClient client = node.client(console);
        JsonNode issued =
                client.post(
                        path(name),
                        ownSecret
                                ? Map.of("secret", TypedPassword.readOnce(console, "totp.secret"))
                                : Map.of());
        node.tell(
                console,
                issued,
                () -> {
                    console.say("totp.enrolled", name);
                    console.out().println(issued.at("/token/secret").asText());
                    console.out().println(issued.at("/token/uri").asText());
                    console.say("totp.recovery-codes");
                    issued.path("recoveryCodes")
                            .forEach(code -> console.out().println(code.asText()));
                });
        return ExitCode.DONE;
    }

    @Command
    int reset(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "USER", descriptionKey = USER) String name) {
        node.tell(
                console,
                node.client(console).delete(path(name)),
                () -> console.say("totp.reset", name));
        return ExitCode.DONE;
    }

    private static String path(String name) {
        return AaaCommands.API + "totp?name=" + RestPath.encoded(name);
    }
}
