package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.Wires;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The procedures of docs/operate/replace-node.md, typed word for word on the pair of the quick
 * start.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(16)
class HostProceduresGuideIT {

    private static final String PAGE = "operate/replace-node.md";

    /** The status as one line, whatever its wrapping. */
    private static final String STATUS = "understudy status 2>&1 | tr -s ' \\n' ' '";

    /** Changes when the launcher or its server process is restarted. */
    private static final String LIVES =
            "systemctl show -p InvocationID understudy-node;"
                    + " understudy events --node alpha --code NODE_STARTED";

    /** A helper of another version exits without starting anything. */
    private static final String UPDATE_JAVA =
            """
            helper=$(dirname "$(understudy --print-java)")/../lib/jspawnhelper
            rm "$helper"
            cp /bin/false "$helper"
            """;

    private BareHosts hosts;
    private QuickStart site;
    private GuidePair pair;
    private CompletableFuture<Void> invitation;

    @Test
    @Timeout(value = 25, unit = TimeUnit.MINUTES)
    void aNodeIsReplacedAnAddressChangedAndThePairTornDown() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (QuickStart copy = PreparedHosts.quickStart()) {
            site = copy;
            hosts = site.hosts();
            pair = site.pair();
            try (WriteLoad load = site.startWriting()) {
                replaceAlpha(load);
                updateJavaAndRebootAlpha();
                changeTheAddressOfBeta(load);
                tearDown(load);
            }
            hosts.type(ALPHA, "understudy service disable radius --yes");
            pair.awaitOutput(ALPHA, STATUS, "The service radius is disabled");
        }
    }

    private void replaceAlpha(WriteLoad load) throws IOException, InterruptedException {
        load.awaitWrites();
        hosts.bootNewServer(ALPHA);
        load.assertNothingLost();
        hosts.download(ALPHA, BuiltPackages.debs());
        pair.follow(PAGE, "Replace a lost node", this::type);
        invitation.join();
        assertEquals(BETA, site.awaitRedundancy());
    }

    private void updateJavaAndRebootAlpha() throws IOException {
        hosts.type(ALPHA, UPDATE_JAVA);
        pair.awaitOutput(BETA, STATUS, "Java was updated on alpha");
        long killed = radiusOnAlpha();
        assertTrue(killed > 1, "RADIUS runs");
        hosts.type(ALPHA, "kill -KILL " + killed);
        RadiusLogins.awaitAccepted(pair, "alice", Wires.address(ALPHA));

        hosts.server(ALPHA).reboot();
        assertEquals(BETA, site.awaitRedundancy());
        pair.awaitOutput(BETA, STATUS, "alpha is in sync and ready for failback");
    }

    private long radiusOnAlpha() throws IOException {
        return pair.request(ALPHA, "GET", "cluster", "")
                .at("/groups/0/instances/0/services")
                .valueStream()
                .filter(service -> service.path("node").asText().equals(ALPHA))
                .filter(service -> service.path("name").asText().equals("radius"))
                .findFirst()
                .orElseThrow()
                .path("pid")
                .asLong();
    }

    private void changeTheAddressOfBeta(WriteLoad load) throws IOException {
        String before = hosts.type(ALPHA, LIVES);
        pair.follow(PAGE, "Change a host's address", this::type);
        pair.awaitOutput(ALPHA, STATUS, "radius is active on alpha; standby beta is ready");
        RadiusLogins.awaitAccepted(pair, "alice", "10.77.0.12");
        assertEquals(before, hosts.type(ALPHA, LIVES), "alpha was not restarted");

        pair.switchOver("radius");
        load.assertNothingLost();
        pair.awaitOutput(ALPHA, STATUS, "alpha is in sync and ready for failback");
        hosts.type(ALPHA, "understudy failback radius --wait 60s");
        pair.awaitOutput(ALPHA, STATUS, "standby beta is ready");
    }

    private void tearDown(WriteLoad load) throws IOException {
        pair.follow(PAGE, "Tear down a pair", this::type);
        pair.awaitOutput(ALPHA, STATUS, "radius is active on alpha \\(standalone\\)");
        String status = hosts.type(ALPHA, STATUS);
        assertTrue(status.contains("understudy cluster invite beta --recover"), status);
        assertFalse(status.contains("systemctl start") || status.contains("is back"), status);
        pair.awaitOutput(BETA, STATUS, "understudy setup");
        load.assertNothingLost();
    }

    private void type(String host, String block) {
        for (String line : block.lines().toList()) {
            if (line.startsWith("understudy cluster invite ")) {
                invitation = hosts.beginSetup(host, line);
            } else if (line.startsWith("understudy join ")) {
                String join =
                        BareHosts.CODE
                                .matcher(line)
                                .replaceFirst("understudy join " + hosts.awaitCode(BETA));
                assertTrue(hosts.type(BETA, "cat shown").contains(join), join);
                hosts.type(host, join);
            } else if (line.equals("reboot")) {
                reboot(host);
            } else {
                hosts.type(host, line);
            }
        }
    }

    private void reboot(String host) {
        try {
            hosts.server(host).reboot();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
