package io.understudy.testsupport.runner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Orders the classes of a run. */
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
     * Returns the safety set, the changed classes, those of the changed areas, and then the others
     * outside the release tier. In each of these groups the shortest come first.
     */
    static List<Batch> forCi(List<TestClass> classes, Areas areas, List<String> changedFiles) {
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
            if (priority < 3 || one.tier() != Tier.RELEASE) {
                groups.computeIfAbsent(priority, key -> new ArrayList<>()).add(one);
            }
        }
        return groups.values().stream()
                .flatMap(
                        group ->
                                Batch.of(group).stream()
                                        .sorted(Comparator.comparing(Batch::millis)))
                .toList();
    }
}
