package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.access.api.LoginSessions;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.otp.Totp;
import io.understudy.web.node.MemoryRoster;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Console accounts with a TOTP token. */
class AccountTotpTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSWORD = "four words in a row";

    private Path tokenFile;
    private RestServer server;
    private MemoryRoster roster;
    private String cookie = "";
    private String half = "";
    private Totp totp;
    private JsonNode recoveryCodes;

    @BeforeEach
    void enrol(@TempDir Path data) throws Exception {
        tokenFile = Files.writeString(data.resolve("token"), RestServer.TOKEN);
        server = new RestServer(tokenFile);
        roster = server.node.everybody;
        server.post(
                "/people/accounts",
                JSON.writeValueAsString(
                        Map.of("name", "ann", "role", "administrator", "password", PASSWORD)));
        ok(signIn(""));
        totp =
                Totp.parse(ok(send("GET", "/session/totp/secret", Map.of())).get("secret").asText())
                        .orElseThrow();
        recoveryCodes = ok(enrol(PASSWORD, code())).get("recoveryCodes");
        roster.pass(Duration.ofSeconds(30));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String code() {
        return totp.code(roster.instant());
    }

    private HttpResponse<String> enrol(String password, String code) throws Exception {
        return send(
                "PUT",
                "/session/totp",
                Map.of("password", password, "secret", totp.base32(), "code", code));
    }

    private HttpResponse<String> signIn(String code) throws Exception {
        return send("POST", "/session", Map.of("name", "ann", "password", PASSWORD, "code", code));
    }

    /** Sends a request as a browser does, and keeps the session of the response. */
    private HttpResponse<String> send(String method, String path, Map<String, String> body)
            throws Exception {
        HttpResponse<String> response =
                server.send(
                        server.securely(path)
                                .header("Cookie", cookie)
                                .header("X-Session", half)
                                .method(
                                        method,
                                        body.isEmpty()
                                                ? HttpRequest.BodyPublishers.noBody()
                                                : HttpRequest.BodyPublishers.ofString(
                                                        JSON.writeValueAsString(body))));
        response.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.split(";", 2)[0]);
        half = JSON.readTree(response.body()).path("half").asText(half);
        return response;
    }

    private static JsonNode ok(HttpResponse<String> response) throws IOException {
        assertEquals(200, response.statusCode(), response.body());
        return JSON.readTree(response.body());
    }

    @Test
    void aCodeSignsInOnceOnEitherNode() throws Exception {
        RestTest.problem(403, ErrorCode.CODE_NEEDED, signIn(""));
        RestTest.problem(
                403, ErrorCode.WRONG_CODE, signIn(totp.code(roster.instant().minusSeconds(30))));
        ok(signIn(code()));
        LoginSessions other = roster.doors().sessions();
        LoginSessions.Credentials ann =
                new LoginSessions.Credentials("ann", PASSWORD, "192.0.2.1", null);
        assertEquals(
                ErrorCode.WRONG_CODE,
                assertThrows(RefusedException.class, () -> other.signIn(ann, code())).code());
        roster.pass(Duration.ofSeconds(30));
        assertEquals("ann", other.signIn(ann, code()).name());
    }

    @Test
    void wrongCodesAreThrottledButARecoveryCodeWorksOnce() throws Exception {
        for (int i = 0; i < 5; i++) {
            RestTest.problem(403, ErrorCode.WRONG_CODE, signIn(totp.code(Instant.EPOCH)));
        }
        RestTest.problem(429, ErrorCode.TOO_MANY_ATTEMPTS, signIn(code()));
        ok(signIn(recoveryCodes.get(0).asText()));
        RestTest.problem(403, ErrorCode.WRONG_CODE, signIn(recoveryCodes.get(0).asText()));
        assertEquals(
                9, ok(send("GET", "/session/totp", Map.of())).get("recoveryCodesLeft").asInt());
    }

    @Test
    void aNewPasswordKeepsTheTokenAndTheSession() throws Exception {
        ok(send("PUT", "/session/password", Map.of("password", PASSWORD, "fresh", PASSWORD)));
        assertTrue(ok(send("GET", "/people/accounts", Map.of())).at("/0/totp").asBoolean());
        RestTest.problem(403, ErrorCode.CODE_NEEDED, signIn(""));
        ok(signIn(code()));
    }

    @Test
    void thePasswordAloneNeitherReplacesNorRemovesTheToken() throws Exception {
        RestTest.problem(409, ErrorCode.REFUSED, enrol(PASSWORD, code()));
        RestTest.problem(
                403,
                ErrorCode.CODE_NEEDED,
                send("POST", "/session/totp/removal", Map.of("password", PASSWORD)));
        ok(send("POST", "/session/totp/removal", Map.of("password", PASSWORD, "code", code())));
        RestTest.problem(403, ErrorCode.WRONG_PASSWORD, enrol("another password", code()));
        RestTest.problem(403, ErrorCode.WRONG_CODE, enrol(PASSWORD, totp.code(Instant.EPOCH)));
        ok(signIn(""));
    }

    @Test
    void rootResetsALostTokenAndTheAuditLogHasNoSecret() throws Exception {
        new CommandRunner(server.request("").build().uri(), tokenFile)
                .run("access users reset-totp ann");
        assertEquals(401, send("GET", "/cluster", Map.of()).statusCode());
        ok(signIn(""));
        String audit = server.get("/audit").body();
        assertTrue(
                audit.contains("DELETE people/accounts/ann/totp")
                        && audit.contains("PUT session/totp"),
                audit);
        assertFalse(audit.contains(totp.base32()) || roster.document().contains(totp.base32()));
    }

    @Test
    void withoutQuorumNoCodeIsAcceptedButTheLinkIs() throws Exception {
        roster.majority = false;
        HttpResponse<String> refused = signIn(code());
        RestTest.problem(503, ErrorCode.NO_MAJORITY, refused);
        assertTrue(refused.body().contains("understudy access users link"), refused.body());
        String url = ok(server.post("/people/links", "{}")).get("url").asText();
        ok(send("POST", "/session/link", Map.of("code", url.substring(url.indexOf('=') + 1))));
        ok(send("GET", "/people/accounts", Map.of()));
    }

    /** Earlier releases keep these three fields, and compare all of the hash with 64 bytes. */
    @Test
    void anOlderNodeKeepsTheTokenAndMatchesNoPassword() throws Exception {
        JsonNode account = JSON.readTree(roster.document()).at("/accounts/0");
        assertEquals(6, account.size());
        JsonNode password = account.get("password");
        assertEquals(3, password.size());
        assertTrue(HexFormat.of().parseHex(password.get("hash").asText()).length > 64);
    }
}
