package io.understudy.ejb;

import io.understudy.access.AccessRuntime;
import io.understudy.access.api.AccessServices;
import io.understudy.cluster.log.LogSanitizer;
import io.understudy.ejb.grid.DataGrid;
import io.understudy.ejb.grid.GridStatus;
import io.understudy.host.log.QueuedHandler;
import io.understudy.node.NodeRuntime;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.WitnessSecretCheck;
import io.understudy.node.face.Node;
import io.understudy.node.task.ClusterJobs;
import io.understudy.os.threads.Threads;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Local;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The recovery manager of this node: starts the node with the application and ends it with it, and
 * is what the faces ask. Without the system property {@value #FILE} it stays idle, so that the
 * application deploys anywhere.
 */
@Singleton
@Startup
@Local(RunningNode.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class RecoveryManager implements RunningNode {

    /** Names the node file. */
    public static final String FILE = "understudy.node.file";

    /** Names the data directory. */
    public static final String DATA = "understudy.data.directory";

    /** Names the file with the cluster's secret. */
    public static final String SECRET = "understudy.secret.file";

    /** Names Hazelcast's file; without it this app server is in no data grid. */
    private static final String GRID = "understudy.grid.file";

    private static final String GRID_NAME = "understudy.grid.name";

    private static final System.Logger LOG = System.getLogger(RecoveryManager.class.getName());

    private static final Duration STOP_LIMIT = Duration.ofSeconds(15);

    @Inject private ClusterJobs jobs;
    @Inject private GridStatus gridStatus;

    private volatile DataGrid grid;
    private volatile NodeRuntime runtime;
    private volatile AccessRuntime accessRuntime;
    private volatile boolean exiting;

    /** Starts the node. A node that cannot start ends its process, so that nobody waits for it. */
    @PostConstruct
    void start() {
        LogSanitizer.install();
        String file = System.getProperty(FILE);
        if (file == null) {
            LOG.log(System.Logger.Level.INFO, "no node file: this application runs without a node");
            return;
        }
        // The log shares its disk with the data, and threads that renew leases write to it.
        QueuedHandler.install();
        try {
            runtime =
                    new NodeRuntime(
                            Path.of(file),
                            Path.of(System.getProperty(DATA)),
                            Path.of(System.getProperty(SECRET)),
                            this::exit);
            accessRuntime = new AccessRuntime(runtime.access(), jobs);
            Optional.ofNullable(System.getProperty(GRID))
                    .ifPresent(settings -> join(Path.of(settings), runtime.access()));
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "the node cannot start: " + e.getMessage(), e);
            exit();
        }
    }

    /** A member that leaves Hazelcast is only a suspect: the node checks it, and no lease ends. */
    private void join(Path settings, NodeAccess node) {
        String name = System.getProperty(GRID_NAME, node.node().clusterName());
        grid = new DataGrid(node, settings, name, node::checkPeer);
        grid.start(jobs, gridStatus);
        node.checks()
                .register(
                        "witness-secret",
                        Duration.ofMinutes(1),
                        new WitnessSecretCheck(node)::faults);
        node.checks().register("data-grid", Duration.ofSeconds(10), grid::faults);
    }

    /** Ends the process from a thread of its own: the container's shutdown waits for this bean. */
    private void exit() {
        if (!exiting) {
            exiting = true;
            Threads.start("understudy-exit", () -> System.exit(0));
        }
    }

    /** Stops the node in order: an orderly end of the process is no failure. */
    @PreDestroy
    void end() {
        Optional.ofNullable(accessRuntime).ifPresent(AccessRuntime::close);
        NodeRuntime present = runtime;
        if (present != null) {
            exiting = true;
            present.end(STOP_LIMIT);
        }
        Optional.ofNullable(grid).ifPresent(DataGrid::close);
        QueuedHandler.uninstall();
        LogSanitizer.uninstall();
    }

    @Override
    public Optional<Node> face() {
        return Optional.ofNullable(runtime).map(NodeRuntime::face);
    }

    @Override
    public Optional<NodeAccess> access() {
        return Optional.ofNullable(runtime).map(NodeRuntime::access);
    }

    @Override
    public Optional<AccessServices> accessServices() {
        return Optional.ofNullable(accessRuntime).map(AccessRuntime::services);
    }
}
