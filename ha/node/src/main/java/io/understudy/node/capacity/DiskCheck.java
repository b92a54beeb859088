package io.understudy.node.capacity;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.node.availability.HostHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * Records the usage of the disks that hold this node's data, and reports those that will soon be
 * full.
 */
public final class DiskCheck implements Callable<List<Fault>> {

    /** Covers a weekend. */
    private static final Duration RAISE_WITHIN = Duration.ofDays(3);

    private static final Duration CLEAR_BEYOND = Duration.ofDays(5);

    private final String node;
    private final Callable<Map<String, Double>> disks;
    private final HostHistory history;
    private Set<String> filling = Set.of();

    /**
     * @param disks measures the used share of each mount point
     */
    public DiskCheck(String node, Callable<Map<String, Double>> disks, HostHistory history) {
        this.node = node;
        this.disks = disks;
        this.history = history;
    }

    @Override
    public List<Fault> call() throws Exception {
        List<Fault> faults = new ArrayList<>();
        for (Map.Entry<String, Double> disk : disks.call().entrySet()) {
            String mountPoint = disk.getKey();
            history.recordDisk(mountPoint, disk.getValue());
            Duration horizon = filling.contains(mountPoint) ? CLEAR_BEYOND : RAISE_WITHIN;
            history.timeUntilFull(mountPoint, disk.getValue())
                    .filter(left -> left.compareTo(horizon) <= 0)
                    .ifPresent(left -> faults.add(fault(mountPoint, disk.getValue(), left)));
        }
        filling = faults.stream().map(Fault::object).collect(Collectors.toSet());
        return faults;
    }

    private Fault fault(String mountPoint, double used, Duration left) {
        long hours = Math.max(1, left.plusMinutes(30).toHours());
        return Fault.of(
                        "DISK_FILLING",
                        Severity.WARNING,
                        mountPoint,
                        node,
                        hours,
                        Math.round(used * 100))
                .onNode(node)
                .about(mountPoint);
    }
}
