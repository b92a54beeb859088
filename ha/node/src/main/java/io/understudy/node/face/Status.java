package io.understudy.node.face;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.ClusterView;
import java.time.Duration;
import java.util.Optional;

/** How the instances, the members and this node are now. */
public interface Status {

    /** Returns the whole state as this node sees it, never null. */
    ClusterView view();

    /**
     * Returns the same with one instance only, and the states of its nodes as they are for it;
     * without any group where there is no such instance.
     */
    ClusterView view(InstanceName instance);

    /** Returns whether this node serves {@code instance} at this moment. Never blocks. */
    boolean active(InstanceName instance);

    /**
     * Returns whether this node stands by for {@code instance}: it does not serve it, and could
     * take over. Never blocks.
     */
    boolean standby(InstanceName instance);

    /** Returns what a supervisor or load balancer asks. Never blocks. */
    Readiness readiness();

    /** Returns the shortest lease that the arbiter allows; empty with a witness. */
    Optional<Duration> leastLease();
}
