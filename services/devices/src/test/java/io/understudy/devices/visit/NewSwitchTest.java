package io.understudy.devices.visit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.devices.server.DeviceService;
import io.understudy.devices.server.DeviceServiceSettings;
import io.understudy.devices.store.DevicePostgres;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service that a node has started, asked as that node's console asks it. */
@Tag("servers")
class NewSwitchTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String GROUP =
            """
            {"key":{"way":"SNMP2C","password":"wr1te"},
             "logins":{"servers":["10.77.0.100","10.77.0.2"],"secret":"shared","scheme":"office"},
             "traps":{"managers":["10.77.0.1","10.77.0.2"],"community":"public"}}
            """;

    private final HttpClient client = HttpClient.newHttpClient();
    private final Properties told = new Properties();

    private JsonNode ask(int status, String method, String path, String body) throws Exception {
        HttpResponse<String> answer =
                client.send(
                        HttpRequest.newBuilder(
                                        URI.create(
                                                "http://127.0.0.1:"
                                                        + told.getProperty("port")
                                                        + path))
                                .header("Authorization", "Bearer " + told.getProperty("key"))
                                .method(method, HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertEquals(status, answer.statusCode(), answer.body());
        assertFalse(
                answer.body().matches("(?s).*(wr1te|shared|public).*"),
                "no secret leaves this service: " + answer.body());
        return path.endsWith(".csv") ? null : JSON.readTree(answer.body());
    }

    private JsonNode job(String order) throws Exception {
        long id = ask(200, "POST", "/jobs?who=li.wei", order).path("id").asLong();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (true) {
            JsonNode found = ask(200, "GET", "/jobs/" + id, "");
            if (!found.path("job").path("ended").isNull()) {
                return found;
            }
            assertTrue(System.nanoTime() < end, found::toString);
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    @Test
    void knowsBothServersAfterItsAddressWasEntered(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        try (DevicePostgres postgres = new DevicePostgres();
                EmulatedAgents agents = new EmulatedAgents(1)) {
            postgres.query(
                    "CREATE TABLE nas (id serial, nasname text, shortname text, type text, secret"
                            + " text)");
            Path settings = directory.resolve("devices.properties");
            Files.writeString(
                    settings,
                    "node.name=alpha\ndevices.key-file=key\ndatabase.name=postgres\n"
                            + "database.user="
                            + postgres.place().user()
                            + "\ndatabase.addresses="
                            + postgres.place().addresses());
            Map<String, String> node =
                    Map.of("UNDERSTUDY_STATE_FILE", directory.resolve("state").toString());
            DeviceService service =
                    new DeviceService(
                            DeviceServiceSettings.read(settings, node, "host"),
                            Path.of("../..", "config", "devices"),
                            Clock.systemUTC());
            try {
                try (var text = Files.newBufferedReader(directory.resolve("part-devices"))) {
                    told.load(text);
                }
                ask(200, "PUT", "/groups/office", GROUP);
                JsonNode device =
                        ask(
                                200,
                                "POST",
                                "/devices",
                                "{\"address\":\"127.0.0.1\",\"group\":\"office\",\"port\":"
                                        + agents.access(0).port()
                                        + "}");
                String id = device.path("id").asText();
                JsonNode answer = ask(200, "POST", "/question/" + id, "");
                assertEquals("snmp", answer.path("device").path("kind").asText(), answer::toString);

                JsonNode push =
                        job("{\"kind\":\"PUSH\",\"group\":\"office\",\"devices\":[" + id + "]}");
                assertEquals(1, push.path("job").path("good").asInt(), push::toString);
                assertEquals("AS_WANTED", state(id));
                assertEquals(
                        "127.0.0.1 shared",
                        postgres.query("SELECT nasname || ' ' || secret FROM nas"));
                int before = agents.all().get(0).values.size();

                long undone = push.path("job").path("id").asLong();
                job("{\"kind\":\"UNDO\",\"undoes\":" + undone + "}");
                assertTrue(agents.all().get(0).values.size() < before, "rows went away");
                job("{\"kind\":\"CHECK\"}");
                assertEquals("ONE_SERVER", state(id));
                JsonNode drift = ask(200, "GET", "/drift", "");
                assertEquals(1, drift.path("groups").path(0).path("oneServer").asInt());
                ask(200, "GET", "/devices.csv", "");
                ask(400, "POST", "/jobs", "{\"kind\":\"PUSH\",\"group\":\"nobody\"}");
            } finally {
                service.close();
            }
        }
    }

    private String state(String id) throws Exception {
        return ask(200, "GET", "/devices/" + id, "").path("state").asText();
    }
}
