package io.understudy.node.status;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Measures for how long nobody serves an instance, and counts by how many nodes it was served in
 * turn: as this node sees it, looking five times a second.
 */
public final class OutageWatch {

    private final Map<InstanceName, Course> courses = new HashMap<>();

    private static final class Course {
        private NodeName last;
        private long servedAt;
        private boolean served;
        private long moves;
        private Long lastOutage;
    }

    /**
     * Takes what is seen now.
     *
     * @param active who serves, if anybody does
     * @param now the monotonic clock, nanoseconds
     * @param lastHeard where nobody serves: since when the one who served last is silent, as far as
     *     that is known; else empty
     */
    synchronized void look(
            InstanceName instance, Optional<NodeName> active, long now, Optional<Long> lastHeard) {
        Course course = course(instance);
        if (active.isEmpty()) {
            if (course.served) {
                course.served = false;
                // Silence is noticed late: service ended with the last sign of life.
                course.servedAt = Math.min(course.servedAt, lastHeard.orElse(course.servedAt));
            }
            return;
        }
        boolean first = course.last == null;
        boolean moved = !first && !course.last.equals(active.get());
        if (!first && !course.served) {
            course.lastOutage = now - course.servedAt;
        }
        course.moves += moved ? 1 : 0;
        course.last = active.get();
        course.served = true;
        course.servedAt = now;
    }

    private Course course(InstanceName instance) {
        return courses.computeIfAbsent(instance, i -> new Course());
    }

    /** Returns who served when somebody last did. */
    synchronized Optional<NodeName> last(InstanceName instance) {
        return Optional.ofNullable(course(instance).last);
    }

    /** Returns how often the serving node changed. */
    synchronized long moves(InstanceName instance) {
        return course(instance).moves;
    }

    /** Returns for how long nobody has served, in nanoseconds; empty: one does, or never did. */
    synchronized Optional<Long> unserved(InstanceName instance, long now) {
        Course course = course(instance);
        return course.last == null || course.served
                ? Optional.empty()
                : Optional.of(now - course.servedAt);
    }

    /** Returns how long nobody served the last time, in nanoseconds; empty before the first. */
    synchronized Optional<Long> lastOutage(InstanceName instance) {
        return Optional.ofNullable(course(instance).lastOutage);
    }
}
