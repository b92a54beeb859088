package io.understudy.aaa.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.session.Postgres;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that a node has started, asked as that node's console asks it. */
@Tag("servers")
class ConsoleDoorTest {

    private static final long LIMIT = TimeUnit.SECONDS.toNanos(60);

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

    @Test
    void whoeverHasTheKeyOfTheFileMakesUsersThatLogInAtOnce(@TempDir Path directory)
            throws Exception {
        Path settings = directory.resolve("radius.properties");
        Path part = directory.resolve("part-aaa");
        try (Postgres postgres = new Postgres()) {
            Files.writeString(
                    settings,
                    "node.name=alpha\nradius.addresses=127.0.0.1\nradius.auth-port="
                            + RadiusHere.freePort()
                            + "\nradius.acct-port="
                            + RadiusHere.freePort()
                            + "\ndatabase.addresses="
                            + postgres.place().addresses()
                            + "\ndata.directory=data\n");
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
                assertEquals(401, ask("GET", "/users", "", "another").statusCode());
                String order = "{\"name\":\"ann\",\"password\":\"a password of 22 signs\"}";
                long end = System.nanoTime() + LIMIT;
                while (ask("POST", "/users", order).statusCode() == 503
                        && System.nanoTime() < end) {
                    TimeUnit.MILLISECONDS.sleep(100);
                }
                assertEquals(409, ask("POST", "/users", order).statusCode());
                String login = "{\"user\":\"ann\",\"password\":\"a password of 22 signs\"}";
                String outcome = ask("POST", "/trial", login).body();
                while (!outcome.contains("\"accepted\":true") && System.nanoTime() < end) {
                    TimeUnit.MILLISECONDS.sleep(100);
                    outcome = ask("POST", "/trial", login).body();
                }
                assertTrue(outcome.contains("radcheck"), outcome);
                assertTrue(ask("GET", "/users.csv", "").body().contains("\"ann\""));
                assertEquals(404, ask("GET", "/secrets", "").statusCode());
                assertEquals(400, ask("POST", "/users", "{").statusCode());
                postgres.kill();
                assertEquals(503, ask("GET", "/users", "").statusCode());
            } finally {
                server.close();
            }
        }
        assertFalse(Files.exists(part), "nobody is sent to a port that others may have then");
    }
}
