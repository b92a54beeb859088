package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.view.CastingView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.SplitsView;
import io.understudy.core.view.SplitsView.SplitSummary;
import io.understudy.json.Json;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Command;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.NodeApi;
import io.understudy.systemtests.NodeServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Assumptions;

/** Two servers in the lab, as their operator sees them. */
record LabPair(Lab lab, LabArbiter arbiter) {

    static final Duration LIMIT = Duration.ofSeconds(90);

    /** A test that runs on the client's host. */
    interface Scenario {
        void run(LabPair pair) throws Exception;
    }

    /** Keeps a pair running from test to test, and replaces it after a failure. */
    static final class Shared implements AutoCloseable {
        private final NodeServer server;
        private LabPair pair;

        Shared() {
            this(NodeServer.PLAIN);
        }

        Shared(NodeServer server) {
            this.server = server;
        }

        void run(LabArbiter arbiter, String name, Scenario scenario) throws IOException {
            if (pair == null || pair.arbiter() != arbiter) {
                close();
                String obstacle = Lab.obstacle();
                Assumptions.assumeTrue(obstacle.isEmpty(), obstacle);
                pair = new LabPair(Lab.startedPair(server, arbiter), arbiter);
            }
            try {
                pair.lab()
                        .asClient(
                                () -> {
                                    scenario.run(pair);
                                    return null;
                                });
            } catch (IOException | RuntimeException | AssertionError e) {
                pair.lab().abandon("pair-" + arbiter + "-" + name, e);
                pair = null;
                throw e;
            }
        }

        @Override
        public void close() {
            LabPair last = pair;
            pair = null;
            if (last != null) {
                last.lab().close();
            }
        }
    }

    Cluster cluster() {
        return lab.cluster();
    }

    Duration lease() {
        return Duration.ofSeconds(
                switch (arbiter) {
                    case GATEWAY, GATEWAY_IPV4 -> 1;
                    case SHARE, OPERATOR -> 3;
                    case FENCE -> 30;
                });
    }

    void await(String what, BooleanSupplier condition) {
        Await.until(what, LIMIT, cluster()::describe, condition);
    }

    boolean reports(String node, Predicate<CastingView> condition) {
        return cluster().status(node).map(ClusterView::casting).filter(condition).isPresent();
    }

    /**
     * Waits until the pair is redundant and past the wait after a rejoin; returns the active node.
     */
    String awaitReady() {
        return Await.value(
                "the pair is together and in sync",
                LIMIT,
                cluster()::describe,
                () -> Layout.NODES.stream().filter(this::isReadyAt).findFirst());
    }

    private boolean isReadyAt(String active) {
        return Layout.NODES.stream()
                .allMatch(
                        node ->
                                cluster()
                                        .status(node)
                                        .filter(view -> isReady(view, active))
                                        .isPresent());
    }

    private boolean isReady(ClusterView view, String active) {
        CastingView casting = view.casting();
        // A fence agent is used before its drill, with a warning.
        return view.redundant()
                && casting.together()
                && (casting.problem() == null || arbiter == LabArbiter.FENCE)
                && active.equals(casting.keeper())
                && casting.sinceMillis() > lease().toMillis()
                && (casting.mayAsk() || arbiter == LabArbiter.OPERATOR)
                && view.groups().stream()
                        .flatMap(group -> group.instances().stream())
                        .anyMatch(
                                one ->
                                        active.equals(one.active())
                                                && one.protection().equals("SYNCHRONOUS"));
    }

    /** Powers a host on and waits until its node answers. */
    void boot(String node) {
        lab.restorePower(node);
        await(node + " answers", () -> cluster().instance(node).isPresent());
    }

    /** Stops nodes in order, all at the same time. */
    void shutDown(List<String> nodes) {
        nodes.forEach(node -> cluster().member(node).askToStop());
        nodes.forEach(node -> await(node + " stops", () -> !cluster().member(node).isRunning()));
    }

    void declarePeerOff(String node) throws IOException {
        command(node, "failover", Layout.INSTANCE, "--peer-is-off", "--yes");
    }

    /** Runs the command against a node and returns its output; it must succeed. */
    String command(String node, String... words) throws IOException {
        Command result = run(node, words);
        assertEquals(0, result.status(), () -> result.output() + cluster().describe());
        return result.output();
    }

    /** Returns what {@code understudy status} prints, whatever its exit code. */
    String statusText(String node) {
        try {
            return run(node, "status").output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Command run(String node, String... words) throws IOException {
        Layout layout = cluster().layout();
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(
                List.of("--url", layout.url(node), "--token-file", layout.token(node).toString()));
        return Command.run(cluster().distribution(), LIMIT, arguments);
    }

    /** Unplugs the gateway, or leaves an empty mount point in place of the share. */
    void loseArbiter() throws IOException {
        if (arbiter == LabArbiter.GATEWAY) {
            lab.unplug(Wires.GATEWAY);
        } else {
            Files.move(share(), share().resolveSibling("unmounted"));
            Files.createDirectory(share());
        }
    }

    void restoreArbiter() throws IOException {
        if (arbiter == LabArbiter.GATEWAY) {
            lab.plug(Wires.GATEWAY);
        } else {
            Files.move(
                    share().resolveSibling("unmounted"), share(), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private Path share() {
        return LabArbiter.share(cluster().layout().directory());
    }

    List<SplitSummary> splits(String node) {
        try {
            NodeApi.Answer answer = cluster().node(node).part("GET", "splits", null);
            assertEquals(200, answer.status(), answer.body());
            return Json.builder().build().readValue(answer.body(), SplitsView.class).splits();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
