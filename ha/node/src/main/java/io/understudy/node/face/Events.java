package io.understudy.node.face;

import io.understudy.core.view.EventView;
import java.util.List;

/** The cluster's log of events. */
public interface Events {

    /** The log where there is no node. */
    Events NONE =
            new Events() {
                @Override
                public List<EventView> events(long after, int limit) {
                    return List.of();
                }

                @Override
                public long lastEvent() {
                    return 0;
                }
            };

    /**
     * Returns events in the cluster's order.
     *
     * @param after the number after which to begin; 0 from the oldest kept
     * @param limit how many at most, at least 1
     */
    List<EventView> events(long after, int limit);

    /** Returns the number of the newest event known here; 0 before the first. Never blocks. */
    long lastEvent();
}
