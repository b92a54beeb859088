package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A protected unit through the loss of the guard, a rollback to 1.0.0, an upgrade, and unpairing.
 */
@Tag("system")
@Tag("slow")
@Order(282)
class GateUpgradeIT {

    private static final String RELEASE = "7a257fb2";
    private static final String START = "systemctl start nginx; systemctl is-active nginx || true";

    private GuidePair pair;
    private BareHosts hosts;

    @Test
    void aUnitHasItsGateOnlyWhileAReleaseThatOpensItProtectsIt() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        List<Path> released =
                BuiltPackages.debsOf(
                        ReleasedBuild.find(RELEASE, BuiltDistribution.find().jdk()).orElseThrow(),
                        RELEASE);
        try (GuidePair made = PreparedHosts.twoServers()) {
            pair = made;
            hosts = pair.hosts();
            for (String node : Layout.NODES) {
                hosts.restoreUnit(node, "nginx.service");
                hosts.type(node, "systemctl enable --now nginx");
            }
            hosts.type(ALPHA, "understudy protect nginx --address 10.77.0.100/24 --yes");
            assertEquals("inactive", hosts.type(BETA, START));

            installOnBeta(released);
            assertEquals("active", hosts.type(BETA, START + "; systemctl stop nginx"));
            hosts.type(
                    ALPHA, "echo new > /var/www/html/page; understudy instance sync-files nginx");
            hosts.type(
                    ALPHA,
                    "systemctl kill --signal=KILL understudy-node; systemctl stop understudy-node");
            assertNotEquals("active", hosts.type(ALPHA, START));
            pair.awaitOutput(CLIENT, "curl -fsS --max-time 2 http://10.77.0.100/page", "^new$");
            hosts.type(ALPHA, "systemctl start --no-block understudy-node");
            pair.awaitOutput(ALPHA, GuidePair.curl(ALPHA, "cluster"), "\"promotable\":true");
            hosts.type(ALPHA, "understudy failback nginx");
            assertFalse(hosts.type(ALPHA, "understudy events").contains("may be missing"));

            installOnBeta(BuiltPackages.debs());
            assertEquals("inactive", hosts.type(BETA, START));

            hosts.type(
                    ALPHA,
                    "understudy cluster unpair "
                            + pair.cluster(ALPHA).at("/groups/0/name").asText());
            pair.awaitOutput(BETA, START, "^active$");
        }
    }

    private void installOnBeta(List<Path> packages) {
        hosts.download(BETA, packages);
        hosts.type(BETA, "dpkg -i /tmp/understudy_*.deb");
        assertEquals(
                0,
                hosts.at(BETA)
                        .type("systemctl restart understudy-node", Duration.ofMinutes(5))
                        .status());
        pair.awaitOutput(BETA, GuidePair.curl(BETA, "cluster"), "\"promotable\":true");
    }
}
