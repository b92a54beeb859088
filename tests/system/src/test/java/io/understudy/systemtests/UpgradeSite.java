package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** The quick start's RADIUS pair of the previous release on booted hosts, under writes. */
record UpgradeSite(QuickStart quickStart, WriteLoad load) implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(10);

    /** Installs it by that release's manual. alpha gets a file {@code passphrase}. */
    static UpgradeSite install() throws IOException, InterruptedException {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        List<Path> packages = ReleasedBuild.debs();
        // A build beside the pair would starve it.
        BuiltPackages.debs();
        BareHosts hosts = BareHosts.bootTwoServers();
        try {
            QuickStart site = QuickStart.follow(hosts, ReleasedBuild.checkout(), packages);
            String build = hosts.type(ALPHA, "cat /usr/lib/understudy/BUILD");
            assertTrue(build.startsWith(ReleasedBuild.VERSION + "+"), build);
            hosts.type(ALPHA, "echo 'a long passphrase for the backup' > passphrase");
            return new UpgradeSite(site, site.startWriting());
        } catch (IOException | RuntimeException | AssertionError e) {
            try (hosts) {
                throw e;
            }
        }
    }

    BareHosts hosts() {
        return quickStart.hosts();
    }

    GuidePair pair() {
        return quickStart.pair();
    }

    /** Types commands that may take minutes, checks their exit code, and returns their output. */
    String type(String host, String lines, int status) {
        Command done = hosts().at(host).type(lines, LIMIT);
        assertEquals(
                status,
                done.status(),
                () ->
                        String.join(
                                "\n",
                                lines,
                                done.output(),
                                hosts().at(host).type("understudy events | tail -n 60").output()));
        return done.output();
    }

    String type(String host, String lines) {
        return type(host, lines, 0);
    }

    /** Installs a member's package, which restarts nothing. */
    void installOn(String member, List<Path> packages) {
        hosts().download(member, packages);
        String name = member.equals(WITNESS) ? "understudy-witness" : "understudy";
        type(member, "apt install -y --allow-downgrades /tmp/" + name + "_*.deb");
    }

    String installedBuild(String member) {
        return type(member, "cat /usr/lib/understudy/BUILD");
    }

    /** Returns the builds from whose copies a member's processes run. */
    List<String> runningBuilds(String member) {
        return type(member, "ps -eww -o args | grep -o '/var/cache/understudy/[0-9][^/ :]*'")
                .lines()
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .distinct()
                .toList();
    }

    /** Stops the logins, and checks them and every acknowledged row. */
    void assertNothingLost(RadiusLogins logins, String during) throws IOException {
        logins.assertAllAccepted(during, Duration.ofSeconds(3));
        load.assertNothingLost();
    }

    @Override
    public void close() throws IOException {
        try (quickStart) {
            load.close();
        }
    }
}
