package io.understudy.node.configuration;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What cannot be changed of an instance that exists: where it is kept and what it keeps. */
final class FixedParts {

    private FixedParts() {}

    /** Returns a problem for each such change that {@code after} would make. */
    static List<Problem> problems(List<GroupConfiguration> before, List<GroupConfiguration> after) {
        List<Problem> problems = new ArrayList<>();
        for (GroupConfiguration group : after) {
            for (InstanceConfiguration instance : group.instances()) {
                find(before, instance).ifPresent(old -> compare(group, old, instance, problems));
            }
        }
        return problems;
    }

    /** Returns the instance in {@code groups} that has the name of {@code like}. */
    static Optional<InstanceConfiguration> find(
            List<GroupConfiguration> groups, InstanceConfiguration like) {
        return groups.stream()
                .flatMap(g -> g.instances().stream())
                .filter(i -> i.name().equals(like.name()))
                .findFirst();
    }

    private static void compare(
            GroupConfiguration group,
            InstanceConfiguration old,
            InstanceConfiguration changed,
            List<Problem> problems) {
        String field = group.name() + ".instances[" + changed.name() + "]";
        boolean samePair = nodeSet(old).equals(nodeSet(changed));
        if (!samePair) {
            problems.add(
                    new Problem(
                            field,
                            old.alone()
                                    ? Phrase.of("lives-alone", changed.name(), old.home())
                                    : Phrase.of(
                                            "lives-on", changed.name(), old.home(), old.backup()),
                            next(group, old, changed)));
        }
        if (!places(old).equals(places(changed))) {
            problems.add(
                    new Problem(
                            field + ".databases",
                            Phrase.of("fixed-databases", changed.name(), places(old)),
                            Phrase.of("keep-databases")));
        }
    }

    private static Set<NodeName> nodeSet(InstanceConfiguration instance) {
        return Set.copyOf(List.of(instance.home(), instance.backup()));
    }

    private static Phrase next(
            GroupConfiguration group, InstanceConfiguration old, InstanceConfiguration changed) {
        String unpair = "understudy cluster unpair " + group.name();
        if (changed.alone() && old.concerns(changed.home())) {
            return Phrase.of("take-apart", unpair + " --keep " + changed.home());
        }
        String pair = "understudy cluster pair " + group.name() + " ";
        if (old.alone() && changed.concerns(old.home())) {
            return Phrase.of("make-pair", pair + changed.peerOf(old.home()));
        }
        return old.alone()
                ? Phrase.of("pair-or-new", pair + "NODE")
                : Phrase.of("unpair-then-pair", unpair, pair + "NODE");
    }

    private static List<String> places(InstanceConfiguration instance) {
        return instance.databases().stream().map(FixedParts::place).toList();
    }

    private static String place(DatabaseConfiguration database) {
        String adopted =
                database.adoption().stream()
                        .flatMap(
                                one ->
                                        Stream.of(
                                                Optional.of(one.directory()),
                                                one.configFile(),
                                                one.programs(),
                                                one.unit()))
                        .flatMap(Optional::stream)
                        .map(value -> ", " + value)
                        .collect(Collectors.joining());
        return "%s (%s, port %s%s)"
                .formatted(database.name(), database.engine(), database.port(), adopted);
    }
}
