package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The quick start's pair of the last release is upgraded by the manual, under logins and writes.
 */
@Tag("system")
@Tag("full")
@Tag("safety")
@Order(16)
class RollingUpgradeIT {

    private static final String RELEASE = "f481223b";
    private static final String BUILD = "cat /usr/lib/understudy/BUILD";

    /**
     * The hosts share one kernel. An upgraded node raises its session's CPU weight under load,
     * which the old release does not, so that one would starve and lose its lease. This gives it
     * the same weight, and suspends the class archive that it builds after its installation.
     */
    private static final String RAISE_CPU_WEIGHT =
            """
            for pid in $(ps -eww -o pid,args | awk '/Xshare:dum[p]/ { print $1 }'); do
                kill -STOP "$pid" || true
            done
            for pid in %s $(systemctl show -p MainPID --value understudy-node); do
                test ! -e /proc/$pid/autogroup || echo -15 > /proc/$pid/autogroup
            done
            """;

    @Test
    void noLoginFailsAndNoRowIsLost() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        BuiltDistribution released =
                ReleasedBuild.find(RELEASE, BuiltDistribution.find().jdk())
                        .orElseGet(() -> Assumptions.abort("needs " + RELEASE + " in the history"));
        List<Path> releasedPackages = BuiltPackages.debsOf(released, RELEASE);
        List<Path> packages = BuiltPackages.debs();
        try (BareHosts hosts = BareHosts.bootTwoServers()) {
            QuickStart site = QuickStart.follow(hosts, released.checkout(), releasedPackages);
            Layout.NODES.forEach(
                    node ->
                            hosts.type(
                                    node,
                                    RAISE_CPU_WEIGHT.formatted(
                                            site.process(node, QuickStart.APP_SERVER))));
            String oldBuild = hosts.type(ALPHA, BUILD);
            Layout.NODES.forEach(node -> hosts.download(node, packages));
            try (WriteLoad load = site.startWriting()) {
                RadiusLogins logins = RadiusLogins.start(site.pair());

                site.pair()
                        .follow(
                                "install/upgrade.md",
                                "Upgrade by hand",
                                (host, lines) -> {
                                    if (Layout.NODES.contains(host)) {
                                        site.awaitRedundancy();
                                        if (host.equals(ALPHA) && lines.contains("--hand-over")) {
                                            assertAnOlderStandbyIsNamed(site);
                                        }
                                        hosts.type(host, lines);
                                    }
                                });

                assertEquals(BETA, site.awaitRedundancy());
                load.assertNothingLost();
                hosts.type(ALPHA, "understudy failback radius --wait 60s");
                load.assertNothingLost();
                logins.assertAllAccepted("an upgrade from " + RELEASE, Duration.ofSeconds(3));
            }
            for (String node : Layout.NODES) {
                String newBuild = hosts.type(node, BUILD);
                String processes = hosts.type(node, "ps -eww -o args");
                assertNotEquals(oldBuild, newBuild);
                assertTrue(processes.contains(newBuild), processes);
                assertFalse(processes.contains(oldBuild), processes);
            }
        }
    }

    private static void assertAnOlderStandbyIsNamed(QuickStart site) {
        site.hosts().type(BETA, "understudy switchover radius --wait 60s");
        site.pair().awaitOutput(BETA, "understudy alarms --json", "alpha runs an earlier release");
        site.bringHome();
    }
}
