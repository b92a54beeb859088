package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static io.understudy.systemtests.Layout.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.LaterPackages.Defect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** {@code understudy upgrade} by the manual on booted hosts, under logins and writes. */
@Tag("system")
@Tag("slow")
@Order(16)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeCommandIT {

    private static final String PAGE = "install/upgrade.md";
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String UPGRADE = "understudy upgrade --no-backup --soak 5s --yes";

    private static BareHosts hosts;
    private static QuickStart site;
    private static WriteLoad load;
    private static LaterPackages later;
    private RadiusLogins logins;

    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    static void install() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        // The hosts see the checkout.
        later =
                new LaterPackages(
                        Files.createDirectories(
                                BuiltPackages.checkout()
                                        .resolve("tests/system/target/later-builds")));
        hosts = BareHosts.bootTwoServers();
        site = QuickStart.follow(hosts);
        load = site.startWriting();
    }

    @AfterAll
    static void remove() throws IOException {
        if (load != null) {
            load.close();
        }
        if (hosts != null) {
            hosts.close();
            ClusterFiles.delete(later.directory());
        }
    }

    @BeforeEach
    void logIn() {
        site.bringHome();
        logins = RadiusLogins.start(site.pair());
    }

    @AfterEach
    void alphaServesAndNothingWasLost() throws IOException {
        logins.assertAllAccepted("understudy upgrade", Duration.ofSeconds(3));
        load.assertNothingLost();
        assertEquals(ALPHA, site.awaitRedundancy());
    }

    @Test
    @Order(1)
    void anUpgradeOutlivesItsCommandAndItsCoordinatorAndCanBeUndone() throws Exception {
        String first = running(ALPHA);
        assertTrue(
                running(ALPHA, "-e -o args").contains("/lib/server-7/"),
                "the maintained app server runs");
        assertFails("understudy upgrade plan", "install the new one on every host");
        List<Path> packages = later.make("1.0.1+1", Defect.NONE);
        Layout.NODES.forEach(node -> hosts.download(node, packages));
        hosts.type(BETA, "apt install -y /tmp/understudy_*.deb");
        site.bringHome();
        assertFails("understudy upgrade plan", "beta has the package 1.0.1+1 installed");
        hosts.type(ALPHA, "echo 'a long passphrase for the backup' > passphrase");

        BareHosts.follow(
                hosts.section(PAGE, "Upgrade with one command"),
                (host, lines) -> {
                    if (lines.contains("understudy upgrade")) {
                        site.bringHome();
                        hosts.type(
                                host,
                                lines.strip()
                                        + " --soak 20s > upgrading 2>&1 &\necho $! > upgrading.pid");
                    } else if (!host.equals(WITNESS)) {
                        hosts.type(host, lines);
                    }
                });
        Await.until(
                "beta serves",
                LIMIT,
                () -> hosts.type(ALPHA, "cat upgrading"),
                () -> {
                    Await.pass(Duration.ofSeconds(1));
                    return hosts.type(ALPHA, "cat upgrading").contains("beta is serving");
                });
        hosts.type(
                ALPHA,
                "kill -9 $(cat upgrading.pid) " + site.process(ALPHA, QuickStart.APP_SERVER));
        assertTrue(succeed(BETA, "understudy upgrade pause").contains("is paused at step"));
        site.pair().awaitOutput(BETA, "understudy alarms", "UPGRADE_PAUSED|is paused");
        assertTrue(succeed(BETA, "understudy upgrade resume").contains("to 1.0.1+1 is done"));
        Layout.NODES.forEach(node -> assertTrue(running(node).startsWith("1.0.1+1-"), node));
        assertEquals(ALPHA, site.awaitRedundancy());
        assertTrue(hosts.type(BETA, "understudy cluster-backup list").contains(".backup"));

        BareHosts.follow(hosts.section(PAGE, "Roll back"), UpgradeCommandIT::succeed);
        Layout.NODES.forEach(node -> assertEquals(first, running(node)));
        site.pair().awaitOutput(ALPHA, "understudy alarms", "instead of the installed package");
    }

    @Test
    @Order(2)
    void aBuildThatDoesNotStartIsRolledBackOnTheWitnessToo() throws Exception {
        site.addWitness(BuiltPackages.debs());
        assertRolledBack(later.make("1.0.1+2", Defect.NO_APPLICATION), "did not start on beta");
    }

    @Test
    @Order(3)
    void aBuildThatDoesNotServeIsRolledBack() throws Exception {
        assertRolledBack(
                later.make("1.0.1+3", Defect.NO_RADIUS),
                "Service radius of radius is not running on beta");
    }

    @Test
    @Order(4)
    void aCorrectedBuildReplacesThePinnedOne() throws Exception {
        install(later.make("1.0.1+4", Defect.NONE));
        succeed(ALPHA, UPGRADE);
        for (String member : Layout.MEMBERS) {
            assertTrue(running(member).startsWith("1.0.1+4-"), member);
            hosts.type(
                    member,
                    "cd /var/cache/understudy; test ! -e pinned -a ! -e trial; test $(ls -d 1.* | wc -l) = 2");
        }
    }

    private static void assertRolledBack(List<Path> packages, String cause) {
        List<String> before = Layout.MEMBERS.stream().map(UpgradeCommandIT::running).toList();
        install(packages);
        assertFails(UPGRADE, "was rolled back. ", cause);
        assertEquals(before, Layout.MEMBERS.stream().map(UpgradeCommandIT::running).toList());
    }

    private static void install(List<Path> packages) {
        for (String member : Layout.MEMBERS) {
            hosts.download(member, packages);
            hosts.type(
                    member,
                    "apt install -y /tmp/understudy"
                            + (member.equals(WITNESS) ? "-witness" : "")
                            + "_*.deb");
        }
        site.bringHome();
    }

    private static String succeed(String host, String lines) {
        Command done = hosts.at(host).type(lines, LIMIT);
        assertEquals(0, done.status(), done.output());
        return done.output();
    }

    private static void assertFails(String lines, String... words) {
        Command done = hosts.at(ALPHA).type(lines, LIMIT);
        assertEquals(1, done.status(), done.output());
        Stream.of(words).forEach(word -> assertTrue(done.output().contains(word), done.output()));
    }

    /** Returns the build of a member's launcher. */
    private static String running(String member) {
        String unit = member.equals(WITNESS) ? "understudy-witness" : "understudy-node";
        return running(member, "-o args -p " + hosts.at(member).property(unit, "MainPID"))
                .replaceFirst("(?s).*-Dunderstudy.home=/var/cache/understudy/(\\S+).*", "$1");
    }

    private static String running(String member, String options) {
        return hosts.type(member, "ps -ww " + options);
    }
}
