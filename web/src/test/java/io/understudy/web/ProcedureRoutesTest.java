package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Upgrades and rehearsals through REST. */
class ProcedureRoutesTest {

    private static RestServer server;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        server = new RestServer(Files.writeString(data.resolve("token"), RestServer.TOKEN + "\n"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void nothingAsked() {
        server.node.procedures.asked.clear();
    }

    @Test
    void omittedFieldsGetTheDocumentedDefaults() throws Exception {
        assertEquals(200, server.post("/upgrade", "{\"withoutBackup\":true}").statusCode());
        assertEquals(200, server.post("/rehearsals", "{\"instance\":\"nms\"}").statusCode());
        assertEquals(
                List.of(
                        "upgrade PT5M true null",
                        "rehearse nms RehearsalSettings[mode=SWITCHOVER, stayMillis=60000, maxOutageMillis=30000]"),
                server.node.procedures.asked);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/upgrade | {} | 400 | archive",
                "/upgrade | {\"withoutBackup\":true,\"soak\":\"2d\"} | 400 | soak",
                "/rehearsals | {\"instance\":\"nms\",\"maxOutage\":\"0s\"} | 400 | maxOutage",
                "/rehearsals | {\"instance\":\"nms\",\"mode\":\"PANIC\"} | 400 | mode",
                "/rehearsals | {\"instance\":\"other\"} | 404 | other"
            })
    void aBadRequestNamesItsFaultAndStartsNothing(
            String path, String body, int status, String named) throws Exception {
        HttpResponse<String> answer = server.post(path, body);
        assertEquals(status, answer.statusCode(), answer.body());
        assertTrue(answer.body().contains(named), answer.body());
        assertEquals(List.of(), server.node.procedures.asked);
    }
}
