package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.RunningNode;
import io.understudy.web.security.AdminToken;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The finished WAR in a real Payara Micro, without a node file: what only a container can show. */
@Tag("servers")
@ExtendWith(ArquillianExtension.class)
class ContainerIT {

    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    @Inject private RunningNode node;
    @Inject private HttpServletRequest runnerRequest;
    private URI base;

    /** Not an ArquillianResource: its lookup posts an anonymous body, which the WAR discards. */
    @BeforeEach
    void findBase() {
        base =
                URI.create(
                        "http://127.0.0.1:"
                                + runnerRequest.getLocalPort()
                                + runnerRequest.getContextPath()
                                + "/");
    }

    @Deployment
    static WebArchive war() {
        return ShrinkWrap.create(ZipImporter.class, "understudy.war")
                .importFrom(new File("target/understudy.war"))
                .as(WebArchive.class)
                .addClasses(EchoResource.class, EchoResource.Echo.class);
    }

    @Test
    void theRecoveryManagerIsThereAndIdle() {
        assertTrue(node.face().isEmpty());
        assertTrue(node.access().isEmpty());
    }

    @Test
    void manualIsServedWithoutSignIn() throws Exception {
        HttpResponse<String> page = get("manual/operate/console.html", false);
        assertTrue(page.body().contains("<h2 id=\"search\">"), page.body());
        assertEquals(200, get("manual/images/dashboard.png", false).statusCode());
        assertEquals(404, get("manual/missing.html", false).statusCode());
        assertEquals(
                "manual/index.html",
                get("manual", false).headers().firstValue("Location").orElseThrow());
    }

    @Test
    void aRefusalReachesTheCallerWithItsCode() throws Exception {
        HttpResponse<String> answer = get("api/v1/cluster", true);
        assertEquals(503, answer.statusCode());
        assertTrue(answer.body().contains("\"code\":\"NOT_CONFIGURED\""), answer.body());
        assertEquals(
                "application/problem+json", answer.headers().firstValue("Content-Type").orElse(""));
    }

    @Test
    void theContainerDoesNotAnswerForUs() throws Exception {
        assertEquals(401, get("api/v1/cluster", false).statusCode());
        assertTrue(get("api/v1/nix", true).body().contains("\"code\":\"NOT_FOUND\""));
        HttpResponse<String> page = get("nix.html", false);
        assertEquals(404, page.statusCode());
        assertTrue(page.body().contains("\"code\":\"NOT_FOUND\""), page.body());
        assertEquals(503, get("api/v1/instances/nms/active", true).statusCode());
        assertEquals("no\n", get("api/v1/instances/nms/active", false).body());
        assertEquals(404, get("api/v1/instances/nms/copies", true).statusCode());
    }

    @Test
    void jsonIsOursAndNotTheContainers() throws Exception {
        assertEquals("{\"text\":null}", get("api/v1/echo", true).body());
        HttpResponse<String> unknown =
                send(
                        request("api/v1/echo", true)
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString("{\"tex\":1}")));
        assertEquals(400, unknown.statusCode());
        assertTrue(unknown.body().contains("MALFORMED_REQUEST"), unknown.body());
    }

    @Test
    void healthAnswersUnderNamesOfOurOwn() throws Exception {
        HttpResponse<String> live = get("health/live", false);
        assertEquals(200, live.statusCode());
        assertTrue(live.body().contains("understudy-live"), live.body());
        HttpResponse<String> ready = get("health/ready", false);
        assertEquals(503, ready.statusCode());
        assertTrue(ready.body().contains("understudy-ready"), ready.body());
        assertTrue(get("health/started", false).body().contains("understudy-started"));
    }

    @Test
    void openApiDescribesTheInterface() throws Exception {
        String document = get("openapi", false).body();
        assertTrue(document.contains("/api/v1/instances/{name}/{action}"), document);
        assertTrue(document.contains("/api/v1/instances/{name}/copies/runs"), document);
        assertTrue(document.contains("/api/v1/aaa/users/{name}"), document);
        assertTrue(document.contains("bearer"), document);
        assertTrue(document.startsWith("# Generated"), "Payara's own endpoint has answered");
        assertEquals(document, get("openapi/", false).body());
        assertEquals(404, get("openapi/nix", false).statusCode());
        String json = get("openapi?format=JSON", false).body();
        assertTrue(json.startsWith("{\"openapi\":\"3.1.0\""), json);
        assertEquals(
                json, send(request("openapi", false).header("Accept", "application/json")).body());
    }

    @Test
    void thePageIsServedWithItsHeaders() throws Exception {
        HttpResponse<String> page = get("", false);
        assertEquals(200, page.statusCode());
        assertTrue(page.body().contains("page/page.js"));
        String policy = page.headers().firstValue("Content-Security-Policy").orElse("");
        assertTrue(policy.contains("default-src 'none'"), policy);
        HttpResponse<String> script = get("page/page.js", false);
        assertTrue(
                script.headers()
                        .firstValue("Content-Type")
                        .orElse("")
                        .startsWith("text/javascript"));
        assertTrue(get("api/v1/texts?language=ko", false).body().contains("정상"));
    }

    @Test
    void eventsWaitWithoutBlocking() throws Exception {
        long begun = System.nanoTime();
        assertEquals("[]", get("api/v1/events?after=0&wait=1", true).body());
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        assertTrue(took.compareTo(Duration.ofMillis(900)) > 0, took.toString());
    }

    @Test
    void metricsAreReadUnderTheirDocumentedNames() throws Exception {
        String text = get("metrics", false).body();
        for (int i = 0; i < 40 && !text.contains("understudy_node_up"); i++) {
            Thread.sleep(250);
            text = get("metrics", false).body();
        }
        assertTrue(
                text.lines().anyMatch(line -> line.matches("understudy_node_up(\\{.*})? 0(\\.0)?")),
                text);
    }

    @Test
    void theEventStreamBeginsAndBeatsWithoutEvents() throws Exception {
        assertEquals(401, get("api/v1/events/stream", false).statusCode());
        HttpResponse<InputStream> stream =
                HttpClient.newHttpClient()
                        .send(
                                request("api/v1/events/stream", true).build(),
                                HttpResponse.BodyHandlers.ofInputStream());
        assertEquals(200, stream.statusCode());
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8))) {
            assertEquals("retry: 2000", lines.readLine());
            assertEquals("", lines.readLine());
            assertEquals(": beat", lines.readLine());
        }
    }

    /** More of them than the container has threads. */
    @Test
    void halfSentSignInsLeaveThreadsFreeAndAreCompletedOrTimedOut() throws Exception {
        List<Socket> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 300; i++) {
                clients.add(beginSignIn(9));
            }
            assertEquals(200, get("health/live", false).statusCode());
            try (Socket slow = beginSignIn(9)) {
                assertEquals(200, get("health/live", false).statusCode());
                slow.getOutputStream().write("x\":1}".getBytes(StandardCharsets.US_ASCII));
                String answer =
                        new String(slow.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertTrue(
                        answer.contains("'nix'") && answer.contains("Content-Security-Policy"),
                        answer);
            }
            assertEquals("HTTP/1.1 408", status(clients.get(0)));
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    @Test
    void aSignInWhoseBodyArrivesLateReachesItsResource() throws Exception {
        // A chunked body is always received asynchronously.
        HttpRequest.BodyPublisher chunked =
                HttpRequest.BodyPublishers.fromPublisher(
                        HttpRequest.BodyPublishers.ofString(
                                "{\"name\":\"ann\",\"password\":\"a password\"}"));

        HttpResponse<String> answer =
                send(
                        request("api/v1/session", false)
                                .version(HttpClient.Version.HTTP_1_1)
                                .header("Content-Type", "application/json")
                                .POST(chunked));

        assertTrue(answer.body().contains("\"code\":\"NOT_CONFIGURED\""), answer.body());
    }

    @Test
    void aBodyThatFollowsItsHeadCloselyAlwaysArrives() throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            try (Socket client = beginSignIn(9)) {
                LockSupport.parkNanos(random.nextInt(1_000_000));
                client.getOutputStream().write("x\":1}".getBytes(StandardCharsets.US_ASCII));
                String answer =
                        new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertTrue(answer.contains("'nix'"), answer);
            }
        }
    }

    @Test
    void aLargeBodyWithoutCredentialsIsRefusedUnread() throws Exception {
        try (Socket client = beginSignIn(100_000)) {
            assertEquals("HTTP/1.1 413", status(client));
        }
    }

    private Socket beginSignIn(int length) throws IOException {
        Socket client = new Socket(base.getHost(), base.getPort());
        client.setSoTimeout(60_000);
        String start =
                "POST "
                        + base.resolve("api/v1/session").getPath()
                        + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n"
                        + "Content-Type: application/json\r\nContent-Length: "
                        + length
                        + "\r\n\r\n{\"ni";
        client.getOutputStream().write(start.getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    private static String status(Socket client) throws IOException {
        return new String(client.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
    }

    private HttpResponse<String> get(String path, boolean token) throws Exception {
        return send(request(path, token));
    }

    private HttpRequest.Builder request(String path, boolean token) throws IOException {
        if (System.getProperty(AdminToken.DATA_PROPERTY) == null) {
            // This runs inside the container: the data directory is the test's to name.
            Path data = Files.createTempDirectory("understudy-it");
            data.toFile().deleteOnExit();
            Files.writeString(data.resolve("token"), TOKEN).toFile().deleteOnExit();
            System.setProperty(AdminToken.DATA_PROPERTY, data.toString());
        }
        HttpRequest.Builder request =
                HttpRequest.newBuilder(base.resolve(path)).timeout(Duration.ofSeconds(20));
        return token ? request.header("Authorization", "Bearer " + TOKEN) : request;
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HttpClient.newHttpClient()
                .send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
