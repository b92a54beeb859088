package io.understudy.systemtests.copy;

import io.understudy.core.view.CopyRunView;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.NodeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * A cluster whose nodes each have database engines of the operator's own. Who serves stays who
 * serves, also after a kill: an operator decides on a failover to cold copies.
 */
public final class ColdCluster implements AutoCloseable {

    private final EngineHost host;
    private final Cluster cluster;
    private final CopyRuns runs;

    private ColdCluster(EngineHost host, Cluster cluster) {
        this.host = host;
        this.cluster = cluster;
        this.runs = new CopyRuns(cluster);
    }

    /** Says why this host cannot have one with these engines; empty: it can. */
    public static String obstacle(List<EnginePair.Kind> kinds) {
        return kinds.stream()
                .map(EnginePair.Kind::obstacle)
                .filter(o -> !o.isEmpty())
                .findFirst()
                .orElse(Host.obstacle() + EngineHost.obstacle());
    }

    /** Starts all members and makes the usual group with these cold databases in it. */
    public static ColdCluster started(List<ColdInstance> instances) throws IOException {
        EngineHost host = new EngineHost();
        ColdCluster made;
        try {
            made = new ColdCluster(host, Cluster.makeAt(NodeServer.PAYARA, host::place));
        } catch (IOException | RuntimeException e) {
            host.close();
            throw e;
        }
        try {
            made.cluster.startAll(Layout.MEMBERS);
            made.apply(instances);
            return made;
        } catch (IOException | RuntimeException | AssertionError e) {
            made.abandon("cold-start", e);
            throw e;
        }
    }

    /**
     * Changes the group and waits until all is Normal.
     *
     * @param instances the usual instance first; others are made
     */
    public void apply(List<ColdInstance> instances) throws IOException {
        String usual =
                Files.readString(cluster.layout().groupFile())
                        .replace("failover: automatic", "failover: manual");
        cluster.apply(ColdInstance.group(usual, instances));
        cluster.awaitNormal();
    }

    /** Returns the members. */
    public Cluster cluster() {
        return cluster;
    }

    /** Asks the home node for a backup with all that follows it; none named: all databases. */
    public CopyRunView backUp(String instance, List<String> databases) {
        return runs.begin(Layout.ALPHA, "BACKUP", instance, databases);
    }

    /** As {@link CopyRuns#awaitDone(CopyRunView, Duration)}. */
    public CopyRunView awaitDone(CopyRunView begun, Duration limit) {
        return runs.awaitDone(begun, limit);
    }

    /** As {@link CopyRuns#awaitDone(CopyRunView, Duration, Consumer)}. */
    CopyRunView awaitDone(CopyRunView begun, Duration limit, Consumer<CopyRunView> seen) {
        return runs.awaitDone(begun, limit, seen);
    }

    /** Keeps the logs and ends everything after a failure. */
    public void abandon(String name, Throwable cause) {
        cluster.abandon(name, cause);
        host.close();
    }

    @Override
    public void close() {
        try {
            cluster.close();
        } finally {
            host.close();
        }
    }
}
