package io.understudy.core.config.groupfile;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.GroupConfiguration.Assignment;
import io.understudy.core.config.group.GroupConfiguration.Mode;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.group.QuorumLoss;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The keys of a group, and the rules between them. */
final class GroupKeys {

    /** Longest description, by the rule of the presence redundancy groups. */
    private static final int MAX_DESCRIPTION = 128;

    private static final String FORBIDDEN_IN_DESCRIPTION = "\"%&/<>";

    private static final ValueType<String> NAME =
            new ValueType<>(ValueType.NAME.form(), GroupKeys::name, name -> name);
    private static final ValueType<String> DESCRIPTION =
            ValueType.TEXT.checked(GroupKeys::checkDescription);
    private static final ValueType<Assignment> ASSIGNMENT = ValueType.word(Assignment.class);
    private static final ValueType<Mode> MODE = ValueType.word(Mode.class);
    private static final ValueType<QuorumLoss> QUORUM_LOSS = ValueType.word(QuorumLoss.class);

    private GroupKeys() {}

    static GroupConfiguration group(
            Keys<GroupConfiguration> keys, ValidationContext context, boolean full) {
        String name =
                keys.rare("group", NAME, "", g -> g.name()).describe("-", "unique in the cluster");
        String description =
                keys.rare("description", DESCRIPTION, "", g -> g.description())
                        .describe("shown to administrators");
        List<NodeName> nodes =
                keys.or("nodes", nodes(context), List.of(), g -> g.nodes())
                        .describe("-", "the home node first; a single node is standalone");
        Assignment assignment =
                keys.or("assignment", ASSIGNMENT, Assignment.ACTIVE_STANDBY, g -> g.assignment())
                        .describe(
                                "how instances are spread; `balanced`: each node is the home"
                                        + " node of one");
        Timers timers =
                keys.or("timers", TimersKeys.kind(full), Timers.FAST, g -> g.timers())
                        .describe(
                                "fast",
                                "failure detection and recovery times: [timing](timers.md)");
        ValueType<List<InstanceConfiguration>> instances =
                new InstanceKeys(nodes, assignment, timers, context, full).kind();
        return new GroupConfiguration(
                name,
                description,
                nodes,
                assignment,
                timers,
                keys.or("failover", MODE, Mode.AUTOMATIC, g -> g.failover())
                        .describe("whether the standby takes over automatically"),
                keys.or("fallback", MODE, Mode.MANUAL, g -> g.fallback())
                        .describe("whether instances fail back to their home node automatically"),
                keys.rare("on-quorum-loss", QUORUM_LOSS, QuorumLoss.STOP, g -> g.onQuorumLoss())
                        .describe(
                                "what the active node does [without quorum](../operate/quorum.md)"),
                keys.or("instances", instances, List.of(), g -> g.instances())
                        .describe("-", "the units of failover"));
    }

    /** A node can continue without a quorum only if its databases continue without a standby. */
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

    /** Reads the name. A group without one cannot have a name conflict. */
    private static Optional<String> name(Section section, String key) {
        if (!section.has(key)) {
            section.report(key, Phrase.of("missing"), Phrase.of("add-line", "group: campus"));
            return Optional.empty();
        }
        return ValueType.NAME.read(section, key);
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

    private static ValueType<List<NodeName>> nodes(ValidationContext context) {
        return new ValueType<>(
                "a list of one or two nodes",
                (section, key) -> Optional.of(nodes(section, key, context)),
                nodes -> nodes.stream().map(NodeName::value).toList());
    }

    /** Returns one node or two different ones; none after a problem. */
    private static List<NodeName> nodes(Section section, String list, ValidationContext context) {
        if (!section.has(list)) {
            section.report(
                    list, Phrase.of("missing"), Phrase.of("add-line", "nodes: [HOME, BACKUP]"));
            return List.of();
        }
        List<String> names = ValueType.TEXTS.read(section, list).orElse(List.of());
        List<NodeName> nodes = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            String key = list + "[" + i + "]";
            if (!NodeName.isValid(name)) {
                section.report(key, Phrase.of("is", name), ConfigSyntax.nodeNameMend(name));
            } else if (nodes.contains(NodeName.of(name))) {
                section.report(key, Phrase.of("again", name), Phrase.of("name-different-nodes"));
            } else {
                checkMember(section, key, NodeName.of(name), context);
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
            Section section, String key, NodeName node, ValidationContext context) {
        Set<NodeName> members = Set.copyOf(context.members().stream().map(m -> m.name()).toList());
        if (!members.isEmpty() && !members.contains(node)) {
            section.report(
                    key,
                    Phrase.of("no-member", node),
                    Phrase.of(
                            "name-members-of",
                            String.join(
                                    ", ",
                                    members.stream().map(NodeName::value).sorted().toList())));
        } else if (context.witnesses().contains(node)) {
            section.report(key, Phrase.of("is-witness", node), Phrase.of("name-no-witness"));
        }
    }
}
