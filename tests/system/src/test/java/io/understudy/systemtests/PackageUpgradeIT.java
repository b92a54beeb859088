package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static io.understudy.systemtests.Layout.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.systemtests.lab.Wires;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A pair that was installed by the guide of release f6451c41 is upgraded to the packages by the
 * manual's commands, and then to a later package, while radclient logs in.
 */
@Tag("system")
@Tag("slow")
@Order(19)
class PackageUpgradeIT {

    private static final String RELEASE = "f6451c41";
    private static final String ARCHIVE_HOME = "/opt/understudy/target/dist";
    private static final String DAEMON = "Main radius --config";
    private static final String APP_SERVER = "payara.micro.BootJar";

    /** A protected instance, in either release's words. Mixed versions take over the headline. */
    private static final String PROTECTED =
            "serves radius; \\w+ (stands by|is ready)"
                    + "|\\w+ can take over\\."
                    + "|radius is active on \\w+; (standby \\w+ is ready|\\w+ is in sync and ready)";

    private static final String RADIUS =
            """
            cd /etc/understudy
            (umask 077; head -c 32 /dev/urandom | base64 > radius.key)
            echo radius.key-file=radius.key > radius.properties
            echo data.directory=/var/lib/understudy-radius >> radius.properties
            scp -p radius.key radius.properties root@10.77.0.2:/etc/understudy/
            cat > campus.yaml <<'END'
            group: campus
            nodes: [alpha, beta]
            instances:
              - name: radius
                addresses: ["10.77.0.100/24"]
                services:
                  - name: radius
                    kind: process
                    runs: both
                    start: ["/opt/understudy/bin/understudy", "radius", "--config",
                            "/etc/understudy/radius.properties"]
                databases:
                  - { name: radius, engine: postgresql, protection: synchronous }
            END
            understudy apply -f campus.yaml
            """;

    private GuidePair pair;
    private BareHosts hosts;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void noLoginFailsDuringRollingUpgrades() throws Exception {
        assumeTrue(BareHosts.obstacle().isEmpty(), () -> BareHosts.obstacle().orElse(""));
        BuiltDistribution current = BuiltDistribution.find();
        Optional<BuiltDistribution> released =
                ReleasedBuild.find(RELEASE, current.onJava17().jdk());
        assumeTrue(released.isPresent(), "needs commit " + RELEASE + " in the history");
        List<Path> packages = BuiltPackages.debs();
        List<Path> later =
                BuiltPackages.build(
                        Map.of(
                                "PACKAGE_DIRECTORY",
                                "tests/system/target/later-packages",
                                "SOURCE_DATE_EPOCH",
                                "" + Instant.parse("2099-01-01T00:00:00Z").getEpochSecond()),
                        "deb",
                        "amd64");
        try (BareHosts made = BareHosts.make()) {
            hosts = made;
            // On Java 25 that release does not start unless the host's name resolves.
            Layout.NODES.forEach(n -> hosts.type(n, "echo 127.0.1.1 " + n + " >> /etc/hosts"));
            pair = GuidePair.install(hosts, released.get().checkout());
            serveRadius();
            RadiusLogins logins = RadiusLogins.start(pair);

            upgradeByTheManual(packages);
            hosts.type(ALPHA, "understudy fallback radius --wait 60s");
            awaitProtected();
            addUser(ALPHA, "bob");
            upgradeTheStandbyAgain(later);
            logins.assertAllAccepted("upgrades from " + RELEASE, Duration.ofSeconds(3));
            purgeKeepsTheData();
        }
    }

    private void serveRadius() throws IOException {
        hosts.type(ALPHA, RADIUS);
        // The old release words its headline differently.
        pair.awaitOutput(ALPHA, "understudy status", "alpha serves radius; beta stands by");
        pair.awaitService("aaa/users");
        pair.request(
                ALPHA,
                "POST",
                "aaa/devices",
                "{\"address\": \"10.77.0.0/24\", \"name\": \"floor\", \"secret\": \"its secret\"}");
        addUser(ALPHA, "alice");
    }

    private void addUser(String node, String name) throws IOException {
        // The old release requires both flags.
        String user =
                """
                {"name": "%s", "password": "her password", "withoutPassword": false, "blocked": false}"""
                        .formatted(name);
        pair.request(node, "POST", "aaa/users", user);
        RadiusLogins.awaitAccepted(pair, name, "10.77.0.100");
    }

    private void upgradeByTheManual(List<Path> packages) throws IOException {
        Layout.MEMBERS.forEach(host -> hosts.download(host, packages));
        pair.follow(
                "install/upgrade.md",
                "Upgrade by hand",
                (host, lines) -> {
                    if (lines.startsWith("apt ")) {
                        installWithoutRestart(host, lines);
                        if (host.equals(BETA)) {
                            assertRestartsFrom(BETA, DAEMON, ARCHIVE_HOME);
                        }
                    } else {
                        awaitProtected();
                        hosts.type(host, lines);
                    }
                });
        awaitProtected();
        for (String host : Layout.MEMBERS) {
            assertEquals(
                    "/usr/lib/systemd/system/" + unit(host),
                    hosts.type(
                            host,
                            "readlink -e /etc/systemd/system/multi-user.target.wants/"
                                    + unit(host)));
            assertFalse(hosts.type(host, "ps -eww -o args").contains(ARCHIVE_HOME), host);
            hosts.type(host, "rm -r /opt/understudy");
        }
        // The group file still names the directory that is gone.
        assertRestartsFrom(ALPHA, DAEMON, releaseCopy(ALPHA));
    }

    /** What the old launcher starts again is of its own release, whose package is gone. */
    private void upgradeTheStandbyAgain(List<Path> later) {
        String before = releaseCopy(BETA);
        hosts.download(BETA, later);
        // The lab hosts refuse upgrades by default, as they have no mirror.
        installWithoutRestart(BETA, "apt install -y --upgrade /tmp/understudy_*.deb");
        assertNotEquals(before, releaseCopy(BETA));
        assertRestartsFrom(BETA, APP_SERVER, before);
        assertRestartsFrom(BETA, DAEMON, before);

        hosts.type(BETA, "systemctl restart understudy-node");
        awaitProtected();
        assertEquals(releaseCopy(BETA), hosts.type(BETA, "ls -d /var/cache/understudy/*"));
        assertEquals("", hosts.type(BETA, "dpkg --verify understudy"));
        assertEquals(
                hosts.type(BETA, "dpkg -L understudy | grep '[.]jsa$' | sort"),
                hosts.type(BETA, "find /usr/lib/understudy -name '*.jsa' | sort"));
    }

    /** Removing the active node's package hands over first. */
    private void purgeKeepsTheData() {
        hosts.type(ALPHA, "apt purge -y understudy");
        assertFalse(hosts.type(ALPHA, "ps -eww -o args").contains("-Dunderstudy."));
        hosts.type(
                ALPHA,
                """
                test ! -e /usr/lib/understudy -a ! -e /var/cache/understudy
                test ! -h /usr/local/bin/understudy
                apt install -y /tmp/understudy_*.deb
                systemctl enable --now understudy-node
                """);
        awaitProtected();
        hosts.type(ALPHA, "understudy fallback radius --wait 60s");
        RadiusLogins.awaitAccepted(pair, "bob", "10.77.0.100");
    }

    private void installWithoutRestart(String host, String lines) {
        String launcher = hosts.at(host).property(unit(host), "MainPID");
        assertNotEquals("0", launcher);
        hosts.type(host, lines);
        assertEquals(launcher, hosts.at(host).property(unit(host), "MainPID"));
    }

    /** Kills a process of a lab host, and checks from where its successor loads its jars. */
    private void assertRestartsFrom(String host, String words, String home) {
        awaitProtected();
        String killed =
                Await.value(words + " runs", BareHosts.LIMIT, () -> process(host, words))
                        .split(" ", 2)[0];
        hosts.type(host, "kill -9 " + killed);
        String next =
                Await.value(
                        words + " runs again",
                        BareHosts.LIMIT,
                        () -> process(host, words).filter(line -> !line.startsWith(killed + " ")));
        assertTrue(next.contains(home + "/lib/"), next);
        awaitProtected();
    }

    private Optional<String> process(String host, String words) {
        return hosts.type(host, "ps -eww -o pid,args")
                .lines()
                .map(String::strip)
                .filter(line -> line.contains(words))
                .findFirst();
    }

    /** Waits until either node can serve: one stands by, and both daemons answer. */
    private void awaitProtected() {
        for (String node : Layout.NODES) {
            pair.awaitOutput(node, "understudy status", PROTECTED);
            RadiusLogins.awaitAccepted(pair, "alice", Wires.address(node));
        }
    }

    private String releaseCopy(String host) {
        return "/var/cache/understudy/" + hosts.type(host, "cat /usr/lib/understudy/BUILD");
    }

    private static String unit(String host) {
        return host.equals(WITNESS) ? "understudy-witness.service" : "understudy-node.service";
    }
}
