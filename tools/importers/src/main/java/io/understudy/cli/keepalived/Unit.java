package io.understudy.cli.keepalived;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What fails over as one: a {@code vrrp_sync_group}, or a {@code vrrp_instance} outside any.
 *
 * @param head the group's block, or the instance's
 * @param members the instances' blocks; at least one
 */
record Unit(Statement head, List<Statement> members) {

    private static final int DEFAULT_PRIORITY = 100;

    /** Returns the units of a configuration. */
    static List<Unit> all(Statement root, Report report) {
        Map<String, Statement> instances = new LinkedHashMap<>();
        for (Statement instance : root.takeAll("vrrp_instance")) {
            if (instances.putIfAbsent(instance.value(), instance) != null) {
                throw new ConfigException("duplicate", instance.source(), instance.value());
            }
        }
        List<Unit> units = new ArrayList<>();
        for (Statement group : root.takeAll("vrrp_sync_group")) {
            List<Statement> members = new ArrayList<>();
            for (Statement entry : group.takeEntries("group")) {
                for (String name : entry.words()) {
                    Optional.ofNullable(instances.remove(name))
                            .ifPresentOrElse(
                                    members::add,
                                    () -> report.add(Reason.UNDEFINED, entry.source(), name));
                }
            }
            if (members.isEmpty()) {
                report.add(Reason.NO_ADDRESS, group);
            } else {
                units.add(new Unit(group, members));
            }
        }
        instances.values().forEach(instance -> units.add(new Unit(instance, List.of(instance))));
        return units;
    }

    String name() {
        return head.value();
    }

    /** Returns the blocks that can have trackers and notify scripts. */
    List<Statement> blocks() {
        return Stream.concat(members.stream(), Stream.of(head)).distinct().toList();
    }

    static int priority(Statement instance) {
        return instance.take("priority").map(Statement::number).orElse(DEFAULT_PRIORITY);
    }

    int priority() {
        return members.stream().mapToInt(Unit::priority).max().orElseThrow();
    }

    boolean startsAsMaster() {
        return settings("state").stream().anyMatch(s -> s.value().equalsIgnoreCase("MASTER"));
    }

    /** keepalived ignores {@code nopreempt} in an instance that starts as master. */
    boolean preempts() {
        return settings("nopreempt").isEmpty() || startsAsMaster();
    }

    Optional<Duration> preemptDelay() {
        return settings("preempt_delay").stream().map(Statement::seconds).max(Duration::compareTo);
    }

    private List<Statement> settings(String keyword) {
        return members.stream().flatMap(member -> member.take(keyword).stream()).toList();
    }
}
