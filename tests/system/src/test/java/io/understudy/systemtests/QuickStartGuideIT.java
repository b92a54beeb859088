package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * docs/install/quick-start.md, typed word for word on two booted hosts. Under write load, the pair
 * then loses the power of its active host, and is restored from a backup on new hosts.
 */
@Tag("system")
@Order(16)
@Tag("full")
@Tag("safety")
class QuickStartGuideIT {

    private static final int MOST_COMMANDS = 8;

    /** One program with plain arguments: no list, pipe, redirection, editor or copy. */
    private static final String ONE_COMMAND = "(apt|understudy|radtest) [^;&|<>$`]*";

    private static final String ARCHIVE = " /var/lib/site.backup --passphrase-file passphrase";
    private static final String PASSPHRASE = "echo 'a phrase that is kept elsewhere' > passphrase";

    private BareHosts hosts;
    private QuickStart site;

    @Test
    void eightCommandsMakeAPairThatSurvivesAPowerLossAndIsRestoredFromItsBackup() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        try (BareHosts booted = BareHosts.bootTwoServers()) {
            hosts = booted;
            site = QuickStart.follow(hosts);
            List<String> commands = site.commands();
            assertTrue(commands.size() <= MOST_COMMANDS, commands::toString);
            commands.forEach(line -> assertTrue(line.matches(ONE_COMMAND), line));
            for (String node : Layout.NODES) {
                assertEquals(
                        "/usr/lib/systemd/system/understudy-node.service",
                        hosts.type(
                                node,
                                "readlink -e /etc/systemd/system/*.wants/understudy-node.service"));
                String java =
                        hosts.type(
                                node,
                                "readlink /proc/%s/exe"
                                        .formatted(site.process(node, QuickStart.APP_SERVER)));
                // Only the Java of Debian 12 is too old for the maintained app server.
                assertEquals(
                        BootedHost.DEBIAN.equals("12"), java.endsWith("/runtime/bin/java"), java);
            }

            try (WriteLoad load = site.startWriting()) {
                loseTheActiveHost(load);
                restoreOnNewHosts(load);
            }
        }
    }

    private void loseTheActiveHost(WriteLoad load) throws IOException {
        site.bringHome();
        RadiusLogins logins = RadiusLogins.start(site.pair());
        long began = System.nanoTime();

        hosts.server(ALPHA).losePower();

        load.assertNothingLost();
        Timing.record(
                "quick start: no write after a power loss",
                load.outageSince(began),
                Duration.ofSeconds(5));
        hosts.server(ALPHA).powerOn();
        assertEquals(BETA, site.awaitRedundancy());
        logins.assertAllAccepted("a power loss", Duration.ofSeconds(5));
        load.assertNothingLost();
    }

    private void restoreOnNewHosts(WriteLoad load) throws IOException, InterruptedException {
        long began = System.nanoTime();
        hosts.type(BETA, PASSPHRASE + "; understudy backup create" + ARCHIVE);
        load.assertNothingLost();
        Path offSite = Files.move(archive(BETA), hosts.directory().resolve("site.backup"));

        hosts.bootNewServers();
        for (String node : Layout.NODES) {
            hosts.download(node, BuiltPackages.debs());
            hosts.type(node, "apt install -y /tmp/understudy_*.deb");
        }
        Files.move(offSite, archive(ALPHA));
        CompletableFuture<Void> restore =
                hosts.beginSetup(
                        ALPHA, PASSPHRASE + "; understudy backup restore-cluster" + ARCHIVE);
        hosts.type(BETA, "understudy join " + hosts.awaitCode(ALPHA));
        restore.join();

        site.bringHome();
        site.pair().switchOver("radius");
        load.awaitWrites();
        load.assertNothingLostBefore(began);
        RadiusLogins.awaitAccepted(site.pair(), "alice", "10.77.0.100");
    }

    private Path archive(String node) {
        return hosts.server(node).root().resolve("var/lib/site.backup");
    }
}
