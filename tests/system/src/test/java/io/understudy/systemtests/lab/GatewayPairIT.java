package io.understudy.systemtests.lab;

import io.understudy.systemtests.NodeServer;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Two servers with the default arbiter. {@link PairFaults} has the other faults and arbiters. */
@Tag("system")
@Tag("full")
@Tag("safety")
@Order(19)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GatewayPairIT {

    private static final LabPair.Shared PAIR = new LabPair.Shared(NodeServer.PAYARA);

    @AfterAll
    static void close() {
        PAIR.close();
    }

    @Test
    @Order(1)
    void isolatedSwitchPortsMakeNoSplit() throws IOException {
        PAIR.run(LabArbiter.GATEWAY, "isolation", PairFault.CUT_BETWEEN::run);
    }

    @Test
    @Order(2)
    void aPulledCableCausesAFailover() throws IOException {
        PAIR.run(LabArbiter.GATEWAY, "cable", PairFault.CABLE_PULLED::run);
    }

    @Test
    @Order(3)
    void aWrongOrderIsSettledAndEveryRowOfTheLoserIsExported() throws IOException {
        PAIR.run(LabArbiter.GATEWAY, "split", SplitTrial::run);
    }

    @Test
    @Order(4)
    void aLostActiveHostIsReplacedAndRejoins() throws IOException {
        PAIR.run(LabArbiter.GATEWAY, "host", PairFault.ACTIVE_HOST_LOST::run);
    }
}
