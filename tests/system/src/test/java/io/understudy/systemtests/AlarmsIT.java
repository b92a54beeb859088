package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.os.io.ResourceStack;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Faults on a real pair reach the headline, alerts and metrics, and their advice clears them. */
@Tag("system")
@Tag("full")
@Order(7)
@ExtendWith(ClusterExtension.OnPayara.class)
class AlarmsIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration AIM = Duration.ofSeconds(30);

    private final List<String> alerts = new CopyOnWriteArrayList<>();
    private volatile int webhookStatus = 204;
    private Cluster cluster;
    private HttpServer webhook;

    @BeforeEach
    void addWebhook(Cluster shared) throws IOException {
        cluster = shared;
        cluster.bringHome();
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        byte[] body = exchange.getRequestBody().readAllBytes();
                        alerts.add(new String(body, StandardCharsets.UTF_8));
                        exchange.sendResponseHeaders(webhookStatus, -1);
                    }
                });
        webhook.start();
        String settings =
                """
                {"destinations": [{"name": "duty", "kind": "webhook", "events": true, "from": "info",
                                   "url": "http://127.0.0.1:%d/"}]}
                """;
        NodeApi.Answer answer =
                cluster.node(Layout.ALPHA)
                        .notices(settings.formatted(webhook.getAddress().getPort()));
        assertEquals(200, answer.status(), answer::body);
        PartServices.await(
                cluster.node(Layout.ALPHA), "notices", LIMIT, view -> view.hasNonNull("teller"));
    }

    @AfterEach
    void removeWebhook(Cluster shared) throws IOException {
        webhook.stop(0);
        shared.node(Layout.ALPHA).notices("{}");
    }

    @Test
    void acknowledgedAlarmSurvivesAFailoverAndItsAdviceClearsIt() throws IOException {
        webhookStatus = 500;
        cluster.node(Layout.ALPHA).hold("1h", "an event to deliver");
        cluster.node(Layout.ALPHA).release();
        AlarmView raised = awaitAlarm(Layout.ALPHA, "NOTICES_FAIL");
        assertEquals("WARN", cluster.status(Layout.ALPHA).orElseThrow().headline().gravity());
        awaitAlarm(Layout.BETA, "NOTICES_FAIL");
        Await.until(
                "the metrics have it",
                LIMIT,
                () -> metrics().contains("understudy_alarm_open{code=\"NOTICES_FAIL\""));
        WokenReader.run(cluster, Layout.ALPHA, "alarms", "acknowledge", raised.id());
        String since = awaitAlarm(Layout.ALPHA, "NOTICES_FAIL").since();

        cluster.killNodes(List.of(Layout.ALPHA));
        awaitAlarm(Layout.BETA, "home-down");
        AlarmView survived = awaitAlarm(Layout.BETA, "NOTICES_FAIL");
        assertEquals(AlarmState.ACKNOWLEDGED, survived.state());
        assertEquals(since, survived.since());
        cluster.member(Layout.ALPHA).start();
        cluster.bringHome();
        assertEquals(AlarmState.ACKNOWLEDGED, awaitAlarm(Layout.ALPHA, "NOTICES_FAIL").state());

        webhookStatus = 204;
        String advice = survived.next().text().replaceFirst(".*: understudy ", "");
        WokenReader.run(cluster, Layout.ALPHA, advice.split(" "));
        awaitClear("NOTICES_FAIL");
        Await.until(
                "the metrics drop it",
                LIMIT,
                () -> !metrics().contains("understudy_alarm_open{code=\"NOTICES_FAIL\""));
    }

    @Test
    void exhaustedConnectionsAreAnAlarmThatMovesNothing() throws IOException {
        String code = "DATABASE_CONNECTIONS_EXHAUSTED";
        long epoch = cluster.instance(Layout.ALPHA).orElseThrow().epoch();
        String url = cluster.layout().jdbcUrl(Layout.ALPHA);
        String password = Files.readString(cluster.layout().databasePassword(Layout.ALPHA)).strip();
        try (ResourceStack held = new ResourceStack()) {
            SQLException refused =
                    assertThrows(
                            SQLException.class,
                            () -> {
                                for (int i = 0; i < 1000; i++) {
                                    held.add(
                                            DriverManager.getConnection(
                                                    url, Layout.INSTANCE, password));
                                }
                            });
            assertEquals("53300", refused.getSQLState(), refused::toString);
            long exhaustedAt = System.nanoTime();
            AlarmView alarm = awaitAlarm(Layout.BETA, code);
            assertEquals(code, cluster.status(Layout.BETA).orElseThrow().headline().situation());
            Timing.recordSince("headline for exhausted connections", exhaustedAt, AIM);
            assertTrue(
                    alarm.why().text().contains("Largest users: " + Layout.INSTANCE),
                    alarm.why()::text);
            awaitAlert(code, "run out of connections", "Effect: ", "max_connections");
            Timing.recordSince("alert for exhausted connections", exhaustedAt, AIM);
        }
        awaitClear(code);
        awaitAlert("DATABASE_CONNECTIONS", "\"OVER\"");
        assertEquals(epoch, cluster.instance(Layout.ALPHA).orElseThrow().epoch());
    }

    private AlarmView awaitAlarm(String node, String code) {
        return Await.value(
                code + " on " + node,
                LIMIT,
                cluster::describe,
                () ->
                        cluster.status(node).stream()
                                .flatMap(view -> view.alarms().stream())
                                .filter(alarm -> alarm.code().equals(code))
                                .findFirst());
    }

    private void awaitClear(String code) {
        for (String node : Layout.NODES) {
            Await.until(
                    code + " clears on " + node,
                    LIMIT,
                    cluster::describe,
                    () ->
                            cluster.status(node)
                                    .filter(
                                            view ->
                                                    view.alarms().stream()
                                                            .noneMatch(
                                                                    alarm ->
                                                                            alarm.code()
                                                                                    .equals(code)))
                                    .isPresent());
        }
    }

    private void awaitAlert(String... parts) {
        Await.until(
                "an alert with " + List.of(parts),
                LIMIT,
                alerts::toString,
                () ->
                        alerts.stream()
                                .anyMatch(alert -> Stream.of(parts).allMatch(alert::contains)));
    }

    private String metrics() {
        try {
            return cluster.node(Layout.BETA).metrics();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
