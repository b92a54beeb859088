package io.understudy.node.service;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.lease.Epoch;
import io.understudy.core.testing.Configured;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import io.understudy.node.service.ProbeResult.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the node judges what a built-in service and its peer report, in virtual time. */
class BuiltInBodyTest {

    private static final String LINK_DOWN =
            "'status':'PEER_UNREACHABLE','problem':'heard.health-presence-link','values':['beta','22004']";

    @TempDir private Path directory;
    private final BuiltInServices pair = new BuiltInServices();
    private final PretendedBody process = new PretendedBody();
    private HttpServer endpoint;
    private volatile String response;
    private long now;

    @BeforeEach
    void listen() throws IOException {
        endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext(
                "/health",
                exchange -> {
                    try (exchange) {
                        byte[] body = response.getBytes(StandardCharsets.UTF_8);
                        exchange.sendResponseHeaders(200, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        endpoint.start();
    }

    @AfterEach
    void close() {
        endpoint.stop(0);
    }

    private BuiltInBody start(String... command) throws Exception {
        BuiltInBody body =
                new BuiltInBody(
                        Configured.service(
                                "chat",
                                ServiceKind.PROCESS,
                                List.of(command),
                                List.of(),
                                Map.of(),
                                new Probe.Alive(),
                                false,
                                Duration.ofSeconds(5),
                                3),
                        process,
                        new HealthClient(directory.resolve("health")),
                        pair,
                        Timers.FAST,
                        () -> now);
        body.start(Epoch.NONE);
        return body;
    }

    private void respond(String health) throws IOException {
        response =
                ("{'health':{" + health + "},'keyFingerprint':'aa','faults':[]}")
                        .replace('\'', '"');
        Files.writeString(
                directory.resolve("health"), "key=k\nport=" + endpoint.getAddress().getPort());
    }

    private void peerIs(String condition, String fingerprint) {
        pair.setPeerServices(
                List.of(
                        new ClusterView.Service(
                                "chat",
                                "beta",
                                false,
                                condition,
                                0,
                                1L,
                                null,
                                null,
                                false,
                                null,
                                0,
                                null,
                                fingerprint)));
    }

    private ProbeResult lookAfter(BuiltInBody body, int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
        return body.look(Epoch.NONE, Duration.ofSeconds(30));
    }

    @Test
    void otherProgramIsGoodWithoutAnEndpoint() throws Exception {
        assertEquals(ProbeResult.GOOD, lookAfter(start("/usr/sbin/nginx", "presence"), 0));
    }

    @Test
    void serviceThatNeverAnswersIsStartingUntilTheStartLimit() throws Exception {
        BuiltInBody body = start("/opt/understudy/bin/understudy", "presence");

        assertEquals(Outcome.NOT_READY, lookAfter(body, 1).outcome());
        assertEquals(Outcome.NOT_READY, lookAfter(body, 28).outcome());
        assertEquals(Outcome.BAD, lookAfter(body, 2).outcome());
    }

    @Test
    void serviceOfAnEarlyReleaseIsGoodOnceItHasOpenedItsPorts() throws Exception {
        BuiltInBody body = start("/opt/understudy/bin/understudy", "radius");
        process.pids = List.of(ProcessHandle.current().pid());
        try (ServerSocket second = new ServerSocket()) {
            second.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            lookAfter(body, 1);
            assertEquals(ProbeResult.GOOD, lookAfter(body, 60));
        }
    }

    @Test
    void faultsLeaveTheServiceGoodAndEndWithIt() throws Exception {
        BuiltInBody body = start("understudy", "radius");
        respond("'status':'HEALTHY','problem':'','values':[]");
        response =
                response.replace(
                        "\"faults\":[]",
                        "'faults':[{'kind':'CLIENT','object':'hall'}]".replace('\'', '"'));

        assertEquals(ProbeResult.GOOD, lookAfter(body, 1));
        assertEquals("hall", pair.faults().get("chat").get(0).object());
        body.kill();
        assertEquals(Map.of(), pair.faults());
    }

    @Test
    void endpointOfTheFormerProcessIsForgotten() throws Exception {
        respond("'status':'HEALTHY','problem':'','values':[]");

        assertEquals(Outcome.NOT_READY, lookAfter(start("understudy", "radius"), 1).outcome());
    }

    @Test
    void startThatExceedsItsLimitCallsForARestart() throws Exception {
        BuiltInBody body = start("wrapper.sh");
        respond("'status':'STARTING','problem':'heard.health-starting','values':[]");

        assertEquals(Outcome.NOT_READY, lookAfter(body, 29).outcome());
        assertEquals(Outcome.BAD, lookAfter(body, 2).outcome());
    }

    @Test
    void lateStartThatUsesCpuTimeIsRestartedOnlyAfterFourStartLimits() throws Exception {
        Process busy = new ProcessBuilder("sh", "-c", "while :; do :; done").start();
        try {
            process.pids = List.of(busy.pid());
            BuiltInBody body = start("understudy", "radius");
            respond("'status':'STARTING','problem':'heard.health-starting','values':[]");

            awaitCpuUse(busy);
            assertEquals(Outcome.NOT_READY, lookAfter(body, 31).outcome());
            awaitCpuUse(busy);
            assertEquals(Outcome.NOT_READY, lookAfter(body, 88).outcome());
            awaitCpuUse(busy);
            assertEquals(Outcome.BAD, lookAfter(body, 2).outcome());
        } finally {
            busy.destroyForcibly();
        }
    }

    @Test
    void lateStartThatStopsUsingCpuTimeIsRestarted() throws Exception {
        Process busy = new ProcessBuilder("sh", "-c", "while :; do :; done").start();
        try {
            process.pids = List.of(busy.pid());
            BuiltInBody body = start("understudy", "radius");
            respond("'status':'STARTING','problem':'heard.health-starting','values':[]");
            awaitCpuUse(busy);
            assertEquals(Outcome.NOT_READY, lookAfter(body, 31).outcome());
            busy.destroyForcibly().waitFor();

            assertEquals(Outcome.NOT_READY, lookAfter(body, 4).outcome());
            assertEquals(Outcome.BAD, lookAfter(body, 2).outcome());
        } finally {
            busy.destroyForcibly();
        }
    }

    private static void awaitCpuUse(Process busy) {
        Duration before = busy.info().totalCpuDuration().orElseThrow();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> busy.info().totalCpuDuration().orElseThrow().compareTo(before) > 0);
    }

    @Test
    void silentProcessThatUsesCpuTimeIsRestartedOnlyAfterHalfAMinute() throws Exception {
        Process busy = new ProcessBuilder("sh", "-c", "while :; do :; done").start();
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            process.pids = List.of(busy.pid());
            BuiltInBody body = start("understudy", "radius");
            Files.writeString(directory.resolve("health"), "port=" + silent.getLocalPort());

            assertEquals(Outcome.NOT_READY, body.look(Epoch.NONE, Duration.ZERO).outcome());
            now += Duration.ofSeconds(30).toNanos();
            assertEquals(Outcome.BAD, body.look(Epoch.NONE, Duration.ZERO).outcome());
        } finally {
            busy.destroyForcibly();
        }
    }

    @Test
    void cutLinkIsAWarningOnlyWhileThePeersServiceRuns() throws Exception {
        BuiltInBody body = start("understudy", "presence");
        respond(LINK_DOWN);
        peerIs("DOWN", "aa");
        assertEquals(ProbeResult.GOOD, lookAfter(body, 60));

        peerIs("RUNNING", "aa");
        assertEquals(ProbeResult.GOOD, lookAfter(body, 2));
        ProbeResult later = lookAfter(body, 4);

        assertTrue(later.good());
        assertTrue(
                later.problem().toString().endsWith("allow TCP port 22004 between the nodes"),
                () -> String.valueOf(later.problem()));
    }

    @Test
    void differentKeyIsAWarningUnlessThePeerReportsNone() throws Exception {
        BuiltInBody body = start("understudy", "presence");
        respond("'status':'HEALTHY','problem':'','values':[]");
        peerIs("RUNNING", null);
        assertEquals(ProbeResult.GOOD, lookAfter(body, 1));

        peerIs("RUNNING", "bb");

        assertTrue(
                lookAfter(body, 1)
                        .problem()
                        .toString()
                        .startsWith("its key file differs from the one on beta"));
    }
}
