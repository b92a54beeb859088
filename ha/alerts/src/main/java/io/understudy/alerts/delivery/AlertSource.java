package io.understudy.alerts.delivery;

import io.understudy.alerts.rule.Alert;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.EventView;
import java.util.List;
import java.util.Map;

/** The dispatcher's view of the cluster. No method blocks. */
interface AlertSource {

    /** Returns the alerts for the current alarms. */
    List<Alert> alarms();

    /** Returns events with numbers above {@code after}, oldest first. */
    List<EventView> events(long after, int limit);

    /** Returns the number of the newest event; 0: none. */
    long lastEvent();

    /** Returns the other nodes, and whether each is online. */
    Map<NodeName, Boolean> others();

    /** Writes a warning or an informational event. */
    void tell(boolean warning, String code, Map<String, ?> details);
}
