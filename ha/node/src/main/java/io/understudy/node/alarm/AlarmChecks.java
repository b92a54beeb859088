package io.understudy.node.alarm;

import io.understudy.core.alarm.Fault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Where a feature registers the checks that raise its alarms. */
public interface AlarmChecks {

    /**
     * Runs a check on this node at once and then at an interval, until the node stops. A check may
     * block, and never runs twice at the same time. While it throws or hangs, its last faults stay
     * open; if that lasts, {@code CHECK_FAILED} is raised.
     *
     * @param name a stable identifier that users see, such as {@code database-connections}
     * @param check returns all faults that exist now
     */
    void register(String name, Duration interval, Callable<List<Fault>> check);
}
