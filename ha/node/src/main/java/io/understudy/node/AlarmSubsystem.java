package io.understudy.node;

import io.understudy.cluster.heartbeat.Heartbeat;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.node.alarm.AlarmExchange;
import io.understudy.node.alarm.AlarmHistoryFile;
import io.understudy.node.alarm.AlarmRegistry;
import io.understudy.node.alarm.CheckRunner;
import io.understudy.node.face.Status;
import io.understudy.os.threads.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/** The node's alarms. Their own upkeep runs as checks, so that its failure is an alarm too. */
record AlarmSubsystem(AlarmRegistry registry, AlarmExchange exchange, AlarmHistoryFile file) {

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration SHARE_INTERVAL = Duration.ofSeconds(2);

    /** Keeps start times and acknowledgements current while nobody asks for the status. */
    private static final Duration LIST_INTERVAL = Duration.ofSeconds(10);

    /** More than there are checks, so that none waits for one that hangs. */
    private static final int MAX_THREADS = 48;

    static AlarmSubsystem create(NodeContext context, ClusterSubsystem cluster) {
        AlarmHistoryFile file = new AlarmHistoryFile(context.data(), context.nanos());
        AlarmRegistry registry =
                new AlarmRegistry(
                        context.checks()::faults, file.load(), context.wall(), context.nanos());
        AlarmExchange exchange =
                new AlarmExchange(
                        registry, cluster.server(), cluster.client(), () -> onlinePeers(cluster));
        return new AlarmSubsystem(registry, exchange, file);
    }

    static List<NodeName> onlinePeers(ClusterSubsystem cluster) {
        Heartbeat heartbeat = cluster.peering().heartbeat();
        Optional<NodeConfiguration.Role> witness = Optional.of(NodeConfiguration.Role.WITNESS);
        return heartbeat.facts().stream()
                .filter(peer -> peer.contact() == Contact.HEARD)
                .map(PeerFacts::name)
                .filter(name -> !heartbeat.role(name).equals(witness))
                .filter(name -> cluster.peering().removals().of(name).isEmpty())
                .toList();
    }

    /** Starts to run all checks of the node. */
    void start(NodeContext context, NodeExecutors executors, Status status) {
        CheckRunner checks = context.checks();
        checks.register(
                "other-nodes",
                SHARE_INTERVAL,
                () -> {
                    exchange.exchange();
                    return List.of();
                });
        checks.register(
                "alarm-history",
                SHARE_INTERVAL,
                () -> {
                    file.save(registry.history());
                    return List.of();
                });
        checks.register(
                "instances",
                LIST_INTERVAL,
                () -> {
                    status.view();
                    return List.of();
                });
        ExecutorService threads = Threads.unqueued("understudy-check", MAX_THREADS);
        context.resources().add(threads::shutdownNow);
        executors.every(TICK, () -> checks.startDue(threads));
    }
}
