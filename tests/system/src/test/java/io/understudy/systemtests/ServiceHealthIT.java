package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpServer;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.os.io.ResourceStack;
import io.understudy.presence.bench.ChatSite;
import io.understudy.testsupport.Timing;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Hangs each built-in service on the active node, starves it of memory and gives it a wrong key. No
 * probe is configured, and the services are started by {@code bin/understudy}.
 */
@Tag("system")
@Tag("full")
@Order(11)
@ExtendWith(ClusterExtension.OnPayara.class)
class ServiceHealthIT {

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final Duration REPORT_LIMIT = Duration.ofSeconds(45);
    private static final Duration AIM = Duration.ofSeconds(15);
    private static final List<String> SERVICES =
            List.of("radius", "devices", "licences", "presence");

    /** The other scenarios on this cluster have left rows that are encrypted with this key. */
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

    private static final String UNSERVED = "RADIUS_CLIENT_UNSERVED";
    private static final String DATABASE_FAILING = "SERVICE_DATABASE_FAILING";
    private static final String DEVICE_SECRET = "the-secret-of-the-device";

    private static final List<String> ALERTS = new CopyOnWriteArrayList<>();

    private static Cluster cluster;
    private static Path files;
    private static HttpServer webhook;
    private long faultAt;

    private static void startServices(Cluster shared) throws Exception {
        cluster = shared;
        cluster.bringHome();
        files = cluster.layout().directory().resolve("health");
        new ChatSite(files);
        install();
        writeSettings(virtualAddress());
        cluster.apply(group(""));
        awaitHealthy();
        send(
                "POST",
                "aaa/devices",
                "{'address': '192.0.2.77', 'name': 'health', 'secret': 'a shared secret'}");
        send(
                "PUT",
                "devices/groups/health",
                "{'key': {'way': 'SNMP2C', 'password': 'a community'}}");
        startWebhook();
    }

    @AfterAll
    static void removeServices(ClusterExtension.Shared shared) throws IOException {
        stopWebhook();
        if (!shared.runs(cluster)) {
            return;
        }
        cluster.node(Layout.ALPHA).notices("{}");
        cluster.apply();
        cluster.bringHome();
        PartServices.query(
                cluster.layout(),
                "DELETE FROM nas WHERE shortname = 'health';"
                        + " DELETE FROM understudy_device_group WHERE name = 'health'");
    }

    @BeforeEach
    void beginHealthy(Cluster current) throws Exception {
        // After a failure, the next test gets a new cluster.
        if (current != cluster) {
            startServices(current);
        }
        awaitHealthy();
        ALERTS.clear();
        faultAt = System.nanoTime();
    }

    @ParameterizedTest
    @ValueSource(strings = {"radius", "devices", "licences", "presence"})
    void hungServiceIsReportedAndRestarted(String name) {
        long hung = service(name).orElseThrow().pid();

        cluster.stop(hung);

        // For a moment, beta may still list the alarm of the previous test's service.
        Advice advice =
                Advice.await(
                        cluster,
                        Layout.BETA,
                        "restarted automatically. If it does not recover within a minute, see its log:"
                                + " understudy service log %s %s "
                                        .formatted(Layout.INSTANCE, name));
        awaitReport(name, "ALARM", "does not respond");
        assertTrue(advice.followOn(Layout.BETA).contains("Log of " + name + " on alpha"));
        Await.until("it is ended", LIMIT, () -> ProcessHandle.of(hung).isEmpty());
        Timing.recordSince("restart of a hung " + name, faultAt, AIM);
        awaitHealthy();
        assertNotEquals(hung, service(name).orElseThrow().pid());
    }

    @Test
    void hungEjabberdIsReportedAndRestarted() {
        ProcessHandle ejabberd =
                ProcessHandle.of(service("presence").orElseThrow().pid())
                        .orElseThrow()
                        .descendants()
                        .filter(one -> one.info().command().orElse("").endsWith("beam.smp"))
                        .findFirst()
                        .orElseThrow();

        cluster.stop(ejabberd.pid());

        awaitReport("presence", "ALARM", "does not answer a test request");
        Await.until("it is ended", LIMIT, () -> !ejabberd.isAlive());
        Timing.recordSince("restart of a hung ejabberd", faultAt, AIM);
    }

    @ParameterizedTest
    @ValueSource(strings = {"radius", "devices", "licences", "presence"})
    void serviceOutOfMemoryIsReportedAndRecoversWithMore(String name) throws IOException {
        cluster.apply(group(name));
        try {
            restart(name);

            awaitReport(name, "ALARM", "ran out of memory");
        } finally {
            cluster.apply(group(""));
        }
        awaitHealthy();
    }

    /** Presence stores nothing under its key, so with another one it still serves its own users. */
    @ParameterizedTest
    @ValueSource(strings = {"radius", "devices", "licences", "presence"})
    void wrongKeyIsReportedAndTheAdviceFixesIt(String name) throws IOException {
        boolean presence = name.equals("presence");
        String wrong = presence ? Layout.BETA : Layout.ALPHA;
        String right = Layout.other(wrong);
        Path key = files.resolve(name + "-" + wrong + ".key");
        Files.writeString(key, "B" + KEY.substring(1));
        Advice advice;
        try {
            act("restart", name, wrong);
            if (presence) {
                awaitReport(name, "WARN", "key file differs");
            } else {
                awaitReport(name, "ALARM", "does not decrypt the secrets");
                assertFalse(WokenReader.run(cluster, right, "status").contains("Keep the key"));
            }
            advice =
                    Advice.await(
                            cluster,
                            right,
                            presence
                                    ? "Keep the key of alpha"
                                    : "beta has the original key. Copy its key file to " + key);
        } finally {
            Files.copy(
                    files.resolve(name + "-" + right + ".key"),
                    key,
                    StandardCopyOption.REPLACE_EXISTING);
        }
        advice.followOn(right);
        Advice.awaitNoAlarm(cluster);
        awaitHealthy();
    }

    @Test
    void wrongSecretRaisesAnAlarmWhoseAdviceClearsIt() throws IOException {
        long pid = service("radius").orElseThrow().pid();
        send(
                "POST",
                "aaa/devices",
                "{'address': '127.200.0.2', 'name': 'floor-2', 'secret': 'an outdated secret'}");
        InputStream terminal = System.in;
        try {
            JsonNode alarm =
                    Await.value(
                            "the standby lists the alarm",
                            LIMIT,
                            () -> {
                                assertFalse(isAnswered("127.200.0.2"));
                                return alarms(UNSERVED).stream().findFirst();
                            });
            awaitReport("floor-2", "WARN", "different shared secret");
            String next = alarm.at("/next/text").asText();
            System.setIn(new ByteArrayInputStream(DEVICE_SECRET.getBytes(StandardCharsets.UTF_8)));
            WokenReader.run(
                    cluster, Layout.BETA, next.replaceFirst(".*: understudy ", "").split(" "));

            Await.until(
                    "the client is served and the alarm clears",
                    LIMIT,
                    () -> isAnswered("127.200.0.2") && alarms(UNSERVED).isEmpty());
            for (String node : Layout.NODES) {
                PartServices.await(
                        cluster.node(node),
                        "aaa/devices?text=floor-2",
                        LIMIT,
                        list -> list.at("/devices/0/lastSuccess").isTextual());
                assertTrue(
                        WokenReader.run(cluster, node, "radius", "clients", "list", "floor-2")
                                .contains("WRONG_SECRET"));
            }
            assertEquals(pid, service("radius").orElseThrow().pid());
        } finally {
            System.setIn(terminal);
            PartServices.query(cluster.layout(), "DELETE FROM nas WHERE shortname = 'floor-2'");
        }
    }

    @Test
    void floodOfAStrangerRaisesNoAlarmAndRestartsNothing() throws IOException {
        long pid = service("radius").orElseThrow().pid();
        DatagramPacket packet =
                new DatagramPacket(
                        new byte[40], 40, new InetSocketAddress(virtualAddress(), 24052));
        try (DatagramSocket stranger =
                new DatagramSocket(new InetSocketAddress("127.200.0.3", 0))) {
            for (int second = 0; second < 16; second++) {
                for (int i = 0; i < 6_000; i++) {
                    stranger.send(packet);
                }
                assertFalse(isAnswered("127.200.0.3"));
                assertEquals(List.of(), alarms(UNSERVED));
            }
        }
        assertEquals(pid, service("radius").orElseThrow().pid());
    }

    @Test
    void idleConnectionsAtTheLicencePortAreReportedAndRestartNothing() throws IOException {
        long pid = service("licences").orElseThrow().pid();
        try (ResourceStack idle = new ResourceStack()) {
            for (int i = 0; i < 4200; i++) {
                idle.add(new Socket(virtualAddress(), 24054));
            }
            Await.until(
                    "the limit is reported",
                    REPORT_LIMIT,
                    () -> headline().toString(),
                    () -> alarms("service-impaired").toString().contains("connection limit"));
        }
        awaitHealthy();
        assertEquals(pid, service("licences").orElseThrow().pid());
    }

    @Test
    void eachServiceReportsAMissingTableUntilItIsBack() {
        List<String> tables =
                List.of(
                        "understudy_session_order",
                        "understudy_device_group",
                        "understudy_licence_setting",
                        "understudy_presence_server");
        tables.forEach(table -> rename(table, table + "_aside"));
        try {
            Await.until(
                    "each service has an alarm",
                    LIMIT,
                    () -> alarms(DATABASE_FAILING).toString(),
                    () ->
                            alarms(DATABASE_FAILING).stream()
                                    .filter(
                                            one ->
                                                    one.at("/why/text")
                                                            .asText()
                                                            .contains("does not exist"))
                                    .map(one -> one.get("object").asText())
                                    .toList()
                                    .containsAll(SERVICES));
            Timing.recordSince("alarms for the services' missing tables", faultAt, AIM);
        } finally {
            tables.forEach(table -> rename(table + "_aside", table));
        }
        Await.until(
                "the alarms clear",
                LIMIT,
                () -> alarms(DATABASE_FAILING).toString(),
                () -> alarms(DATABASE_FAILING).isEmpty());
        assertNotEquals(
                "0",
                PartServices.query(
                        cluster.layout(),
                        "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'understudy-ejabberd'"));
    }

    @Test
    void movesRaiseNoDatabaseAlarmAndLicenceReportsContinue() throws Exception {
        LicenceClient product = registerProduct();
        for (String move : List.of("switchover", "fallback")) {
            CompletableFuture<Void> moved =
                    CompletableFuture.runAsync(
                            () -> {
                                cluster.act(move);
                                cluster.awaitWhole(
                                        move.equals("switchover") ? Layout.BETA : Layout.ALPHA);
                                Await.pass(AIM);
                            });
            long longest = 0;
            while (!moved.isDone()) {
                long start = System.nanoTime();
                product.report(1);
                longest = Math.max(longest, System.nanoTime() - start);
                assertEquals(List.of(), alarms(DATABASE_FAILING));
                Await.pass(Duration.ofMillis(250));
            }
            moved.join();
            Timing.record(
                    "longest licence report in a " + move,
                    Duration.ofNanos(longest),
                    Duration.ofSeconds(3));
        }
        product.leave();
    }

    private static LicenceClient registerProduct() throws Exception {
        JsonNode address = send("GET", "licences/address", null);
        String account =
                send("POST", "licences/accounts", "{'name': 'health'}").at("/account/id").asText();
        String token =
                send("POST", "licences/accounts/" + account + "/tokens", "{'days': 1, 'most': 1}")
                        .get("token")
                        .asText();
        LicenceClient product =
                new LicenceClient(
                        AuthorityTrust.client(address.get("authority").asText()),
                        files.resolve("product"),
                        "health",
                        Clock.systemUTC());
        product.register("https://" + virtualAddress() + ":24054", token, "Router", "1");
        return product;
    }

    private static void rename(String table, String to) {
        PartServices.query(cluster.layout(), "ALTER TABLE " + table + " RENAME TO " + to);
    }

    private static String virtualAddress() {
        return URI.create(cluster.layout().serviceUrl()).getHost();
    }

    private static List<JsonNode> alarms(String code) {
        List<JsonNode> found = new ArrayList<>();
        PartServices.await(cluster.node(Layout.BETA), "alarms", LIMIT, any -> true)
                .get("alarms")
                .forEach(found::add);
        found.removeIf(one -> !one.get("code").asText().equals(code));
        return found;
    }

    /** Sends one signed login with radclient, and waits for a second. */
    private static boolean isAnswered(String from) {
        try {
            Process radclient =
                    new ProcessBuilder(
                                    "radclient",
                                    "-r1",
                                    "-t1",
                                    virtualAddress() + ":24052",
                                    "auth",
                                    DEVICE_SECRET)
                            .redirectErrorStream(true)
                            .start();
            try (Writer input = radclient.outputWriter(StandardCharsets.UTF_8)) {
                input.write(
                        "User-Name = ann, User-Password = x, Message-Authenticator = 0x00, Packet-Src-IP-Address = "
                                + from
                                + "\n");
            }
            String output =
                    new String(radclient.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(output.contains("Sent Access-Request"), output);
            return output.contains("Received Access-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void radiusThatCannotRestartMovesTheInstanceOnce() throws IOException {
        cluster.apply(group("").replace("failover: manual", "failover: automatic"));
        Path settings = files.resolve("radius.properties");
        Path aside = files.resolve("radius.aside");
        try {
            awaitHealthy();
            cluster.awaitWhole(Layout.ALPHA);
            Files.move(settings, aside);
            Host.signal("KILL", service("radius").orElseThrow().pid());

            cluster.awaitWhole(Layout.BETA);
            assertEquals(
                    "CRITICAL_SERVICE_DOWN", cluster.instance(Layout.BETA).orElseThrow().reason());
            assertEquals("FAILED", service("radius").orElseThrow().condition());
            String log =
                    WokenReader.run(
                            cluster,
                            Layout.ALPHA,
                            "service",
                            "log",
                            Layout.INSTANCE,
                            "radius",
                            "--node",
                            Layout.ALPHA);
            assertTrue(log.contains("Correct the path after --config"), log);
        } finally {
            if (Files.exists(aside)) {
                Files.move(aside, settings);
            }
            // A change of the group also has a failed service tried again at once.
            cluster.apply(group(""));
            awaitHealthy();
            cluster.bringHome();
        }
    }

    @Test
    @Tag("slow")
    void portInUseOnTheStandbyIsNamedAndTheAdviceFixesIt() {
        act("stop", "radius", Layout.BETA);
        InetSocketAddress address =
                new InetSocketAddress(cluster.layout().address(Layout.BETA), 24052);
        Advice advice;
        try (DatagramSocket taken =
                Await.value(
                        "RADIUS on beta releases its port",
                        LIMIT,
                        cluster::describe,
                        () -> bind(address))) {
            act("start", "radius", Layout.BETA);
            advice = Advice.await(cluster, Layout.ALPHA, "uses the port on beta");
            String why = advice.alarm().why().text();
            assertTrue(why.contains("port " + taken.getLocalPort()), why);
            Advice.await(cluster, Layout.BETA, advice.alarm().next().text());
        }
        advice.followOn(Layout.ALPHA);
        Advice.awaitNoAlarm(cluster);
    }

    @Test
    void radiusStoppedOnAlphaIsStartedByTheAdviceTypedOnBeta() {
        act("stop", "radius", Layout.ALPHA);
        Advice.await(cluster, Layout.BETA, "Start radius").followOn(Layout.BETA);
        Advice.awaitNoAlarm(cluster);
        Await.until(
                "both nodes report its start mode and memory",
                LIMIT,
                () -> services().toString(),
                () ->
                        services().stream()
                                        .filter(
                                                one ->
                                                        one.name().equals("radius")
                                                                && "AUTOMATIC".equals(one.mode()))
                                        .filter(
                                                one ->
                                                        one.use() != null
                                                                && one.use().memoryBytes() > 0)
                                        .count()
                                == 2);
    }

    @Test
    void afterTheAdvisedRollbackRadiusRestartsWithTheEarlierSettings() throws IOException {
        cluster.apply(group("").replace("radius.properties", "missing.properties"));
        try {
            Advice.await(cluster, Layout.ALPHA, "undo the change");
            act("restart", "radius", Layout.ALPHA);
            Advice advice = Advice.await(cluster, Layout.BETA, "If that is the cause, roll back");
            advice.followOn(Layout.BETA);
            awaitHealthy();
            // The same advice, followed again, must not bring the faulty version back.
            advice.followOn(Layout.ALPHA);
            awaitHealthy();
            Advice.awaitNoAlarm(cluster);
        } finally {
            cluster.apply(group(""));
        }
    }

    /** Begins an action on one node's service by a command to the other node. */
    private static void act(String action, String name, String node) {
        String command =
                "service %s %s %s --node %s --wait 0s"
                        .formatted(action, Layout.INSTANCE, name, node);
        WokenReader.run(cluster, Layout.other(node), command.split(" "));
    }

    private static Optional<DatagramSocket> bind(InetSocketAddress address) {
        try {
            return Optional.of(new DatagramSocket(address));
        } catch (SocketException inUse) {
            return Optional.empty();
        }
    }

    private void awaitReport(String name, String gravity, String cause) {
        Await.until(
                "the headline says: " + cause,
                REPORT_LIMIT,
                () -> headline().toString(),
                () ->
                        headline()
                                .filter(now -> now.gravity().equals(gravity))
                                .map(Headline::toString)
                                .filter(text -> text.contains(name) && text.contains(cause))
                                .isPresent());
        Await.until(
                "an alert names " + name,
                REPORT_LIMIT,
                ALERTS::toString,
                () ->
                        ALERTS.stream()
                                .anyMatch(one -> one.contains(name) && !one.contains("\"OVER\"")));
        Timing.recordSince("headline and alert for " + name + ": " + cause, faultAt, AIM);
    }

    private static Optional<Headline> headline() {
        return cluster.status(Layout.ALPHA).map(ClusterView::headline);
    }

    private static List<ClusterView.Service> services() {
        return cluster.instance(Layout.ALPHA).map(ClusterView.Instance::services).orElse(List.of());
    }

    private static Optional<ClusterView.Service> service(String name) {
        return services().stream()
                .filter(one -> one.name().equals(name) && one.node().equals(Layout.ALPHA))
                .findFirst();
    }

    private static void awaitHealthy() {
        Await.until(
                "all four services work on both nodes",
                // They start one after another, and ejabberd first compiles its modules.
                LIMIT.multipliedBy(2),
                () -> services().toString(),
                () ->
                        services().stream()
                                        .filter(one -> SERVICES.contains(one.name()))
                                        .filter(
                                                one ->
                                                        one.condition().equals("RUNNING")
                                                                && one.problem() == null)
                                        .count()
                                == 2L * SERVICES.size());
    }

    private static void restart(String name) throws IOException {
        send("POST", "instances/" + Layout.INSTANCE + "/services/" + name + "/restart", "{}");
    }

    private static JsonNode send(String method, String path, String json) throws IOException {
        NodeApi.Answer answer =
                cluster.node(Layout.ALPHA)
                        .part(method, path, json == null ? null : json.replace('\'', '"'));
        assertEquals(2, answer.status() / 100, answer::body);
        return new JsonMapper().readTree(answer.body());
    }

    /** Installs the launcher without sources, so that it builds nothing. */
    private static void install() throws IOException {
        Path home = cluster.distribution().home();
        Path dist = Files.createDirectories(files.resolve("target/dist"));
        Files.createFile(dist.resolve(".built"));
        try (Stream<Path> entries = Files.list(home)) {
            for (Path entry : entries.filter(one -> !one.endsWith(".built")).toList()) {
                Files.createSymbolicLink(dist.resolve(entry.getFileName()), entry);
            }
        }
        Files.copy(
                home.resolve("../../bin/understudy"),
                Files.createDirectories(files.resolve("bin")).resolve("understudy"),
                StandardCopyOption.COPY_ATTRIBUTES);
    }

    private static void writeSettings(String virtual) throws IOException {
        List<String> settings =
                List.of(
                        """
                        radius.addresses=${UNDERSTUDY_DATABASE_1_HOST}
                        radius.active-addresses=%s
                        radius.auth-port=24052
                        radius.acct-port=24053
                        data.directory=radius-${UNDERSTUDY_NODE}
                        """,
                        "",
                        """
                        licences.active-addresses=%s
                        licences.port=24054
                        licences.host-file=${UNDERSTUDY_NODE}.host
                        """,
                        """
                        presence.domain=chat.example.org
                        presence.certificate-file=chat.pem
                        presence.address=${UNDERSTUDY_DATABASE_1_HOST}
                        presence.port=24055
                        presence.link-port=24056
                        """);
        for (String name : SERVICES) {
            Files.writeString(
                    files.resolve(name + ".properties"),
                    settings.get(SERVICES.indexOf(name)).formatted(virtual)
                            + "%s.key-file=%<s-${UNDERSTUDY_NODE}.key\n".formatted(name));
            for (String node : Layout.NODES) {
                Files.writeString(files.resolve(name + "-" + node + ".key"), KEY);
                Files.writeString(files.resolve(node + ".host"), node);
            }
        }
    }

    /**
     * Returns the group file with all four services, one of which may get too little memory.
     * Failover is manual, so that a fault stays on the active node.
     */
    private static String group(String starved) throws IOException {
        StringBuilder services = new StringBuilder();
        for (String name : SERVICES) {
            services.append(
                    """
                          - name: %1$s
                            kind: process
                            runs: both
                            start: ["%2$s/bin/understudy", "%1$s", "--config", "%2$s/%1$s.properties"]
                            environment: { JAVA_HOME: "%3$s", UNDERSTUDY_SERVICE_HEAP: "%4$s" }
                    """
                            .formatted(
                                    name,
                                    files,
                                    cluster.distribution().jdk().home(),
                                    name.equals(starved) ? "3m" : "128m"));
        }
        return Files.readString(cluster.layout().groupFile())
                .replace("timers: fast", "timers: { start-limit: 2m }")
                .replace("failover: automatic", "failover: manual")
                .replace("    databases:\n", services + "    databases:\n");
    }

    private static void stopWebhook() {
        if (webhook != null) {
            webhook.stop(0);
            webhook = null;
        }
    }

    private static void startWebhook() throws IOException {
        stopWebhook();
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        ALERTS.add(
                                new String(
                                        exchange.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8));
                        exchange.sendResponseHeaders(204, -1);
                    }
                });
        webhook.start();
        String settings =
                "{'destinations': [{'name': 'hook', 'kind': 'webhook', 'url': 'http://127.0.0.1:%d/'}]}"
                        .formatted(webhook.getAddress().getPort());
        NodeApi.Answer answer = cluster.node(Layout.ALPHA).notices(settings.replace('\'', '"'));
        assertEquals(200, answer.status(), answer::body);
        Await.until(
                "both nodes reach the webhook",
                LIMIT,
                () -> cluster.node(Layout.ALPHA).reaching("hook").equals(Layout.NODES));
    }
}
