package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.systemtests.lab.Wires;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** The previous release is upgraded and rolled back by the manual, under logins and writes. */
@Tag("system")
@Tag("full")
@Order(16)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class RollingUpgradeIT {

    private static final String PAGE = "install/upgrade.md";
    private static final String START = "systemctl start notes; systemctl is-active notes || true";

    private static UpgradeSite site;
    private static String oldBuild;
    private static String newBuild;

    @AfterAll
    static void removeHosts() throws IOException {
        if (site != null) {
            site.close();
        }
    }

    @Test
    @Tag("safety")
    @Order(1)
    void noLoginFailsAndNoRowIsLostInAnUpgrade() throws Exception {
        site = UpgradeSite.install();
        oldBuild = site.installedBuild(ALPHA);
        assertEquals(Set.of(WideAccess.values()), WideAccess.open(site));
        RadiusLogins logins = RadiusLogins.start(site.pair());

        follow(
                "Upgrade with one command",
                (host, lines) -> {
                    if (lines.contains("upgrade plan")) {
                        assertAGatewayWithoutTokensIsRefused();
                        assertAClientWithoutTlsIsNamed();
                    }
                    typeOnReadyPair(host, lines);
                });

        newBuild = site.installedBuild(ALPHA);
        assertNotEquals(oldBuild, newBuild);
        assertEquals(ALPHA, site.quickStart().awaitRedundancy());
        assertBothRun(newBuild);
        site.pair().awaitOutput(ALPHA, "understudy status", "Failover is automatic");
        String groups = site.type(ALPHA, "understudy config show");
        assertTrue(groups.contains("lease: \"3s\""), groups);
        assertEquals(Set.of(), WideAccess.open(site));
        site.assertNothingLost(logins, "an upgrade from " + ReleasedBuild.VERSION);
    }

    private static void assertAGatewayWithoutTokensIsRefused() {
        site.quickStart().bringHome();
        site.hosts().lab().run(Wires.GATEWAY, "sysctl", "net.ipv6.icmp.echo_ignore_all=1");
        String refusal = site.type(ALPHA, "understudy cluster upgrade plan", 1);
        site.hosts().lab().run(Wires.GATEWAY, "sysctl", "net.ipv6.icmp.echo_ignore_all=0");
        assertTrue(refusal.contains("does not answer pings from the token"), refusal);
        assertTrue(refusal.contains("cluster.casting-vote=operator"), refusal);
    }

    private static void assertAClientWithoutTlsIsNamed() {
        try (Connection client = WideAccess.connectInClearText(site)) {
            String refusal = site.type(ALPHA, "understudy cluster upgrade plan", 1);
            assertTrue(client.isValid(5) && refusal.contains("radius: 10.77.0."), refusal);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** Continues the first test, or begins with it if that runs in another JVM. */
    @Test
    @Tag("slow")
    @Order(2)
    void dataSchedulesAndGatesOutlastARollbackAndAnUpgradeByHand() throws Exception {
        if (site == null) {
            noLoginFailsAndNoRowIsLostInAnUpgrade();
        }
        RadiusLogins logins = RadiusLogins.start(site.pair());
        site.type(
                ALPHA,
                """
                echo 'her password' | understudy radius users add bob
                understudy backup create new.backup --passphrase-file passphrase
                """);
        CampaignNotes.protect(site.hosts());
        site.type(
                ALPHA,
                "understudy backup schedule '* * * * *' --keep 100 --passphrase-file passphrase");
        assertEquals("inactive", site.type(BETA, START));
        awaitBackupOfAlpha(Instant.EPOCH);

        rollBack();
        upgradeByHand();

        site.assertNothingLost(logins, "a rollback and an upgrade by hand");
        List<Instant> minutes =
                scheduledArchives().stream()
                        .map(one -> created(one).truncatedTo(ChronoUnit.MINUTES))
                        .toList();
        assertEquals(minutes.stream().distinct().toList(), minutes, "a time has run twice");
        unpairingRemovesTheGate();
    }

    private static void rollBack() throws Exception {
        follow("Roll back", RollingUpgradeIT::typeOnReadyPair);
        Instant done = Instant.now();

        assertEquals(ALPHA, site.quickStart().awaitRedundancy());
        assertBothRun(oldBuild);
        site.load().assertNothingLost();
        for (String node : Layout.NODES) {
            RadiusLogins.awaitAccepted(site.pair(), "bob", Wires.address(node));
        }
        assertEquals("inactive", site.type(BETA, START));
        site.pair().awaitOutput(ALPHA, "understudy alarms --json", "RELEASE_PINNED");
        for (String node : Layout.NODES) {
            site.installOn(node, ReleasedBuild.debs());
            site.type(node, "test ! -e /var/cache/understudy/pinned");
        }
        String refusal =
                site.type(
                        ALPHA,
                        "understudy backup verify new.backup --passphrase-file passphrase",
                        1);
        assertTrue(refusal.contains("from a newer release"), refusal);
        awaitBackupOfAlpha(done);
    }

    private static void upgradeByHand() throws Exception {
        follow(
                "Upgrade by hand",
                (host, lines) -> {
                    site.quickStart().awaitRedundancy();
                    if (lines.contains("--hand-over")) {
                        awaitNotesReadyOn(ALPHA);
                        if (host.equals(ALPHA)) {
                            failOverToTheOldBuild();
                        } else {
                            assertADaemonRestartsFromTheOldBuild();
                        }
                    }
                    site.type(host, lines);
                });
        Instant done = Instant.now();

        assertEquals(BETA, site.quickStart().awaitRedundancy());
        assertBothRun(newBuild);
        assertEquals("inactive", site.type(ALPHA, START));
        awaitBackupOfAlpha(done);
    }

    /** The new package is installed on beta, and its node still runs. */
    private static void assertADaemonRestartsFromTheOldBuild() {
        site.type(BETA, "kill -9 " + site.quickStart().process(BETA, "radius --config"));
        site.quickStart().awaitRedundancy();
        assertBothRun(oldBuild);
    }

    /**
     * The gate of the unit stays closed on a node that has died with its guard. Only that failover
     * warns of missing files, and not the switchover between the builds before it.
     */
    private static void failOverToTheOldBuild() {
        assertEquals(List.of(newBuild), site.runningBuilds(BETA));
        site.type(
                BETA,
                """
                understudy switchover notes --wait 60s
                echo new > /var/lib/notes/1
                """);
        awaitNotesReadyOn(BETA);
        site.type(BETA, "understudy instance sync-files notes");
        String planned = site.type(BETA, "understudy events");
        assertFalse(planned.contains("may be missing"), planned);
        site.type(
                BETA,
                "systemctl kill --signal=KILL understudy-node; systemctl stop understudy-node");
        assertNotEquals("active", site.type(BETA, START));

        site.pair().awaitOutput(ALPHA, "systemctl is-active notes", "^active$");
        assertEquals("new", site.type(ALPHA, "cat /var/lib/notes/1"));
        site.type(BETA, "systemctl start understudy-node");
        site.quickStart().awaitRedundancy();
        awaitNotesReadyOn(ALPHA);
        String events = site.type(ALPHA, "understudy events");
        assertTrue(events.contains("may be missing"), events);
    }

    /** Waits until both nodes report that the application's standby can take over. */
    private static void awaitNotesReadyOn(String active) {
        for (String node : Layout.NODES) {
            Await.until(
                    "notes is active on " + active + " and can move",
                    Duration.ofMinutes(3),
                    () -> site.hosts().at(node).type("understudy status").output(),
                    () -> active.equals(activeOfMovableNotes(node)));
        }
    }

    private static String activeOfMovableNotes(String asked) {
        return site.pair().cluster(asked).findParents("promotable").stream()
                .filter(one -> one.path("name").asText().equals(CampaignNotes.INSTANCE))
                .filter(one -> one.path("promotable").asBoolean())
                .map(one -> one.path("active").asText())
                .findFirst()
                .orElse("");
    }

    private static void unpairingRemovesTheGate() {
        awaitNotesReadyOn(BETA);
        String group = site.pair().cluster(BETA).at("/groups/0/name").asText();
        site.type(BETA, "understudy cluster unpair " + group);
        site.pair().awaitOutput(ALPHA, START, "^active$");
    }

    /** Types a section of the manual on the nodes, which have this build's packages at hand. */
    private static void follow(String heading, BareHosts.Typist typist) throws Exception {
        for (String node : Layout.NODES) {
            site.hosts().download(node, BuiltPackages.debs());
        }
        site.pair()
                .follow(
                        PAGE,
                        heading,
                        (host, lines) -> {
                            if (Layout.NODES.contains(host)) {
                                typist.type(host, lines);
                            }
                        });
    }

    private static void typeOnReadyPair(String host, String lines) {
        site.quickStart().bringHome();
        site.type(host, lines.replace("passphrase --yes", "passphrase --soak 5s --yes"));
    }

    private static void assertBothRun(String build) {
        Layout.NODES.forEach(node -> assertEquals(List.of(build), site.runningBuilds(node), node));
    }

    private static void awaitBackupOfAlpha(Instant since) {
        Await.until(
                "a scheduled backup of alpha",
                Duration.ofMinutes(4),
                () -> site.hosts().at(ALPHA).type("understudy backup status").output(),
                () -> {
                    Await.pass(Duration.ofSeconds(1));
                    return scheduledArchives().stream()
                            .filter(one -> one.path("node").asText().equals(ALPHA))
                            .anyMatch(one -> created(one).isAfter(since));
                });
    }

    private static List<JsonNode> scheduledArchives() {
        try {
            return site.pair()
                    .request(ALPHA, "GET", "cluster-backup/archives", "")
                    .path("archives")
                    .valueStream()
                    .filter(one -> one.path("scheduled").asBoolean())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Instant created(JsonNode archive) {
        return Instant.parse(archive.path("created").asText());
    }
}
