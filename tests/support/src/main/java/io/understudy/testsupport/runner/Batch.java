package io.understudy.testsupport.runner;

import io.understudy.testsupport.Cost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Classes of one module and tier that run in one JVM. */
record Batch(List<TestClass> classes) {

    private static final long MAX_MILLIS = 90_000;

    /** Longer, because each further batch starts the shared cluster again. */
    private static final long MAX_MILLIS_WITH_FIXTURE = 600_000;

    /** Groups classes, in their order. A class with a cluster of its own is a batch. */
    static List<Batch> of(List<TestClass> classes) {
        List<Batch> batches = new ArrayList<>();
        Map<List<Object>, Batch> open = new HashMap<>();
        for (TestClass next : classes) {
            List<Object> key =
                    List.of(next.module(), next.tier(), next.fixture(), next.startsCluster());
            Batch batch = open.get(key);
            if (batch == null || !batch.hasRoomFor(next)) {
                batch = new Batch(new ArrayList<>());
                batches.add(batch);
                open.put(key, batch);
            }
            batch.classes.add(next);
        }
        return batches;
    }

    private boolean hasRoomFor(TestClass next) {
        long millis = millis() + next.cost().millis();
        return next.fixture().isEmpty()
                ? !next.startsCluster() && millis <= MAX_MILLIS
                : millis <= MAX_MILLIS_WITH_FIXTURE;
    }

    TestClass first() {
        return classes.get(0);
    }

    Cost cost() {
        return classes.stream().map(TestClass::cost).reduce(Cost.NONE, Cost::plus);
    }

    long millis() {
        return cost().millis();
    }

    Set<String> locks() {
        return classes.stream().flatMap(one -> one.locks().stream()).collect(Collectors.toSet());
    }

    /** The safety set asserts deadlines, and campaigns measure. */
    boolean runsAlone() {
        return first().tier() == Tier.SAFETY || first().tier() == Tier.CAMPAIGN;
    }
}
