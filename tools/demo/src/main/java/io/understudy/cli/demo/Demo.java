package io.understudy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.node.Distribution;
import io.understudy.cli.node.StartupProgress;
import io.understudy.cli.remote.Endpoints;
import io.understudy.cli.remote.KnownNodes;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.StartCommand;
import io.understudy.cli.text.CommandTexts;
import io.understudy.core.view.ClusterView;
import io.understudy.text.ShellWord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** The members of a demo under way: started, made ready, ended without a trace. */
final class Demo {

    /** A demo that was ended while the backup served starts there again: that is well too. */
    private static final Set<String> WELL =
            Set.of("NORMAL", "IDLE", "FAILED_OVER", "RUNNING_IN_BACKUP_MODE");

    private static final int LAST_LINES = 5;
    private static final int PROGRESS_SECONDS = 10;
    private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final DemoLayout layout;
    private final Console console;
    private final List<DemoMember> members = new ArrayList<>();
    private final NodeClient client;
    private Closeable announced;
    private String lastRefusal = "";
    private String shownStage = "";
    private long shownSeconds;
    private volatile boolean stopping;

    Demo(DemoLayout layout, Distribution distribution, Console console) {
        this.layout = layout;
        this.console = console;
        for (String name : layout.members()) {
            members.add(new DemoMember(name, layout, distribution, console));
        }

        this.client = new NodeClient(List.of(entries()), console);
    }

    private Endpoints.Entry[] entries() {
        return DemoLayout.NODES.stream()
                .map(n -> new Endpoints.Entry(layout.url(n), layout.token(n)))
                .toArray(Endpoints.Entry[]::new);
    }

    DemoLayout layout() {
        return layout;
    }

    /** Returns the line that points commands at this demo, if they would reach another node. */
    Optional<String> selection() {
        Path file = Endpoints.of(console.environment()).ofDemo().file();
        return KnownNodes.read(console).preferred().equals(List.of(entries()))
                ? Optional.empty()
                : Optional.of("export UNDERSTUDY_ENDPOINTS=" + ShellWord.quoted(file));
    }

    /** Lets commands print how to start the demo again. Call it once the nodes run. */
    void rememberStartCommand() {
        for (Endpoints.Entry node : entries()) {
            StartCommand.remember(node, console.environment());
        }
    }

    NodeClient client() {
        return client;
    }

    DemoMember member(String name) {
        return members.stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow();
    }

    void start() throws IOException {
        announced = Endpoints.of(console.environment()).ofDemo().announce(entries());
        for (DemoMember member : members) {
            member.start();
        }
    }

    /**
     * Applies the group and waits until both nodes are Normal.
     *
     * @return the state then; empty if the demo was ended meanwhile
     */
    Optional<ClusterView> makeReady() throws IOException {
        long began = System.nanoTime();
        StartupProgress progress = new StartupProgress(began);
        boolean applied = false;
        String stage = "demo.progress.servers";
        while (!progress.hasStalled(System.nanoTime())) {
            checkMembers();
            if (stopping) {
                return Optional.empty();
            }
            try {
                applied = applied || apply();
                ClusterView view = view();
                recordProgress(view, progress);
                stage = stageOf(view);
                Optional<EndedCommand> ended = EndedCommand.in(view);
                if (ended.isPresent()) {
                    throw failure(ended.get());
                }
                if (applied && isReady(view)) {
                    return Optional.of(view);
                }
            } catch (Failure notYet) {
                if (!notYet.details().isEmpty()) {
                    throw notYet;
                }
                lastRefusal = notYet.getMessage();
                members.forEach(member -> member.recordBoot(progress));
            }
            showProgress(stage, began);
            LockSupport.parkNanos(LOOK_NANOS);
        }
        throw console.failure(
                ExitCode.FAILED,
                "demo.not-ready",
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began),
                lastRefusal,
                layout.directory());
    }

    private static String stageOf(ClusterView view) {
        List<ClusterView.Instance> instances =
                view.groups().stream().flatMap(g -> g.instances().stream()).toList();
        return !instances.isEmpty() && instances.stream().allMatch(one -> one.active() != null)
                ? "demo.progress.standby"
                : "demo.progress.services";
    }

    /** Prints each new stage, and repeats one that lasts. */
    private void showProgress(String stage, long began) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        if (!stage.equals(shownStage) || seconds - shownSeconds >= PROGRESS_SECONDS) {
            console.say(stage, seconds);
            shownStage = stage;
            shownSeconds = seconds;
        }
    }

    private void recordProgress(ClusterView view, StartupProgress progress) {
        long now = System.nanoTime();
        Set<String> online =
                view.members().stream()
                        .filter(member -> Set.of("SELF", "HEARD").contains(member.contact()))
                        .map(ClusterView.Member::name)
                        .collect(Collectors.toSet());
        online.forEach(member -> progress.reached(member + " online", now));
        for (ClusterView.Group group : view.groups()) {
            group.states().forEach(s -> progress.reached(s.node() + " " + s.state(), now));
            for (ClusterView.Instance instance : group.instances()) {
                progress.reached(instance.active() + " " + instance.protection(), now);
                instance.services()
                        .forEach(s -> progress.reached(s.node() + s.name() + s.condition(), now));
            }
        }
        members.stream()
                .filter(member -> !online.contains(member.name()))
                .forEach(member -> member.recordBoot(progress));
    }

    /** A launcher that ends by itself has said why; starting it again would not help. */
    private void checkMembers() throws IOException {
        for (DemoMember member : members) {
            String problem = member.problem().orElse("");
            if (!problem.isEmpty() && !stopping) {
                throw new Failure(
                        ExitCode.FAILED,
                        console.messages().text("demo.member-failed", member.name()),
                        console.messages()
                                .text("demo.member-failed.next", layout.launcherLog(member.name())),
                        problem.lines().toList());
            }
        }
    }

    private Failure failure(EndedCommand ended) {
        CommandTexts texts = console.messages();
        Path log = layout.commandLog(ended.node());
        List<String> details = new ArrayList<>();
        if (ended.status().isEmpty()) {
            details.add(ended.problem());
        }
        details.addAll(lastLines(log));
        if (details.isEmpty()) {
            details.add(texts.text("demo.command-ended.silent"));
        }
        return new Failure(
                ExitCode.FAILED,
                ended.status()
                        .map(status -> texts.text("demo.command-ended", ended.node(), status))
                        .orElseGet(() -> texts.text("demo.command-failed", ended.node())),
                texts.text("demo.command-ended.next", log),
                details);
    }

    private static List<String> lastLines(Path log) {
        try {
            List<String> all = Files.readAllLines(log);
            return all.subList(Math.max(0, all.size() - LAST_LINES), all.size());
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    ClusterView view() {
        return client.as(client.get("/api/v1/cluster"), ClusterView.class);
    }

    private boolean apply() throws IOException {
        JsonNode answer =
                client.put(
                        "/api/v1/configuration?dryRun=false",
                        Files.readString(layout.groupFile()),
                        "*");
        return answer.has("version");
    }

    private boolean isReady(ClusterView view) {
        List<ClusterView.NodeState> states =
                view.groups().stream().flatMap(g -> g.states().stream()).toList();
        List<ClusterView.Instance> instances =
                view.groups().stream().flatMap(g -> g.instances().stream()).toList();
        lastRefusal =
                states.stream()
                        .map(s -> s.node() + " " + s.state())
                        .reduce((a, b) -> a + ", " + b)
                        .orElse("no state yet");
        if (view.casting() != null && (!view.redundant() || view.casting().arbiterLost())) {
            view.protection().warnings().forEach(warning -> lastRefusal += ", " + warning.text());
            return false;
        }
        return states.size() == 2
                && states.stream().allMatch(s -> WELL.contains(s.state()))
                && !instances.isEmpty()
                && instances.stream().allMatch(Demo::isServed);
    }

    /** Served and protected: only then does losing a node cost nothing. */
    private static boolean isServed(ClusterView.Instance instance) {
        return instance.active() != null
                && !"UNPROTECTED".equals(instance.protection())
                && instance.services().stream()
                        .filter(s -> s.node().equals(instance.active()))
                        .allMatch(s -> "RUNNING".equals(s.condition()));
    }

    /** Ends everything; returns when no process of the demo is left. */
    void stop() {
        stopping = true;
        try {
            if (announced != null) {
                announced.close();
            }
            // The witness last: stopping in good order needs a majority of the ledger.
            List<DemoMember> nodes = members.subList(0, DemoLayout.NODES.size());
            nodes.forEach(DemoMember::askToStop);
            for (DemoMember node : nodes) {
                node.awaitEnd(STOP_NANOS);
            }
            if (!layout.twoServers()) {
                DemoMember witness = members.get(DemoLayout.NODES.size());
                witness.askToStop();
                witness.awaitEnd(STOP_NANOS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            System.getLogger(Demo.class.getName())
                    .log(System.Logger.Level.WARNING, "the list of nodes stays behind", e);
        }
    }
}
