package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.access.audit.model.AuditRecord;
import io.understudy.node.face.ErrorCode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records of requests, and how they are read. */
class AuditRoutesTest {

    private static final String ACCOUNT =
            "{\"name\":\"li.wei\",\"role\":\"%s\",\"password\":\"four words in a row\"}";

    @TempDir Path data;
    private RestServer server;

    @BeforeEach
    void start() throws IOException {
        Path token = data.resolve("token");
        Files.writeString(token, RestServer.TOKEN + "\n");
        server = new RestServer(token);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private AuditRecord last() {
        List<AuditRecord> all = server.node.audit.records;
        return all.get(all.size() - 1);
    }

    @Test
    void aChangeIsRecordedWithWhoWhatAndWhy() throws Exception {
        server.post("/instances/nms/switchover", "{\"comment\":\"patch day\"}");
        assertEquals("operator", last().who());
        assertEquals("file", last().how());
        assertEquals("instance.move", last().permission());
        assertEquals("POST instances/nms/switchover", last().object());
        assertEquals("BEGUN", last().outcome());
        assertEquals("patch day", last().comment());
        server.send(
                server.operator("/configuration")
                        .header("Content-Type", "application/yaml")
                        .header("If-Match", "*")
                        .PUT(HttpRequest.BodyPublishers.ofString("group: campus\n")));
        assertEquals("2.1 > 2.2", last().before() + " > " + last().after());
    }

    @Test
    void readingAndDroppingASplitAreRecorded() throws Exception {
        assertEquals(
                "PK",
                server.send(
                                server.operator("/splits/7/export")
                                        .setHeader("Accept", "application/zip"))
                        .body());
        assertEquals("split.read GET splits/7/export", last().permission() + " " + last().object());
        assertEquals(200, server.delete("/splits/7").statusCode());
        assertEquals("instance.accept-loss DONE", last().permission() + " " + last().outcome());
        assertEquals(
                404,
                server.send(
                                server.operator("/splits/7/export")
                                        .setHeader("Accept", "application/zip"))
                        .statusCode());
    }

    @Test
    void readingAndPlanningLeaveNoRecord() throws Exception {
        server.get("/cluster");
        server.put("/configuration?dryRun=true", "group: campus\n");
        assertEquals(List.of(), server.node.audit.records);
    }

    @Test
    void aChangeThatCannotBePlannedIsRecordedWhateverTheQuerySays() throws Exception {
        assertEquals(202, server.post("/instances/nms/switchover?dryRun=true", "{}").statusCode());
        assertEquals("instance.move BEGUN", last().permission() + " " + last().outcome());
    }

    @Test
    void passwordsAppearAsChangedAndRolesAsTheyWere() throws Exception {
        server.post("/people/accounts", ACCOUNT.formatted("viewer"));
        assertEquals("li.wei: viewer", last().after());
        assertEquals("Created account li.wei", last().action().toString());
        server.send(
                server.operator("/people/accounts/li.wei")
                        .header("Content-Type", "application/json")
                        .header("If-Match", "*")
                        .PUT(
                                HttpRequest.BodyPublishers.ofString(
                                        "{\"role\":\"operator\",\"password\":\"other words in a"
                                                + " row\"}")));
        assertEquals("viewer", last().before());
        assertEquals("operator, password changed", last().after());
        server.send(
                server.securely("/session")
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        "{\"name\":\"li.wei\",\"password\":\"other words in a"
                                                + " row\"}")));
        assertEquals("li.wei session", last().who() + " " + last().how());
        assertFalse(server.node.audit.records.toString().contains("words"));
    }

    @Test
    void whoIsTurnedAwayIsRecorded() throws Exception {
        server.send(
                server.request("/instances/nms/switchover")
                        .POST(HttpRequest.BodyPublishers.noBody()));
        assertEquals(
                "- - UNAUTHENTICATED",
                last().who() + " " + last().object() + " " + last().outcome());
        server.post("/instances/none/switchover", "{}");
        assertEquals("UNKNOWN_INSTANCE", last().outcome());
    }

    @Test
    void whereNothingCanBeRecordedMovesGoOnAndAccountsStay() throws Exception {
        server.node.audit.broken = true;
        assertEquals(202, server.post("/instances/nms/switchover", "{}").statusCode());
        RestTest.problem(
                503,
                ErrorCode.NO_AUDIT,
                server.post("/people/accounts", ACCOUNT.formatted("viewer")));
        assertEquals("[]", server.get("/people/accounts").body());
        RestTest.problem(503, ErrorCode.NO_AUDIT, server.post("/certificates/renew", "{}"));
        assertEquals(0, server.certificates.renewed);
    }

    @Test
    void recordsAreSearchedPageByPage() throws Exception {
        for (String action : List.of("switchover", "fallback", "recover")) {
            server.post("/instances/nms/" + action, "{}");
        }
        JsonNode first = new ObjectMapper().readTree(server.get("/audit?limit=2").body());
        assertEquals("POST instances/nms/recover", first.at("/records/0/object").asText());
        assertEquals("beta", first.at("/silent/0").asText());
        JsonNode second =
                new ObjectMapper()
                        .readTree(
                                server.get("/audit?limit=2&after=" + first.path("next").asText())
                                        .body());
        assertEquals(1, second.path("records").size());
        assertTrue(server.get("/audit?text=FALLBACK").body().contains("fallback"));
        String chinese =
                server.send(
                                server.operator("/audit?text=%E5%9B%9E%E5%88%87")
                                        .header("Accept-Language", "zh-CN"))
                        .body();
        assertTrue(chinese.contains("nms/fallback") && !chinese.contains("nms/recover"), chinese);
        for (String wrong : List.of("since=yesterday", "after=x", "limit=0")) {
            assertEquals(400, server.get("/audit?" + wrong).statusCode(), wrong);
        }
    }

    @Test
    void anExportOpensInASpreadsheetAndIsRecorded() throws Exception {
        server.post("/instances/nms/switchover", "{\"comment\":\"=1+1 升级\"}");
        HttpResponse<String> table =
                server.send(server.operator("/audit").header("Accept", "text/csv"));
        assertTrue(table.body().startsWith("\ufeff\"time\","), table.body());
        assertTrue(table.body().contains(",\"'=1+1 升级\","), table.body());
        assertTrue(table.body().contains("\"beta\""), table.body());
        assertEquals("GET audit", last().object());
    }

    @ParameterizedTest
    @CsvSource({"DONE, Switched over instance nms", "FAILED, Switch over instance nms"})
    void theResultOfAMoveIsRecordedAndReplacesItsStartInAMergedList(String outcome, String action)
            throws Exception {
        server.post("/instances/nms/switchover", "{\"comment\":\"patch day\"}");
        server.node.operationState = outcome;
        Awaitility.await().until(() -> last().outcome().equals(outcome));

        assertEquals(2, records("").size());
        JsonNode merged = records("?merge=true&text=over+instance");
        assertEquals(List.of(action), merged.findValuesAsText("action"));
        assertTrue(merged.at("/0/comment").asText().startsWith("patch day; "), merged::toString);
        String csv = server.send(server.operator("/audit").header("Accept", "text/csv")).body();
        assertTrue(csv.contains(action), csv);
    }

    private JsonNode records(String query) throws Exception {
        return new ObjectMapper().readTree(server.get("/audit" + query).body()).path("records");
    }
}
