package io.understudy.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Durations;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.StopPlan;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy node stop}: stops a node, with or without a hand-over, and waits for it. */
@Command(name = "stop")
public final class NodeStopCommand extends RemoteCommand {

    private static final Duration USUAL_WAIT = Duration.ofMinutes(2);

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", descriptionKey = "stopped-node")
    private String name;

    @Option(names = "--hand-over")
    private boolean handOver;

    @Option(names = "--no-hand-over")
    private boolean noHandOver;

    @Option(names = "--wait", paramLabel = "DURATION")
    private String wait;

    public NodeStopCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (handOver && noHandOver) {
            throw console.failure(ExitCode.USAGE, "stop.both");
        }
        Optional<Duration> given = givenWait();
        NodeClient client = node.client(console);
        ClusterView view = client.as(client.get("/api/v1/cluster"), ClusterView.class);
        String target = name == null ? view.node() : name;
        StopPlan plan = StopPlan.of(view, target);
        boolean moves = choose(target, plan);
        List<ClusterView.Instance> moving = moves ? plan.movable() : List.of();
        boolean cold = moving.stream().anyMatch(ClusterView.Instance::cold);
        StopMonitor monitor = new StopMonitor(client, view, target, moving, console);
        JsonNode answer =
                client.staying()
                        .post(RestPath.ofMember(target) + "/stop", Map.of("handOver", moves));
        tell(
                answer,
                () ->
                        console.say(
                                cold
                                        ? "stop.copying"
                                        : moves ? "node.handing-over" : "node.stopping",
                                target));
        StopMonitor.Outcome outcome =
                monitor.await(given.orElse(cold ? NodeRole.HAND_OVER_LIMIT : USUAL_WAIT));
        if (!node.json()) {
            report(outcome, target, plan, moves);
            if (view.casting() != null && outcome != StopMonitor.Outcome.IN_PROGRESS) {
                adviseTwoServers(view, target);
            }
        }
        return outcome == StopMonitor.Outcome.IN_PROGRESS ? ExitCode.IN_PROGRESS : ExitCode.DONE;
    }

    private Optional<Duration> givenWait() {
        try {
            return Optional.ofNullable(wait).map(Durations::parse);
        } catch (IllegalArgumentException e) {
            throw console.failure(ExitCode.USAGE, "act.bad-wait", wait);
        }
    }

    /** Returns whether to hand over. Nothing goes down unless the operator has said so. */
    private boolean choose(String target, StopPlan plan) {
        if (noHandOver || plan.parked(false).isEmpty()) {
            return handOver;
        }
        if (!plan.stuck().isEmpty()) {
            throw console.failure(ExitCode.FAILED, "stop.stuck", target, names(plan.parked(true)));
        }
        if (!handOver && !agreesToHandOver(target, plan)) {
            throw console.failure(ExitCode.USAGE, "stop.choose", target, names(plan.parked(false)));
        }
        return true;
    }

    private boolean agreesToHandOver(String target, StopPlan plan) {
        if (!console.terminal() || System.console() == null) {
            return false;
        }
        String question = console.messages().text("stop.ask", target, names(plan.parked(false)));
        String answer = System.console().readLine("%s ", question);
        return answer != null
                && Set.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT));
    }

    private void report(StopMonitor.Outcome outcome, String target, StopPlan plan, boolean moves) {
        if (outcome == StopMonitor.Outcome.IN_PROGRESS) {
            console.say("stop.in-progress", target);
            return;
        }
        console.say("node.stopped-on-request", target);
        if (!plan.handedOver(moves).isEmpty()) {
            console.say(
                    outcome == StopMonitor.Outcome.DONE ? "stop.handed-over" : "stop.unconfirmed",
                    names(plan.handedOver(moves)));
        }
        if (!plan.parked(moves).isEmpty()) {
            console.say("stop.parked", names(plan.parked(moves)));
        }
    }

    /** Only the node that stops last has the casting vote, and can start without the other. */
    private void adviseTwoServers(ClusterView view, String target) {
        String other = target.equals(view.node()) ? view.casting().peer() : view.node();
        if (view.redundant()) {
            console.say("stop.other-alone", target, other);
        } else if (view.casting().alone() && target.equals(view.node())) {
            console.say("stop.was-alone", target, other);
        }
    }

    private static String names(List<String> instances) {
        return String.join(", ", instances);
    }
}
