package io.understudy.cli.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import java.time.Duration;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy instance publish check}: tests on both nodes whether they could publish an
 * instance.
 */
@Command(name = "check")
public final class PublishCheckCommand extends RemoteCommand {

    private static final Duration LIMIT = Duration.ofSeconds(45);

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    private PublishCheckCommand(Console console) {
        super(console);
    }

    /** Returns {@code publish} with its subcommands. */
    public static CommandLine group(Console console) {
        return new CommandLine(new CommandGroup())
                .addSubcommand(new PublishCheckCommand(console))
                .addSubcommand(new RouterExampleCommand(console));
    }

    @Override
    public Integer call() {
        JsonNode answer =
                node.client(console)
                        .waiting(LIMIT)
                        .get(RestPath.ofInstance(instance) + "/publish/check");
        tell(answer, () -> show(answer.path("checks")));
        if (!answer.path("ready").asBoolean()) {
            throw console.failure(ExitCode.FAILED, "publish.not-ready", instance);
        }
        return ExitCode.DONE;
    }

    private void show(JsonNode checks) {
        if (checks.isEmpty()) {
            console.say("publish.unchecked", instance);
        }
        for (JsonNode check : checks) {
            String subject =
                    String.join(
                                    " ",
                                    check.path("node").asText(),
                                    check.path("method").asText(""),
                                    check.path("target").asText(""))
                            .strip();
            message(check, "problem")
                    .ifPresentOrElse(
                            problem ->
                                    console.say(
                                            "publish.failed",
                                            subject,
                                            problem,
                                            message(check, "next").orElse("")),
                            () -> console.say("publish.passed", subject));
        }
    }
}
