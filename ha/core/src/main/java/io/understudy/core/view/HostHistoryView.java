package io.understudy.core.view;

import java.util.List;

/**
 * The resource usage of the nodes: the body of {@code GET /api/v1/dashboard/hosts}.
 *
 * @param times the start of each interval since the first recorded one, in ISO 8601
 */
public record HostHistoryView(List<String> times, List<HostSeries> series) {

    /**
     * One resource of one node.
     *
     * @param metric CPU, MEMORY or DISK in percent; CONNECTIONS or CONNECTION_LIMIT as a count
     * @param object the mount point, or INSTANCE/DATABASE; else null
     * @param values the highest of each interval; null where nothing was recorded
     */
    public record HostSeries(String node, String metric, String object, List<Double> values) {}
}
