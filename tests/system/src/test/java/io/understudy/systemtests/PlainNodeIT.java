package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
@Tag("full")
class PlainNodeIT {

    @Test
    void aUseOfWhatOnlyPayaraHasFailsTheTestEvenIfItIgnoresTheAnswer() throws IOException {
        assumeTrue(Host.obstacle().isEmpty(), Host.obstacle());
        try (Cluster cluster = Cluster.make()) {
            // Also where a property moves all other classes to Payara.
            cluster.member(Layout.ALPHA).install(PlainDistribution.of(cluster.distribution()));
            cluster.member(Layout.ALPHA).start();
            NodeApi alpha = cluster.node(Layout.ALPHA);
            Await.until(
                    "alpha answers",
                    Cluster.SETTLE,
                    cluster::describe,
                    () -> alpha.view().isPresent());
            assertEquals(200, alpha.part("GET", "services", null).status());
            cluster.requireSupportedUse();

            alpha.part("GET", "aaa/users", null);
            alpha.metrics();

            String failure = assertThrows(AssertionError.class, cluster::close).getMessage();
            assertTrue(failure.contains("RadiusUserService"), failure);
            assertTrue(failure.contains("/metrics"), failure);
        }
    }
}
