package io.understudy.node;

import io.understudy.cluster.member.Peering;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.host.guard.BootClock;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.history.Happenings;
import io.understudy.node.instance.LeftCopies;
import io.understudy.node.operate.Requests;
import io.understudy.node.recovery.DecisionThread;
import io.understudy.node.recovery.Maintenance;
import io.understudy.node.recovery.Operations;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.service.BuiltInServices;
import io.understudy.node.service.TrafficCheck;
import io.understudy.node.status.ClusterViews;
import io.understudy.storage.replica.Seeds;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The recovery loops of all instances, with maintenance mode and operators' requests. */
record RecoverySubsystem(Recoveries recoveries, Maintenance maintenance, Requests requests) {

    private static final Duration GUARD_KEEPALIVE = Duration.ofMillis(400);

    /** Creates the subsystem. It has no instances until {@link #start}. */
    static RecoverySubsystem create(
            NodeContext context,
            NodeExecutors executors,
            ClusterSubsystem cluster,
            HistorySubsystem history,
            HostSubsystem host,
            Runnable onStopped) {
        Peering peering = cluster.peering();
        Happenings events = history.events();
        Maintenance maintenance =
                new Maintenance(peering.holds(), events, context.wall(), context.nanos());
        Operations operations = new Operations(context.nanos());
        DecisionThread decisions = context.resources().add(new DecisionThread());
        Recoveries.Surroundings dependencies =
                new Recoveries.Surroundings(
                        context.node(),
                        cluster.leases(),
                        cluster.casting(),
                        peering,
                        host.guard(),
                        decisions,
                        executors.steps(),
                        executors.workers(),
                        executors.timer(),
                        context.nanos(),
                        new BootClock()::suspendedNanos,
                        history.recorder(),
                        history.moves(),
                        operations,
                        events,
                        host.instances(),
                        maintenance,
                        new LeftCopies(context.data().resolve("databases"), context.wall(), events),
                        onStopped);
        Recoveries recoveries = context.resources().add(new Recoveries(dependencies));
        peering.proof().fenceWhere(recoveries::wouldReplace);
        peering.proof().notices().announce(recoveries::tenuresBeside);
        executors.every(GUARD_KEEPALIVE, host.guard()::alive);
        Seeds.serve(cluster.server(), recoveries::engine);
        host.instances()
                .files()
                .serve(
                        cluster.server(),
                        name -> recoveries.loop(name).map(loop -> loop.parts().files()));
        Requests requests =
                new Requests(
                        context.node(),
                        recoveries,
                        maintenance,
                        operations,
                        events,
                        host.publishing(),
                        cluster.server(),
                        cluster.client());
        return new RecoverySubsystem(recoveries, maintenance, requests);
    }

    /** Raises alarms for the clients that the built-in services fail to serve. */
    void checkTraffic(NodeContext context, ClusterViews views) {
        TrafficCheck check =
                new TrafficCheck(
                        context.node().name().value(),
                        this::builtInServices,
                        instance -> TrafficCheck.Primary.in(views.view(new InstanceName(instance))),
                        context.nanos());
        context.checks().register("service-traffic", TrafficCheck.INTERVAL, check);
    }

    private Map<String, BuiltInServices> builtInServices() {
        Map<String, BuiltInServices> all = new HashMap<>();
        recoveries
                .loops()
                .forEach((name, loop) -> all.put(name.value(), loop.parts().builtInServices()));
        return all;
    }

    /** Starts a loop for each configured instance and follows configuration changes. */
    void start(ClusterSubsystem cluster) {
        Configurations configurations = cluster.configurations();
        List<GroupConfiguration> current = configurations.groups();
        // An instance that was removed from this node while it was down must be released cleanly.
        recoveries.configure(configurations.groupsLeft().orElse(current));
        cluster.peering().configuration().listen(document -> configure(configurations));
        configure(configurations);
    }

    /** Reads under the lock, so that the later of two concurrent calls has the newer version. */
    private void configure(Configurations configurations) {
        synchronized (recoveries) {
            recoveries.configure(configurations.groups());
        }
    }
}
