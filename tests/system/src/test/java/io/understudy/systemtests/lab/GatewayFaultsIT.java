package io.understudy.systemtests.lab;

import io.understudy.systemtests.NodeServer;
import org.junit.jupiter.api.Order;

/** The faults of two servers with the gateway. */
@Order(19)
class GatewayFaultsIT extends PairFaults {

    GatewayFaultsIT() {
        super(LabArbiter.GATEWAY, NodeServer.PLAIN);
    }
}
