package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;

import io.understudy.systemtests.lab.Lab;
import io.understudy.testsupport.TestCache;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Pairs for the tests that are not about installation. Each kind is installed, paired and stopped
 * once per run, with its class archives. A test gets a running copy.
 */
final class PreparedHosts {

    private static final Duration ARCHIVE_LIMIT = Duration.ofMinutes(10);

    @FunctionalInterface
    private interface Start<T> {
        T run() throws IOException;
    }

    private PreparedHosts() {}

    /** Returns two paired servers without a group, with the gateway as arbiter. */
    static GuidePair twoServers() throws IOException, InterruptedException {
        Path saved = savedTwoServers();
        return start(
                BareHosts.restore(Lab.makeWithGateway(), BareHosts.TWO_SERVERS, saved),
                Layout.NODES);
    }

    private static Path savedTwoServers() throws IOException {
        return TestCache.entry(
                "two-servers",
                saved -> {
                    List<Path> packages = BuiltPackages.debs();
                    try (BareHosts hosts =
                            BareHosts.makeEmpty(Lab.makeWithGateway(), BareHosts.TWO_SERVERS)) {
                        for (String node : Layout.NODES) {
                            hosts.download(node, packages);
                            hosts.type(node, "apt install -y /tmp/understudy_*.deb");
                        }
                        GuidePair pair = GuidePair.on(hosts);
                        pair.typeSetup(
                                ALPHA,
                                "understudy setup --name alpha --other beta@10.77.0.2 --yes");
                        pair.typeSetup(BETA, "understudy join CODE");
                        pair.awaitSetup();
                        stopAndSave(hosts, Layout.NODES, saved);
                    }
                });
    }

    /** Returns a node's /var/cache/understudy, which has the class archives. */
    static Path releaseCache() throws IOException {
        return savedTwoServers().resolve(ALPHA + "/var/cache/understudy");
    }

    /** Returns two nodes and a witness without a group. */
    static GuidePair withWitness() throws IOException, InterruptedException {
        Path saved =
                TestCache.entry(
                        "with-witness",
                        directory -> {
                            try (GuidePair pair = GuidePair.install(BareHosts.make())) {
                                stopAndSave(pair.hosts(), Layout.MEMBERS, directory);
                            }
                        });
        return start(BareHosts.restore(Lab.make(), BareHosts.NAMES, saved), Layout.MEMBERS);
    }

    /** Returns the quick start's RADIUS pair on booted hosts, with alpha active. */
    static QuickStart quickStart() throws IOException, InterruptedException {
        Path saved = TestCache.entry("quick-start", PreparedHosts::saveQuickStart);
        BareHosts hosts = BareHosts.makeClient();
        return closeOnFailure(
                hosts,
                () -> {
                    for (String node : Layout.NODES) {
                        BootedHost server = hosts.newServer(node, BootedHost.DEBIAN);
                        server.revert(saved.resolve(node));
                        server.powerOn();
                    }
                    QuickStart site = new QuickStart(hosts);
                    site.bringHome();
                    return site;
                });
    }

    private static void saveQuickStart(Path saved) throws IOException, InterruptedException {
        try (BareHosts hosts = BareHosts.bootTwoServers()) {
            QuickStart site = QuickStart.follow(hosts);
            awaitArchives(hosts);
            site.bringHome();
            for (String node : List.of(BETA, ALPHA)) {
                hosts.server(node).beginShutdown();
                hosts.server(node).awaitShutdown();
                hosts.server(node).snapshot(saved.resolve(node));
            }
        }
    }

    private static void awaitArchives(BareHosts hosts) {
        String list = "sleep 1; cd /var/cache/understudy/*/cache; ls command*.stamp server*.stamp";
        for (String node : Layout.NODES) {
            Await.until(
                    node + " has its class archives",
                    ARCHIVE_LIMIT,
                    () -> hosts.at(node).type(list).status() == 0);
        }
    }

    private static void stopAndSave(BareHosts hosts, List<String> members, Path saved) {
        awaitArchives(hosts);
        members.forEach(member -> hosts.type(member, "systemctl stop " + unit(member)));
        hosts.stopAndSave(saved);
    }

    private static GuidePair start(BareHosts hosts, List<String> members) throws IOException {
        return closeOnFailure(
                hosts,
                () -> {
                    members.forEach(
                            one -> hosts.type(one, "systemctl start --no-block " + unit(one)));
                    GuidePair pair = GuidePair.on(hosts);
                    for (String node : Layout.NODES) {
                        pair.awaitOutput(node, "systemctl is-active understudy-node", "^active");
                        pair.awaitOutput(
                                node, GuidePair.curl(node, "cluster"), "\"redundant\" ?: ?true");
                    }
                    return pair;
                });
    }

    private static <T> T closeOnFailure(BareHosts hosts, Start<T> start) throws IOException {
        try {
            return start.run();
        } catch (IOException | RuntimeException | AssertionError e) {
            try (hosts) {
                throw e;
            }
        }
    }

    private static String unit(String member) {
        return member.equals(Layout.WITNESS) ? "understudy-witness" : "understudy-node";
    }
}
