package io.understudy.node;

import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.member.NodeFileAddresses;
import io.understudy.cluster.membership.MembershipFile;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.host.process.StopMarker;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.alarm.CheckRunner;
import io.understudy.node.face.Node;
import io.understudy.node.pairing.ClockCheck;
import io.understudy.node.recovery.ConsentCheck;
import io.understudy.node.recovery.Recoveries;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;

/** A running node. Starts its subsystems in dependency order and closes them in reverse. */
public final class NodeRuntime implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(NodeRuntime.class.getName());

    private final ResourceStack resources = new ResourceStack();
    private final LongSupplier nanos = System::nanoTime;
    private final Recoveries recoveries;
    private final Node face;
    private final NodeAccess access;
    private volatile boolean unrequestedStop;

    /**
     * Starts the node and returns once it takes part in the cluster.
     *
     * @param whenStopped run once all instances are down after {@link Recoveries#stop}
     * @throws IOException if a port, a file or the guard is unavailable
     */
    public NodeRuntime(Path nodeFile, Path data, Path secretFile, Runnable whenStopped)
            throws IOException {
        NodeConfiguration node = SavedFile.node(nodeFile, System.getenv()).orThrow();
        NodeConfiguration inForce = new MembershipFile(data).applyTo(node).orThrow();
        NodeContext context =
                new NodeContext(
                        inForce,
                        data,
                        secretFile,
                        Clock.systemDefaultZone(),
                        nanos,
                        resources,
                        new CheckRunner(node.name().value(), nanos));
        try {
            ClusterSubsystem cluster = ClusterSubsystem.create(context, this::alarm);
            HistorySubsystem history = HistorySubsystem.create(context, cluster);
            NodeExecutors executors = NodeExecutors.create(resources);
            HostSubsystem host =
                    HostSubsystem.create(
                            context, executors, cluster, history.events(), this::guardLost);
            Runnable onStopped = () -> stopped(data, whenStopped);
            RecoverySubsystem recovery =
                    RecoverySubsystem.create(context, executors, cluster, history, host, onStopped);
            recoveries = recovery.recoveries();
            StatusSubsystem status =
                    StatusSubsystem.create(context, executors, cluster, history, host, recovery);
            SplitSubsystem splits =
                    SplitSubsystem.create(context, executors, cluster, history, host, recoveries);
            host.start(context, cluster, recoveries);
            recovery.checkTraffic(context, status.views());
            recovery.maintenance().start(executors.timer());
            history.load(executors.workers());

            NodeApiFactory apis =
                    new NodeApiFactory(
                            context,
                            executors,
                            cluster,
                            history,
                            host,
                            recovery,
                            status,
                            splits,
                            ProcedureSubsystem.create(context, cluster, history, recovery, status));
            face =
                    apis.createOperatorApi(
                            CastingSubsystem.start(
                                    node, context, cluster, recoveries, history.events()));
            access = apis.createModuleApi(host.served());
            history.keepAvailability(context, access);
            history.watchCapacity(context, recoveries);

            context.checks()
                    .register(
                            "clocks",
                            ClockCheck.INTERVAL,
                            () -> ClockCheck.faults(node.name().value(), face().hosts().hosts()));
            context.checks()
                    .register(
                            "consents",
                            ConsentCheck.INTERVAL,
                            () -> ConsentCheck.faults(recovery.recoveries()));
            cluster.start();
            // NODE_STARTED must precede the events of the recovery loops.
            history.events().started(ProductVersion.current());
            recovery.start(cluster);
            status.alarms().start(context, executors, status.views());
            cluster.peering()
                    .whenMemberMoved(() -> executors.workers().execute(recoveries::reconfigure));
            cluster.peering().followAddresses(new NodeFileAddresses(nodeFile, System.getenv()));
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Marks a requested stop. After any other stop the launcher restarts the node. */
    private void stopped(Path data, Runnable exit) {
        if (!unrequestedStop) {
            new StopMarker(data).set();
        }
        exit.run();
    }

    private void guardLost() {
        unrequestedStop = true;
        alarm("the guard of this node is gone: it hands over and ends; restart it");
        Recoveries present = recoveries;
        if (present != null) {
            present.stop(true, "guard lost");
        }
    }

    private void alarm(String sentence) {
        LOG.log(System.Logger.Level.ERROR, sentence);
    }

    /** Returns the operators' interface. */
    public Node face() {
        return face;
    }

    /** Returns the interface for cold standby, access control and alerts. */
    public NodeAccess access() {
        return access;
    }

    /** Stops the instances without a failover, waits at most {@code limit}, and closes the node. */
    public void end(Duration limit) {
        if (!recoveries.stopping()) {
            unrequestedStop = true;
            recoveries.stop(false, "end of the process");
        }
        long deadline = nanos.getAsLong() + limit.toNanos();
        try {
            while (!recoveries.down() && nanos.getAsLong() < deadline) {
                synchronized (this) {
                    wait(50);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    @Override
    public void close() {
        resources.close();
    }
}
