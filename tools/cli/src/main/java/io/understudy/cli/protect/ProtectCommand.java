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
import io.understudy.cluster.document.SavedFile;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.text.Messages;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy protect}: shows the plan for an installed application, and carries it out. */
@Command
public final class ProtectCommand extends ApplicationCommand {

    /** The first plan, and those for what each start has shown. */
    private static final int MAX_PLANS = 4;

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

    @Option(names = "--send", paramLabel = "TEXT")
    private String send;

    @Option(names = "--expect", paramLabel = "TEXT")
    private String expect;

    @Option(names = "--path", paramLabel = "PATH")
    private List<String> paths;

    @Option(names = "--mirror", paramLabel = "PATH")
    private List<String> mirror;

    @Option(names = "--copy", paramLabel = "PATH")
    private List<String> copy;

    @Option(names = "--local", paramLabel = "PATH")
    private List<String> local;

    @Option(names = "--compare", paramLabel = "PATH")
    private List<String> compare;

    @Option(names = "--unit", paramLabel = "UNIT")
    private List<String> units;

    @Option(names = "--without", paramLabel = "NAME")
    private List<String> without;

    @Option(names = "--save-plan", paramLabel = "FILE")
    private Path savePlan;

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
    public Integer call() throws IOException, InterruptedException {
        Duration limit = Durations.waitLimit(console, wait, Duration.ofHours(1));
        ObjectNode request = request();
        NodeClient client = client();
        JsonNode plan = client.post(API + "/plan", request);
        String instance = plan.path("name").asText();
        if (savePlan != null) {
            Files.writeString(savePlan, plan.path("profile").asText());
            tell(
                    plan,
                    () ->
                            console.say(
                                    "protect.saved",
                                    savePlan,
                                    ShellWord.of(savePlan.toAbsolutePath())));
            return ExitCode.DONE;
        }
        if (isProtected(plan)) {
            JsonNode same = plan;
            tell(plan, () -> console.out().println(reason(same.at("/obstacles/0"))));
            if (!dryRun) {
                awaitReady(client, instance, limit);
            }
            return ExitCode.DONE;
        }
        show(client, plan, "protect.blocked");
        if (dryRun) {
            note("protect.dry-run");
            return ExitCode.DONE;
        }
        JsonNode progress = carryOut(client, request, plan);
        for (int plans = 1; progress.path("stage").asText().equals("INCOMPLETE"); plans++) {
            if (plans == MAX_PLANS) {
                throw console.failure(
                        ExitCode.FAILED, "protect.failed", message(progress, "problem").orElse(""));
            }
            note("protect.more", instance);
            request =
                    NodeClient.JSON
                            .createObjectNode()
                            .put("application", instance)
                            .putPOJO("copy", copy);
            plan = client.post(API + "/plan", request);
            if (isProtected(plan)) {
                break;
            }
            show(client, plan, "protect.incomplete");
            progress = carryOut(client, request, plan);
        }
        note("protect.copying", instance, plan.path("backup").asText());
        JsonNode ready = awaitReady(client, instance, limit);
        tell(plan, () -> console.say("protect.done", instance, ready.path("active").asText()));
        return ExitCode.DONE;
    }

    private static boolean isProtected(JsonNode plan) {
        return plan.path("obstacles").findValuesAsText("kind").equals(List.of("protected"));
    }

    /** Shows a plan, and fails with the text of this key if it has obstacles. */
    private void show(NodeClient client, JsonNode plan, String key) {
        boolean blocked = !plan.path("obstacles").isEmpty();
        if (!node.json() || dryRun || blocked) {
            tell(plan, () -> print(client, plan));
        }
        if (blocked) {
            throw new Failure(
                    ExitCode.FAILED,
                    console.messages().text(key, application),
                    console.messages().text(key + ".next", plan.path("name").asText()),
                    plan.path("obstacles").valueStream().map(this::reason).toList());
        }
    }

    private JsonNode carryOut(NodeClient client, ObjectNode request, JsonNode plan)
            throws InterruptedException {
        new OperatorConsent(console).require(yes, "protect");
        String instance = plan.path("name").asText();
        String home = plan.path("home").asText();
        if (plan.path("entries").findValuesAsText("kind").contains("service")) {
            note("protect.starting", instance, home);
        }
        return follow(
                client,
                instance,
                client.post(
                        API,
                        request.put("home", home).put("confirmed", plan.path("digest").asText())));
    }

    private ObjectNode request() throws IOException {
        ObjectNode request =
                NodeClient.JSON
                        .createObjectNode()
                        .put("application", application)
                        .put("name", name)
                        .put("backup", standby)
                        .put("address", address)
                        .putPOJO("extraFiles", paths)
                        .putPOJO("mirror", mirror)
                        .putPOJO("copy", copy)
                        .putPOJO("local", local)
                        .putPOJO("compare", compare)
                        .putPOJO("units", units)
                        .putPOJO("without", without)
                        .putPOJO("jobs", jobs);
        if (application.matches(".*\\.ya?ml")) {
            Path file = Path.of(application);
            request.put("application", file.getFileName().toString().replaceFirst("\\.ya?ml$", ""))
                    .put("profile", read(file));
        }
        if (probe != null) {
            request.set("probe", probe());
        }
        if (expect != null
                && Stream.of("http", "tcp", "udp").noneMatch(request.path("probe")::has)) {
            throw console.failure(ExitCode.USAGE, "protect.expect-alone");
        }
        if (send != null && probe == null) {
            throw console.failure(ExitCode.USAGE, "protect.expect-alone");
        }
        if (database != null) {
            request.putPOJO(
                    "database", database.equals("none") ? Map.of() : Map.of("adopt", database));
        }
        return request;
    }

    private String read(Path file) throws IOException {
        Checked<String> text = SavedFile.text(file);
        if (!text.isGood()) {
            throw console.failure(
                    ExitCode.USAGE,
                    "protect.unreadable",
                    file,
                    text.problems().get(0).in(console.messages().locale()));
        }
        return text.orThrow();
    }

    /** Returns the probe as a group file has it; the node checks it. */
    private ObjectNode probe() {
        ObjectNode check = NodeClient.JSON.createObjectNode();
        String[] parts = probe.split("://", 2);
        if (probe.startsWith("command:")) {
            check.putArray("command")
                    .add("sh")
                    .add("-c")
                    .add(probe.substring("command:".length()).strip());
        } else if (parts.length == 1 && !probe.equals("none")) {
            check.put("tcp", probe);
        } else if (parts.length == 2) {
            switch (parts[0]) {
                case "http", "https" -> check.put("http", probe);
                case "tcp", "udp" -> check.put(parts[0], parts[1]);
                default ->
                        check.put(parts[0].equals("dns") ? "udp" : "tcp", parts[1])
                                .put("preset", parts[0]);
            }
        }
        Optional.ofNullable(send).ifPresent(text -> check.put("send", text));
        Optional.ofNullable(expect).ifPresent(text -> check.put("expect", text));
        return check;
    }

    private void print(NodeClient client, JsonNode plan) {
        if (plan.path("entries")
                .valueStream()
                .allMatch(one -> one.path("kind").asText().equals("address"))) {
            return;
        }
        List<String> kinds = plan.path("entries").findValuesAsText("kind");
        console.say(
                Stream.of("files", "mirror", "database").anyMatch(kinds::contains)
                        ? "protect.plan"
                        : "protect.plan-without-data",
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
