package io.understudy.node;

import io.understudy.core.alarm.Fault;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.load.HostLoad;
import io.understudy.host.process.Spawner;
import io.understudy.host.thread.CommonBeat;
import io.understudy.host.volume.Volumes;
import io.understudy.node.access.ServedRecord;
import io.understudy.node.address.AddressChecks;
import io.understudy.node.alarm.AlarmChecks;
import io.understudy.node.clients.ClientConnections;
import io.understudy.node.configuration.LinkNotices;
import io.understudy.node.configuration.ProposalCheck;
import io.understudy.node.container.ContainerAlarms;
import io.understudy.node.container.ContainerImages;
import io.understudy.node.container.ContainerMonitor;
import io.understudy.node.history.Happenings;
import io.understudy.node.instance.HostHealth;
import io.understudy.node.instance.Instances;
import io.understudy.node.paths.PathMonitor;
import io.understudy.node.publish.PublishChecks;
import io.understudy.node.publish.Publishers;
import io.understudy.node.publish.RouteProbe;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.service.AdoptionChecks;
import io.understudy.node.service.HostChecks;
import io.understudy.node.service.JdbcProber;
import io.understudy.node.service.ServiceChecks;
import io.understudy.node.service.ServiceRunner;
import io.understudy.node.service.Ticks;
import io.understudy.node.status.AddressWatch;
import io.understudy.node.status.HostFaults;
import io.understudy.node.status.MtuCheck;
import io.understudy.node.survey.SurveyMonitor;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import io.understudy.storage.directory.FileReplication;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;

/** The guard connection, and the processes, volumes and addresses of the instances on this host. */
record HostSubsystem(
        GuardLink guard,
        AddressWatch addresses,
        ServedRecord served,
        Instances instances,
        PublishChecks publishing,
        ContainerImages images,
        Happenings events) {

    private static final System.Logger LOG = System.getLogger(HostSubsystem.class.getName());

    private static final Duration GUARD_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    /** Below the runner's tick of a second, so that no tick is skipped. */
    private static final Duration PUBLISH_INTERVAL = Duration.ofMillis(500);

    private static final int PUBLISH_THREADS = 16;

    static HostSubsystem create(
            NodeContext context,
            NodeExecutors executors,
            ClusterSubsystem cluster,
            Happenings events,
            Runnable onGuardLost)
            throws IOException {
        NodeConfiguration node = context.node();
        ResourceStack resources = context.resources();
        Spawner spawner = resources.add(new Spawner());
        GuardLink guard = resources.add(connectGuard(context.data(), onGuardLost));
        // Learns whether this host has the nf_tables gate before any address is raised.
        guard.look();
        Children children = Children.of(node.name(), context.data(), spawner, guard);
        Volumes volumes =
                new Volumes(
                        children,
                        "volume-" + node.name(),
                        executors.timer(),
                        executors.workers(),
                        context.nanos(),
                        events);
        resources.add(volumes);
        context.checks()
                .register("volumes", CHECK_INTERVAL, () -> volumes.faults(node.name().value()));
        ScheduledExecutorService loadThread =
                Threads.scheduler(1, task -> Threads.createUrgent("understudy-load", task));
        resources.add(HostLoad.THIS_HOST::reset);
        resources.add(loadThread::shutdownNow);
        CommonBeat.every(loadThread, HostLoad.SAMPLE_INTERVAL, HostLoad.THIS_HOST::sample);
        JdbcProber jdbc = resources.add(new JdbcProber());
        ExecutorService publishThreads = Threads.blocking("understudy-publish", PUBLISH_THREADS);
        resources.add(publishThreads::shutdownNow);
        AddressWatch addresses =
                new AddressWatch(
                        node,
                        cluster.peering().heartbeat(),
                        cluster.client(),
                        cluster.hostChecks(),
                        new RouteProbe(cluster.client(), publishThreads),
                        guard,
                        events,
                        executors.timer(),
                        executors.workers(),
                        context.nanos());
        ServedRecord served = new ServedRecord(context.data().resolve("served"));
        ScheduledExecutorService healthThread = Threads.scheduler("understudy-host-health");
        resources.add(healthThread::shutdownNow);
        ContainerMonitor containers =
                new ContainerMonitor(
                        node.name(), children, context.data(), cluster.configurations()::groups);
        ContainerImages images =
                resources.add(
                        new ContainerImages(
                                node.name(),
                                children,
                                containers,
                                cluster.server(),
                                cluster.client()));
        ClientConnections clients =
                resources.add(
                        new ClientConnections(cluster.server(), cluster.client(), context.nanos()));
        context.checks().register("client-connections", CHECK_INTERVAL, clients::faults);
        Instances instances =
                new Instances(
                        node,
                        context.data(),
                        children,
                        cluster.peering(),
                        cluster.secret().ofNodes()::deriveHex,
                        new Ticks(executors.timer(), ServiceRunner.TICK),
                        executors.workers(),
                        context.nanos(),
                        volumes,
                        jdbc,
                        addresses::soon,
                        cluster.casting()::whyUnreachable,
                        events::hookFailed,
                        served,
                        new FileReplication(
                                context.data(),
                                cluster.client(),
                                events::filesSetAside,
                                context.wall(),
                                context.nanos()),
                        (instance, since) ->
                                events.filesMayBeMissing(instance, since, context.wall().instant()),
                        HostHealth.start(spawner, healthThread),
                        publishThreads,
                        new SurveyMonitor(
                                cluster.peering()::node,
                                new HostChecks(children, context.data()),
                                containers,
                                resources.add(
                                        new PathMonitor(
                                                context.data(),
                                                context.wall(),
                                                context.nanos(),
                                                cluster.configurations()::groups)),
                                cluster.hostChecks(),
                                context.nanos()),
                        clients);
        PublishChecks publishing =
                new PublishChecks(
                        new Publishers(node, instances.hooks(node.name()), publishThreads),
                        cluster.configurations()::groups,
                        cluster.hostChecks());
        ProposalCheck proposals =
                new ProposalCheck(
                        node.name(),
                        cluster.hostChecks(),
                        new ServiceChecks(node.name(), new HostChecks(children, context.data())),
                        new AddressChecks(guard::ungated),
                        new AdoptionChecks(node.name(), children),
                        publishing,
                        cluster.peering().heartbeat()::version);
        proposals.register();
        cluster.configurations().checkBy(proposals, new LinkNotices(cluster.peering()));
        return new HostSubsystem(guard, addresses, served, instances, publishing, images, events);
    }

    private static Stream<Fault> publishingFaults(InstanceLoop loop) {
        boolean standbyCan =
                loop.active()
                        && loop.situation()
                                .peer()
                                .filter(peer -> peer.able() && !peer.impaired())
                                .isPresent();
        return loop.parts().publisher().tick().stream()
                .map(
                        fault ->
                                standbyCan
                                        ? fault.withNext(
                                                Phrase.of(
                                                        "publish.or-switch-over",
                                                        fault.next(),
                                                        fault.instance()))
                                        : fault);
    }

    /** Starts watching the addresses, and registers the checks of network, guard and instances. */
    void start(NodeContext context, ClusterSubsystem cluster, Recoveries recoveries) {
        addresses.start(recoveries);
        HostFaults faults = new HostFaults(context.node().name().value());
        AlarmChecks checks = context.checks();
        new ApplicationChecks(instances, recoveries, events).register(checks);
        checks.register("load", CHECK_INTERVAL, () -> faults.load(HostLoad.THIS_HOST.lasting()));
        checks.register("route-expiry", Duration.ofSeconds(30), publishing::slowWithdrawals);
        checks.register(
                "links", CHECK_INTERVAL, () -> faults.links(cluster.peering().heartbeat().facts()));
        MtuCheck mtu = new MtuCheck(cluster.peering().heartbeat());
        checks.register(
                "mtu",
                MtuCheck.INTERVAL,
                () -> mtu.check(cluster.peering().node(), AlarmSubsystem.onlinePeers(cluster)));
        checks.register(
                "containers",
                ContainerAlarms.INTERVAL,
                new ContainerAlarms(context.node().name(), instances.surveys().containers(), images)
                        ::check);
        checks.register(
                "guard",
                CHECK_INTERVAL,
                () -> {
                    guard.look();
                    return faults.guard(guard.heard());
                });
        checks.register(
                "publishing",
                PUBLISH_INTERVAL,
                () ->
                        recoveries.loops().values().stream()
                                .flatMap(HostSubsystem::publishingFaults)
                                .toList());
        checks.register(
                "addresses-and-databases",
                CHECK_INTERVAL,
                () ->
                        recoveries.loops().values().stream()
                                .flatMap(
                                        loop ->
                                                faults
                                                        .instance(
                                                                loop.parts(),
                                                                addresses,
                                                                guard.heard())
                                                        .stream())
                                .toList());
    }

    private static GuardLink connectGuard(Path data, Runnable onLost) throws IOException {
        Path socket = data.resolve("run").resolve("guard.sock");
        if (!Files.exists(socket)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "no guard listens at {0}: this node runs without one; start it with"
                            + " 'understudy node'",
                    socket);
            return GuardLink.none();
        }
        return GuardLink.connect(socket, GUARD_TIMEOUT, onLost);
    }
}
