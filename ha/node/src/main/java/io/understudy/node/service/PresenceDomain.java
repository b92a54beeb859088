package io.understudy.node.service;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The groups that serve one chat domain. A presence service in an instance without a database joins
 * the first one in the cluster that has a database, and uses that database.
 *
 * @param groups the one with the database first
 */
public record PresenceDomain(List<GroupConfiguration> groups) {

    /** The domain of a group without users. */
    public static final PresenceDomain NONE = new PresenceDomain(List.of());

    private static final String PRESENCE = "presence";
    private static final String PREFIX = "UNDERSTUDY_PRESENCE_";

    /** Returns the domain that a group serves. */
    public static PresenceDomain of(List<GroupConfiguration> cluster, GroupConfiguration group) {
        if (group.instances().stream().noneMatch(PresenceDomain::isHome)) {
            return NONE;
        }
        List<GroupConfiguration> first =
                cluster.stream().filter(one -> withDatabase(one).isPresent()).limit(1).toList();
        List<GroupConfiguration> all =
                Stream.concat(first.stream(), cluster.stream().filter(PresenceDomain::joins))
                        .toList();
        return new PresenceDomain(!first.isEmpty() && all.contains(group) ? all : List.of(group));
    }

    private static Stream<InstanceConfiguration> withService(GroupConfiguration group) {
        return group.instances().stream()
                .filter(one -> one.services().stream().anyMatch(PresenceDomain::isPresence));
    }

    /** A script may start the service, which is then known by its name. */
    private static boolean isPresence(ServiceConfiguration service) {
        return service.runs() == RunsOn.BOTH
                && BuiltInServices.commandOf(service).orElse(service.name()).equals(PRESENCE);
    }

    private static Optional<InstanceConfiguration> withDatabase(GroupConfiguration group) {
        return withService(group).filter(one -> !one.databases().isEmpty()).findFirst();
    }

    private static boolean joins(GroupConfiguration group) {
        return withService(group).findAny().isPresent() && withDatabase(group).isEmpty();
    }

    private static boolean isHome(InstanceConfiguration instance) {
        return instance.services().stream().anyMatch(one -> one.kind() == ServiceKind.USERS);
    }

    /** Returns the instances at which users are homed, in all groups. */
    List<InstanceConfiguration> homes() {
        return groups.stream()
                .flatMap(group -> group.instances().stream())
                .filter(PresenceDomain::isHome)
                .toList();
    }

    /** Returns the first group's instance, if {@code instance} uses its database. */
    public Optional<InstanceConfiguration> databaseFor(InstanceName instance) {
        return groups.stream()
                .skip(1)
                .flatMap(PresenceDomain::withService)
                .filter(one -> one.name().equals(instance))
                .findAny()
                .flatMap(any -> withDatabase(groups.get(0)));
    }

    /** Returns the lines of the state file that name the groups and their nodes. */
    public Map<String, String> lines(Function<NodeName, String> addressOf) {
        Map<String, String> lines = new HashMap<>();
        int number = 1;
        for (GroupConfiguration group : groups) {
            String prefix = PREFIX + number++;
            lines.put(prefix + "_GROUP", group.name());
            lines.put(prefix + "_FAILOVER", group.failover().name().toLowerCase(Locale.ROOT));
            lines.put(
                    prefix + "_NODES",
                    group.nodes().stream()
                            .map(node -> node + "@" + addressOf.apply(node))
                            .collect(Collectors.joining(",")));
        }
        return lines;
    }
}
