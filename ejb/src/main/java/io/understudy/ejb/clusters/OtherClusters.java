package io.understudy.ejb.clusters;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.view.ClusterView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Registers other clusters and lists their status. The URLs and the CA of a registration cannot be
 * changed, so a stored token goes only where it was entered for. Thread-safe.
 */
public final class OtherClusters {
    private static final int MAX_CLUSTERS = 20;

    /** Leaves most of the replicated document to the built-in services. */
    private static final int MAX_KIB = 64;

    private final ClusterRegistry registry;
    private final LongSupplier nanos;
    private final Map<RegisteredCluster, ClusterMonitor> monitors = new HashMap<>();

    /** Contacts no cluster until {@link #list} is called. */
    public OtherClusters(ClusterRegistry registry, LongSupplier nanos) {
        this.registry = registry;
        this.nanos = nanos;
    }

    /** Returns this cluster and the registered ones, worst first. Does not wait for them. */
    public synchronized List<ClusterSummary> list(ClusterView local) throws RefusedException {
        Map<String, RegisteredCluster> registered = registry.read();
        monitors.keySet().retainAll(registered.values());
        List<ClusterSummary> all = new ArrayList<>(List.of(ClusterSummary.ofLocal(local)));
        for (RegisteredCluster cluster : registered.values()) {
            if (!monitors.containsKey(cluster)) {
                monitors.put(cluster, new ClusterMonitor(cluster, nanos));
            }
            all.add(monitors.get(cluster).summary());
        }
        all.sort(
                Comparator.comparing(ClusterSummary::gravity)
                        .reversed()
                        .thenComparing(ClusterSummary::name));
        return all;
    }

    /** Registers a cluster, whether it can be reached now or not. */
    public void add(RegisteredCluster cluster, String by) throws RefusedException {
        cluster.validate();
        registry.change(
                by,
                clusters -> {
                    if (clusters.putIfAbsent(cluster.name(), cluster) != null) {
                        throw new RefusedException(
                                ErrorCode.NAME_TAKEN,
                                Phrase.of("clusters.taken", cluster.name()),
                                Phrase.of("clusters.taken.next"));
                    }
                    if (clusters.size() > MAX_CLUSTERS
                            || PeerJson.write(clusters).length > MAX_KIB * 1024) {
                        throw new RefusedException(
                                ErrorCode.REFUSED,
                                Phrase.of("clusters.full", MAX_CLUSTERS, MAX_KIB),
                                Phrase.of("clusters.full.next"));
                    }
                });
    }

    /** Replaces the token of a registered cluster. */
    public void replaceToken(String name, String token, String by) throws RefusedException {
        registry.change(
                by,
                clusters -> {
                    RegisteredCluster changed = take(clusters, name).withToken(token);
                    changed.validate();
                    clusters.put(name, changed);
                });
    }

    /** Removes a registration with its token. */
    public void remove(String name, String by) throws RefusedException {
        registry.change(by, clusters -> take(clusters, name));
    }

    private static RegisteredCluster take(Map<String, RegisteredCluster> clusters, String name)
            throws RefusedException {
        RegisteredCluster cluster = clusters.remove(name);
        if (cluster == null) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND,
                    Phrase.of("clusters.unknown", name),
                    Phrase.of("clusters.unknown.next"));
        }
        return cluster;
    }
}
