package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.backup.api.CopyRequest;
import io.understudy.core.instance.InstanceName;
import io.understudy.json.Json;
import io.understudy.node.face.ErrorCode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cold copies through REST. */
class CopyTest {

    private static final ObjectMapper JSON = Json.builder().build();
    private static final String RUNS = "/instances/nms/copies/runs";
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

    @BeforeEach
    void forget() {
        server.copies.requests.clear();
        server.copies.stops.clear();
        server.node.viewed.clear();
    }

    private static JsonNode good(int status, HttpResponse<String> answer) throws Exception {
        assertEquals(status, answer.statusCode(), answer.body());
        return JSON.readTree(answer.body());
    }

    @Test
    void tellsHowOldTheCopiesAre() throws Exception {
        JsonNode copies = good(200, server.get("/instances/nms/copies"));
        assertEquals("GOOD", copies.at("/databases/0/level").asText());
        assertEquals(32_400, copies.at("/databases/0/ageSeconds").asLong());
        assertEquals(
                "set-1", good(200, server.get("/instances/nms/copies/sets")).at("/0/id").asText());
    }

    @ParameterizedTest
    @EnumSource(CopyRequest.Kind.class)
    void beginsEveryKindOfRun(CopyRequest.Kind kind) throws Exception {
        HttpResponse<String> answer = server.post(RUNS, "{\"kind\":\"" + kind + "\"}");
        assertEquals("RUNNING", good(202, answer).get("state").asText());
        String location = answer.headers().firstValue("Location").orElseThrow();
        assertTrue(location.endsWith("/api/v1" + RUNS + "/run-1"), location);
        assertEquals(kind.name(), good(200, server.get(RUNS + "/run-1")).get("kind").asText());
        CopyRequest request = server.copies.requests.get(0);
        assertEquals(List.of(), request.databases());
        assertEquals(Optional.empty(), request.set());
        assertFalse(request.replaceOwn());
        assertTrue(request.by().startsWith("operator from 127."), request.by());
    }

    @Test
    void passesOnWhatIsChosen() throws Exception {
        good(
                202,
                server.post(
                        RUNS,
                        "{\"kind\":\"RESTORE\",\"databases\":[\"a\",\"b\"],\"set\":\"set-1\","
                                + "\"replaceOwn\":true}"));
        CopyRequest request = server.copies.requests.get(0);
        assertEquals(List.of("a", "b"), request.databases());
        assertEquals(Optional.of("set-1"), request.set());
        assertTrue(request.replaceOwn());
    }

    @Test
    void stopsARun() throws Exception {
        good(202, server.post(RUNS, "{\"kind\":\"BACKUP\"}"));
        assertEquals("STOPPED", good(200, server.delete(RUNS + "/run-1")).get("state").asText());
        assertTrue(server.copies.stops.get(0).startsWith("run-1 ann from 127."));
        RestTest.problem(404, ErrorCode.UNKNOWN_OPERATION, server.delete(RUNS + "/run-9"));
    }

    @Test
    void comparesTheNodesOnlyWhenAskedTo() throws Exception {
        String preflight = "/instances/nms/copies/preflight";
        assertTrue(good(200, server.get(preflight)).get("time").isNull());
        assertTrue(good(200, server.post(preflight, "")).get("passed").asBoolean());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{\"kind\":\"EXPORT\"}",
                "{\"kind\":\"backup\"}",
                "{\"kind\":\"BACKUP\",\"database\":\"a\"}",
                "{\"kind\":\"BACKUP\",\"databases\":\"a\"}",
                "{\"kind\":\"BACKUP\",\"databases\":[null]}",
                "{\"kind\":\"BACKUP\",\"databases\":[\"\"]}",
                "{\"kind\":\"RESTORE\",\"set\":\" \"}",
            })
    void refusesWhatMakesNoSenseWhole(String body) throws Exception {
        RestTest.problem(400, ErrorCode.MALFORMED_REQUEST, server.post(RUNS, body));
        assertTrue(server.copies.requests.isEmpty());
    }

    @Test
    void aStandbysConsoleRefusesABackupAndNothingThatProtects() throws Exception {
        server.node.viewed.add(InstanceName.of("nms"));
        RestTest.problem(409, ErrorCode.STANDBY_VIEWS, server.post(RUNS, "{\"kind\":\"BACKUP\"}"));
        assertTrue(server.copies.requests.isEmpty());
        for (String kind : List.of("RESTORE", "DRILL", "BACK")) {
            good(202, server.post(RUNS, "{\"kind\":\"" + kind + "\"}"));
        }
        assertEquals(202, server.post("/instances/nms/failover", "{}").statusCode());
    }

    @Test
    void knowsNoOtherInstance() throws Exception {
        RestTest.problem(404, ErrorCode.UNKNOWN_INSTANCE, server.get("/instances/nix/copies"));
        RestTest.problem(409, ErrorCode.WRONG_STATE, server.get("/instances/log/copies"));
    }
}
