package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.copy.CopyRuns;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A pair on Payara 7, started by {@code bin/understudy} on a JDK 21 or later. The backup has no
 * Hazelcast until it has taken over.
 */
@Tag("system")
@Order(100)
class NewestServerIT {

    private static final int GRID_PORT = 24001;

    @TempDir private Path root;

    @Test
    void aPairServesCopiesAndFailsOverWithoutItsDataGrid() throws Exception {
        Assumptions.assumeTrue(Host.obstacle().isEmpty(), Host.obstacle());
        Optional<Path> jdk = newJdk();
        Assumptions.assumeTrue(jdk.isPresent(), "there is no JDK 21 or later in /usr/lib/jvm");
        Place place = byScript(jdk.get(), install());
        Cluster cluster = Cluster.makeAt(name -> place);
        try {
            Layout layout = cluster.layout();
            int https = withHttps(layout);
            InetAddress beta = InetAddress.getByName(layout.address(Layout.BETA));
            try (ServerSocket taken = new ServerSocket(GRID_PORT, 1, beta)) {
                start(cluster);
                cluster.node(Layout.BETA).awaitTold("GRID_FAILS", 1);
                String events = cluster.node(Layout.BETA).events();
                assertTrue(events.contains(Integer.toString(taken.getLocalPort())), events);
                answers(layout, https);
                CopyRuns runs = new CopyRuns(cluster);
                runs.awaitDone(
                        runs.begin(Layout.ALPHA, "BACKUP", Layout.INSTANCE, List.of()),
                        Cluster.SETTLE);
                FaultTrial.of(Fault.KILL_ACTIVE_SERVER, cluster).result().assertGood();
                assertEquals(Layout.BETA, cluster.active());
                assertEquals(0, cluster.node(Layout.BETA).told("GRID_JOINED"));
            }
        } catch (Exception | AssertionError e) {
            cluster.abandon("newest-server", e);
            throw e;
        }
        cluster.close();
    }

    private static void start(Cluster cluster) throws IOException {
        cluster.startAll(Layout.MEMBERS);
        String replicated = "protection: synchronous\n";
        cluster.apply(
                Files.readString(cluster.layout().groupFile())
                        .replace(replicated, replicated + "        copies: true\n"));
        cluster.awaitNormal();
        for (String node : Layout.NODES) {
            String command = Files.readString(Path.of("/proc/" + cluster.server(node), "cmdline"));
            assertTrue(command.contains("/lib/server-7/"), command);
        }
    }

    /** HTTPS is on all addresses of this host, so only one node has it. */
    private static int withHttps(Layout layout) throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            Files.writeString(
                    layout.nodeFile(Layout.ALPHA),
                    "https.port=" + free.getLocalPort() + "\n",
                    StandardOpenOption.APPEND);
            return free.getLocalPort();
        }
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

    private static Optional<Path> newJdk() throws IOException {
        Path all = Path.of("/usr/lib/jvm");
        try (Stream<Path> homes = Files.isDirectory(all) ? Files.list(all) : Stream.empty()) {
            for (Path home : homes.sorted().toList()) {
                Path release = home.resolve("release");
                if (Files.isRegularFile(release)
                        && Files.readAllLines(release).stream()
                                .anyMatch(l -> l.matches("JAVA_VERSION=\"(2[1-9]|[3-9]\\d).*"))) {
                    return Optional.of(home);
                }
            }
        }
        return Optional.empty();
    }

    /** Class archives of this JDK must not replace those of the other tests. */
    private Path install() throws IOException {
        Path built = BuiltDistribution.find().home();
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
