package io.understudy.systemtests;

import io.understudy.testsupport.Timing;

/** Injects faults under load. */
final class Outages {

    private Outages() {}

    /**
     * Injects a fault into a healthy cluster. Fails if data was lost or two nodes served; records
     * the outage as a benchmark figure.
     */
    static FaultTrial hold(Fault fault, Cluster cluster) {
        cluster.awaitWhole(cluster.active());
        FaultTrial trial = FaultTrial.of(fault, cluster);
        trial.result().assertGood();
        Timing.record("write outage at " + fault, trial.outage(), fault.aim());
        return trial;
    }
}
