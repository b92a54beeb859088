package io.understudy.node;

import io.understudy.cluster.member.Peering;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.history.Happenings;
import io.understudy.node.split.SplitRecord;
import io.understudy.node.status.CastingEvents;
import io.understudy.node.status.CastingViews;
import io.understudy.node.status.ClusterViews;
import io.understudy.node.status.Explanations;
import io.understudy.node.status.HeadlineFacts;
import io.understudy.node.status.Measurements;
import io.understudy.node.status.NodeInfos;
import io.understudy.node.status.OutageEvents;
import io.understudy.node.status.OutageWatch;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The read-only views of a node: cluster status, metrics, node information and explanations. */
record StatusSubsystem(
        ClusterViews views,
        Measurements metrics,
        NodeInfos infos,
        Explanations explanations,
        AlarmSubsystem alarms) {

    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration CASTING_INTERVAL = Duration.ofSeconds(1);

    static StatusSubsystem create(
            NodeContext context,
            NodeExecutors executors,
            ClusterSubsystem cluster,
            HistorySubsystem history,
            HostSubsystem host,
            RecoverySubsystem recovery) {
        NodeConfiguration node = context.node();
        Peering peering = cluster.peering();
        Configurations configurations = cluster.configurations();
        Clock wall = context.wall();
        LongSupplier nanos = context.nanos();
        AlarmSubsystem alarms = AlarmSubsystem.create(context, cluster);
        OutageWatch outages = new OutageWatch();
        ClusterViews views =
                new ClusterViews(
                        node,
                        recovery.recoveries(),
                        configurations,
                        cluster.leases(),
                        watchCasting(context, executors, cluster, history.events()),
                        () -> history.splits().open().stream().map(SplitRecord::id).toList(),
                        peering,
                        recovery.maintenance(),
                        history.moves(),
                        new HeadlineFacts(history.times(), outages, history.changes(), nanos, wall),
                        alarms.registry(),
                        nanos,
                        wall);

        Path lastServed = context.data().resolve("served-last");
        OutageEvents outageEvents =
                new OutageEvents(node.name(), lastServed, history.events()::outage, wall);
        executors.every(OutageEvents.SAVE_EVERY, () -> outageEvents.saveOn(executors.workers()));
        Measurements metrics =
                new Measurements(
                        node,
                        views,
                        configurations,
                        peering.heartbeat(),
                        history.recorder()::made,
                        host.guard()::guarded,
                        outages,
                        outageEvents,
                        history.availability(),
                        nanos);
        peering.events().listen(metrics::happened);
        executors.every(Measurements.LOOK_EVERY, metrics::look);

        NodeInfos infos =
                new NodeInfos(node, context.data(), views::view, configurations::groups, wall);
        context.resources().add(infos);
        executors.every(
                SAVE_INTERVAL, () -> infos.saveOn(executors.workers(), peering.reports().kept()));

        Explanations explanations =
                new Explanations(
                        node,
                        recovery.recoveries(),
                        configurations,
                        views,
                        history.recorder(),
                        cluster.server(),
                        cluster.client());
        return new StatusSubsystem(views, metrics, infos, explanations, alarms);
    }

    private static CastingViews watchCasting(
            NodeContext context,
            NodeExecutors executors,
            ClusterSubsystem cluster,
            Happenings log) {
        CastingViews views =
                new CastingViews(
                        cluster.casting(), cluster.server(), cluster.client(), context.wall());
        CastingEvents events =
                new CastingEvents(
                        context.node().name().value(),
                        (code, severity, details) ->
                                log.append(Optional.empty(), code, severity, details));
        executors.every(
                CASTING_INTERVAL,
                () -> {
                    views.pollPeer();
                    views.view().ifPresent(events::observe);
                });
        return views;
    }
}
