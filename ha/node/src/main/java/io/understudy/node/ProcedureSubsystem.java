package io.understudy.node;

import io.understudy.cluster.member.ReleaseSwitch;
import io.understudy.node.procedure.AdoptedWrites;
import io.understudy.node.procedure.ClientProbes;
import io.understudy.node.procedure.ProcedureContext;
import io.understudy.node.procedure.ProcedureRepository;
import io.understudy.node.procedure.ProcedureTasks;
import io.understudy.node.procedure.RehearsalService;
import io.understudy.node.procedure.ServerCrash;
import io.understudy.node.procedure.UpgradeRunner;
import io.understudy.node.procedure.UpgradeService;
import io.understudy.node.task.TaskScheduler;
import java.time.Duration;
import java.util.List;

/** Rolling upgrades, failover rehearsals and the task scheduler. */
record ProcedureSubsystem(
        UpgradeService upgrades, RehearsalService rehearsals, TaskScheduler tasks) {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    static ProcedureSubsystem create(
            NodeContext context,
            ClusterSubsystem cluster,
            HistorySubsystem history,
            RecoverySubsystem recovery,
            StatusSubsystem status) {
        ProcedureContext shared =
                new ProcedureContext(
                        context.node().name(),
                        new ProcedureRepository(
                                cluster.peering().procedures(),
                                cluster.secret().deriveHex("procedures/generation")),
                        status.views(),
                        recovery.requests(),
                        cluster.configurations(),
                        history.events(),
                        context.wall(),
                        context.nanos());
        ReleaseSwitch releases = cluster.peering().releases();
        RehearsalService rehearsals =
                context.resources()
                        .add(
                                new RehearsalService(
                                        shared,
                                        new ClientProbes(
                                                context.data(),
                                                recovery.recoveries(),
                                                cluster.peering()::node,
                                                new AdoptedWrites(
                                                        context.node().name(),
                                                        recovery.recoveries(),
                                                        cluster.server(),
                                                        cluster.client())),
                                        new ServerCrash(cluster.server(), cluster.client())));
        context.checks().register("upgrade", INTERVAL, new UpgradeRunner(shared, releases)::tick);
        context.checks()
                .register(
                        "rehearsals",
                        INTERVAL,
                        () -> {
                            rehearsals.tick();
                            return List.of();
                        });
        TaskScheduler tasks =
                new TaskScheduler(
                        context.node().name().value(), context.wall()::instant, context.nanos());
        tasks.register(new ProcedureTasks(shared, rehearsals)::list);
        context.checks().register("tasks", Duration.ofSeconds(10), tasks::faults);
        return new ProcedureSubsystem(new UpgradeService(shared, releases), rehearsals, tasks);
    }
}
