package io.understudy.systemtests.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jna.NativeLibrary;
import com.sun.net.httpserver.HttpServer;
import io.understudy.os.io.ResourceStack;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.Load;
import io.understudy.systemtests.NodeServer;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Clients without timeouts or retries, on two servers with nginx and an application that starts in
 * 2 s.
 */
@Tag("system")
@Tag("slow")
@Order(19)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClientRecoveryIT {
    private static final LabPair.Shared PAIR = new LabPair.Shared(NodeServer.PAYARA);
    private static final String FIREWALL =
            "nft 'add table inet site; add chain inet site in { type filter hook input priority 0; }; add rule inet site in meta l4proto tcp ct state invalid drop'";

    /**
     * Publishes a port as a container engine does; the witness's host stands in for the container.
     */
    private static final String PUBLISHED_PORT =
            """
            echo 1 >/proc/sys/net/ipv4/ip_forward
            nft 'add chain inet site pre { type nat hook prerouting priority -100; }; add rule inet site pre tcp dport 8003 dnat ip to 10.77.0.3'
            nft 'add chain inet site post { type nat hook postrouting priority 100; }; add rule inet site post ct status dnat masquerade'
            """;

    private LabPair pair;
    private RealClients real;
    private long start;

    private interface Scenario {
        void run(String active) throws Exception;
    }

    @AfterAll
    static void close() {
        PAIR.close();
    }

    private void run(String name, Scenario scenario) throws IOException {
        PAIR.run(
                LabArbiter.GATEWAY,
                name,
                shared -> {
                    pair = shared;
                    real = new RealClients(pair.lab());
                    pair.cluster().apply(real.webGroup());
                    start = System.nanoTime();
                    try (ClientLoop first =
                            ClientLoop.sessions("nginx", 1, RealClients.curl(RealClients.URL))) {
                        first.awaitServed(start);
                    }
                    scenario.run(pair.awaitReady());
                });
    }

    @Test
    @Order(1)
    void twentySwitchoversAndARestartFailNoRequest() throws IOException {
        run(
                "switchovers",
                first -> {
                    try (ClientLoop curl =
                                    ClientLoop.requests("curl", RealClients.curl(RealClients.URL));
                            Load load = pair.cluster().load()) {
                        String active = first;
                        for (int move = 0; move < 20; move++) {
                            pair.cluster().act("switchover");
                            active = Layout.other(active);
                            pair.cluster().awaitWhole(active);
                            curl.awaitServed(System.nanoTime());
                            assertEquals(List.of(), curl.failuresSince(start), "move " + move);
                        }
                        pair.command(active, "service", "restart", Layout.INSTANCE, "nginx");
                        // The last retransmissions of held connections.
                        Await.pass(Duration.ofSeconds(8));
                        curl.awaitServed(System.nanoTime());
                        assertEquals(List.of(), curl.failuresSince(start));
                        load.finish().assertGood();
                    }
                });
    }

    @Test
    @Order(2)
    void aRunningRequestIsAnswered() throws IOException {
        run(
                "drain",
                active -> {
                    HttpServer backend =
                            HttpServer.create(
                                    new InetSocketAddress(Wires.address(Wires.CLIENT), 8002), 0);
                    backend.createContext(
                            "/",
                            request -> {
                                pair.cluster().node(active).act("switchover");
                                Await.pass(Duration.ofMillis(1_200));
                                request.sendResponseHeaders(204, -1);
                                request.close();
                            });
                    backend.start();
                    try {
                        RealClients.curl(RealClients.URL + "slow").run(() -> {});
                    } finally {
                        backend.stop(0);
                    }
                    pair.cluster().awaitWhole(Layout.other(active));
                });
    }

    @Test
    @Order(2)
    void aClientThatIsSlowToSendIsAnswered() throws IOException {
        run(
                "slow-client",
                active -> {
                    try (Socket socket = new Socket(Lab.VIRTUAL_4, 8000)) {
                        socket.setSoTimeout(30_000);
                        pair.cluster().node(active).act("switchover");
                        Await.pass(Duration.ofSeconds(1));
                        socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(UTF_8));
                        String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
                        assertTrue(answer.endsWith(active + "\n"), answer);
                    }
                    pair.cluster().awaitWhole(Layout.other(active));
                });
    }

    @Test
    @Order(3)
    void aCrashedServiceIsWaitedForAndAClosedPortRefusesAgain() throws IOException {
        run(
                "crash",
                active -> {
                    pair.await("a closed port refuses", () -> isRefused(8001));
                    LabFault.KILL_SERVICE.strike(pair.lab(), active);
                    pair.await("the hold", () -> !isRefused(8001));
                    RealClients.curl("http://[" + Lab.VIRTUAL_6 + "]:" + Lab.SERVICE).run(() -> {});
                    pair.await("the hold ends", () -> isRefused(8001));
                });
    }

    private static boolean isRefused(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(Lab.VIRTUAL_4, port), 200);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    @Test
    @Order(4)
    void refuseLetsAClientTryItsNextServer() throws IOException {
        run(
                "refuse",
                active -> {
                    pair.cluster()
                            .apply(
                                    real.webGroup()
                                            .replace(
                                                    "    services:",
                                                    "    during-move: refuse\n    services:"));
                    try (ClientLoop curl =
                            ClientLoop.requests("curl", RealClients.curl(RealClients.URL))) {
                        pair.cluster().act("switchover");
                        curl.awaitServed(System.nanoTime());
                        assertTrue(curl.failuresSince(start).toString().contains("curl: (7)"));
                    }
                });
    }

    @Test
    @Order(4)
    void aNodeThatCannotHoldStillTakesOverAndSaysSo() throws IOException {
        run(
                "no-hold",
                active -> {
                    String standby = Layout.other(active);
                    Process owner =
                            new ProcessBuilder(
                                            pair.lab().place(standby).command(List.of("nft", "-i")))
                                    .start();
                    try (Writer nft = owner.outputWriter(UTF_8)) {
                        // The kernel refuses changes to a table that another process owns.
                        nft.append(
                                        "add table inet %1$s; delete table inet %1$s; add table inet %1$s { flags owner; }\n"
                                                .formatted("understudy_hold-" + standby))
                                .flush();
                        pair.cluster().act("switchover");
                        RealClients.curl(RealClients.URL).run(() -> {});
                        pair.await("the alarm", () -> hasAlarm(standby, "CONNECTIONS_NOT_HELD"));
                    }
                    pair.await("the alarm's end", () -> !hasAlarm(standby, "CONNECTIONS_NOT_HELD"));
                });
    }

    private boolean hasAlarm(String node, String code) {
        return pair.cluster().status(node).stream()
                .flatMap(view -> view.alarms().stream())
                .anyMatch(alarm -> alarm.code().equals(code));
    }

    @Test
    @Order(5)
    void pgBouncerKeepsASessionThroughASwitchover() throws IOException {
        run(
                "pgbouncer",
                active -> {
                    String page = Files.readString(Path.of("../../docs/operate/clients.md"));
                    Path users =
                            Files.writeString(
                                    real.directory().resolve("userlist.txt"),
                                    "\"play\" \"" + real.password() + "\"\n");
                    Path settings =
                            Files.writeString(
                                    real.directory().resolve("pgbouncer.ini"),
                                    page.replaceFirst("(?s).*```ini\n(.*?)```.*", "$1")
                                                    .replace("5432", "24032")
                                                    .replace("nms", "play")
                                                    .replace(
                                                            "/etc/pgbouncer/userlist.txt",
                                                            users.toString())
                                            + "unix_socket_dir =\n");
                    Process bouncer =
                            new ProcessBuilder("pgbouncer", "-u", "nobody", settings.toString())
                                    .inheritIO()
                                    .start();
                    try {
                        pair.await(
                                "PgBouncer listens",
                                () -> real.shell(Wires.CLIENT, "ss -ltn").contains(":6432"));
                        String[] queries =
                                Collections.nCopies(2_000, "SELECT txid_current(), pg_sleep(0.1)")
                                        .toArray(String[]::new);
                        try (ClientLoop session =
                                ClientLoop.sessions(
                                        "psql", 2, real.psql("127.0.0.1", 6432, "play", queries))) {
                            session.awaitServed(start);
                            real.psql("127.0.0.1", 6432, "pgbouncer", "PAUSE play").run(() -> {});
                            pair.cluster().act("switchover");
                            real.psql("127.0.0.1", 6432, "pgbouncer", "RESUME play").run(() -> {});
                            session.awaitServed(System.nanoTime());
                            assertEquals(List.of(), session.failuresSince(start));
                        }
                    } finally {
                        bouncer.destroyForcibly().waitFor();
                    }
                });
    }

    @Test
    @Order(6)
    void aPowerLossResetsEveryConnectionThroughFirewallsAndNat() throws IOException {
        run(
                "power",
                active -> {
                    real.shell(Wires.CLIENT, FIREWALL);
                    Layout.NODES.forEach(
                            node ->
                                    real.shell(
                                            node,
                                            "nft flush ruleset; "
                                                    + FIREWALL
                                                    + "\n"
                                                    + PUBLISHED_PORT));
                    try (ResourceStack open = new ResourceStack()) {
                        listen(Layout.WITNESS, 8003, open);
                        List<ClientLoop> clients =
                                List.of(
                                        real.libpq(Lab.VIRTUAL_4, 2),
                                        real.libpq(Lab.VIRTUAL_6, 2),
                                        RealClients.idle(8003));
                        clients.forEach(open::add);
                        clients.forEach(client -> client.awaitServed(start));
                        List<Process> crowd = connectCrowd(active, open);
                        Await.pass(Duration.ofSeconds(15));
                        long before = trackingNanos(active);
                        Await.pass(Duration.ofSeconds(10));
                        Timing.record(
                                "CPU time in 10 s for tracking 20,000 connections",
                                Duration.ofNanos(trackingNanos(active) - before),
                                Duration.ofMillis(200));
                        assertTrue(crowd.stream().allMatch(Process::isAlive));
                        pair.lab().cutPower(active);
                        long takeover = real.awaitAddress(Layout.other(active));
                        pair.await(
                                "the crowd is reset",
                                () -> crowd.stream().noneMatch(Process::isAlive));
                        Timing.recordSince(
                                "the reset of 20,000 connections", takeover, Duration.ofSeconds(1));
                        clients.forEach(client -> client.awaitServed(takeover));
                    }
                    pair.boot(active);
                    pair.awaitReady();
                });
    }

    @Test
    @Order(7)
    void aNodeWithoutRawSocketsStillTakesOverAndSaysSo() throws IOException {
        run(
                "no-raw-sockets",
                active -> {
                    String standby = Layout.other(active);
                    pair.shutDown(List.of(standby));
                    // PR_CAPBSET_DROP of CAP_NET_RAW holds for this thread and the processes that
                    // it starts.
                    CompletableFuture.runAsync(
                                    () -> {
                                        assertEquals(
                                                0,
                                                NativeLibrary.getInstance("c")
                                                        .getFunction("prctl")
                                                        .invokeInt(new Object[] {24, 13L}));
                                        pair.boot(standby);
                                    },
                                    task -> new Thread(task).start())
                            .join();
                    pair.await("the alarm", () -> hasAlarm(standby, "CONNECTIONS_NOT_RESET"));
                    pair.cluster().act("switchover");
                    // Nor can it announce the address.
                    pair.lab().directClientTo(standby);
                    RealClients.curl(RealClients.URL).run(() -> {});
                });
    }

    /**
     * A dual-stack socket, so the kernel lists its IPv4 clients as mapped addresses. They stay in
     * its backlog.
     */
    private void listen(String host, int port, ResourceStack open) {
        pair.lab()
                .place(host)
                .run(
                        () -> {
                            try {
                                open.add(new ServerSocket(port, 4_000));
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
    }

    /** Each process ends when all of its connections have been reset. */
    private List<Process> connectCrowd(String active, ResourceStack open) throws IOException {
        String script =
                "use IO::Socket::INET; $| = 1; @all = map { IO::Socket::INET->new($ARGV[0]) or die } 1..2500; print 'y'; sysread($_, $byte, 1) for @all";
        List<Process> crowd = new ArrayList<>();
        for (int port = 8100; port < 8108; port++) {
            listen(active, port, open);
            Process process =
                    new ProcessBuilder("perl", "-e", script, Lab.VIRTUAL_4 + ":" + port).start();
            open.add(process::destroyForcibly);
            assertEquals('y', process.getInputStream().read());
            crowd.add(process);
        }
        return crowd;
    }

    private long trackingNanos(String node) {
        return real.shell(
                        node,
                        "cd /proc/"
                                + pair.cluster().server(node)
                                + "/task; for t in $(grep -ls understudy-clie */comm); do cut -d' ' -f1 ${t%/*}/schedstat; done")
                .lines()
                .mapToLong(Long::parseLong)
                .reduce(Long::sum)
                .orElseThrow();
    }
}
