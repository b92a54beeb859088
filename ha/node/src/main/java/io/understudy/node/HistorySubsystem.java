package io.understudy.node;

import io.understudy.cluster.events.EventLog;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.availability.AvailabilityHistory;
import io.understudy.node.availability.HistoryTask;
import io.understudy.node.availability.HostHistory;
import io.understudy.node.capacity.ConnectionCheck;
import io.understudy.node.capacity.DiskCheck;
import io.understudy.node.capacity.Disks;
import io.understudy.node.configuration.RecentChanges;
import io.understudy.node.history.DecisionRecorder;
import io.understudy.node.history.Happenings;
import io.understudy.node.history.Moves;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.split.SplitRepository;
import io.understudy.node.status.EventTimes;
import io.understudy.storage.replica.DatabaseReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The events, moves, configuration changes and recovery decisions that a node records. */
record HistorySubsystem(
        Happenings events,
        RecentChanges changes,
        Moves moves,
        EventTimes times,
        AvailabilityHistory availability,
        DecisionRecorder recorder,
        SplitRepository splits) {

    static HistorySubsystem create(NodeContext context, ClusterSubsystem cluster)
            throws IOException {
        EventLog log = cluster.peering().events();
        RecentChanges changes = cluster.configurations().recent(context.nanos());
        Happenings events = new Happenings(context.node(), log, changes);
        Moves moves = new Moves(events::moved);
        log.listen(moves::happened);
        EventTimes times = new EventTimes();
        log.listen(times::happened);
        AvailabilityHistory availability =
                new AvailabilityHistory(
                        context.node().name(), context.wall(), () -> instanceNames(cluster));
        log.listen(availability::happened);
        DecisionRecorder recorder =
                new DecisionRecorder(context.data().resolve("decisions"), context.wall());
        context.resources().add(recorder);
        return new HistorySubsystem(
                events,
                changes,
                moves,
                times,
                availability,
                recorder,
                new SplitRepository(context.data()));
    }

    /** Loads past moves and event times from the event log in the background. */
    void load(Executor workers) {
        workers.execute(() -> moves.recall(events));
        workers.execute(() -> times.recall(events));
    }

    /** Starts to save the availability history and to exchange it with the other nodes. */
    void keepAvailability(NodeContext context, NodeAccess node) {
        HistoryTask task =
                new HistoryTask(
                        availability,
                        context.data(),
                        node.server(),
                        node.client(),
                        node::view,
                        () -> presentPeers(node));
        context.resources().add(task);
        task.start();
    }

    /** Registers the checks of connections and disks, which also feed the host history. */
    void watchCapacity(NodeContext context, Recoveries recoveries) {
        String node = context.node().name().value();
        Supplier<List<InstanceConfiguration>> instances =
                () ->
                        recoveries.loops().values().stream()
                                .map(loop -> loop.parts().instance())
                                .toList();
        ConnectionCheck.Counts counts =
                (instance, database) -> {
                    Optional<DatabaseReplica> replica = recoveries.engine(instance, database);
                    return replica.isPresent() ? replica.get().connections() : Optional.empty();
                };
        HostHistory hosts = availability.hosts();
        ConnectionCheck connections = new ConnectionCheck(node, instances, counts, hosts);
        DiskCheck disks =
                new DiskCheck(node, () -> Disks.measure(context.data(), instances.get()), hosts);
        context.checks().register("database-connections", Duration.ofSeconds(1), connections);
        context.checks().register("disk-forecast", Duration.ofSeconds(30), disks);
    }

    private static Map<NodeName, Boolean> presentPeers(NodeAccess node) {
        Map<NodeName, Boolean> peers = new TreeMap<>(node.others());
        peers.keySet().removeIf(node::isRemoved);
        return peers;
    }

    private static Set<String> instanceNames(ClusterSubsystem cluster) {
        return cluster.configurations().groups().stream()
                .flatMap(group -> group.instances().stream())
                .map(instance -> instance.name().value())
                .collect(Collectors.toSet());
    }
}
