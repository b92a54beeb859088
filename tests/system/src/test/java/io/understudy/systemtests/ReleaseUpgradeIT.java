package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.Wires;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * {@code understudy cluster upgrade} leads from the package of 1.0.0 to this build and back, by the
 * manual, under logins and writes.
 */
@Tag("system")
@Tag("slow")
@Order(16)
class ReleaseUpgradeIT {

    private static final String RELEASE = "7a257fb2";
    private static final String PAGE = "install/upgrade.md";
    private static final String BUILD = "cat /usr/lib/understudy/BUILD";
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private BareHosts hosts;
    private QuickStart site;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void noLoginFailsAndNoRowIsLostInEitherDirection() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        BuiltDistribution released =
                ReleasedBuild.find(RELEASE, BuiltDistribution.find().jdk()).orElseThrow();
        List<Path> releasedPackages = BuiltPackages.debsOf(released, RELEASE);
        List<Path> packages = BuiltPackages.debs();
        try (BareHosts booted = BareHosts.bootTwoServers()) {
            hosts = booted;
            site = QuickStart.follow(hosts, released.checkout(), releasedPackages);
            String oldBuild = hosts.type(ALPHA, BUILD);
            assertTrue(oldBuild.startsWith("1.0.0+"), oldBuild);
            try (WriteLoad load = site.startWriting()) {
                RadiusLogins logins = RadiusLogins.start(site.pair());

                upgrade(packages);
                String newBuild = hosts.type(ALPHA, BUILD);
                assertRuns(newBuild, oldBuild);
                load.assertNothingLost();
                hosts.type(ALPHA, "echo 'her password' | understudy radius users add bob");
                hosts.type(ALPHA, "understudy backup create new --passphrase-file passphrase");

                site.pair().follow(PAGE, "Roll back", this::typeOnReadyPair);
                assertRuns(oldBuild, newBuild);
                load.assertNothingLost();
                Layout.NODES.forEach(
                        node ->
                                RadiusLogins.awaitAccepted(
                                        site.pair(), "bob", Wires.address(node)));

                reinstallOnAlpha(releasedPackages);
                assertTheReleaseReadsOnlyItsOwnBackups();
                logins.assertAllAccepted("an upgrade from 1.0.0 and back", Duration.ofSeconds(3));
            }
        }
    }

    private void upgrade(List<Path> packages) throws IOException {
        Layout.NODES.forEach(node -> hosts.download(node, packages));
        hosts.type(ALPHA, "echo 'a long passphrase for the backup' > passphrase");
        site.pair()
                .follow(
                        PAGE,
                        "Upgrade with one command",
                        (host, lines) -> {
                            if (Layout.NODES.contains(host)) {
                                typeOnReadyPair(host, lines.replace(" --yes", " --soak 10s --yes"));
                            }
                        });
    }

    private void typeOnReadyPair(String host, String lines) {
        site.bringHome();
        Command done = hosts.at(host).type(lines, LIMIT);
        System.out.println(done.output());
        assertEquals(0, done.status(), done.output());
    }

    private void assertRuns(String build, String other) {
        assertEquals(ALPHA, site.awaitRedundancy());
        for (String node : Layout.NODES) {
            String processes = hosts.type(node, "ps -eww -o args");
            assertTrue(processes.contains(build), processes);
            assertFalse(processes.contains(other), processes);
        }
    }

    private void reinstallOnAlpha(List<Path> packages) {
        site.pair().awaitOutput(ALPHA, "understudy alarms --json", "RELEASE_PINNED");
        hosts.download(ALPHA, packages);
        hosts.type(ALPHA, "apt install -y --allow-downgrades /tmp/understudy_*.deb");
        hosts.type(ALPHA, "test ! -e /var/cache/understudy/pinned");
        assertEquals(ALPHA, site.awaitRedundancy());
    }

    private void assertTheReleaseReadsOnlyItsOwnBackups() {
        String backup = "understudy cluster-backup %s --passphrase-file passphrase\n";
        hosts.type(ALPHA, backup.formatted("create old") + backup.formatted("verify old"));
        String refusal = hosts.at(ALPHA).type(backup.formatted("verify new")).output();
        assertTrue(refusal.contains("from a newer release"), refusal);
    }
}
