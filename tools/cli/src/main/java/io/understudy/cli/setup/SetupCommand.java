package io.understudy.cli.setup;

import io.understudy.backup.api.ClusterBackups;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.hostname.OwnName;
import io.understudy.cli.node.Distribution;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cli.setup.Interview.Question;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code understudy setup}: makes this host the first member, and lets the others join. */
@Command(name = "setup")
public final class SetupCommand implements Callable<Integer> {

    private static final List<String> ROLES = List.of("primary", "secondary");

    private final Console console;
    private final InputStream typed;

    @Option(names = "--name", paramLabel = "NAME")
    private String name;

    @Option(names = "--role", paramLabel = "primary|secondary")
    private String role;

    @Option(names = "--other", paramLabel = "NAME@ADDRESS")
    private String other;

    @Option(names = "--witness", paramLabel = "NAME@ADDRESS")
    private String witness;

    @Mixin private ArbiterOptions arbiter = new ArbiterOptions();

    @Option(names = "--address", paramLabel = "ADDRESS")
    private String address;

    @Option(names = "--direct", paramLabel = "OWN,OTHER")
    private String direct;

    @Option(names = "--virtual", paramLabel = "ADDRESS/BITS")
    private String virtual;

    @Option(names = "--cluster", paramLabel = "NAME")
    private String cluster;

    @Option(names = "--time-server", paramLabel = "HOST[:PORT]")
    private String timeServer;

    @Option(names = "--no-start")
    private boolean noStart;

    @Option(names = "--no-wait")
    private boolean noWait;

    @Option(names = "--directory", paramLabel = "DIR", defaultValue = "/etc/understudy")
    private Path directory;

    @Option(names = "--yes")
    private boolean yes;

    /**
     * @param typed what a person answers
     */
    public SetupCommand(Console console, InputStream typed) {
        this.console = console;
        this.typed = typed;
    }

    @Override
    public Integer call() throws InterruptedException {
        HostFiles files = new HostFiles(console, directory);
        files.mustBeNew();
        Distribution.refuseWitnessPackage(console);
        boolean ask = !yes && console.terminal();
        Interview interview = new Interview(console, ask ? Optional.of(typed) : Optional.empty());
        new HostClock(console).tell(timeServer);
        new HostFirewall(console).advise();
        if (ask) {
            console.say("setup.begin");
        }
        Map<String, String> answers = arbiter.given();
        answers.putAll(interview.ask(questions(), given()));
        Plan plan = provenPlan(interview, answers);
        NodeConfiguration self = NodeFile.read(plan.own()).orThrow();
        console.say("setup.summary", files.nodeFile(self.role()));
        plan.own().forEach((key, value) -> console.out().println("  " + key + "=" + value));
        ArbiterSetup protection = new ArbiterSetup(console, self);
        protection.describe();
        if (!interview.agrees("setup.write")) {
            throw console.failure(ExitCode.FAILED, "setup.nothing");
        }
        if (!protection.uses(Arbiter.GATEWAY)) {
            protection.prepare("setup.arbiter");
        }
        String secret = Secret.fresh();
        Path nodeFile = files.write(self.role(), plan.own(), secret);
        firstGroup(files, answers, plan);
        boolean started = files.start(self.role(), nodeFile, !noStart);
        protection.showDrill(nodeFile);
        NodeSetup setup = NodeSetup.read(nodeFile, null, console);
        if (noWait) {
            if (started && FirstLink.show(console, setup, "pairing.html")) {
                return ExitCode.DONE;
            }
            console.say(
                    "setup.page",
                    "http://" + IpAddress.beforePort(self.address()) + ":" + self.httpPort(),
                    Integer.toString(self.httpPort()),
                    IpAddress.beforePort(self.address()),
                    self.dataDirectory() + "/token");
            return ExitCode.DONE;
        }
        Welcoming.run(console, self, plan.seats(), secret);
        new LinkAdvice(console, self).print();
        if (started && !Meeting.await(setup.url())) {
            throw console.failure(ExitCode.IN_PROGRESS, "setup.not-met");
        }
        console.say("setup.all", "understudy status");
        if (started && !FirstLink.show(console, setup, "")) {
            console.say("setup.no-link", "understudy access users link");
        }
        if (started) {
            showBackupPassphrase(setup.data().resolve(ClusterBackups.PASSPHRASE_FILE));
        }
        if (started && protection.uses(Arbiter.GATEWAY)) {
            protection.awaitArmed(setup);
        }
        return ExitCode.DONE;
    }

    private void showBackupPassphrase(Path file) {
        try {
            console.say("setup.backups", SavedFile.password(file), file);
        } catch (IOException notWrittenYet) {
            console.say("setup.backups-later", file);
        }
    }

    /** Tests the gateway, and asks for another arbiter until one passes. */
    private Plan provenPlan(Interview interview, Map<String, String> answers) {
        Question another =
                new Question(
                        "arbiter",
                        known -> Optional.empty(),
                        (known, text) ->
                                unless(
                                        ArbiterOptions.optionFor(text).isPresent(),
                                        "setup.no-arbiter"));
        while (true) {
            Plan plan = checkedPlan(answers);
            if (new ArbiterSetup(console, NodeFile.read(plan.own()).orThrow()).accepts(interview)) {
                return plan;
            }
            String choice = interview.ask(List.of(another), Map.of()).get("arbiter");
            answers.remove("casting-vote");
            answers.put(ArbiterOptions.optionFor(choice).orElseThrow(), choice);
        }
    }

    private Plan checkedPlan(Map<String, String> answers) {
        Plan plan = Plan.of(answers);
        Optional<List<Problem>> problems = plan.problems();
        if (problems.isPresent()) {
            throw new Failure(
                    ExitCode.USAGE,
                    console.messages().text("setup.wrong"),
                    console.messages().text("setup.wrong.next"),
                    console.told(problems.get()));
        }
        return plan;
    }

    private Map<String, String> given() {
        Map<String, String> given = arbiter.given();
        given.put("name", name);
        given.put("role", role == null ? null : role.toLowerCase(Locale.ROOT));
        given.put("other", other);
        given.put("witness", witness);
        given.put("address", address);
        given.put("direct", direct);
        given.put("virtual", virtual);
        given.put("cluster", cluster);
        return given;
    }

    private List<Question> questions() {
        return List.of(
                new Question("name", known -> ownName(), (known, n) -> nodeName(n)),
                new Question(
                        "role",
                        known -> Optional.of(ROLES.get(0)),
                        (known, r) -> unless(ROLES.contains(r), "setup.no-role")),
                new Question("other", known -> Optional.empty(), (known, m) -> member(m)),
                new Question(
                        "witness",
                        known -> Optional.of(""),
                        (known, m) -> m.isEmpty() ? Optional.empty() : member(m),
                        known -> arbiter.given().isEmpty()),
                new Question(
                        "share",
                        known -> Optional.of(""),
                        (known, path) -> share(path),
                        known -> known.get("witness").isEmpty() && arbiter.allowShare()),
                new Question(
                        "address",
                        known -> OwnAddresses.towards(afterAt(known.get("other"))),
                        (known, a) -> ownAddress(a)),
                new Question(
                        "direct",
                        known -> Optional.of(""),
                        (known, pair) -> unless(isDirect(pair), "setup.no-direct")),
                new Question(
                        "virtual",
                        known -> Optional.of(""),
                        (known, a) -> unless(a.isEmpty() || isVirtual(a), "setup.no-virtual")),
                new Question(
                        "cluster",
                        known -> Optional.of("campus"),
                        (known, n) -> unless(NodeName.isValid(n), "setup.no-name")));
    }

    private Optional<String> unless(boolean good, String key, Object... values) {
        return good ? Optional.empty() : Optional.of(console.messages().text(key, values));
    }

    private static Optional<String> ownName() {
        String host = OwnName.read().replaceAll("\\..*", "");
        return Optional.of(host.toLowerCase(Locale.ROOT)).filter(NodeName::isValid);
    }

    private Optional<String> nodeName(String text) {
        return unless(NodeName.isValid(text), "setup.no-name");
    }

    private Optional<String> member(String text) {
        int at = text.indexOf('@');
        boolean good =
                at > 0
                        && NodeName.isValid(text.substring(0, at))
                        && IpAddress.parse(afterAt(text)).filter(IpAddress::isHost).isPresent();
        return unless(good, "setup.no-member");
    }

    private Optional<String> share(String path) {
        if (path.isEmpty()) {
            return Optional.empty();
        }
        return unless(arbiter.allowShare(), "setup.share-unused")
                .or(() -> unless(ArbiterOptions.isShare(path), "setup.no-share"));
    }

    private static String afterAt(String member) {
        return member.substring(member.indexOf('@') + 1);
    }

    private Optional<String> ownAddress(String text) {
        try {
            List<IpAddress> own = OwnAddresses.all();
            boolean good = IpAddress.parse(text).filter(own::contains).isPresent();
            return unless(good, "setup.no-own", own);
        } catch (IOException unknown) {
            // The node will say it when it binds.
            return Optional.empty();
        }
    }

    private static boolean isDirect(String pair) {
        if (pair.isEmpty()) {
            return true;
        }
        String[] both = pair.split(",", -1);
        return both.length == 2
                && IpAddress.parse(both[0].strip()).isPresent()
                && IpAddress.parse(both[1].strip()).isPresent();
    }

    private static boolean isVirtual(String text) {
        int slash = text.indexOf('/');
        return slash > 0
                && IpAddress.parse(text.substring(0, slash)).filter(IpAddress::isHost).isPresent()
                && text.substring(slash + 1).matches("[0-9]{1,3}");
    }

    /** With an address that moves there is something to apply as soon as all are there. */
    private void firstGroup(HostFiles files, Map<String, String> answers, Plan plan) {
        if (answers.get("virtual").isEmpty()) {
            return;
        }
        boolean first = "primary".equals(answers.get("role"));
        String self = answers.get("name");
        String text =
                """
                group: %1$s
                nodes: [%2$s, %3$s]              # home first
                instances:
                  - name: %1$s
                    addresses: ["%4$s"]
                    services: []                 # what is reached there: docs/operate/groups.md
                """
                        .formatted(
                                answers.get("cluster"),
                                first ? self : plan.other().name(),
                                first ? plan.other().name() : self,
                                answers.get("virtual"));
        console.say("setup.group", files.put(answers.get("cluster") + ".yaml", text));
    }
}
