package io.understudy.ejb.clusters;

import io.understudy.node.face.RefusedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Caches the status of one cluster, and refreshes it while it is asked for. Thread-safe. */
final class ClusterMonitor {
    private static final Duration REFRESH_AFTER = Duration.ofSeconds(10);
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private final RegisteredCluster cluster;
    private final ClusterClient client;
    private final LongSupplier nanos;
    private CompletableFuture<Void> refresh = CompletableFuture.completedFuture(null);
    private volatile Result last;

    private record Result(ClusterSummary summary, long askedNanos) {}

    ClusterMonitor(RegisteredCluster cluster, LongSupplier nanos) throws RefusedException {
        this.cluster = cluster;
        this.client = new ClusterClient(cluster);
        this.nanos = nanos;
    }

    /** Returns at once, and never with a result older than {@link #MAX_AGE}. */
    synchronized ClusterSummary summary() {
        boolean idle = refresh.isDone();
        Result known = last;
        long now = nanos.getAsLong();
        long age = known == null ? Long.MAX_VALUE : now - known.askedNanos();
        if (idle && age >= REFRESH_AFTER.toNanos()) {
            refresh = client.read().thenAccept(summary -> last = new Result(summary, now));
        }
        return age > MAX_AGE.toNanos() ? ClusterSummary.pending(cluster) : known.summary();
    }
}
