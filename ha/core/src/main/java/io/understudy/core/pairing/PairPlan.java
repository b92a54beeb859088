package io.understudy.core.pairing;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.PairShape;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A person's choices for a pair, as they were typed. In a group that is there, whatever is null or
 * empty stays as it is.
 *
 * @param group name of the group: one that stands alone, or a new one
 * @param instance what moves as one
 * @param home where it belongs
 * @param backup who takes over
 * @param address the virtual address with its prefix
 * @param failover {@code automatic} or {@code manual}
 * @param fallback the same
 * @param timers {@code fast} or {@code classic}
 * @param serviceDelay how long a service may be down before the instance moves
 * @param fallbackHealthy how long the home node must be well before the instance goes home by
 *     itself
 * @param databases names of databases to be made; those that are there stay
 */
public record PairPlan(
        String group,
        String instance,
        String home,
        String backup,
        String address,
        String failover,
        String fallback,
        String timers,
        String serviceDelay,
        String fallbackHealthy,
        List<String> databases) {

    private static final int USUAL_PORT = 5432;

    /** Where a key of the group file comes from; the first that fits counts. */
    private static final Map<Pattern, String> FIELDS = fields();

    public PairPlan {
        databases = databases == null ? List.of() : List.copyOf(databases);
    }

    private static Map<Pattern, String> fields() {
        Map<Pattern, String> fields = new LinkedHashMap<>();
        fields.put(Pattern.compile("(^|.*\\.)timers\\.service-delay.*"), "serviceDelay");
        fields.put(Pattern.compile("(^|.*\\.)timers\\.fallback-healthy.*"), "fallbackHealthy");
        fields.put(Pattern.compile("(^|.*\\.)timers.*"), "timers");
        fields.put(Pattern.compile(".*addresses.*"), "address");
        fields.put(Pattern.compile(".*databases.*"), "databases");
        fields.put(Pattern.compile(".*nodes\\[0].*"), "home");
        fields.put(Pattern.compile(".*(nodes|backup).*"), "backup");
        fields.put(Pattern.compile(".*failover.*"), "failover");
        fields.put(Pattern.compile(".*fallback.*"), "fallback");
        fields.put(Pattern.compile(".*instances\\[\\d+]\\.name.*"), "instance");
        fields.put(Pattern.compile("(.*\\.)?group.*"), "group");
        return fields;
    }

    /** Returns the problem beside the field that it comes from; as it is if from none. */
    public static Problem beside(Problem problem) {
        return FIELDS.entrySet().stream()
                .filter(field -> field.getKey().matcher(problem.field()).matches())
                .findFirst()
                .map(field -> new Problem(field.getValue(), problem.problem(), problem.mend()))
                .orElse(problem);
    }

    /**
     * Returns the group as a group file has it.
     *
     * @param present the group of this name, standing alone; empty: it is new
     * @param taken ports of all databases that there are
     */
    public Map<String, Object> tree(Optional<GroupConfiguration> present, Set<Integer> taken) {
        Map<String, Object> tree =
                new LinkedHashMap<>(present.map(this::widened).orElseGet(this::fresh));
        put(tree, "failover", failover);
        put(tree, "fallback", fallback);
        put(tree, "timers", timers);
        Map<String, Object> single = new LinkedHashMap<>();
        put(single, "service-delay", serviceDelay);
        put(single, "fallback-healthy", fallbackHealthy);
        if (!single.isEmpty()) {
            tree.put("timers", timers(tree.get("timers"), single));
        }
        List<Object> instances = new ArrayList<>();
        for (Object one : (List<?>) tree.get("instances")) {
            Map<String, Object> changed = new LinkedHashMap<>();
            ((Map<?, ?>) one).forEach((key, value) -> changed.put((String) key, value));
            if (instance != null && instance.equals(changed.get("name"))) {
                choose(changed, newPorts(taken));
            }
            instances.add(changed);
        }
        tree.put("instances", instances);
        return tree;
    }

    /**
     * Returns where the new databases listen, in their order: at the usual port, or the next ones.
     *
     * @param taken ports of all databases that there are
     */
    public List<Integer> newPorts(Set<Integer> taken) {
        return IntStream.iterate(USUAL_PORT, port -> port + 1)
                .filter(port -> !taken.contains(port))
                .limit(databases.size())
                .boxed()
                .toList();
    }

    private Map<String, Object> widened(GroupConfiguration alone) {
        boolean stays = alone.nodes().get(0).value().equals(home);
        String joining = stays ? backup : home;
        // A name that no node can have is told with everything else that is wrong.
        return NodeName.isValid(joining) && !alone.nodes().contains(NodeName.of(joining))
                ? GroupFile.toTree(PairShape.paired(alone, NodeName.of(joining), !stays))
                : withNodes(GroupFile.toTree(alone));
    }

    private Map<String, Object> withNodes(Map<String, Object> tree) {
        Map<String, Object> changed = new LinkedHashMap<>(tree);
        changed.put("nodes", List.of(said(home), said(backup)));
        return changed;
    }

    private Map<String, Object> fresh() {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("group", said(group));
        tree.put("nodes", List.of(said(home), said(backup)));
        tree.put("instances", List.of(Map.of("name", said(instance))));
        return tree;
    }

    private void choose(Map<String, Object> of, List<Integer> ports) {
        if (address != null && !address.isBlank()) {
            of.put("addresses", List.of(address.strip()));
        }
        List<Object> all = new ArrayList<>();
        if (of.get("databases") instanceof List<?> there) {
            all.addAll(there);
        }
        for (int i = 0; i < databases.size(); i++) {
            all.add(
                    Map.of(
                            "name", databases.get(i),
                            "engine", "postgresql",
                            "port", ports.get(i)));
        }
        if (!all.isEmpty()) {
            of.put("databases", all);
        }
    }

    /** Single values stand over a profile, whose own values have to be spelled out for that. */
    private static Object timers(Object present, Map<String, Object> single) {
        Map<String, Object> all = new LinkedHashMap<>();
        if (present instanceof Map<?, ?> values) {
            values.forEach((key, value) -> all.put((String) key, value));
        } else if (present instanceof String name && !name.equals("fast")) {
            all.putAll(Timers.PROFILES.getOrDefault(name, Timers.FAST).byKey());
        }
        all.putAll(single);
        return all;
    }

    private static void put(Map<String, Object> tree, String key, String value) {
        if (value != null && !value.isBlank()) {
            tree.put(key, value.strip());
        }
    }

    private static String said(String text) {
        return text == null ? "" : text.strip();
    }
}
