package io.understudy.systemtests.lab;

import io.understudy.systemtests.NodeServer;
import org.junit.jupiter.api.Order;

/** The faults of two servers with no automatic arbiter. */
@Order(19)
class OperatorFaultsIT extends PairFaults {

    OperatorFaultsIT() {
        super(LabArbiter.OPERATOR, NodeServer.PLAIN);
    }
}
