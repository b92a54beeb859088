package io.understudy.core.procedure;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.state.Gravity;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;

/**
 * How an instance is rehearsed.
 *
 * @param stayMillis how long the standby serves
 * @param maxOutageMillis a longer outage of a service fails the rehearsal
 */
public record RehearsalSettings(RehearsalMode mode, long stayMillis, long maxOutageMillis) {

    /** The action that a rehearsal takes on the active node. */
    public enum RehearsalMode {
        /** Nothing: it tests the services and compares the data. */
        CHECK,
        /** It hands the instance over. */
        SWITCHOVER,
        /** Its server process ends without notice. */
        FAILOVER
    }

    /** Returns all reasons why the instance cannot be rehearsed in this way now. */
    public List<Phrase> obstacles(
            ClusterFacts cluster, GroupConfiguration group, InstanceConfiguration instance) {
        String name = instance.name().value();
        ClusterFacts.InstanceFacts facts = cluster.instance(name).orElseThrow();
        List<Phrase> obstacles = new ArrayList<>(cluster.offlineMembers());
        facts.whyUnhealthy(mode == RehearsalMode.CHECK ? Gravity.ALARM : Gravity.WARN)
                .ifPresent(obstacles::add);
        if (mode != RehearsalMode.FAILOVER) {
            return obstacles;
        }
        if (group.failover() == GroupConfiguration.Mode.MANUAL) {
            obstacles.add(Phrase.of("rehearsal.manual-failover", name));
        }
        if (facts.cold()
                || !instance.files().isEmpty()
                || instance.databases().stream()
                        .anyMatch(
                                one ->
                                        one.protection()
                                                != DatabaseConfiguration.Protection.SYNCHRONOUS)) {
            obstacles.add(Phrase.of("rehearsal.could-lose", name));
        }
        cluster.instances().stream()
                .filter(
                        other ->
                                !other.name().equals(name)
                                        && other.active() != null
                                        && other.active().equals(facts.active()))
                .findFirst()
                .ifPresent(
                        other ->
                                obstacles.add(
                                        Phrase.of(
                                                "rehearsal.other-instance",
                                                other.active(),
                                                other.name())));
        return obstacles;
    }
}
