package io.understudy.cli.procedure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.Rehearsal.RehearsalVerdict;
import io.understudy.core.procedure.RehearsalSchedule;
import io.understudy.core.procedure.RehearsalSettings.RehearsalMode;
import io.understudy.core.time.Schedule;
import io.understudy.text.Phrase;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code understudy instance rehearse}. */
public final class RehearseCommands {

    private static final String PATH = "/api/v1/rehearsals";

    private RehearseCommands() {}

    public static CommandLine create(Console console) {
        return new CommandLine(new CommandGroup())
                .addSubcommand(new Start(console))
                .addSubcommand(new SetSchedule(console))
                .addSubcommand(new ListAll(console))
                .addSubcommand(new ShowReport(console))
                .addSubcommand(new Cancel(console));
    }

    private static List<Rehearsal> rehearsals(NodeClient client, JsonNode answer) {
        return List.of(client.as(answer.path("rehearsals"), Rehearsal[].class));
    }

    private static void describe(Console console, RehearsalSchedule schedule) {
        console.say(
                "rehearse.schedule",
                schedule.instance(),
                schedule.schedule(),
                schedule.zone(),
                schedule.settings().mode().name().toLowerCase(Locale.ROOT),
                Schedule.of(schedule.schedule())
                        .next(ZonedDateTime.now(ZoneId.of(schedule.zone())))
                        .map(time -> time.toOffsetDateTime().toString())
                        .orElse("-"));
    }

    /** The options shared by a run and a schedule. */
    private static final class SettingsOptions {
        @Option(names = "--mode", paramLabel = "MODE", descriptionKey = "rehearse.option.mode")
        private RehearsalMode mode;

        @Option(names = "--stay", paramLabel = "DURATION", descriptionKey = "rehearse.option.stay")
        private String stay;

        @Option(
                names = "--max-outage",
                paramLabel = "DURATION",
                descriptionKey = "rehearse.option.max-outage")
        private String maxOutage;

        Map<String, Object> body() {
            Map<String, Object> body = new HashMap<>();
            body.put("mode", mode);
            body.put("stay", stay);
            body.put("maxOutage", maxOutage);
            return body;
        }
    }

    @Command(name = "run")
    private static final class Start extends RemoteCommand {
        @Parameters(paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
        private String instance;

        @Mixin private final SettingsOptions settings = new SettingsOptions();

        @Option(names = "--dry-run", descriptionKey = "rehearse.option.dry-run")
        private boolean dryRun;

        @Option(names = "--yes", descriptionKey = "yes")
        private boolean yes;

        private Phrase shown;

        Start(Console console) {
            super(console);
        }

        @Override
        public Integer call() throws InterruptedException {
            new OperatorConsent(console)
                    .require(yes || dryRun || settings.mode == RehearsalMode.CHECK, "rehearse.run");
            Map<String, Object> body = settings.body();
            body.put("instance", instance);
            body.put("dryRun", dryRun);
            NodeClient client = node.client(console);
            JsonNode begun = client.post(PATH, body);
            if (dryRun) {
                tell(begun, () -> console.say("rehearse.possible", instance));
                return ExitCode.DONE;
            }
            JsonNode last =
                    Polling.follow(
                            client,
                            PATH + "/" + begun.path("id").asText(),
                            begun,
                            state -> showProgress(client.as(state, Rehearsal.class)));
            Rehearsal rehearsal = client.as(last, Rehearsal.class);
            tell(
                    last,
                    () ->
                            console.out()
                                    .print(
                                            "\n"
                                                    + new RehearsalReport(
                                                                    rehearsal, console.messages())
                                                            .text()));
            if (rehearsal.verdict() != RehearsalVerdict.PASSED) {
                throw console.failure(
                        ExitCode.FAILED,
                        "rehearse.not-passed",
                        rehearsal.result().problem().in(console.messages().locale()));
            }
            return ExitCode.DONE;
        }

        private boolean showProgress(Rehearsal rehearsal) {
            if (!node.json()
                    && rehearsal.activity() != null
                    && !rehearsal.activity().equals(shown)) {
                shown = rehearsal.activity();
                console.out().println(shown.in(console.messages().locale()));
                console.out().flush();
            }
            return rehearsal.running();
        }
    }

    @Command(name = "schedule")
    private static final class SetSchedule extends RemoteCommand {
        @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
        private String instance;

        @Parameters(index = "1", paramLabel = "WHEN", descriptionKey = "rehearse.option.when")
        private String when;

        @Mixin private final SettingsOptions settings = new SettingsOptions();

        @Option(names = "--zone", paramLabel = "ZONE", descriptionKey = "rehearse.option.zone")
        private String zone;

        @Option(
                names = "--window",
                paramLabel = "DURATION",
                descriptionKey = "rehearse.option.window")
        private String window;

        SetSchedule(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            Map<String, Object> body = settings.body();
            body.put("schedule", when);
            body.put("zone", zone);
            body.put("window", window);
            NodeClient client = node.client(console);
            JsonNode answer =
                    client.change("PUT", PATH + "/schedules/" + RestPath.encoded(instance), body);
            tell(answer, () -> describe(console, client.as(answer, RehearsalSchedule.class)));
            return ExitCode.DONE;
        }
    }

    @Command(name = "list")
    private static final class ListAll extends RemoteCommand {
        @Parameters(arity = "0..1", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
        private String instance;

        ListAll(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            NodeClient client = node.client(console);
            JsonNode answer = client.get(PATH);
            if (instance != null) {
                answer.forEach(
                        list ->
                                ((ArrayNode) list)
                                        .removeIf(
                                                one ->
                                                        !one.path("instance")
                                                                .asText()
                                                                .equals(instance)));
            }
            tell(
                    answer,
                    () -> {
                        Stream.of(client.as(answer.path("schedules"), RehearsalSchedule[].class))
                                .forEach(one -> describe(console, one));
                        List<Rehearsal> all = rehearsals(client, answer);
                        all.forEach(
                                one ->
                                        console.out()
                                                .println(
                                                        new RehearsalReport(one, console.messages())
                                                                .line()));
                        if (all.isEmpty()) {
                            console.say("rehearse.none");
                        }
                    });
            return ExitCode.DONE;
        }
    }

    @Command(name = "report")
    private static final class ShowReport extends RemoteCommand {
        @Parameters(paramLabel = "ID", descriptionKey = "rehearse.option.id")
        private String id;

        @Option(names = "--html", descriptionKey = "rehearse.option.html")
        private boolean html;

        ShowReport(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            NodeClient client = node.client(console);
            String wanted =
                    rehearsals(client, client.get(PATH)).stream()
                            .filter(one -> one.instance().equals(id))
                            .map(Rehearsal::id)
                            .findFirst()
                            .orElse(id);
            JsonNode answer = client.get(PATH + "/" + RestPath.encoded(wanted));
            RehearsalReport report =
                    new RehearsalReport(client.as(answer, Rehearsal.class), console.messages());
            tell(
                    answer,
                    () -> {
                        if (html) {
                            // The page declares UTF-8, whatever the terminal uses.
                            console.out()
                                    .writeBytes(report.html().getBytes(StandardCharsets.UTF_8));
                        } else {
                            console.out().print(report.text());
                        }
                    });
            return ExitCode.DONE;
        }
    }

    @Command(name = "cancel")
    private static final class Cancel extends RemoteCommand {
        @Parameters(paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
        private String instance;

        Cancel(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            NodeClient client = node.client(console);
            Rehearsal running =
                    rehearsals(client, client.get(PATH)).stream()
                            .filter(one -> one.running() && one.instance().equals(instance))
                            .findFirst()
                            .orElseThrow(
                                    () ->
                                            console.failure(
                                                    ExitCode.FAILED,
                                                    "rehearse.not-running",
                                                    instance));
            tell(
                    client.post(PATH + "/" + running.id() + "/cancel", Map.of()),
                    () -> console.say("rehearse.cancelling", instance));
            return ExitCode.DONE;
        }
    }
}
