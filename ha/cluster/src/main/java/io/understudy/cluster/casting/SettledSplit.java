package io.understudy.cluster.casting;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Set;

/**
 * A split that is being settled.
 *
 * @param id the same on both nodes
 * @param partedAt when the loser last had both votes, by its clock
 * @param instances those whose data on the loser is superseded by the winner's
 */
public record SettledSplit(
        String id, Instant partedAt, NodeName winner, NodeName loser, Set<InstanceName> instances) {

    private static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    public SettledSplit {
        instances = Set.copyOf(instances);
    }

    /** Returns a split whose ID is its time. */
    public static SettledSplit of(
            Instant partedAt, NodeName winner, NodeName loser, Set<InstanceName> instances) {
        return new SettledSplit(ID.format(partedAt), partedAt, winner, loser, instances);
    }
}
