package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.access.audit.model.AuditRecord;
import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.node.face.ErrorCode;
import io.understudy.otp.Totp;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Self-service and the tokens of RADIUS users, with a real database and RADIUS server. */
@Tag("servers")
class SelfServiceTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSWORD = "the first password";
    private static final String FRESH = "a much better password";

    @TempDir private static Path data;
    private static RadiusFixture radius;
    private static RestServer server;
    private static CommandRunner command;

    @BeforeAll
    static void start() throws Exception {
        radius = new RadiusFixture(data.resolve("run"));
        server = new RestServer(Files.writeString(data.resolve("token"), RestServer.TOKEN));
        command = new CommandRunner(server.page(), data.resolve("token"));
        server.beans();
        RestTest.problem(404, ErrorCode.NOT_FOUND, signIn("ann", PASSWORD, ""));
        radius.startDaemon("radius.self-service=yes", "radius.self-service-groups=students, staff");
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            server.close();
        } finally {
            radius.close();
        }
    }

    private static void add(String name) {
        command.run(0, PASSWORD, "radius users add " + name + " --groups staff");
    }

    private static HttpResponse<String> send(
            String method, String path, String session, Map<String, String> body) throws Exception {
        return server.send(
                server.securely("/self-service" + path)
                        .timeout(Duration.ofSeconds(120))
                        .header("X-Self-Service", session)
                        .method(
                                method,
                                body.isEmpty()
                                        ? HttpRequest.BodyPublishers.noBody()
                                        : HttpRequest.BodyPublishers.ofString(
                                                JSON.writeValueAsString(body))));
    }

    private static HttpResponse<String> signIn(String name, String password, String code)
            throws Exception {
        return send(
                "POST", "/session", "", Map.of("name", name, "password", password, "code", code));
    }

    private static JsonNode ok(HttpResponse<String> response) throws IOException {
        assertEquals(200, response.statusCode(), response.body());
        return JSON.readTree(response.body());
    }

    private static String session(String name, String code) throws Exception {
        return ok(signIn(name, PASSWORD, code)).get("session").asText();
    }

    private static HttpResponse<String> enrol(String session, Totp totp, String code)
            throws Exception {
        return send(
                "PUT",
                "/totp",
                session,
                Map.of("password", PASSWORD, "secret", totp.base32(), "code", code));
    }

    @Test
    void aUserSeesTheQuotaAndChangesAHashedPassword() throws Exception {
        radius.query(
                """
                INSERT INTO radcheck (username, attribute, op, value) VALUES
                    ('ann', 'MD5-Password', ':=', md5('%s')), ('ann', 'Max-All-Octets', ':=', '5000000000');
                INSERT INTO radusergroup (username, groupname) VALUES ('ann', 'students');
                INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctstoptime,
                    acctsessiontime, acctinputoctets, acctoutputoctets) VALUES ('1', '1', 'ann', '192.0.2.1', now(), now(), 0, 100, 900)
                """
                        .formatted(PASSWORD));
        command.awaitLogin("ann", PASSWORD, true);
        String session = session("ann@example.edu", "");
        JsonNode quota = ok(send("GET", "/account", session, Map.of())).at("/usage/quotas/0");
        assertEquals(
                List.of(1000L, 5_000_000_000L),
                List.of(quota.path("used").asLong(), quota.path("limit").asLong()));

        RestTest.problem(
                403,
                ErrorCode.WRONG_PASSWORD,
                send("PUT", "/password", session, Map.of("password", "other", "fresh", FRESH)));
        RestTest.problem(
                400,
                ErrorCode.MALFORMED_REQUEST,
                send("PUT", "/password", session, Map.of("password", PASSWORD, "fresh", "short")));
        String renewed =
                ok(send("PUT", "/password", session, Map.of("password", PASSWORD, "fresh", FRESH)))
                        .get("session")
                        .asText();
        AuditRecord record = server.node.audit.records.get(server.node.audit.records.size() - 1);
        assertEquals(
                "ann (self-service): PUT self-service/password",
                record.who() + ": " + record.object());
        command.awaitLogin("ann", FRESH, true);
        command.awaitLogin("ann", PASSWORD, false);
        assertEquals(
                "0", radius.query("SELECT count(*) FROM radcheck WHERE value LIKE '%better%'"));
        RestTest.problem(
                401, ErrorCode.UNAUTHENTICATED, send("GET", "/account", session, Map.of()));
        ok(send("GET", "/account", renewed, Map.of()));
    }

    @Test
    void anEnrolledTokenIsReplacedOnlyInASessionThatBeganWithACode() throws Exception {
        add("bob");
        String earlier = session("bob", "");
        Totp totp =
                Totp.parse(
                                ok(send("GET", "/totp/secret", earlier, Map.of()))
                                        .get("secret")
                                        .asText())
                        .orElseThrow();
        RestTest.problem(403, ErrorCode.WRONG_CODE, enrol(earlier, totp, totp.code(Instant.EPOCH)));
        String code = totp.code(Instant.now());
        JsonNode recovery = ok(enrol(earlier, totp, code)).get("recoveryCodes");
        command.awaitLogin("bob", PASSWORD + code, false, "used before");

        Totp other = Totp.generate(new SecureRandom());
        RestTest.problem(
                401, ErrorCode.UNAUTHENTICATED, enrol(earlier, other, other.code(Instant.now())));
        RestTest.problem(403, ErrorCode.CODE_NEEDED, signIn("bob", PASSWORD, ""));
        RestTest.problem(
                403, ErrorCode.WRONG_CODE, signIn("bob", PASSWORD, totp.code(Instant.EPOCH)));
        assertEquals(
                "1", radius.query("SELECT failures FROM understudy_totp WHERE username = 'bob'"));
        ok(enrol(session("bob", recovery.get(0).asText()), other, other.code(Instant.now())));
        RestTest.problem(
                403, ErrorCode.WRONG_CODE, signIn("bob", PASSWORD, recovery.get(1).asText()));
    }

    @Test
    void aTokenSurvivesEditsAndImportsUntilItIsReset() throws Exception {
        add("eve");
        Totp totp =
                Totp.parse(command.run("radius totp enrol eve").lines().toList().get(1))
                        .orElseThrow();
        CommandRunner.assertContains(command.run(1, "", "radius totp enrol eve"), "already has");
        assertEquals(
                "t",
                radius.query(
                        "SELECT secret LIKE 'sealed:%' FROM understudy_totp WHERE username = 'eve'"));
        command.run(0, FRESH, "radius users password eve");
        command.awaitLogin("eve", FRESH, false, "code is missing");
        command.run(
                "radius import --replace --users "
                        + Files.writeString(
                                data.resolve("users"), "eve Cleartext-Password := moved\n"));
        command.awaitLogin("eve", "moved", false, "code is missing");
        command.awaitLogin("eve", "moved" + totp.code(Instant.now()), true);
        CommandRunner.assertContains(
                command.run("radius totp show eve"), "Recovery codes left: 10");

        command.run("radius totp reset eve");
        command.awaitLogin("eve", "moved", true);
        CommandRunner.assertContains(
                command.run(0, totp.base32(), "radius totp enrol eve --secret"), totp.base32());
        command.run("radius users remove eve");
        assertEquals(
                "0", radius.query("SELECT count(*) FROM understudy_totp WHERE username = 'eve'"));
    }

    @Test
    void everyRefusedSignInLooksTheSame() throws Exception {
        add("cat");
        command.run(0, PASSWORD, "radius users add outsider");
        command.run(0, "001122334455", "radius users add 001122334455 --groups staff");
        String wrong = signIn("cat", "another password", "").body();
        assertTrue(wrong.contains("WRONG_PASSWORD"), wrong);
        assertEquals(wrong, signIn("unknown", PASSWORD, "").body());
        assertEquals(wrong, signIn("outsider", PASSWORD, "").body());
        assertEquals(wrong, signIn("001122334455", "001122334455", "").body());

        String session = session("cat", "");
        radius.query(
                "INSERT INTO radcheck (username, attribute, op, value) VALUES ('cat', 'Auth-Type', ':=', 'Reject')");
        assertEquals(wrong, signIn("cat", PASSWORD, "").body());
        RestTest.problem(
                401, ErrorCode.UNAUTHENTICATED, send("GET", "/account", session, Map.of()));
    }

    @Test
    @Tag("full")
    void wrongPasswordsAreThrottledWhetherOrNotTheNameExists() throws Exception {
        add("dan");
        for (String name : List.of("dan", "nobody")) {
            int attempts = 1;
            while (signIn(name + "@realm" + attempts, "another password", "").statusCode() == 403) {
                assertTrue(attempts++ < 11, "never throttled");
            }
            assertTrue(attempts > 5, "throttled too early");
        }
    }

    @Test
    void aSessionOpensNoOtherRouteAndItsRequestsAreLimited() throws Exception {
        add("fay");
        String session = session("fay", "");
        assertEquals(
                401,
                server.send(server.securely("/aaa/users").header("X-Self-Service", session))
                        .statusCode());
        assertEquals(
                401,
                server.send(
                                server.securely("/aaa/users")
                                        .header("Authorization", "Bearer " + session))
                        .statusCode());
        RestTest.problem(
                403,
                ErrorCode.HTTPS_NEEDED,
                server.send(
                        server.request("/self-service/account").header("X-Self-Service", session)));
        int requests = 0;
        while (send("GET", "/totp/secret", session, Map.of()).statusCode() == 200) {
            assertTrue(requests++ < 110, "never limited");
        }
        assertTrue(requests >= 99, "limited too early");
    }
}
