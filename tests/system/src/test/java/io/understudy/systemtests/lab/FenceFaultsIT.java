package io.understudy.systemtests.lab;

import io.understudy.systemtests.NodeServer;
import org.junit.jupiter.api.Order;

/** The faults of two servers with a fence agent. */
@Order(19)
class FenceFaultsIT extends PairFaults {

    FenceFaultsIT() {
        super(LabArbiter.FENCE, NodeServer.PLAIN);
    }
}
