package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.access.audit.model.AuditRecord;
import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.web.aaa.SampleCampus;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names, secrets and audit records of the RADIUS routes. */
@Tag("servers")
class RadiusRoutesTest {

    @TempDir private static Path data;
    private static RadiusFixture radius;
    private static RestServer server;

    @BeforeAll
    static void start() throws Exception {
        radius = SampleCampus.start(data.resolve("run"));
        server = new RestServer(Files.writeString(data.resolve("token"), RestServer.TOKEN));
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            server.close();
        } finally {
            radius.close();
        }
    }

    private static int put(String path, String json) throws Exception {
        return server.send(
                        server.operator(path)
                                .header("Content-Type", "application/json")
                                .PUT(HttpRequest.BodyPublishers.ofString(json)))
                .statusCode();
    }

    private static AuditRecord lastRecord() {
        return server.node.audit.records.get(server.node.audit.records.size() - 1);
    }

    @Test
    void theAuditRecordOfADeviceHasTheChangedFieldsButNoSecret() throws Exception {
        String device =
                """
                {"address": "127.0.3.2", "name": "hall-3", "kind": "h3c", "secret": "hunter2-and-some-more",
                 "note": "behind the stage"}
                """;
        assertEquals(200, put("/aaa/devices/1", device));
        assertEquals("hunter2-and-some-more", radius.query("SELECT secret FROM nas"));
        assertEquals("name=hall-2", lastRecord().before());
        assertEquals("name=hall-3, secret=changed", lastRecord().after());
    }

    @Test
    void aNameInThePathMayContainASlash() throws Exception {
        server.post("/aaa/users", "{\"name\":\"host/pc-7\",\"password\":\"x\"}");
        assertEquals(200, put("/aaa/users/host/pc-7", "{}"));
        assertEquals(200, put("/aaa/groups/floor/2", "{\"vlan\":\"2\"}"));
        assertEquals("floor/2", radius.query("SELECT groupname FROM radgroupreply"));
    }

    @Test
    void aNameWithABackslashIsGivenInTheQuery() throws Exception {
        server.post("/aaa/users", "{\"name\":\"DOM\\\\ann\",\"password\":\"x\"}");
        String user = "/aaa/user?name=DOM%5Cann";
        assertEquals(200, put(user, "{}"));
        assertEquals(200, server.send(server.operator(user).DELETE()).statusCode());
        assertEquals("DOM\\ann", lastRecord().comment());
        assertEquals(400, server.send(server.operator("/aaa/user").DELETE()).statusCode());
    }

    @Test
    void aKeyThatIsSentToASessionIsNotAudited() throws Exception {
        assertEquals(400, put("/aaa/sessions/1", "{\"attributes\":{}}"));
        put("/aaa/sessions/1", "{\"attributes\":{\"Cisco-AVPair\":\"psk=hunter2\"}}");
        assertEquals(
                "Cisco-AVPair = psk=hunter2",
                radius.query("SELECT change FROM understudy_session_order"));
        assertEquals("{Cisco-AVPair=changed}", lastRecord().after());
    }

    @Test
    void errorsAreTranslated() throws Exception {
        HttpResponse<String> refused =
                server.send(
                        server.operator("/aaa/users/nobody").header("Accept-Language", "ja").GET());
        assertEquals(404, refused.statusCode());
        assertTrue(refused.body().contains("ユーザー「nobody」は存在しません"), refused.body());
    }

    @Test
    void aSpreadsheetMayBeLargerThanAJsonBody() throws Exception {
        String csv = "name,password,note\n" + ("ann,x," + "n".repeat(450) + "\n").repeat(5000);
        assertEquals(413, server.post("/aaa/devices", csv).statusCode());
        HttpResponse<String> preview =
                server.send(
                        server.operator("/aaa/imports?kind=users&dryRun=true")
                                .header("Content-Type", "application/octet-stream")
                                .POST(HttpRequest.BodyPublishers.ofString(csv)));
        assertEquals(200, preview.statusCode(), preview.body());
    }

    @Test
    void withoutTheServiceItsRoutesAreUnavailable() throws Exception {
        assertTrue(server.get("/session").body().contains("\"parts\":[\"aaa\"]"));
        Path registration = data.resolve("run/part-aaa");
        Path moved = Files.move(registration, data.resolve("moved"));
        try {
            HttpResponse<String> response = server.get("/aaa/sessions");
            assertEquals(503, response.statusCode());
            assertTrue(response.body().contains("PART_SILENT"), response.body());
            assertFalse(server.get("/session").body().contains("\"aaa\""));
        } finally {
            Files.move(moved, registration);
        }
    }
}
