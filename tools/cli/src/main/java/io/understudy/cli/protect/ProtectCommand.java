package io.understudy.cli.protect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.text.Durations;
import io.understudy.cli.text.Table;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy protect}: shows the plan for an installed application, and carries it out. */
@Command
public final class ProtectCommand extends ApplicationCommand {

    @Parameters(index = "0", paramLabel = "APPLICATION", descriptionKey = "protect.application")
    private String application;

    @Option(names = "--address", paramLabel = "ADDRESS")
    private String address;

    @Option(names = "--name", paramLabel = "INSTANCE")
    private String name;

    @Option(names = "--standby", paramLabel = "NODE")
    private String standby;

    @Option(names = "--probe", paramLabel = "TARGET")
    private String probe;

    @Option(names = "--expect", paramLabel = "TEXT")
    private String expect;

    @Option(names = "--path", paramLabel = "PATH")
    private List<String> paths;

    @Option(names = "--job", paramLabel = "JOB")
    private List<String> jobs;

    @Option(names = "--database", paramLabel = "DIR")
    private String database;

    @Option(names = "--dry-run")
    private boolean dryRun;

    @Option(names = "--yes")
    private boolean yes;

    @Option(names = "--wait", paramLabel = "DURATION")
    private String wait;

    public ProtectCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        Duration limit = Durations.waitLimit(console, wait, Duration.ofHours(1));
        ObjectNode request = request();
        NodeClient client = client();
        JsonNode plan = client.post(API + "/plan", request);
        if (plan.path("obstacles").findValuesAsText("kind").equals(List.of("protected"))) {
            tell(plan, () -> console.out().println(reason(plan.at("/obstacles/0"))));
            if (!dryRun) {
                awaitReady(client, plan.path("name").asText(), limit);
            }
            return ExitCode.DONE;
        }
        boolean blocked = !plan.path("obstacles").isEmpty();
        if (!node.json() || dryRun || blocked) {
            tell(plan, () -> print(client, plan));
        }
        if (blocked) {
            throw new Failure(
                    ExitCode.FAILED,
                    console.messages().text("protect.blocked", application),
                    console.messages().text("protect.blocked.next"),
                    plan.path("obstacles").valueStream().map(this::reason).toList());
        }
        if (dryRun) {
            note("protect.dry-run");
            return ExitCode.DONE;
        }
        new OperatorConsent(console).require(yes, "protect");
        String instance = plan.path("name").asText();
        String home = plan.path("home").asText();
        note("protect.starting", instance, home);
        follow(
                client,
                instance,
                client.post(
                        API,
                        request.put("home", home).put("confirmed", plan.path("digest").asText())));
        note("protect.copying", instance, plan.path("backup").asText());
        JsonNode ready = awaitReady(client, instance, limit);
        tell(plan, () -> console.say("protect.done", instance, ready.path("active").asText()));
        return ExitCode.DONE;
    }

    private ObjectNode request() {
        ObjectNode request =
                NodeClient.JSON
                        .createObjectNode()
                        .put("application", application)
                        .put("name", name)
                        .put("backup", standby)
                        .put("address", address)
                        .putPOJO("extraFiles", paths)
                        .putPOJO("jobs", jobs);
        if (probe != null) {
            ObjectNode check = request.putObject("probe");
            if (!probe.equals("none")) {
                check.put(probe.contains("://") ? "http" : "tcp", probe);
            }
        }
        if (expect != null) {
            if (!request.path("probe").has("http")) {
                throw console.failure(ExitCode.USAGE, "protect.expect-alone");
            }
            request.withObjectProperty("probe").put("expect", expect);
        }
        if (database != null) {
            request.putPOJO(
                    "database", database.equals("none") ? Map.of() : Map.of("adopt", database));
        }
        return request;
    }

    private void print(NodeClient client, JsonNode plan) {
        if (plan.path("entries")
                .valueStream()
                .allMatch(one -> one.path("kind").asText().equals("address"))) {
            return;
        }
        console.say(
                "protect.plan",
                plan.path("name").asText(),
                plan.path("home").asText(),
                plan.path("backup").asText());
        console.out().println();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(console.messages().text("protect.columns").split(",", -1)));
        plan.path("entries")
                .forEach(
                        one ->
                                rows.add(
                                        List.of(
                                                one.path("kind").asText(),
                                                reason(one),
                                                one.path("value").asText())));
        Table.print(console, rows);
        console.out().println();
        plan.path("warnings").forEach(one -> console.out().println("! " + reason(one)));
        Messages words = Messages.in(console.messages().locale());
        plan.path("notices")
                .valueStream()
                .map(one -> client.as(one, Sentence.class))
                .forEach(one -> console.out().println("! " + words.text(one.key(), one.values())));
    }

    private String reason(JsonNode entry) {
        return message(entry, "reason").orElse("");
    }
}
