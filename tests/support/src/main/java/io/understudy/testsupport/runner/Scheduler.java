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

    /** Two cores carry two clusters that mostly wait, and one other batch. */
    private static final double MIN_CLUSTER_CORES = 0.75;

    /** Keeps the first short batches from deciding how slow the host is. */
    private static final long PRIOR_MILLIS = 120_000;

    private final List<Batch> queue;
    private final List<Batch> running = new ArrayList<>();
    private final int cores;
    private final int maxRunning;
    private long recordedMillis = PRIOR_MILLIS;
    private long actualMillis = PRIOR_MILLIS;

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
                                                || batch.millis() * slowdown() < millisLeft)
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
                && running.stream()
                        .allMatch(one -> Collections.disjoint(one.locks(), batch.locks()))
                && all.stream().mapToDouble(this::demand).sum() <= cores;
    }

    /** Returns how many cores a batch needs. Only a cluster suffers if it gets less. */
    private double demand(Batch batch) {
        double used = (double) batch.cost().cpuMillis() / Math.max(1, batch.millis());
        return batch.first().startsCluster()
                ? Math.max(MIN_CLUSTER_CORES, used) * slowdown()
                : Math.max(MIN_CORES, Math.min(1, used));
    }

    private double slowdown() {
        return Math.max(1, (double) actualMillis / recordedMillis);
    }

    /**
     * @param unstarted the classes that a crashed JVM did not reach
     */
    void finished(Batch batch, long millis, List<TestClass> unstarted) {
        running.remove(batch);
        recordedMillis += batch.millis();
        actualMillis += millis;
        queue.addAll(0, Batch.of(unstarted));
    }

    List<Batch> queued() {
        return List.copyOf(queue);
    }
}
