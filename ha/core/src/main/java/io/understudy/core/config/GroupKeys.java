package io.understudy.core.config;

import io.understudy.core.config.GroupConfiguration.Assignment;
import io.understudy.core.config.GroupConfiguration.Mode;
import io.understudy.core.node.NodeName;
import io.understudy.core.text.Phrase;
import io.understudy.core.timing.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The keys of a group, and the rules between them. */
final class GroupKeys {

    /** Longest description, by the rule of the presence redundancy groups. */
    private static final int MAX_DESCRIPTION = 128;

    private static final String FORBIDDEN_IN_DESCRIPTION = "\"%&/<>";

    private static final Kind<String> NAME =
            new Kind<>(Kind.NAME.form(), GroupKeys::name, name -> name);
    private static final Kind<String> DESCRIPTION = Kind.TEXT.checked(GroupKeys::checkDescription);
    private static final Kind<Assignment> ASSIGNMENT = Kind.word(Assignment.class);
    private static final Kind<Mode> MODE = Kind.word(Mode.class);
    private static final Kind<QuorumLoss> QUORUM_LOSS = Kind.word(QuorumLoss.class);

    private GroupKeys() {}

    static GroupConfiguration group(
            Keys<GroupConfiguration> keys, Surroundings surroundings, boolean full) {
        String name =
                keys.rare("group", NAME, "", g -> g.name()).says("-", "unique in the cluster");
        String description =
                keys.rare("description", DESCRIPTION, "", g -> g.description()).says("for people");
        List<NodeName> nodes =
                keys.or("nodes", nodes(surroundings), List.of(), g -> g.nodes())
                        .says("-", "the home node first; one stands alone");
        Assignment assignment =
                keys.or("assignment", ASSIGNMENT, Assignment.ACTIVE_STANDBY, g -> g.assignment())
                        .says("how instances are spread; `balanced`: each node is home of one");
        Timers timers =
                keys.or("timers", TimersKeys.kind(full), Timers.FAST, g -> g.timers())
                        .says("fast", "how fast and how calmly it reacts: [timing](../timing.md)");
        Kind<List<InstanceConfiguration>> instances =
                new InstanceKeys(nodes, assignment, timers, surroundings, full).kind();
        return new GroupConfiguration(
                name,
                description,
                nodes,
                assignment,
                timers,
                keys.or("failover", MODE, Mode.AUTOMATIC, g -> g.failover())
                        .says("whether the standby takes over by itself"),
                keys.or("fallback", MODE, Mode.MANUAL, g -> g.fallback())
                        .says("whether instances go home by themselves"),
                keys.rare("on-quorum-loss", QUORUM_LOSS, QuorumLoss.STOP, g -> g.onQuorumLoss())
                        .says(
                                "what a node that serves does [without a majority](../day-by-day.md)"),
                keys.or("instances", instances, List.of(), g -> g.instances())
                        .says("-", "what moves as one"));
    }

    /** A node that goes on alone must have databases that do. */
    static void checkQuorumLoss(Section section, GroupConfiguration group) {
        for (InstanceConfiguration instance : group.instances()) {
            for (DatabaseConfiguration database : instance.databases()) {
                if (group.onQuorumLoss() == QuorumLoss.CONTINUE
                        && database.withoutStandby() == DatabaseConfiguration.WithoutStandby.WAIT) {
                    section.report(
                            "on-quorum-loss",
                            Phrase.of("continue-waits", database.name(), instance.name()),
                            Phrase.of("write-stop"));
                }
            }
        }
    }

    /** Reads the name. Without one a group is held against the others by no name at all. */
    private static Optional<String> name(Section section, String key) {
        if (!section.has(key)) {
            section.report(key, Phrase.of("missing"), Phrase.of("add-line", "group: campus"));
            return Optional.empty();
        }
        return Kind.NAME.read(section, key);
    }

    private static void checkDescription(Section section, String key, String description) {
        if (description.length() > MAX_DESCRIPTION) {
            section.report(
                    key,
                    Phrase.of("has-characters", description.length()),
                    Phrase.of("use-at-most", MAX_DESCRIPTION));
        }
        description
                .chars()
                .filter(c -> FORBIDDEN_IN_DESCRIPTION.indexOf(c) >= 0 || c < ' ')
                .mapToObj(c -> c < ' ' ? Phrase.of("has-control") : Phrase.of("has-a", (char) c))
                .findFirst()
                .ifPresent(p -> section.report(key, p, Phrase.of("use-none-of")));
    }

    private static Kind<List<NodeName>> nodes(Surroundings surroundings) {
        return new Kind<>(
                "a list of one or two nodes",
                (section, key) -> Optional.of(nodes(section, key, surroundings)),
                nodes -> nodes.stream().map(NodeName::value).toList());
    }

    /** Returns one node or two different ones; none after a problem. */
    private static List<NodeName> nodes(Section section, String list, Surroundings surroundings) {
        if (!section.has(list)) {
            section.report(
                    list, Phrase.of("missing"), Phrase.of("add-line", "nodes: [HOME, BACKUP]"));
            return List.of();
        }
        List<String> names = Kind.TEXTS.read(section, list).orElse(List.of());
        List<NodeName> nodes = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            String key = list + "[" + i + "]";
            if (!NodeName.isValid(name)) {
                section.report(key, Phrase.of("is", name), Words.nodeNameMend(name));
            } else if (nodes.contains(NodeName.of(name))) {
                section.report(key, Phrase.of("again", name), Phrase.of("name-different-nodes"));
            } else {
                checkMember(section, key, NodeName.of(name), surroundings);
                nodes.add(NodeName.of(name));
            }
        }
        boolean number = names.size() == 1 || names.size() == 2;
        if (!number) {
            section.report(
                    list, Phrase.of("names-nodes", names.size()), Phrase.of("name-two-nodes"));
        }
        return number && nodes.size() == names.size() ? List.copyOf(nodes) : List.of();
    }

    private static void checkMember(
            Section section, String key, NodeName node, Surroundings surroundings) {
        Set<NodeName> members =
                Set.copyOf(surroundings.members().stream().map(m -> m.name()).toList());
        if (!members.isEmpty() && !members.contains(node)) {
            section.report(
                    key,
                    Phrase.of("no-member", node),
                    Phrase.of(
                            "name-members-of",
                            String.join(
                                    ", ",
                                    members.stream().map(NodeName::value).sorted().toList())));
        } else if (surroundings.witnesses().contains(node)) {
            section.report(key, Phrase.of("is-witness", node), Phrase.of("name-no-witness"));
        }
    }
}
