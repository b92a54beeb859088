package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Outage;
import io.understudy.core.timing.Timers;
import io.understudy.node.face.ConfigurationView;
import io.understudy.node.face.ErrorCode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Timers tried out, and groups read, through REST. */
class TimerRoutesTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static RestServer server;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        Path token = data.resolve("token");
        Files.writeString(token, RestServer.TOKEN + "\n");
        server = new RestServer(token);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode tried(String query) throws Exception {
        HttpResponse<String> answer = server.get("/timers" + query);
        assertEquals(200, answer.statusCode(), answer.body());
        return JSON.readTree(answer.body());
    }

    @Test
    void tellsTheOutageThatFollows() throws Exception {
        JsonNode lost = tried("").at("/outages/1");
        assertEquals("HOST_LOST", lost.get("fault").asText());
        long usual = Outage.of(Outage.Fault.HOST_LOST, Timers.FAST).expectedTotal().toMillis();
        assertEquals(usual, lost.get("expectedMillis").asLong());
        String longer = "?lease=" + DurationText.format(Timers.FAST.lease().plusSeconds(2));
        assertEquals(usual + 2000, tried(longer).at("/outages/1/expectedMillis").asLong());
    }

    @Test
    void theChallengeFactorIsTakenAndChangesNothing() throws Exception {
        assertEquals(tried(""), tried("?challenge-factor=3"));
    }

    @ParameterizedTest
    @CsvSource({
        "lease=6s&lease-margin=4s&renew-every=200ms, lease-margin, , 3s, lease / 2",
        "lease=2s&lease-margin=250ms&renew-every=600ms, renew-every, , 583ms, (lease - lease-margin) / 3",
        "lease=100ms, lease, 300ms, 10m, ",
        "lease=3, lease, , , "
    })
    void saysBesideATimerWhatWouldDo(
            String query, String key, String least, String most, String rule) throws Exception {
        JsonNode answer = tried("?" + query);
        JsonNode problem = answer.at("/problems/0");
        assertEquals(key, problem.get("key").asText());
        assertEquals(least, problem.get("least").textValue());
        assertEquals(most, problem.get("most").textValue());
        assertEquals(rule, problem.get("rule").textValue());
        assertEquals(0, answer.get("outages").size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"?leese=3s", "?heartbeat-interval=1s", "?lease=3s&lease=4s"})
    void refusesWhatIsNoTimerOfAGroup(String query) throws Exception {
        RestTest.problem(400, ErrorCode.MALFORMED_REQUEST, server.get("/timers" + query));
        String endless = "?lease=" + "1".repeat(41);
        RestTest.problem(400, ErrorCode.MALFORMED_REQUEST, server.get("/timers" + endless));
    }

    @Test
    void givesAGroupAsATreeWithItsVersion() throws Exception {
        server.node.inForce =
                new ConfigurationView(
                        "2.4",
                        "group: campus\nnodes: [alpha, beta]\ninstances: [{name: nms, services:"
                                + " [{name: web, kind: process, start: [x]}]}]\n");
        HttpResponse<String> answer = server.get("/groups/campus");
        assertEquals("\"2.4\"", answer.headers().firstValue("ETag").orElseThrow());
        assertEquals("nms", JSON.readTree(answer.body()).at("/group/instances/0/name").asText());
        RestTest.problem(404, ErrorCode.UNKNOWN_GROUP, server.get("/groups/nix"));
    }
}
