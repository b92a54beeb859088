package io.understudy.node.publish;

import io.understudy.core.alarm.Fault;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.lease.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Runs the publishers of one instance on this node. Thread-safe; no method blocks. */
public final class InstancePublisher {

    private final Publishers publishers;
    private final LongSupplier nanos;
    private InstanceConfiguration instance;
    private List<PublishTask> tasks;
    private Optional<Epoch> serving = Optional.empty();
    private boolean frozen;

    public InstancePublisher(
            InstanceConfiguration instance, Publishers publishers, LongSupplier nanos) {
        this.publishers = publishers;
        this.nanos = nanos;
        this.instance = instance;
        this.tasks = createTasks();
    }

    private List<PublishTask> createTasks() {
        return publishers.of(instance).stream()
                .map(publisher -> new PublishTask(publisher, publishers.threads(), nanos))
                .toList();
    }

    /** Takes a new configuration. What an earlier one has published is not withdrawn. */
    public synchronized void configure(InstanceConfiguration newer) {
        boolean changed =
                !newer.publish().equals(instance.publish())
                        || !newer.addresses().equals(instance.addresses());
        instance = newer;
        if (changed) {
            tasks.forEach(PublishTask::pause);
            tasks = createTasks();
            tasks.forEach(frozen ? PublishTask::pause : task -> task.serve(serving));
        }
    }

    /** Directs clients here; the instance is starting or resuming. */
    public synchronized void started(Epoch epoch) {
        serve(Optional.of(epoch));
    }

    /** Waits for a resumption or a stop. */
    public synchronized void frozen() {
        frozen = true;
        tasks.forEach(PublishTask::pause);
    }

    /** Withdraws; the instance has stopped here. */
    public synchronized void stopped() {
        if (serving.isPresent() || frozen) {
            serve(Optional.empty());
        }
    }

    private void serve(Optional<Epoch> epoch) {
        serving = epoch;
        frozen = false;
        tasks.forEach(task -> task.serve(epoch));
    }

    /** Starts the retries and checks that are due, and returns the current faults. */
    public synchronized List<Fault> tick() {
        tasks.forEach(PublishTask::startIfDue);
        String node = publishers.node().name().value();
        return tasks.stream()
                .flatMap(task -> task.fault(instance.name().value(), node).stream())
                .toList();
    }

    /** Returns whether one of the methods fails at all of its targets. */
    public synchronized boolean cannotPublish() {
        return tasks.stream()
                .collect(
                        Collectors.toMap(
                                PublishTask::method, PublishTask::isFailing, Boolean::logicalAnd))
                .containsValue(true);
    }
}
