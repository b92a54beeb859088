package io.understudy.node.face;

import io.understudy.core.metric.Sample;
import io.understudy.core.view.TasksView;
import java.util.List;
import java.util.function.Supplier;

/**
 * A running node as its operators see it: one part per subject. Every method of every part may be
 * called from any thread, at any time, also while the node starts, stops or has no majority; none
 * waits for another node longer than a second, except those that say how long.
 *
 * @param status how things are now
 * @param alarms acknowledging and silencing
 * @param infos this node in the fields of the health-monitor pairs
 * @param measured makes the values of this moment
 * @param reasons why things are as they are
 * @param events what happened
 * @param moves those that are over
 * @param availability the history of uptime and replication lag
 * @param groups the configuration
 * @param membership who belongs to the cluster
 * @param witnesses adding and removing the witness
 * @param actions what operators may ask for
 * @param services single services, by hand
 * @param holds maintenance
 * @param emergency what helps when the voters cannot help themselves
 * @param hosts those of the members
 * @param pairing two nodes that become a pair
 * @param splits the data that lost a split
 * @param publishing how clients in other subnets are directed to an instance
 * @param upgrades rolling upgrades
 * @param rehearsals failover rehearsals
 * @param tasks the scheduled tasks; waits a few seconds for each node
 */
public record Node(
        Status status,
        Alarms alarms,
        Infos infos,
        Supplier<List<Sample>> measured,
        Reasons reasons,
        Events events,
        PastMoves moves,
        Availability availability,
        Groups groups,
        Membership membership,
        Witnesses witnesses,
        Actions actions,
        Services services,
        HoldRequests holds,
        Emergency emergency,
        Hosts hosts,
        Pairing pairing,
        Splits splits,
        Publishing publishing,
        Upgrades upgrades,
        Rehearsals rehearsals,
        Supplier<TasksView> tasks,
        Applications applications) {

    /** Returns what is measured of this node now. */
    public List<Sample> samples() {
        return measured.get();
    }
}
