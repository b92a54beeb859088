package io.understudy.core.config.group;

import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import java.util.List;

/**
 * A redundancy group: two nodes and their instances.
 *
 * @param name unique in the cluster
 * @param description free text, may be empty
 * @param nodes two nodes, home first
 * @param assignment how instances are distributed
 * @param timers the timer profile
 * @param failover whether failover is automatic
 * @param fallback whether failback is automatic
 * @param onQuorumLoss what the active node does without a quorum
 * @param instances at least one (active-standby) or two (balanced)
 */
public record GroupConfiguration(
        String name,
        String description,
        List<NodeName> nodes,
        Assignment assignment,
        Timers timers,
        Mode failover,
        Mode fallback,
        QuorumLoss onQuorumLoss,
        List<InstanceConfiguration> instances) {

    public GroupConfiguration {
        nodes = List.copyOf(nodes);
        instances = List.copyOf(instances);
    }

    /** Returns whether the group is configured with a single node. */
    public boolean alone() {
        return nodes.size() == 1;
    }

    /** Returns the same group on other nodes. */
    public GroupConfiguration on(
            List<NodeName> newNodes, List<InstanceConfiguration> newInstances) {
        return new GroupConfiguration(
                name,
                description,
                newNodes,
                assignment,
                timers,
                failover,
                fallback,
                onQuorumLoss,
                newInstances);
    }

    /** Returns the same group with other timers. */
    public GroupConfiguration with(Timers newTimers) {
        return new GroupConfiguration(
                name,
                description,
                nodes,
                assignment,
                newTimers,
                failover,
                fallback,
                onQuorumLoss,
                instances);
    }

    /** How instances (and users) are spread over the nodes. */
    public enum Assignment {
        /** All instances are at home on the first node. */
        ACTIVE_STANDBY,
        /** Each node is home of at least one instance. */
        BALANCED,
        /** Manual assignment. */
        NONE
    }

    /** Whether an action is automatic. */
    public enum Mode {
        /** The cluster decides. */
        AUTOMATIC,
        /** An operator decides. */
        MANUAL
    }
}
