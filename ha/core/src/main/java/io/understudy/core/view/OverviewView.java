package io.understudy.core.view;

import io.understudy.core.state.Gravity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Hundreds of instances in so few words that a page can ask for them each second: the body of
 * {@code GET /api/v1/cluster/overview}.
 *
 * @param cluster the state with those instances only that need somebody most, at most {@value
 *     #MOST}; an only instance is always there. It has at most as many alarms
 * @param others all other instances, together those that stand alike
 */
public record OverviewView(ClusterView cluster, List<Alike> others) {

    private static final int MOST = 4;

    /**
     * Instances that stand alike.
     *
     * @param gravity a {@link Gravity}
     * @param active who serves them, or null
     * @param standby who would take them over, or null
     * @param promotable whether that node could do so now
     * @param copies whether they have databases that are copied by schedule
     * @param sinceMillis each by its name, and for how long it has been so, or null
     */
    public record Alike(
            String gravity,
            String active,
            String standby,
            boolean promotable,
            boolean copies,
            Map<String, Long> sinceMillis) {

        private Alike with(Map<String, Long> names) {
            return new Alike(gravity, active, standby, promotable, copies, names);
        }
    }

    /** Returns the overview of a whole state. */
    public static OverviewView of(ClusterView whole) {
        List<ClusterView.Instance> all =
                whole.groups().stream().flatMap(g -> g.instances().stream()).toList();
        Set<String> first = new HashSet<>();
        all.stream()
                .filter(i -> all.size() == 1 || gravity(i) != Gravity.GOOD)
                .sorted(Comparator.comparing(OverviewView::gravity).reversed())
                .limit(MOST)
                .forEach(i -> first.add(i.name()));
        Map<Alike, Map<String, Long>> others = new LinkedHashMap<>();
        all.stream()
                .filter(i -> !first.contains(i.name()))
                .forEach(
                        i ->
                                others.computeIfAbsent(standing(i), alike -> new TreeMap<>())
                                        .put(i.name(), i.headline().sinceMillis()));
        List<Alike> together = new ArrayList<>();
        others.forEach((alike, names) -> together.add(alike.with(names)));
        List<AlarmView> urgent = whole.alarms().stream().limit(MOST).toList();
        return new OverviewView(
                whole.only(i -> first.contains(i.name())).withAlarms(urgent, whole.headline()),
                together);
    }

    private static Gravity gravity(ClusterView.Instance instance) {
        return Gravity.valueOf(instance.headline().gravity());
    }

    private static Alike standing(ClusterView.Instance i) {
        return new Alike(
                i.headline().gravity(),
                i.active(),
                i.promotableNode(),
                i.promotable(),
                i.copies(),
                Map.of());
    }
}
