package io.understudy.testsupport.runner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Orders and divides the classes of a run. */
final class Selection {

    private Selection() {}

    /** Tier by tier, the longest first, so that the short ones fill the gaps at the end. */
    static List<Batch> longestFirst(List<TestClass> classes) {
        return Batch.of(classes).stream()
                .sorted(
                        Comparator.comparing(Batch::runsAlone)
                                .thenComparing(batch -> batch.first().tier())
                                .thenComparing(batch -> -batch.millis()))
                .toList();
    }

    /**
     * Returns the classes of part {@code number} of {@code count}, which take about equally long.
     */
    static List<TestClass> shard(List<TestClass> classes, int number, int count) {
        List<Long> totals = new ArrayList<>(Collections.nCopies(count, 0L));
        List<TestClass> selected = new ArrayList<>();
        for (Batch batch : longestFirst(classes)) {
            int shortest = totals.indexOf(Collections.min(totals));
            totals.set(shortest, totals.get(shortest) + batch.millis() + 1);
            if (shortest == number - 1) {
                selected.addAll(batch.classes());
            }
        }
        return selected;
    }

    /**
     * Returns the safety set, the changed classes, those of the changed areas, and then the others.
     *
     * @param rotation decides where each of these groups begins
     */
    static List<Batch> forCi(
            List<TestClass> classes, Areas areas, List<String> changedFiles, int rotation) {
        Set<String> changed = changedFiles.stream().map(Areas::nameOf).collect(Collectors.toSet());
        Set<String> touched =
                changed.stream()
                        .flatMap(name -> areas.of(name).stream())
                        .collect(Collectors.toSet());
        Map<Integer, List<TestClass>> groups = new TreeMap<>();
        for (TestClass one : classes) {
            int priority = Collections.disjoint(touched, areas.of(one.name())) ? 3 : 2;
            if (one.tier() == Tier.SAFETY) {
                priority = 0;
            } else if (changed.contains(one.name())) {
                priority = 1;
            }
            groups.computeIfAbsent(priority, key -> new ArrayList<>()).add(one);
        }
        List<Batch> ordered = new ArrayList<>();
        for (List<TestClass> group : groups.values()) {
            List<Batch> batches = Batch.of(group);
            Collections.rotate(batches, rotation);
            ordered.addAll(batches);
        }
        return ordered;
    }
}
