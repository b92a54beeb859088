package io.understudy.cli.procedure;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.database.UnencryptedClients;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.CommandTexts;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.peer.VersionSkew;
import io.understudy.core.procedure.MemberRelease;
import io.understudy.core.procedure.Upgrade;
import io.understudy.core.procedure.Upgrade.UpgradeState;
import io.understudy.core.procedure.UpgradePlan;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The parts that all {@code understudy cluster upgrade} commands share. */
public abstract class UpgradeCommand extends RemoteCommand {

    static final String PATH = "/api/v1/upgrade";
    static final Duration CHECK_LIMIT = Duration.ofSeconds(90);

    private String shown = "";

    public UpgradeCommand(Console console) {
        super(console);
    }

    /** Returns {@code understudy cluster upgrade}, which without a subcommand is {@code start}. */
    public static CommandLine create(Console console) {
        return new CommandLine(new StartUpgradeCommand(console))
                .addSubcommand(new Plan(console))
                .addSubcommand("start", new StartUpgradeCommand(console))
                .addSubcommand(new Show(console))
                .addSubcommand(new Pause(console))
                .addSubcommand(new Resume(console))
                .addSubcommand(new Rollback(console))
                .addSubcommand(new CheckConfigurationCommand(console, System.in));
    }

    /** Shows the plan, and fails if it has an obstacle. */
    final JsonNode plan(NodeClient client, boolean failback) {
        requireSupportedVersion(client);
        JsonNode answer = client.waiting(CHECK_LIMIT).get(PATH + "/plan?failback=" + failback);
        UpgradePlan plan = client.as(answer, UpgradePlan.class);
        if (plan.obstacle() != null) {
            throw console.failure(ExitCode.FAILED, "upgrade.refused", text(plan.obstacle()));
        }
        if (!node.json()) {
            plan.members()
                    .forEach(
                            one ->
                                    console.say(
                                            "upgrade.member",
                                            one.name(),
                                            MemberRelease.versionOf(one.from()),
                                            MemberRelease.versionOf(one.to())));
            for (int i = 0; i < plan.steps().size(); i++) {
                console.out().println("  " + (i + 1) + ". " + describe(plan.steps().get(i)));
            }
            console.say("upgrade.outages");
        }
        if (plan.members().stream()
                .anyMatch(
                        one ->
                                VersionSkew.isEarlier(
                                        MemberRelease.versionOf(one.from()),
                                        ProductVersion.current()))) {
            previewDefaults(client);
        }
        return answer;
    }

    /** Says what this release refuses, and fails if that would lock out a client of today. */
    private void previewDefaults(NodeClient client) {
        JsonNode cluster = client.get("/api/v1/cluster");
        List<String> unencrypted = UnencryptedClients.find(console, node, cluster);
        if (!unencrypted.isEmpty()) {
            throw console.failure(
                    ExitCode.FAILED, "upgrade.unencrypted", String.join(", ", unencrypted));
        }
        if (!node.json()) {
            console.say("upgrade.defaults");
            if (cluster.findValues("services").stream()
                    .anyMatch(services -> services.findValuesAsText("name").contains("radius"))) {
                console.say("upgrade.defaults-radius");
            }
        }
    }

    /** A node that is too old for a rolling upgrade may not even have the route for a plan. */
    private void requireSupportedVersion(NodeClient client) {
        JsonNode cluster = client.get("/api/v1/cluster");
        String running = cluster.path("version").asText();
        String own = ProductVersion.current();
        if (VersionSkew.isEarlier(running, own) && !VersionSkew.between(running, own).allowed()) {
            Phrase why = Phrase.of("upgrade.too-far", cluster.path("node").asText(), running, own);
            throw console.failure(ExitCode.FAILED, "upgrade.refused", text(why));
        }
    }

    /** Shows the progress until it ends or pauses. Fails unless it ends as wanted. */
    final int follow(NodeClient client, JsonNode begun, boolean rollback)
            throws InterruptedException {
        if (!node.json()) {
            console.say("upgrade.following");
        }
        JsonNode last =
                Polling.follow(
                        client,
                        PATH,
                        begun,
                        state -> {
                            Upgrade upgrade = client.as(state, Upgrade.class);
                            // A node that has just restarted may still know only an earlier
                            // upgrade.
                            if (!upgrade.id().equals(begun.path("id").asText())) {
                                return upgrade.id().compareTo(begun.path("id").asText()) < 0;
                            }
                            if (upgrade.state() == UpgradeState.RUNNING
                                    && !node.json()
                                    && !summary(upgrade).equals(shown)) {
                                shown = summary(upgrade);
                                console.out().println(shown);
                                console.out().flush();
                            }
                            return upgrade.state() == UpgradeState.RUNNING;
                        });
        Upgrade upgrade = client.as(last, Upgrade.class);
        boolean wanted =
                upgrade.state() == (rollback ? UpgradeState.ROLLED_BACK : UpgradeState.DONE);
        tell(
                last,
                () -> {
                    if (wanted) {
                        console.out().println(summary(upgrade));
                        if (!rollback) {
                            offerMirrors(client);
                        }
                    }
                });
        if (!wanted) {
            throw new Failure(
                    ExitCode.FAILED,
                    summary(upgrade),
                    console.messages()
                            .text(
                                    upgrade.open()
                                            ? "upgrade.paused-next"
                                            : "upgrade.rolled-back-next"));
        }
        return ExitCode.DONE;
    }

    /** Names the instances whose data directories are still copied with a lag. */
    private void offerMirrors(NodeClient client) {
        client.get("/api/v1/cluster")
                .path("groups")
                .valueStream()
                .flatMap(group -> group.path("instances").valueStream())
                .filter(
                        one ->
                                one.path("files").findValuesAsText("path").stream()
                                        .anyMatch(
                                                path ->
                                                        path.startsWith("/")
                                                                && !path.startsWith("/etc/")))
                .forEach(one -> console.say("upgrade.offer-mirror", one.path("name").asText()));
    }

    final String summary(Upgrade upgrade) {
        CommandTexts texts = console.messages();
        return switch (upgrade.state()) {
            case DONE -> texts.text("upgrade.done", upgrade.version());
            case ROLLED_BACK ->
                    texts.text("upgrade.rolled-back", upgrade.version(), text(upgrade.cause()));
            case PAUSED ->
                    texts.text(
                            "upgrade.paused",
                            upgrade.version(),
                            upgrade.position() + 1,
                            text(upgrade.activity()));
            case RUNNING ->
                    texts.text(
                                    upgrade.rollback() ? "upgrade.rolling-back" : "upgrade.running",
                                    upgrade.position() + 1,
                                    upgrade.steps().size(),
                                    describe(upgrade.step()),
                                    text(upgrade.activity()))
                            .strip();
        };
    }

    private String describe(Upgrade.UpgradeStep step) {
        return console.messages()
                .text(
                        "upgrade.step." + step.kind(),
                        Objects.toString(step.member(), ""),
                        MemberRelease.versionOf(Objects.toString(step.build(), "")));
    }

    private String text(Phrase phrase) {
        return phrase == null ? "" : phrase.in(console.messages().locale());
    }

    final int show(NodeClient client, JsonNode answer) {
        tell(answer, () -> console.out().println(summary(client.as(answer, Upgrade.class))));
        return ExitCode.DONE;
    }

    @Command(name = "plan")
    private static final class Plan extends UpgradeCommand {
        Plan(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            tell(plan(node.client(console), true), () -> console.say("upgrade.planned"));
            return ExitCode.DONE;
        }
    }

    @Command(name = "status")
    private static final class Show extends UpgradeCommand {
        Show(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            NodeClient client = node.client(console);
            return show(client, client.get(PATH));
        }
    }

    @Command(name = "pause")
    private static final class Pause extends UpgradeCommand {
        Pause(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            NodeClient client = node.client(console);
            return show(client, client.post(PATH + "/pause", Map.of()));
        }
    }

    @Command(name = "resume")
    private static final class Resume extends UpgradeCommand {
        Resume(Console console) {
            super(console);
        }

        @Override
        public Integer call() throws InterruptedException {
            NodeClient client = node.client(console);
            JsonNode resumed = client.post(PATH + "/resume", Map.of());
            return follow(client, resumed, resumed.path("rollback").asBoolean());
        }
    }

    @Command(name = "rollback")
    private static final class Rollback extends UpgradeCommand {
        @Option(names = "--yes", descriptionKey = "yes")
        private boolean yes;

        Rollback(Console console) {
            super(console);
        }

        @Override
        public Integer call() throws InterruptedException {
            new OperatorConsent(console).require(yes, "upgrade.rollback");
            NodeClient client = node.client(console);
            return follow(
                    client, client.waiting(CHECK_LIMIT).post(PATH + "/rollback", Map.of()), true);
        }
    }
}
