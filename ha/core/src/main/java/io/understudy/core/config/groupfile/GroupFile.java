package io.understudy.core.config.groupfile;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Lookalikes;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.Section;
import io.understudy.core.timing.Timer;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts between redundancy groups and the tree ({@code Map}, {@code List}, {@code String},
 * {@code Number}, {@code Boolean}) from a YAML or JSON parser. A document is accepted whole, or
 * rejected with all its problems.
 */
public final class GroupFile {

    private final ValidationContext context;
    private final List<Problem> problems = new ArrayList<>();

    private GroupFile(ValidationContext context) {
        this.context = context;
    }

    /**
     * Reads and validates a document.
     *
     * @param tree a map for one group, or a list of such maps
     * @param context the rest of the cluster
     * @return the groups in document order, or every problem found
     */
    public static Checked<List<GroupConfiguration>> read(Object tree, ValidationContext context) {
        return new GroupFile(context).read(tree);
    }

    /**
     * Returns the names of the groups of a document that set {@link Timer#CHALLENGE_FACTOR}, which
     * {@link #read} passes over.
     */
    public static List<String> withChallengeFactor(Object tree) {
        List<String> names = new ArrayList<>();
        for (Object one : tree instanceof List<?> list ? list : List.of(tree)) {
            if (one instanceof Map<?, ?> group
                    && group.get("timers") instanceof Map<?, ?> timers
                    && timers.containsKey(Timer.CHALLENGE_FACTOR)) {
                names.add(String.valueOf(group.get("group")));
            }
        }
        return names;
    }

    /** Returns a group as the tree of a group file; {@link #read} of it gives the same group. */
    public static Map<String, Object> toTree(GroupConfiguration group) {
        return Keys.write(group, keys -> GroupKeys.group(keys, ValidationContext.unknown(), false));
    }

    /** Merges a group file into the cluster's groups, replacing those with the same name. */
    public static List<GroupConfiguration> merge(
            List<GroupConfiguration> existing, List<GroupConfiguration> applied) {
        Map<String, GroupConfiguration> merged = new LinkedHashMap<>();
        existing.forEach(g -> merged.put(g.name(), g));
        applied.forEach(g -> merged.put(g.name(), g));
        return List.copyOf(merged.values());
    }

    private Checked<List<GroupConfiguration>> read(Object tree) {
        List<Located<GroupConfiguration>> groups = new ArrayList<>();
        if (tree == null || tree.equals(List.of())) {
            problems.add(new Problem("", Phrase.of("is-empty"), Phrase.of("write-group")));
        } else if (tree instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                Section.open(list.get(i), "[" + i + "]", problems)
                        .map(this::group)
                        .ifPresent(groups::add);
            }
        } else {
            Section.open(tree, "", problems).map(this::group).ifPresent(groups::add);
        }
        problems.addAll(ClusterRules.check(groups, context));
        return problems.isEmpty()
                ? Checked.of(groups.stream().map(Located::value).toList())
                : Checked.failed(problems.stream().map(Lookalikes::explained).toList());
    }

    /** Reads a group. Its valid parts are checked against other groups even if it has problems. */
    private Located<GroupConfiguration> group(Section section) {
        int before = problems.size();
        GroupConfiguration group =
                Keys.readLeniently(
                        section,
                        keys -> GroupKeys.group(keys, context, false),
                        GroupKeys::checkQuorumLoss);
        return new Located<>(Optional.of(section), problems.size() == before, group);
    }

    /** Returns the tree including derived values, for comparisons. */
    public static Map<String, Object> toFullTree(GroupConfiguration group) {
        return Keys.write(group, keys -> GroupKeys.group(keys, ValidationContext.unknown(), true));
    }

    /**
     * A value and its position in the document.
     *
     * @param section empty if the value is not from the document
     * @param whole whether it was read without problems, so that its indexes match the document's
     */
    record Located<T>(Optional<Section> section, boolean whole, T value) {}
}
