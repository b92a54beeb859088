package io.understudy.host.guard;

import io.understudy.core.instance.InstanceName;
import io.understudy.host.process.ChildKind;
import io.understudy.os.process.ProcessId;

/**
 * A process that the app server started for an instance and told the guard of.
 *
 * @param kind when it must die
 */
record GuardedChild(InstanceName instance, ProcessId process, ChildKind kind) {

    GuardedChild as(ChildKind other) {
        return new GuardedChild(instance, process, other);
    }
}
