package io.understudy.core.view;

import java.util.List;

/**
 * The body of {@code GET /api/v1/alarms}.
 *
 * @param node the node that answers
 * @param headline the cluster's; null without instances and alarms
 * @param alarms the most urgent first
 */
public record AlarmsView(
        String cluster, String node, String time, Headline headline, List<AlarmView> alarms) {

    /** Returns the alarms of a cluster's state. */
    public static AlarmsView of(ClusterView view) {
        return new AlarmsView(
                view.cluster(), view.node(), view.time(), view.headline(), view.alarms());
    }
}
