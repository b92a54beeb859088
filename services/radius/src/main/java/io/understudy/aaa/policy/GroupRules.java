package io.understudy.aaa.policy;

import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The compiled rules of all groups. */
final class GroupRules {
    private static final Comparator<RuleSet> FILE_ORDER =
            Comparator.comparingInt(entry -> entry.position().orElseThrow());

    private final Map<String, RuleSet> groups = new HashMap<>();
    private final List<RuleSet> defaults = new ArrayList<>();
    private final boolean slowPasswords;
    private final boolean quotas;
    private final boolean totp;

    GroupRules(
            PolicyTables tables, RuleCompiler compiler, Consumer<RuleCompiler.Problem> problems) {
        Map<String, List<AttributeRow>> checks = byGroup(tables.radgroupcheck());
        Map<String, List<AttributeRow>> replies = byGroup(tables.radgroupreply());
        Set<String> names = new TreeSet<>(checks.keySet());
        names.addAll(replies.keySet());
        for (String name : names) {
            RuleSet rules =
                    compiler.compile(
                            true,
                            checks.getOrDefault(name, List.of()),
                            replies.getOrDefault(name, List.of()),
                            problems);
            // Members from an earlier import must not matter: it may have been another entry then.
            if (rules.kind() == RuleSet.Kind.DEFAULT_ENTRY) {
                defaults.add(rules);
            } else {
                groups.put(name, rules);
            }
            if (rules.kind() == RuleSet.Kind.UNORDERED_DEFAULT) {
                problems.accept(
                        new RuleCompiler.Problem(
                                "the order of " + name,
                                name,
                                "an earlier release imported this entry for its members only; import the users file again with --replace",
                                false));
            }
        }
        defaults.sort(FILE_ORDER);
        totp =
                Stream.concat(groups.values().stream(), defaults.stream())
                        .anyMatch(set -> set.totp().isPresent());
        slowPasswords =
                Stream.concat(groups.values().stream(), defaults.stream())
                        .flatMap(set -> set.passwords().stream())
                        .anyMatch(KnownPassword::isSlow);
        quotas =
                Stream.concat(groups.values().stream(), defaults.stream())
                        .anyMatch(set -> !set.quotas().isEmpty());
    }

    /** A row of a file may have no id, and then gets its position. */
    private static Map<String, List<AttributeRow>> byGroup(List<AttributeRow> rows) {
        Map<String, List<AttributeRow>> grouped = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            AttributeRow row = rows.get(i);
            int id = row.id() == 0 ? i + 1 : row.id();
            grouped.computeIfAbsent(Objects.toString(row.name(), ""), name -> new ArrayList<>())
                    .add(new AttributeRow(id, row.name(), row.attribute(), row.op(), row.value()));
        }
        return grouped;
    }

    boolean demandTotp() {
        return totp;
    }

    boolean haveQuotas() {
        return quotas;
    }

    boolean haveSlowPasswords() {
        return slowPasswords;
    }

    /** Returns the rules of those groups that have any. */
    List<RuleSet> named(List<String> names) {
        return names.stream().map(groups::get).filter(Objects::nonNull).toList();
    }

    /** Returns the {@code DEFAULT} entries of an imported {@code users} file. */
    List<RuleSet> defaults() {
        return defaults;
    }

    /**
     * Applies the first entry of an imported {@code users} file whose checks hold, and the next
     * ones while they fall through.
     *
     * @param own the user's own rows, if they are an entry
     * @return whether those were applied
     */
    boolean applyEntries(Optional<RuleSet> own, Evaluation login) {
        List<RuleSet> entries = new ArrayList<>(defaults);
        own.ifPresent(entries::add);
        named(login.request().groups()).stream().filter(RuleSet::isEntry).forEach(entries::add);
        entries.sort(FILE_ORDER);
        boolean applied = false;
        for (RuleSet entry : entries) {
            if (entry.failedCheck(login.request()).isEmpty()) {
                login.apply(entry);
                applied |= entry.kind() == RuleSet.Kind.USER;
                if (!entry.fallThrough().orElse(false)) {
                    break;
                }
            }
        }
        return applied;
    }

    /**
     * Applies the first group whose checks hold, and the next ones while they fall through.
     *
     * @return false after an explicit {@code Fall-Through = No}, which skips the profile too
     */
    boolean apply(List<String> names, Evaluation login) {
        for (String name : names) {
            RuleSet rules = groups.get(name);
            if (rules == null) {
                login.groupApplies(name);
            } else if (!rules.isEntry() && rules.failedCheck(login.request()).isEmpty()) {
                login.groupApplies(name);
                login.apply(rules);
                if (!rules.fallThrough().orElse(false)) {
                    return rules.fallThrough().isEmpty();
                }
            }
        }
        return true;
    }
}
