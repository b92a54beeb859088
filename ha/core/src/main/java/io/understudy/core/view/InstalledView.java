package io.understudy.core.view;

import java.util.List;
import java.util.Map;

/**
 * The outcome of a change of the nodes' certificates.
 *
 * @param nodes that have it now
 * @param failed by node, why it does not
 * @param notices what should be known though nothing is wrong: names that it lacks, for example
 */
public record InstalledView(List<String> nodes, Map<String, String> failed, List<String> notices) {

    /** Copies everything. */
    public InstalledView {
        nodes = List.copyOf(nodes);
        failed = Map.copyOf(failed);
        notices = List.copyOf(notices);
    }
}
