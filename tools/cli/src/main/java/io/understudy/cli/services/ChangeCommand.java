package io.understudy.cli.services;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.text.DiffLines;
import io.understudy.cli.text.Durations;
import java.time.Duration;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** A command that changes a service, and waits until the change has taken effect on both nodes. */
abstract class ChangeCommand extends ServiceCommand {

    @Option(names = "--dry-run", descriptionKey = "services.dry-run")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            descriptionKey = "services.yes")
    private boolean yes;

    @Option(names = "--wait", paramLabel = "DURATION", descriptionKey = "services.wait")
    private String wait;

    ChangeCommand(Console console) {
        super(console);
    }

    /**
     * Makes a change, and returns the exit code.
     *
     * @param confirm whether the operator has to agree first
     * @param request sends it with the given query
     */
    final int change(NodeClient client, boolean confirm, Function<String, JsonNode> request) {
        Duration limit = Durations.waitLimit(console, wait, Duration.ofMinutes(5));
        boolean shown = false;
        if (dryRun || (confirm && !yes)) {
            JsonNode plan = request.apply("?dryRun=true");
            if (dryRun) {
                tell(plan, () -> show(plan));
                return ExitCode.DONE;
            }
            if (plan.path("changed").asBoolean()) {
                shown = !node.json();
                if (shown) {
                    show(plan);
                }
                new OperatorConsent(console).require(false, "services.confirm");
            }
        }
        ObjectNode result = (ObjectNode) request.apply("");
        if (!shown && !node.json()) {
            show(result);
        }
        try {
            if (!limit.isZero()) {
                await(new ServiceWait(console, client, service(), limit, !node.json()), result);
            }
        } catch (Failure failure) {
            // The change is stored all the same, which a script needs to know.
            tell(result, () -> {});
            throw failure;
        }
        tell(result, () -> showNextSteps(result));
        return ExitCode.DONE;
    }

    private void await(ServiceWait waiting, ObjectNode result) {
        if (!result.at("/service/enabled").asBoolean()) {
            result.set("service", waiting.untilStopped());
            return;
        }
        result.set("tests", waiting.untilTested());
        result.set(
                "service",
                result.path("changed").asBoolean() ? waiting.untilRedundant() : waiting.state());
    }

    private void show(JsonNode change) {
        if (!change.path("changed").asBoolean()) {
            console.say("services.unchanged");
        }
        change.path("changes")
                .forEach(line -> DiffLines.of(line.asText()).forEach(console.out()::println));
        change.path("warnings").forEach(line -> console.out().println("! " + line.asText()));
        console.out().flush();
    }

    private void showNextSteps(JsonNode change) {
        if (!change.path("nextSteps").isEmpty()) {
            console.say("services.next-steps");
            change.path("nextSteps").forEach(line -> console.out().println("  " + line.asText()));
            console.out().flush();
        }
    }
}
