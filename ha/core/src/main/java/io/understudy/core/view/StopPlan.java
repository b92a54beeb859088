package io.understudy.core.view;

import java.util.List;
import java.util.stream.Stream;

/**
 * What stopping a node means for the instances that it serves.
 *
 * @param movable those that the other node can take over now
 * @param stuck those that it cannot: they stay down even with a hand-over
 */
public record StopPlan(List<ClusterView.Instance> movable, List<ClusterView.Instance> stuck) {

    /** Returns the plan for {@code node}. */
    public static StopPlan of(ClusterView view, String node) {
        List<ClusterView.Instance> served =
                view.groups().stream()
                        .flatMap(group -> group.instances().stream())
                        .filter(instance -> node.equals(instance.active()))
                        .toList();
        return new StopPlan(
                served.stream().filter(StopPlan::canMove).toList(),
                served.stream().filter(instance -> !canMove(instance)).toList());
    }

    /** Returns whether a switchover is possible now. */
    public static boolean canMove(ClusterView.Instance instance) {
        return instance.hold() == null
                && instance.actions() != null
                && instance.actions().stream()
                        .anyMatch(a -> a.kind().equals("SWITCHOVER") && a.offered());
    }

    /** Returns the names of the instances that the other node is to take over. */
    public List<String> handedOver(boolean handOver) {
        return handOver ? movable.stream().map(ClusterView.Instance::name).toList() : List.of();
    }

    /** Returns the names of the instances that nobody will serve. */
    public List<String> parked(boolean handOver) {
        return Stream.concat(handOver ? Stream.empty() : movable.stream(), stuck.stream())
                .map(ClusterView.Instance::name)
                .toList();
    }
}
