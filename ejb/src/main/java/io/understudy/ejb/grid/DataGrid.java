package io.understudy.ejb.grid;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.TcpIpConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.node.NodeName;
import io.understudy.host.port.RootOnlyPort;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.task.ClusterJobs;
import io.understudy.os.process.Account;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs this node's Hazelcast member, from the app server's library. It restarts the member when
 * that has stopped or its timers have changed. One thread makes every blocking call to Hazelcast,
 * and no other waits for that thread without a limit.
 */
public final class DataGrid implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(DataGrid.class.getName());

    /** Recovery gets the CPU first when the node starts. */
    private static final int START_DELAY_SECONDS = 2;

    private static final int MAX_RETRY_SECONDS = 300;
    private static final int STOP_TIMEOUT_SECONDS = 2;

    /** A reload of the host's firewall may remove the rule. */
    private static final int RESTRICT_SECONDS = 10;

    private final GridNode node;
    private final Path file;
    private final String name;
    private final ScheduledThreadPoolExecutor thread = Threads.scheduler(1, DataGrid::newThread);
    private final GridTunnel tunnel;
    private final HazelcastJobs jobs;
    private final GridMembership membership;
    private volatile GridTimers timers;
    private volatile Phrase failure;

    // Used by the grid's thread only.
    private HazelcastInstance hazelcast;
    private TcpIpConfig discovery;
    private boolean failureReported;
    private int retrySeconds = 1;
    private int secondsUntilRetry;
    private int secondsSinceRestricted;

    /**
     * @param file Hazelcast's configuration
     * @param name of the Hazelcast cluster; differs between incompatible versions
     * @param onMemberLeft told of each node that Hazelcast removes; must not block
     */
    public DataGrid(NodeAccess node, Path file, String name, Consumer<NodeName> onMemberLeft) {
        this(GridNode.of(node, onMemberLeft), file, name);
    }

    DataGrid(GridNode node, Path file, String name) {
        this.node = node;
        this.file = file;
        this.name = name;
        this.timers = node.timers();
        this.tunnel = new GridTunnel(node, name);
        this.jobs = new HazelcastJobs(node.name().value(), thread);
        this.membership = new GridMembership(node, jobs::requestSync);
    }

    /** Inherits no thread-locals: Payara would tie each lock to the current invocation. */
    private static Thread newThread(Runnable work) {
        return Threads.createDetached("understudy-grid", work);
    }

    /** Starts Hazelcast in the background and connects the two beans to it. */
    public void start(ClusterJobs clusterJobs, GridStatus status) {
        tunnel.start();
        thread.scheduleWithFixedDelay(this::supervise, START_DELAY_SECONDS, 1, TimeUnit.SECONDS);
        clusterJobs.connect(jobs);
        status.connect(member -> membership.view(member, timers));
    }

    /** Returns a fault while Hazelcast cannot run. */
    public List<Fault> faults() {
        return Stream.ofNullable(failure)
                .map(
                        why ->
                                Fault.of(
                                                "GRID_FAILS",
                                                Severity.WARNING,
                                                node.name(),
                                                node.configuration().clusterPort(),
                                                why.asClause())
                                        .onNode(node.name().value()))
                .toList();
    }

    private void supervise() {
        if (secondsUntilRetry > 0) {
            secondsUntilRetry--;
            return;
        }
        try {
            if (hazelcast == null || ++secondsSinceRestricted >= RESTRICT_SECONDS) {
                restrictPort();
            }
            if (hazelcast == null
                    || !hazelcast.getLifecycleService().isRunning()
                    || !timers.equals(node.timers())) {
                stopMember();
                startMember();
            }
            updateDiscovery();
            membership.refresh(hazelcast.getCluster());
            jobs.renew();
            failure = null;
        } catch (IOException e) {
            // A busy port or a missing file is cheap to check again.
            reportFailure(e);
        } catch (RuntimeException | LinkageError e) {
            reportFailure(e);
            retrySeconds = Math.min(2 * retrySeconds, MAX_RETRY_SECONDS);
            secondsUntilRetry = retrySeconds;
            stopMember();
        }
    }

    /** The open edition authenticates nobody. Only root can have the kernel check the account. */
    private void restrictPort() throws IOException {
        secondsSinceRestricted = 0;
        if (Account.isRoot()) {
            RootOnlyPort.restrict(node.name().value(), node.configuration().clusterPort());
        }
    }

    private void startMember() throws IOException {
        timers = node.timers();
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(node.addresses().listener());
        }
        Config config = Config.loadFromFile(file.toFile(), placeholders());
        config.addListenerConfig(new ListenerConfig(membership));
        discovery = config.getAdvancedNetworkConfig().getJoin().getTcpIpConfig();
        updateDiscovery();
        tunnel.enable();
        hazelcast = Hazelcast.newHazelcastInstance(config);
        jobs.attach(hazelcast);
        failureReported = false;
        retrySeconds = 1;
    }

    private Properties placeholders() {
        InetSocketAddress listener = node.addresses().listener();
        Properties values = new Properties();
        values.setProperty("grid.name", name);
        values.setProperty("grid.address", listener.getHostString());
        values.setProperty("grid.port", Integer.toString(listener.getPort()));
        values.setProperty(
                "grid.published", GridAddresses.text(node.addresses().published(node.name())));
        values.setProperty("grid.heartbeat.interval", Long.toString(timers.intervalSeconds()));
        values.setProperty("grid.heartbeat.timeout", Long.toString(timers.timeoutSeconds()));
        return values;
    }

    /** Drops a member that turns out to be a witness: each search for it would take seconds. */
    private void updateDiscovery() {
        List<NodeName> nodes = new ArrayList<>(node.peers().get().keySet());
        nodes.add(node.name());
        List<String> addresses =
                nodes.stream().map(node.addresses()::published).map(GridAddresses::text).toList();
        if (!addresses.equals(discovery.getMembers())) {
            discovery.setMembers(addresses);
        }
    }

    /** Hands nothing over, because a hung peer would delay that. Peers republish their own jobs. */
    private void stopMember() {
        jobs.detach();
        HazelcastInstance running = hazelcast;
        hazelcast = null;
        if (running != null) {
            running.getLifecycleService().terminate();
        }
        tunnel.disable();
        membership.clear();
    }

    private void releasePort() {
        try {
            if (Account.isRoot()) {
                RootOnlyPort.clear(node.name().value());
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "The rule for Hazelcast's port stays", e);
        }
    }

    private void reportFailure(Throwable cause) {
        failure = Phrase.cause(cause);
        if (!failureReported && !thread.isShutdown()) {
            failureReported = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Hazelcast cannot run at " + GridAddresses.text(node.addresses().listener()),
                    cause);
            node.events()
                    .write(
                            "WARNING",
                            "GRID_FAILS",
                            Map.of(
                                    "name",
                                    node.name().value(),
                                    "why",
                                    String.valueOf(cause.getMessage()),
                                    "port",
                                    Integer.toString(node.configuration().clusterPort())));
        }
    }

    @Override
    public void close() {
        if (thread.isShutdown()) {
            return;
        }
        thread.execute(this::stopMember);
        thread.execute(this::releasePort);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(System.Logger.Level.DEBUG, "Hazelcast stops when its current call returns");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            tunnel.close();
        }
    }
}
