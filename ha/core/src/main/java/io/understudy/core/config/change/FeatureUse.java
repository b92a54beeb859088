package io.understudy.core.config.change;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.group.DuringMove;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.timing.Timers;
import java.util.ArrayList;
import java.util.List;

/**
 * A place where a group uses something that an older release cannot read. Such a node would ignore
 * the whole configuration.
 *
 * @param field the key in the group file
 * @param value what is written there, if a change of it counts as a new use
 */
public record FeatureUse(Feature feature, String field, String value) {

    /** Nodes exchange these names. */
    public enum Feature {
        APPLICATION_KEYS,
        CONTAINER,
        DURING_MOVE,
        OTHER_NETWORK,
        PUBLISH,
        REPLICATION_TIMEOUT
    }

    public static List<FeatureUse> in(List<GroupConfiguration> groups, ValidationContext cluster) {
        List<FeatureUse> uses = new ArrayList<>();
        for (GroupConfiguration group : groups) {
            if (!group.timers().replicationTimeout().equals(Timers.FAST.replicationTimeout())) {
                uses.add(new FeatureUse(Feature.REPLICATION_TIMEOUT, group.name() + ".timers", ""));
            }
            group.instances().forEach(instance -> collect(instance, cluster, uses));
        }
        return uses;
    }

    private static void collect(
            InstanceConfiguration instance, ValidationContext cluster, List<FeatureUse> uses) {
        String prefix = instance.name() + ".";
        if (instance.duringMove() != DuringMove.HOLD) {
            uses.add(new FeatureUse(Feature.DURING_MOVE, prefix + "during-move", ""));
        }
        if (!instance.jobs().isEmpty()) {
            uses.add(new FeatureUse(Feature.APPLICATION_KEYS, prefix + "jobs", ""));
        }
        if (!instance.compare().isEmpty()) {
            uses.add(new FeatureUse(Feature.APPLICATION_KEYS, prefix + "compare", ""));
        }
        if (!instance.publish().isEmpty()) {
            uses.add(new FeatureUse(Feature.PUBLISH, prefix + "publish", ""));
        }
        for (ServiceConfiguration service : instance.services()) {
            if (service.probe() instanceof Probe.Http http && http.expect().isPresent()) {
                uses.add(
                        new FeatureUse(
                                Feature.APPLICATION_KEYS, prefix + "services", service.name()));
            }
            if (service.kind() == ServiceKind.CONTAINER) {
                uses.add(new FeatureUse(Feature.CONTAINER, prefix + "services", service.name()));
            }
        }
        for (ConfiguredAddress address : instance.virtualAddresses()) {
            if (!instance.publish().routes(address.address())
                    && (cluster.isOutsideSubnet(instance.home(), address)
                            || cluster.isOutsideSubnet(instance.backup(), address))) {
                uses.add(
                        new FeatureUse(
                                Feature.OTHER_NETWORK,
                                prefix + "addresses",
                                address.address().toString()));
            }
        }
    }
}
