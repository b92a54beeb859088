package io.understudy.testsupport.runner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which batch starts next: as many at once as their recorded CPU use leaves room for. */
final class Scheduler {

    /** Even a batch that only waits has bursts. */
    private static final double MIN_CORES = 0.5;

    /** Beside another cluster on the same cores, leases lapse and unplanned moves follow. */
    private static final int CORES_PER_CLUSTER = 2;

    private final List<Batch> queue;
    private final List<Batch> running = new ArrayList<>();
    private final int cores;
    private final int maxRunning;

    /**
     * @param batches in the order of their priority
     */
    Scheduler(List<Batch> batches, int cores, int maxRunning) {
        this.queue = new ArrayList<>(batches);
        this.cores = cores;
        this.maxRunning = maxRunning;
    }

    /** Takes the first batch that can start now and end in time. The safety set has no limit. */
    Optional<Batch> next(long millisLeft) {
        Optional<Batch> next =
                queue.stream()
                        .filter(
                                batch ->
                                        batch.first().tier() == Tier.SAFETY
                                                || batch.millis() < millisLeft)
                        .filter(batch -> running.isEmpty() || fitsBesideOthers(batch))
                        .findFirst();
        next.ifPresent(queue::remove);
        next.ifPresent(running::add);
        return next;
    }

    private boolean fitsBesideOthers(Batch batch) {
        List<Batch> all = Stream.concat(running.stream(), Stream.of(batch)).toList();
        return all.size() <= maxRunning
                && all.stream().noneMatch(Batch::runsAlone)
                && all.stream().filter(one -> one.first().startsCluster()).count()
                        <= Math.max(1, cores / CORES_PER_CLUSTER)
                && running.stream()
                        .allMatch(one -> Collections.disjoint(one.locks(), batch.locks()))
                && all.stream().mapToDouble(Scheduler::demand).sum() <= cores;
    }

    /** Returns how many cores a batch needs. Only a cluster suffers if it gets less. */
    private static double demand(Batch batch) {
        double used = (double) batch.cost().cpuMillis() / Math.max(1, batch.millis());
        return Math.max(MIN_CORES, batch.first().startsCluster() ? used : Math.min(1, used));
    }

    /**
     * @param unstarted the classes that a crashed JVM did not reach
     */
    void finished(Batch batch, List<TestClass> unstarted) {
        running.remove(batch);
        queue.addAll(0, Batch.of(unstarted));
    }

    List<Batch> queued() {
        return List.copyOf(queue);
    }
}
