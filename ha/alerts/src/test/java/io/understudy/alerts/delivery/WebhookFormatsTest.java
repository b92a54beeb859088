package io.understudy.alerts.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertDestination.Channel;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.alerts.rule.Alert;
import io.understudy.alerts.rule.Notification;
import io.understudy.alerts.rule.Notification.Kind;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chat and paging formats against a mock on loopback. Signatures were computed by openssl. */
class WebhookFormatsTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:12:00Z");
    private static final String PATH = "/robot/send?access_token=0123456789abcdef";
    private static final String SECRET = "SECexample";

    private record Received(String uri, String authorization, JsonNode body) {}

    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final List<NotificationText> taken = new ArrayList<>();
    private final DeliveryPool deliveries =
            new DeliveryPool(
                    Map.of(
                            Channel.WEBHOOK,
                            new WebhookSender("campus", "alpha", Clock.fixed(NOW, ZoneOffset.UTC))),
                    Runnable::run,
                    Runnable::run);
    private HttpServer server;
    private volatile int status = 200;
    private volatile String answer = "";
    private volatile String retryAfter;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
        server.createContext(
                "/",
                exchange -> {
                    received.add(
                            new Received(
                                    exchange.getRequestURI().toString(),
                                    exchange.getRequestHeaders().getFirst("Authorization"),
                                    new ObjectMapper().readTree(exchange.getRequestBody())));
                    if (retryAfter != null) {
                        exchange.getResponseHeaders().set("Retry-After", retryAfter);
                    }
                    byte[] body = answer.getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static NotificationText alert(
            Kind kind, Gravity gravity, Gravity gravest, String what, String... also) {
        Sentence said = new Sentence("x", Map.of(), what);
        Headline headline =
                new Headline("down", gravity.name(), "nms", said, null, said, said, null);
        Alert alert = new Alert("instance/nms", "down", gravity, false, headline, null, null);
        return NotificationText.of(
                new Notification(1, kind, alert, List.of(also), gravest, NOW, NOW),
                new NotificationText.Context("campus", "alpha", Locale.ENGLISH, ZoneOffset.UTC));
    }

    private DeliveryPool.Result send(String format, NotificationText text) {
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + PATH;
        Map<String, Object> one =
                Map.of(
                        "name", "x", "kind", "webhook", "url", url, "format", format, "token",
                        SECRET);
        AlertDestination to =
                AlertSettingsFile.read(Map.of("destinations", List.of(one)))
                        .orThrow()
                        .destinations()
                        .get(0);
        return deliveries.deliver(to, List.of(text), taken::add);
    }

    private DeliveryPool.Result send(String format) {
        return send(format, alert(Kind.BEGAN, Gravity.ALARM, Gravity.GOOD, "nms is down"));
    }

    private String field(String pointer) {
        return received.get(0).body().at(pointer).asText();
    }

    @Test
    void dingTalkGetsItsSignatureInTheQuery() {
        answer = "{\"errcode\":0,\"errmsg\":\"ok\"}";
        assertNull(send("dingtalk").problem());
        assertEquals(
                PATH
                        + "&timestamp=1767323520000&sign=rgCi3BbdLJVy1yDYgSLPgD%2Bz2kxt7e0yMTIZYGh9jAo%3D",
                received.get(0).uri());
        assertNull(received.get(0).authorization());
        assertEquals("text", field("/msgtype"));
        assertTrue(field("/text/content").startsWith("[Understudy] ALARM: nms is down\n"));
        assertEquals(1, taken.size());
    }

    @Test
    void feishuGetsItsSignatureInTheBody() {
        answer = "{\"code\":0,\"data\":{},\"msg\":\"success\"}";
        assertNull(send("feishu").problem());
        assertEquals("1767323520", field("/timestamp"));
        assertEquals("+gc1bmlvcgoD1XgEsC99UKAlISxUiTcwALcTQkpBQlw=", field("/sign"));
        assertEquals("text", field("/msg_type"));
        assertTrue(field("/content/text").contains("nms is down"));
        assertNull(received.get(0).authorization());
    }

    @Test
    void weComGetsAtMost2048BytesOfWholeCharacters() {
        answer = "{\"errcode\":0,\"errmsg\":\"ok\"}";
        NotificationText text = alert(Kind.BEGAN, Gravity.ALARM, Gravity.GOOD, "故".repeat(900));
        assertNull(send("wecom", text).problem());
        assertTrue(field("/text/content").getBytes(StandardCharsets.UTF_8).length <= 2048);
        assertTrue(field("/text/content").endsWith("故"));
    }

    @Test
    void teamsGetsAnAdaptiveCard() {
        status = 202;
        assertNull(send("teams").problem());
        assertEquals("message", field("/type"));
        assertEquals(
                "application/vnd.microsoft.card.adaptive", field("/attachments/0/contentType"));
        assertEquals("ALARM: nms is down", field("/attachments/0/content/body/0/inlines/0/text"));
    }

    @Test
    void pagerDutyIsPagedAgainForAnOutageAndEveryTriggerIsResolved() {
        status = 202;
        answer = "{\"status\":\"success\",\"message\":\"Event processed\"}";
        send("pagerduty", alert(Kind.BEGAN, Gravity.WARN, Gravity.GOOD, "no standby"));
        send("pagerduty", alert(Kind.CHANGED, Gravity.ALARM, Gravity.WARN, "down", "erp"));
        assertEquals(SECRET, field("/routing_key"));
        assertEquals("warning", field("/payload/severity"));
        assertEquals("critical", received.get(1).body().at("/payload/severity").asText());
        List<String> triggered = keys("trigger");
        assertEquals(3, triggered.stream().distinct().count(), triggered::toString);
        assertEquals(List.of(), keys("resolve"));
        send("pagerduty", alert(Kind.OVER, Gravity.GOOD, Gravity.ALARM, "well", "erp"));
        assertTrue(keys("resolve").containsAll(triggered), keys("resolve")::toString);
        assertEquals(triggered, keys("trigger"));
        assertEquals(3, taken.size());
    }

    private List<String> keys(String action) {
        return received.stream()
                .filter(one -> one.body().path("event_action").asText().equals(action))
                .map(one -> one.body().path("dedup_key").asText())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    dingtalk  | 200 | {"errcode":310000,"errmsg":"sign not match"} | 310000: sign not match
                    wecom     | 200 | {"errcode":93000,"errmsg":"invalid webhook url"} | 93000: invalid webhook url
                    feishu    | 200 | {"code":19021,"msg":"sign match fail"} | 19021: sign match fail
                    feishu    | 200 | {"StatusCode":9499,"StatusMessage":"Bad Request"} | 9499: Bad Request
                    teams     | 200 | Microsoft Teams endpoint returned HTTP error 413 | error code 413
                    pagerduty | 400 | {"status":"invalid event","errors":["Invalid routing key"]} | Invalid routing key
                    dingtalk  | 200 | <html>Sign in to the proxy</html> | does not confirm
                    feishu    | 200 | {} | does not confirm
                    auto      | 200 | {"errcode":40035,"errmsg":"missing parameter"} | 40035
                    auto      | 200 | {"code":19002,"msg":"params error, msg_type need"} | 19002
                    auto      | 200 | {"ok":false,"error":"invalid_auth"} | invalid_auth
                    """)
    void aRefusalIsNotDeliveredAndItsReasonIsReported(
            String format, int code, String body, String reason) {
        status = code;
        answer = body;
        String problem = send(format).problem().toString();
        assertNotNull(problem);
        assertTrue(problem.contains(reason), problem);
        assertEquals(List.of(), taken);
    }

    @Test
    void aProgramMayAnswerWithCodesOfItsOwnAndAtAnyLength() {
        answer = "{\"code\":200,\"msg\":\"ok\"}";
        assertNull(send("auto").problem());
        answer = "x".repeat(100_000);
        assertNull(send("auto").problem());
    }

    @Test
    void secretsThatTheServerRepeatsAreNotReported() {
        status = 404;
        answer = "Cannot POST " + PATH + "\nno token 0123456789abcdef or " + SECRET;
        String problem = send("auto").problem().toString();
        assertTrue(problem.contains("404") && problem.contains("Cannot POST"), problem);
        assertFalse(problem.matches("(?s).*(0123|SEC|\n).*"), problem);
    }

    @Test
    void theRequestedPauseIsPassedOnUpToAnHour() {
        status = 429;
        assertEquals(Duration.ZERO, send("auto").pause());
        retryAfter = "120";
        assertEquals(Duration.ofMinutes(2), send("auto").pause());
        retryAfter = "999999999999";
        assertEquals(Duration.ofHours(1), send("auto").pause());
        retryAfter = "soon";
        assertEquals(Duration.ZERO, send("auto").pause());
        // Counts from the Date header of the mock, whose clock is not this node's.
        retryAfter =
                DateTimeFormatter.RFC_1123_DATE_TIME.format(
                        Instant.now().plusSeconds(1800).atZone(ZoneOffset.UTC));
        Duration pause = send("auto").pause();
        assertNotEquals(Duration.ZERO, pause);
        assertTrue(pause.toSeconds() <= 1800, pause::toString);
        retryAfter = null;
        status = 200;
        answer = "{\"errcode\":130101,\"errmsg\":\"send too fast\"}";
        assertEquals(Duration.ofMinutes(1), send("dingtalk").pause());
    }
}
