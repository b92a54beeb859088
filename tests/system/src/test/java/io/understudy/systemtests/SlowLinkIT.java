package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.AddressSightings;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Two servers in two subnets, with a share at a third site, over a link that loses 1 %. {@code
 * -Dunderstudy.round-trip=MILLISECONDS} sets another round trip.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(16)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SlowLinkIT {

    /** A cut between the nodes; their routers' sessions and the share are not affected. */
    private static final String CUT = "ip rule %s from 10.77.1.1 to 10.77.2.1 blackhole";

    private Sites sites;
    private BareHosts hosts;
    private Path share;
    private String link;

    private void install(int usualMillis) throws IOException, InterruptedException {
        int millis = Integer.getInteger("understudy.round-trip", usualMillis);
        link = " with two servers at " + millis + " ms";
        // The hosts have their own files, except below /dev.
        share = Files.createTempDirectory(Path.of("/dev/shm"), "understudy-share-");
        sites = Sites.make(Duration.ofMillis(millis));
        hosts = sites.hosts();
        sites.pair()
                .typeSetup(
                        ALPHA,
                        "understudy setup --name alpha --other beta@10.77.2.1 --yes --share "
                                + share);
        sites.pair().typeSetup(BETA, "understudy join CODE");
        sites.pair().awaitSetup();
        sites.followRoutedAddress();
    }

    @AfterEach
    void remove() throws IOException {
        if (sites != null) {
            sites.close();
        }
        ClusterFiles.delete(share);
    }

    @Test
    void slowestLinkSurvivesMovesACutAndAPowerLoss() throws Exception {
        install(200);
        try (WriteLoad load = sites.startWriting();
                AddressSightings seen =
                        new AddressSightings(hosts.lab()::place, List.of(Sites.ROUTED))) {
            long began = System.nanoTime();
            sites.moveTo(ALPHA);
            load.assertNothingLost();
            Timing.record(
                    "no write during a failback" + link,
                    load.outageSince(began),
                    Duration.ofSeconds(11));

            long epoch = sites.epoch(ALPHA);
            sites.onRouter(CUT.formatted("add"));
            sites.pair().awaitOutput(ALPHA, "understudy status", "alpha runs alone");
            Await.pass(Duration.ofSeconds(12));
            load.assertNothingLost();
            sites.onRouter(CUT.formatted("delete"));
            sites.awaitReady(ALPHA);
            assertEquals(epoch, sites.epoch(ALPHA), "the active node continued");

            load.awaitWrites();
            began = System.nanoTime();
            hosts.lab().cutPower(ALPHA);
            sites.recordRoutedOutage("a power loss" + link, began);
            load.assertNothingLost();
            assertEquals(Duration.ZERO, seen.longestOverlap());
        }
    }

    @Test
    void builtInServicesAreReachedWithoutAVirtualAddress() throws Exception {
        install(20);
        GuidePair pair = sites.pair();
        sites.followDnsRecord();
        hosts.type(ALPHA, "sed -i -e /routed:/d -e 's/\\[8000]/[8000, 8444]/' campus.yaml");
        hosts.type(ALPHA, "understudy config apply -f campus.yaml");
        for (String service : List.of("radius", "licences")) {
            hosts.type(ALPHA, "understudy service enable " + service + " --instance nms --yes");
        }
        hosts.type(
                ALPHA,
                "echo 'its long shared secret' | understudy radius clients add 10.77.0.4 --name lab");
        hosts.type(ALPHA, "echo 'her password' | understudy radius users add alice");
        for (String active : List.of(BETA, ALPHA)) {
            if (active.equals(ALPHA)) {
                sites.moveTo(ALPHA);
            }
            sites.awaitName(active);
            RadiusLogins.awaitAccepted(pair, "alice", "10.77.1.1");
            RadiusLogins.awaitAccepted(pair, "alice", "10.77.2.1");
            pair.awaitOutput(
                    CLIENT,
                    "curl -sk --max-time 5 -o /dev/null -w '%{http_code}'"
                            + " https://$(dig +short @10.77.0.4 nms.example.org):8444/",
                    "^[24]0[0-9]$");
        }
    }

    /** {@code -Dunderstudy.minutes} sets another length. */
    @Test
    @Tag("campaign")
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void hourUnderWriteLoadHasNoFailover() throws Exception {
        install(80);
        try (WriteLoad load = sites.startWriting()) {
            long epoch = sites.epoch(BETA);
            long began = System.nanoTime();
            Await.pass(Duration.ofMinutes(Integer.getInteger("understudy.minutes", 60)));
            Timing.record(
                    "the longest wait for a write" + link,
                    load.outageSince(began),
                    Duration.ofSeconds(5));
            System.out.println(hosts.type(BETA, "understudy events"));
            assertEquals(epoch, sites.epoch(BETA));
            load.assertNothingLost();
            assertTrue(
                    hosts.type(BETA, "understudy status || true")
                            .contains("nms is active on beta"));
        }
    }
}
