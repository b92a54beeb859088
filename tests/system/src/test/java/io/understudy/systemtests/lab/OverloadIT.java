package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.os.io.ResourceStack;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Cluster;
import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.Load;
import io.understudy.systemtests.NodeServer;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Overloads the hosts of two servers. Each load ends by itself if the test is killed. */
@Tag("system")
@Tag("slow")
@Order(19)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OverloadIT {
    private static final LabPair.Shared PAIR = new LabPair.Shared(NodeServer.PAYARA);
    private static final String BUSY = "while :; do :; done";

    /** Takes about 0.1 s of CPU time, as a request to a large application does. */
    private static final String PROBE =
            "probe: { command: [sh, -c, 'perl -e \"1 for 1..6e6\"; curl -fs --noproxy 127.0.0.1 http://127.0.0.1:24088/'] }";

    @AfterAll
    static void close() {
        PAIR.close();
    }

    private static ResourceStack start(int count, String script) throws IOException {
        ResourceStack processes = new ResourceStack();
        for (int i = 0; i < count; i++) {
            // The kernel shares the CPU between sessions.
            Process process =
                    new ProcessBuilder("setsid", "timeout", "400", "sh", "-c", script)
                            .inheritIO()
                            .start();
            processes.add(process::destroy);
        }
        return processes;
    }

    private static String prepare(LabPair pair) {
        pair.cluster()
                .apply(
                        pair.lab()
                                .group("delay: 5s, restarts: 3")
                                .replaceFirst("probe: \\{[^}]*}", PROBE));
        return pair.awaitReady();
    }

    private static List<Long> processes(LabPair pair, String active) {
        Cluster cluster = pair.cluster();
        return List.of(
                LabFault.service(cluster, active),
                cluster.postgres(Layout.ALPHA),
                cluster.postgres(Layout.BETA),
                cluster.server(Layout.ALPHA),
                cluster.server(Layout.BETA));
    }

    /** Returns the alarms that were seen meanwhile. */
    private static String assertNothingRestarts(LabPair pair, int seconds, int count, String script)
            throws IOException {
        String active = prepare(pair);
        List<Long> before = processes(pair, active);
        Set<String> alarms = new TreeSet<>();
        try (Load load = pair.cluster().load()) {
            long began = System.nanoTime();
            ResourceStack pressure = start(count, script);
            try (pressure) {
                while (System.nanoTime() - began < Duration.ofSeconds(seconds).toNanos()) {
                    Await.pass(Duration.ofSeconds(3));
                    pair.cluster()
                            .status(active)
                            .ifPresent(
                                    view ->
                                            view.alarms()
                                                    .forEach(
                                                            alarm ->
                                                                    alarms.add(
                                                                            alarm.code()
                                                                                    + " "
                                                                                    + alarm
                                                                                            .why())));
                }
            }
            System.out.println(
                    "longest time without a write: "
                            + load.gapSince(began).length()
                            + "; alarms: "
                            + alarms);
            assertEquals(active, pair.awaitReady());
            assertEquals(before, processes(pair, active));
            load.finish().assertGood();
        }
        assertFalse(alarms.toString().contains("VOLUME_FAILED"), alarms::toString);
        return alarms.toString();
    }

    private static int crowd() {
        return 30 * Runtime.getRuntime().availableProcessors();
    }

    @Test
    @Order(1)
    void saturatedCoresRestartNothingAndAreNamed() throws IOException {
        PAIR.run(
                LabArbiter.GATEWAY,
                "cpu",
                pair -> {
                    String alarms = assertNothingRestarts(pair, 90, crowd(), BUSY);
                    assertTrue(alarms.matches("(?s).*HOST_OVERLOADED.*CPU.*"), alarms);
                });
    }

    @Test
    @Order(2)
    void aBusyDiskRestartsNothing() throws IOException {
        PAIR.run(
                LabArbiter.GATEWAY,
                "disk",
                pair ->
                        assertNothingRestarts(
                                pair,
                                40,
                                32,
                                "while :; do dd if=/dev/zero of="
                                        + pair.cluster().layout().directory()
                                        + "/load$$ bs=4M count=4 oflag=direct conv=notrunc,fsync status=none; done"));
    }

    @Test
    @Order(2)
    void memoryPressureRestartsNothing() throws IOException {
        boolean version1 = Files.isDirectory(Path.of("/sys/fs/cgroup/memory"));
        Path group =
                Files.createTempDirectory(
                        Path.of("/sys/fs/cgroup", version1 ? "memory" : ""),
                        "understudy-overload-");
        try {
            Files.writeString(
                    group.resolve(version1 ? "memory.limit_in_bytes" : "memory.max"), "64M");
            // Together the files are larger than the limit, so their pages are evicted again and
            // again.
            String thrash =
                    "f=%s/pages$$; dd if=/dev/zero of=$f bs=1M count=12 oflag=direct status=none; echo $$ >%s/cgroup.procs; while :; do cat $f >/dev/null; done";
            PAIR.run(
                    LabArbiter.GATEWAY,
                    "memory",
                    pair ->
                            assertNothingRestarts(
                                    pair,
                                    45,
                                    8,
                                    thrash.formatted(pair.cluster().layout().directory(), group)));
        } finally {
            Await.until("the control group is empty", LabPair.LIMIT, group.toFile()::delete);
        }
    }

    @Test
    @Order(3)
    void aServiceThatHangsUnderLoadIsReplaced() throws IOException {
        PAIR.run(
                LabArbiter.GATEWAY,
                "hang",
                pair -> {
                    long service = LabFault.service(pair.cluster(), prepare(pair));
                    ResourceStack pressure = start(crowd(), BUSY);
                    try (pressure) {
                        Await.pass(Duration.ofSeconds(5));
                        Host.signal("STOP", service);
                        long stopped = System.nanoTime();
                        try (ClientLoop curl =
                                ClientLoop.sessions(
                                        "curl",
                                        1,
                                        RealClients.curl(
                                                "http://" + Lab.VIRTUAL_4 + ":" + Lab.SERVICE))) {
                            curl.awaitServed(stopped);
                        }
                        Timing.recordSince(
                                "the replacement of a hung service under overload",
                                stopped,
                                Duration.ofSeconds(60));
                    }
                    pair.awaitReady();
                });
    }

    @Test
    @Order(4)
    void saturatingOnlyTheActiveNodeMovesNothing() throws IOException {
        PAIR.run(
                LabArbiter.GATEWAY,
                "one-node",
                pair -> {
                    String active = pair.awaitReady();
                    for (long pid :
                            Host.processesOf(pair.cluster().layout().data(active)).keySet()) {
                        Tool.run("", List.of("sh", "-c", "taskset -apc 0 " + pid + " || true"));
                    }
                    assertNothingRestarts(pair, 40, 30, "exec taskset -c 0 sh -c '" + BUSY + "'");
                });
    }
}
