package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/**
 * A RADIUS pair on booted hosts, under logins and writes, for the tests of {@code understudy
 * upgrade}.
 */
abstract class UpgradeScenario {

    static final Duration LIMIT = Duration.ofMinutes(10);

    static BareHosts hosts;
    static QuickStart site;
    private static WriteLoad load;
    static LaterPackages later;
    private RadiusLogins logins;

    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    static void install() throws Exception {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        // The hosts see the checkout.
        later =
                new LaterPackages(
                        Files.createTempDirectory(
                                BuiltPackages.checkout().resolve("tests/system/target"),
                                "later-builds-"));
        site = PreparedHosts.quickStart();
        hosts = site.hosts();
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

    static String succeed(String host, String lines) {
        Command done = hosts.at(host).type(lines, LIMIT);
        assertEquals(0, done.status(), done.output());
        return done.output();
    }

    static void assertFails(String lines, String... words) {
        Command done = hosts.at(ALPHA).type(lines, LIMIT);
        assertEquals(1, done.status(), done.output());
        Stream.of(words).forEach(word -> assertTrue(done.output().contains(word), done.output()));
    }

    /** Returns the build of a member's launcher. */
    static String running(String member) {
        String unit = member.equals(WITNESS) ? "understudy-witness" : "understudy-node";
        return running(member, "-o args -p " + hosts.at(member).property(unit, "MainPID"))
                .replaceFirst("(?s).*-Dunderstudy.home=/var/cache/understudy/(\\S+).*", "$1");
    }

    static String running(String member, String options) {
        return hosts.type(member, "ps -ww " + options);
    }
}
