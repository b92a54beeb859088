package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.CastingView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.Load;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** One fault on two servers, watched by a client and a writer until the pair is redundant again. */
record PairTrial(LabPair pair, String name, String active, Load load, Prober client, long began) {

    /** Causes a fault, checks its effect and ends it. */
    interface Steps {
        void run(PairTrial trial) throws IOException;
    }

    /** Fails if an acknowledged row is lost, if two nodes ever serve, or if there is a split. */
    static void run(LabPair pair, String name, Steps steps) throws IOException {
        String active = pair.awaitReady();
        try (Prober client =
                        new Prober(pair.lab().place(Wires.CLIENT), Lab.VIRTUAL_4, Lab.SERVICE);
                Load load = pair.cluster().load();
                AddressSightings addresses = new AddressSightings(pair.lab()::place)) {
            pair.await("the client is answered", () -> client.lastNode().equals(active));
            PairTrial trial = new PairTrial(pair, name, active, load, client, System.nanoTime());
            steps.run(trial);
            trial.awaitServedBy(pair.awaitReady());
            load.finish().assertGood();
            Duration overlap = addresses.longestOverlap();
            assertTrue(
                    overlap.compareTo(LabTrial.OVERLAP) <= 0,
                    "an address was on both hosts for " + overlap);
            assertEquals(List.of(), pair.splits(active));
        }
    }

    Lab lab() {
        return pair.lab();
    }

    String standby() {
        return Layout.other(active);
    }

    boolean uses(LabArbiter arbiter) {
        return pair.arbiter() == arbiter;
    }

    void awaitServedBy(String node) {
        long now = System.nanoTime();
        pair.await(
                node + " answers the client",
                () -> client.answersSince(now) > 0 && client.lastNode().equals(node));
        load.awaitWritesAfter(System.nanoTime(), LabPair.LIMIT);
    }

    /** Waits for service, and records the longest gaps since the fault. */
    void recordOutage(String node, Duration aim) {
        awaitServedBy(node);
        String what = "two servers, " + pair.arbiter() + ", " + name;
        Timing.record(
                what + ": no answer", client.longestGap(began, System.nanoTime()).length(), aim);
        Timing.record(what + ": no write", load.outageSince(began), aim);
    }

    /** Watches a node for longer than any takeover waits. */
    void assertWaits(String node) {
        long from = System.nanoTime();
        Await.pass(pair.lease().multipliedBy(2).plusSeconds(1));
        assertEquals(List.of(), load.watch().servingSince(node, from), node + " must not serve");
        assertFalse(
                pair.reports(node, CastingView::alone), node + " must not take the casting vote");
    }
}
