package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.copy.CopyRuns;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Both supported platforms, started by {@code bin/understudy}: Payara 6 on Java 17, and Payara 7 on
 * Java 21 or later. The other system tests run on the one that the launcher picks.
 */
@Tag("system")
@ResourceLock("the ports of the demo")
@Order(100)
@Tag("slow")
@Tag("release")
class PlatformsIT {

    private static final int GRID_PORT = 24001;

    @TempDir private Path root;

    /** The backup has no Hazelcast until it has taken over. */
    @ParameterizedTest(name = "Payara {0}")
    @ValueSource(ints = {6, 7})
    void aPairServesCopiesAndFailsOverWithoutItsDataGrid(int payara) throws Exception {
        Place place = byScript(jdk(payara).home(), install(payara));
        Cluster cluster = Cluster.makeAt(NodeServer.PAYARA, name -> place);
        try {
            Layout layout = cluster.layout();
            int https = withHttps(layout);
            InetAddress beta = hazelcastAddress(layout.address(Layout.BETA));
            try (ServerSocket taken = new ServerSocket(GRID_PORT, 1, beta)) {
                start(cluster, payara);
                cluster.node(Layout.BETA).awaitTold("GRID_FAILS", 1);
                String events = cluster.node(Layout.BETA).events();
                assertTrue(events.contains(Integer.toString(taken.getLocalPort())), events);
                cluster.node(Layout.BETA).awaitHazelcast(Layout.BETA, "STOPPED");
                cluster.node(Layout.ALPHA).awaitHazelcast(Layout.BETA, "ABSENT");
                answers(layout, https);
                CopyRuns runs = new CopyRuns(cluster);
                runs.awaitDone(
                        runs.begin(Layout.ALPHA, "BACKUP", Layout.INSTANCE, List.of()),
                        Cluster.SETTLE);
                FaultTrial.of(Fault.KILL_ACTIVE_SERVER, cluster).result().assertGood();
                assertEquals(Layout.BETA, cluster.active());
                assertEquals(0, cluster.node(Layout.BETA).told("GRID_JOINED"));
            }
            cluster.node(Layout.BETA).awaitHazelcast(Layout.ALPHA, "JOINED");
            cluster.node(Layout.ALPHA).awaitHazelcast(Layout.BETA, "JOINED");
            cluster.node(Layout.ALPHA).awaitHazelcast(Layout.WITNESS, "none");
        } catch (Exception | AssertionError e) {
            cluster.abandon("payara-" + payara, e);
            throw e;
        }
        cluster.close();
    }

    /** In a network namespace without a route, so that no name server is asked. */
    @ParameterizedTest(name = "Payara {0}")
    @ValueSource(ints = {6, 7})
    void theDemoWithItsServicesStartsWhereTheHostNameDoesNotResolve(int payara) throws Exception {
        List<String> command = new ArrayList<>(List.of("unshare", "--uts", "--net", "sh", "-ec"));
        command.add("hostname no-such-name; ip link set lo up; exec \"$@\"");
        command.addAll(List.of("sh", "env", "JAVA_HOME=" + jdk(payara).home(), "sh"));
        command.addAll(List.of(install(payara).toString(), "demo", "--aaa", "--headless"));
        try (DemoProcess demo = new DemoProcess(command)) {
            demo.await("(READY) ");
            demo.await("(RADIUS) ");
            assertTrue(demo.launcherLog(Layout.ALPHA).contains("no-such-name does not resolve"));
            demo.stopAndCheck();
        }
    }

    /** The loopback address at which the Hazelcast of the node with this address listens. */
    private static InetAddress hazelcastAddress(String nodeAddress) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(nodeAddress.getBytes(StandardCharsets.US_ASCII));
        int address = 0x7f800001 | ((int) checksum.getValue() & 0x7ffffc);
        return InetAddress.getByAddress(ByteBuffer.allocate(4).putInt(address).array());
    }

    private static void start(Cluster cluster, int payara) throws IOException {
        cluster.startAll(Layout.MEMBERS);
        String replicated = "protection: synchronous\n";
        cluster.apply(
                Files.readString(cluster.layout().groupFile())
                        .replace(replicated, replicated + "        copies: true\n"));
        cluster.awaitNormal();
        for (String node : Layout.NODES) {
            String command = Files.readString(Path.of("/proc/" + cluster.server(node), "cmdline"));
            assertTrue(command.contains("/lib/server-" + payara + "/"), command);
        }
    }

    /** HTTPS is on all addresses of this host, so only one node has it. */
    private static int withHttps(Layout layout) throws IOException {
        int free = FreePorts.next();
        Files.writeString(
                layout.nodeFile(Layout.ALPHA),
                "https.port=" + free + "\n",
                StandardOpenOption.APPEND);
        return free;
    }

    private static void answers(Layout layout, int https) {
        String url = "https://" + layout.address(Layout.ALPHA) + ":" + https;
        Path authority = layout.data(Layout.ALPHA).resolve("access/authority.pem");
        Await.until(
                url + " is ready",
                Cluster.SETTLE,
                () -> get(url + "/health/ready", authority),
                () -> get(url + "/health/ready", authority).contains("\"UP\""));
        String metrics = get(url + "/metrics", authority);
        assertTrue(metrics.contains("understudy_"), metrics);
        String openApi = get(url + "/openapi", authority);
        assertTrue(openApi.contains("/api/v1/cluster"), openApi);
        assertTrue(openApi.contains("#/components/schemas/ClusterView"), openApi);
    }

    private static String get(String url, Path authority) {
        List<String> curl = new ArrayList<>(List.of("curl", "-fsS", "--noproxy", "*", "-m", "30"));
        curl.addAll(List.of("--cacert", authority.toString(), url));
        try {
            Process process = new ProcessBuilder(curl).redirectErrorStream(true).start();
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static Jdk jdk(int payara) {
        Assumptions.assumeTrue(Host.obstacle().isEmpty(), Host.obstacle());
        return Jdk.forPayara(payara)
                .orElseGet(
                        () -> Assumptions.abort("no JDK for Payara " + payara + " is installed"));
    }

    /** Class archives of another JDK must not replace those of the other tests. */
    private Path install(int payara) throws IOException {
        BuiltDistribution distribution = BuiltDistribution.find();
        if (Files.isSameFile(distribution.jdk().home(), jdk(payara).home())) {
            distribution.markBuilt();
            return distribution.launcher();
        }
        Path built = distribution.home();
        Path home = Files.createDirectories(root.resolve("target/dist"));
        for (String part : List.of("lib", "config", "understudy.war")) {
            Files.createSymbolicLink(home.resolve(part), built.resolve(part));
        }
        Files.createFile(home.resolve(".built"));
        Path script = Files.createDirectory(root.resolve("bin")).resolve("understudy");
        return Files.copy(built.resolve("../../bin/understudy"), script);
    }

    private static Place byScript(Path jdk, Path script) {
        return new Place() {
            @Override
            public List<String> command(List<String> command) {
                List<String> words = new ArrayList<>(List.of("env", "JAVA_HOME=" + jdk));
                words.addAll(List.of("sh", script.toString()));
                int main = command.indexOf("io.understudy.cli.Main");
                words.addAll(command.subList(main + 1, command.size()));
                return words;
            }

            @Override
            public void run(Runnable task) {
                task.run();
            }
        };
    }
}
