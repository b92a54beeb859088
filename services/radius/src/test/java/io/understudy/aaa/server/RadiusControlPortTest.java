package io.understudy.aaa.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.aaa.device.AccessSwitch;
import io.understudy.aaa.session.Postgres;
import io.understudy.aaa.view.RadiusStatistics;
import io.understudy.part.health.Health;
import io.understudy.testsupport.FreePorts;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The control port of a server that a node has started. */
@Tag("servers")
class RadiusControlPortTest {

    private final HttpClient client = HttpClient.newHttpClient();
    private final Properties told = new Properties();

    private HttpResponse<String> ask(String method, String path, String body) throws Exception {
        return ask(method, path, body, told.getProperty("key"));
    }

    private HttpResponse<String> ask(String method, String path, String body, String key)
            throws Exception {
        URI address = URI.create("http://127.0.0.1:" + told.getProperty("port") + path);
        return client.send(
                HttpRequest.newBuilder(address)
                        .header("Authorization", "Bearer " + key)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private void countsLoginsAndReportsTheUserLimit(
            Postgres postgres, RadiusServer server, int port) throws Exception {
        assertEquals("1", told.getProperty("setting.max-users"));
        postgres.query(
                "INSERT INTO nas (nasname, shortname, secret) VALUES ('127.0.0.1', 'n', 'secret'); INSERT INTO radcheck VALUES (9, 'bob', 'Cleartext-Password', ':=', 'his')");
        await().atMost(Duration.ofSeconds(60))
                .until(
                        server::checkHealth,
                        Health.of(Health.Status.DEGRADED, "heard.health-user-limit", 1)::equals);
        try (AccessSwitch device =
                new AccessSwitch(
                        List.of(InetAddress.getLoopbackAddress()),
                        port,
                        port,
                        "secret",
                        new Random(1))) {
            assertTrue(device.logIn("ann", "a password of 22 signs"));
            assertFalse(device.logIn("ann", "wrong"));
            assertFalse(device.logIn("bob", "his"));
        }
        RadiusStatistics.LoginCounts counts =
                await().atMost(Duration.ofSeconds(60))
                        .until(
                                () ->
                                        new ObjectMapper()
                                                .readValue(
                                                        ask("GET", "/statistics", "").body(),
                                                        RadiusStatistics.class)
                                                .logins(),
                                now -> now.rejects().size() == 2);
        assertEquals(1, counts.accepts());
        assertEquals(Map.of("WRONG_PASSWORD", 1L, "USER_LIMIT", 1L), counts.rejects());
        assertEquals(3, counts.responsesWithin().get("+Inf"));
    }

    @Test
    void aTestLoginNeedsThePublishedKeyButNoDatabase(@TempDir Path directory) throws Exception {
        Path settings = directory.resolve("radius.properties");
        Path part = directory.resolve("part-aaa");
        try (Postgres postgres = new Postgres()) {
            Files.writeString(
                    settings,
                    "node.name=alpha\nradius.addresses=127.0.0.1\nradius.auth-port="
                            + FreePorts.next()
                            + "\nradius.acct-port="
                            + FreePorts.next()
                            + "\ndatabase.addresses="
                            + postgres.place().addresses()
                            + "\ndata.directory=data\nradius.max-users=1\n");
            Map<String, String> node =
                    Map.of("UNDERSTUDY_STATE_FILE", directory.resolve("state").toString());
            RadiusServer server =
                    new RadiusServer(
                            RadiusSettings.read(settings, node, "host"), Clock.systemUTC());
            try {
                assertEquals(
                        "rw-------",
                        PosixFilePermissions.toString(Files.getPosixFilePermissions(part)));
                try (var text = Files.newBufferedReader(part)) {
                    told.load(text);
                }
                String login = "{\"user\":\"ann\",\"password\":\"a password of 22 signs\"}";
                assertEquals(401, ask("POST", "/trial", login, "another").statusCode());
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> ask("POST", "/trial", login).statusCode() == 200);
                postgres.query(
                        "INSERT INTO radcheck (username, attribute, op, value) VALUES"
                                + " ('ann', 'Cleartext-Password', ':=', 'a password of 22 signs')");
                String accepted = "\"accepted\":true";
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> ask("POST", "/trial", login).body().contains(accepted));
                assertEquals(404, ask("GET", "/users", "").statusCode());
                assertEquals(400, ask("POST", "/trial", "{").statusCode());

                countsLoginsAndReportsTheUserLimit(
                        postgres, server, RadiusSettings.read(settings, node, "host").loginPort());
                postgres.kill();
                assertTrue(ask("POST", "/trial", login).body().contains(accepted));
            } finally {
                server.close();
            }
        }
        assertFalse(Files.exists(part), "nobody is sent to a port that others may have then");
    }
}
