package io.understudy.systemtests.lab;

import io.understudy.systemtests.NodeServer;
import org.junit.jupiter.api.Order;

/** The faults of two servers with a file share. */
@Order(19)
class ShareFaultsIT extends PairFaults {

    ShareFaultsIT() {
        super(LabArbiter.SHARE, NodeServer.PLAIN);
    }
}
