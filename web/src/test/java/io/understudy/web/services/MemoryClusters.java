package io.understudy.web.services;

import io.understudy.ejb.clusters.ClusterRegistry;
import io.understudy.ejb.clusters.OtherClusters;
import io.understudy.ejb.clusters.RegisteredCluster;
import io.understudy.node.face.RefusedException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** The real overview of clusters on registrations in memory, with a clock that tests move. */
public final class MemoryClusters implements ClusterRegistry {
    private final AtomicLong nanos = new AtomicLong();
    private volatile Map<String, RegisteredCluster> stored = Map.of();
    final OtherClusters service = new OtherClusters(this, nanos::get);

    public void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Override
    public Map<String, RegisteredCluster> read() {
        return stored;
    }

    @Override
    public synchronized void change(String by, Change change) throws RefusedException {
        Map<String, RegisteredCluster> copy = new TreeMap<>(stored);
        change.apply(copy);
        stored = copy;
    }
}
