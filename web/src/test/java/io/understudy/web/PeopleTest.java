package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.node.face.ErrorCode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts, sessions and tokens, as browsers and programs use them. */
class PeopleTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSWORD = "four words in a row";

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

    private static String json(Object... pairs) throws IOException {
        Map<String, Object> body = new java.util.TreeMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            body.put((String) pairs[i], pairs[i + 1]);
        }
        return JSON.writeValueAsString(body);
    }

    private HttpResponse<String> make(String name, String role) throws Exception {
        return server.post(
                "/people/accounts", json("name", name, "role", role, "password", PASSWORD));
    }

    private HttpResponse<String> signIn(String name, String password) throws Exception {
        return server.send(
                server.securely("/session")
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        json("name", name, "password", password))));
    }

    /** What a browser keeps. */
    private record Browser(String cookie, String half) {

        static Browser of(HttpResponse<String> answer) throws IOException {
            assertEquals(200, answer.statusCode(), answer.body());
            return new Browser(cookie(answer), JSON.readTree(answer.body()).path("half").asText());
        }

        private static String cookie(HttpResponse<String> answer) {
            List<String> set = answer.headers().allValues("Set-Cookie");
            assertTrue(set.get(0).endsWith("SameSite=Strict; Max-Age=43200"), set.toString());
            return set.get(0).split(";")[0];
        }

        HttpRequest.Builder on(HttpRequest.Builder request) {
            return request.header("Cookie", cookie).header("X-Session", half);
        }
    }

    private HttpResponse<String> asks(Browser browser, String path) throws Exception {
        return server.send(browser.on(server.securely(path)));
    }

    private HttpResponse<String> posts(Browser browser, String path, String body) throws Exception {
        return server.send(
                browser.on(server.securely(path)).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    @Test
    void anAccountSignsInOverHttpsAndDoesWhatItsRoleAllows() throws Exception {
        assertEquals(201, make("li.wei", "operator").statusCode());
        Browser browser = Browser.of(signIn("Ｌi.Wei", PASSWORD));
        JsonNode session = JSON.readTree(asks(browser, "/session").body());
        assertEquals("li.wei", session.get("name").asText());
        assertEquals("operator", session.get("role").asText());
        assertFalse(session.get("permissions").toString().contains("people.read"));
        assertEquals(202, posts(browser, "/instances/nms/switchover", "{}").statusCode());
        assertTrue(server.node.commands.get(0).by().startsWith("li.wei from 127."));
        RestTest.problem(403, ErrorCode.FORBIDDEN, asks(browser, "/people/accounts"));
    }

    @Test
    void serverInfoListsSessionsAndTrapDestinationsOnlyForThosePermitted() throws Exception {
        make("li.wei", "viewer");
        make("ann", "administrator");
        Map<String, Object> manager =
                Map.of(
                        "name",
                        "nms",
                        "kind",
                        "snmp",
                        "address",
                        "192.0.2.9:162",
                        "version",
                        "v2c",
                        "community",
                        "community-secret");
        server.notices.change(Map.of("destinations", List.of(manager)), Optional.empty(), "test");
        Browser viewer = Browser.of(signIn("li.wei", PASSWORD));
        Browser administrator = Browser.of(signIn("ann", PASSWORD));

        JsonNode restricted = JSON.readTree(asks(viewer, "/node/server-info").body());
        JsonNode full = JSON.readTree(asks(administrator, "/node/server-info").body());
        assertEquals(
                200, server.send(viewer.on(server.securely("/session")).DELETE()).statusCode());
        JsonNode later = JSON.readTree(asks(administrator, "/node/server-info").body());

        assertEquals(List.of("1", "1"), restricted.findValuesAsText("value"));
        List<String> values = full.findValuesAsText("value");
        assertEquals(List.of("2", "192.0.2.9:162"), values.subList(0, 2));
        assertEquals(List.of("li.wei", "ann"), List.of(values.get(3), values.get(8)));
        assertTrue(values.get(4).startsWith("127."), values::toString);
        assertEquals("2026-01-02T12:00:00Z", values.get(5));
        assertFalse(later.toString().contains("li.wei"), later::toString);
    }

    @Test
    void aTicketIsNothingWithoutThePagesHalfNorOverPlainHttp() throws Exception {
        make("li.wei", "viewer");
        Browser browser = Browser.of(signIn("li.wei", PASSWORD));
        Browser service = new Browser(browser.cookie(), "stolen");
        RestTest.problem(401, ErrorCode.UNAUTHENTICATED, asks(service, "/cluster"));
        RestTest.problem(
                401,
                ErrorCode.UNAUTHENTICATED,
                server.send(browser.on(server.request("/cluster"))));
        HttpResponse<String> plain =
                server.post("/session", json("name", "li.wei", "password", PASSWORD));
        RestTest.problem(403, ErrorCode.HTTPS_NEEDED, plain);
    }

    @Test
    void sessionsEndByTimeBySigningOutAndByAChange() throws Exception {
        make("li.wei", "viewer");
        Browser first = Browser.of(signIn("li.wei", PASSWORD));
        Browser second = Browser.of(signIn("li.wei", PASSWORD));
        String out = server.send(first.on(server.securely("/session")).DELETE()).body();
        assertEquals("{\"everywhere\":true}", out);
        assertEquals(401, asks(first, "/cluster").statusCode());
        assertEquals(200, asks(second, "/cluster").statusCode());
        server.send(
                server.operator("/people/accounts/li.wei")
                        .header("Content-Type", "application/json")
                        .header("If-Match", "*")
                        .PUT(HttpRequest.BodyPublishers.ofString(json("role", "operator"))));
        assertEquals(401, asks(second, "/cluster").statusCode());
        Browser third = Browser.of(signIn("li.wei", PASSWORD));
        server.node.everybody.pass(Duration.ofHours(12));
        assertEquals(401, asks(third, "/cluster").statusCode());
    }

    @Test
    void whereNobodyIsASessionLooksOnAndTheRestNeedsThePassword() throws Exception {
        make("li.wei", "administrator");
        Browser browser = Browser.of(signIn("li.wei", PASSWORD));
        server.node.everybody.pass(Duration.ofMinutes(11));
        RestTest.problem(
                403,
                ErrorCode.PASSWORD_NEEDED,
                posts(browser, "/people/accounts", json("name", "x", "password", PASSWORD)));
        server.node.everybody.pass(Duration.ofMinutes(20));
        assertEquals(200, asks(browser, "/cluster").statusCode());
        RestTest.problem(
                403, ErrorCode.PASSWORD_NEEDED, posts(browser, "/instances/nms/switchover", "{}"));
        RestTest.problem(
                403,
                ErrorCode.WRONG_PASSWORD,
                posts(browser, "/session/password", json("password", "something else")));
        HttpResponse<String> again =
                posts(browser, "/session/password", json("password", PASSWORD));
        Browser awake = new Browser(Browser.cookie(again), browser.half());
        assertEquals(
                201,
                posts(awake, "/people/accounts", json("name", "x", "password", PASSWORD))
                        .statusCode());
    }

    @Test
    void guessingIsSlowedForStrangersAndNotForTheBrowserThatWasHere() throws Exception {
        make("li.wei", "administrator");
        HttpResponse<String> before = signIn("li.wei", PASSWORD);
        String known = before.headers().allValues("Set-Cookie").get(1).split(";")[0];
        for (int i = 0; i < 5; i++) {
            RestTest.problem(403, ErrorCode.WRONG_PASSWORD, signIn("li.wei", "guess " + i));
        }
        RestTest.problem(429, ErrorCode.TOO_MANY_ATTEMPTS, signIn("li.wei", PASSWORD));
        HttpResponse<String> owner =
                server.send(
                        server.securely("/session")
                                .header("Cookie", known)
                                .POST(
                                        HttpRequest.BodyPublishers.ofString(
                                                json("name", "li.wei", "password", PASSWORD))));
        assertEquals(200, owner.statusCode(), owner.body());
        server.node.everybody.pass(Duration.ofSeconds(2));
        assertEquals(200, signIn("li.wei", PASSWORD).statusCode());
    }

    @Test
    void anUnknownNameGetsTheSameAnswer() throws Exception {
        make("li.wei", "viewer");
        String wrong = signIn("li.wei", "not this one").body();
        assertEquals(wrong, signIn("nobody", "not this one").body());
        assertEquals(wrong, signIn("<b>", "not this one").body());
    }

    @Test
    void namesAreOneInAllTheirFormsAndWhatCannotBeSeenIsRefused() throws Exception {
        assertEquals(201, make("Zoë 王小明", "viewer").statusCode());
        RestTest.problem(409, ErrorCode.NAME_TAKEN, make("zoe\u0308 王小明", "viewer"));
        for (String bad :
                List.of("", " ", "<script>", "a\u202eb", "\u3164", "a\u200bb", "x".repeat(65))) {
            RestTest.problem(400, ErrorCode.MALFORMED_REQUEST, make(bad, "viewer"));
        }
        RestTest.problem(
                400,
                ErrorCode.MALFORMED_REQUEST,
                server.post("/people/accounts", json("name", "x", "password", "elevenchars")));
    }

    @Test
    void theSecondOfTwoWhoChangeAnAccountIsToldAndTheLastAdministratorStays() throws Exception {
        make("li.wei", "administrator");
        HttpRequest.Builder change =
                server.operator("/people/accounts/li.wei")
                        .header("Content-Type", "application/json")
                        .header("If-Match", "\"1\"")
                        .PUT(HttpRequest.BodyPublishers.ofString(json("password", PASSWORD + "!")));
        assertEquals(200, server.send(change).statusCode());
        RestTest.problem(412, ErrorCode.ACCOUNT_CHANGED, server.send(change));
        RestTest.problem(
                409,
                ErrorCode.LAST_ADMINISTRATOR,
                server.send(
                        server.operator("/people/accounts/li.wei")
                                .header("If-Match", "*")
                                .DELETE()));
        RestTest.problem(
                428,
                ErrorCode.CONDITION_MISSING,
                server.send(server.operator("/people/accounts/li.wei").DELETE()));
    }

    private HttpResponse<String> follow(String code, String... who) throws Exception {
        String body =
                who.length == 0
                        ? json("code", code)
                        : json("code", code, "name", who[0], "password", PASSWORD);
        return server.send(
                server.securely("/session/link").POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private String link() throws Exception {
        String url = JSON.readTree(server.post("/people/links", "{}").body()).get("url").asText();
        assertTrue(url.startsWith("https://127.83.1.1:8443/#first="), url);
        return url.substring(url.indexOf('=') + 1);
    }

    @Test
    void aLinkMakesTheFirstAdministratorAndLaterOpensForAnHour() throws Exception {
        RestTest.problem(403, ErrorCode.LINK_VOID, follow("guessed"));
        String code = link();
        assertEquals("{\"first\":true}", follow(code).body());
        Browser first = Browser.of(follow(code, "li.wei"));
        assertEquals(200, asks(first, "/people/accounts").statusCode());
        RestTest.problem(403, ErrorCode.LINK_VOID, follow(code));

        Browser root = Browser.of(follow(link()));
        assertEquals(200, asks(root, "/people/accounts").statusCode());
        server.node.everybody.pass(Duration.ofHours(1));
        assertEquals(401, asks(root, "/cluster").statusCode());
        assertEquals(
                List.of("PEOPLE_LINK", "PEOPLE_FIRST", "PEOPLE_LINK", "PEOPLE_LINK_USED"),
                server.node.everybody.told);
        String late = link();
        server.node.everybody.pass(Duration.ofHours(1));
        RestTest.problem(403, ErrorCode.LINK_VOID, follow(late));
    }

    @Test
    void theTokenFileOpensNoAccountsFromAnotherHost() throws Exception {
        HttpRequest.Builder elsewhere =
                server.operator("/people/accounts").header("X-Forwarded-For", "192.0.2.7");
        RestTest.problem(403, ErrorCode.FORBIDDEN, server.send(elsewhere));
    }

    @Test
    void aTokenDoesWhatItsRoleAllowsUntilItEnds() throws Exception {
        make("li.wei", "operator");
        Browser browser = Browser.of(signIn("li.wei", PASSWORD));
        RestTest.problem(
                403,
                ErrorCode.FORBIDDEN,
                posts(browser, "/people/tokens", json("name", "x", "role", "administrator")));
        HttpResponse<String> made =
                posts(
                        browser,
                        "/people/tokens",
                        json(
                                "name",
                                "robot",
                                "role",
                                "operator",
                                "permissions",
                                List.of("node.stop")));
        String token = JSON.readTree(made.body()).get("token").asText();
        assertTrue(token.matches("understudy_[A-Za-z0-9_-]{43}"), made.body());
        assertFalse(server.get("/people/tokens").body().contains(token));
        assertEquals(202, asProgram(token, "/node/stop", "{}").statusCode());
        RestTest.problem(
                403, ErrorCode.PASSWORD_NEEDED, asProgram(token, "/instances/nms/readmit", "{}"));
        String another = json("name", "x");
        RestTest.problem(403, ErrorCode.FORBIDDEN, asProgram(token, "/people/tokens", another));
        server.node.everybody.pass(Duration.ofDays(90));
        RestTest.problem(401, ErrorCode.UNAUTHENTICATED, asProgram(token, "/node/stop", "{}"));
    }

    private HttpResponse<String> asProgram(String token, String path, String body)
            throws Exception {
        return server.send(program(token, path).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder program(String token, String path) {
        return server.request(path)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json");
    }

    private static String token(HttpResponse<String> made) throws IOException {
        assertEquals(201, made.statusCode(), made.body());
        return JSON.readTree(made.body()).get("token").asText();
    }

    @Test
    void aProgramIsNobodysAccount() throws Exception {
        make("li.wei", "viewer");
        Browser viewer = Browser.of(signIn("li.wei", PASSWORD));
        RestTest.problem(
                409, ErrorCode.NAME_TAKEN, posts(viewer, "/people/tokens", json("name", "Li.Wei")));
        String early = token(posts(viewer, "/people/tokens", json("name", "robot")));
        make("sato", "administrator");
        Browser sato = Browser.of(signIn("sato", PASSWORD));
        token(posts(sato, "/people/tokens", json("name", "nightly")));
        assertEquals("[]", server.send(program(early, "/people/tokens")).body());
        RestTest.problem(
                403,
                ErrorCode.FORBIDDEN,
                server.send(program(early, "/people/tokens/nightly").DELETE()));
        assertTrue(asks(viewer, "/people/tokens").body().contains("\"robot\""));
        assertEquals(
                200,
                server.send(viewer.on(server.securely("/people/tokens/robot")).DELETE())
                        .statusCode());
    }

    @Test
    void aPrivateKeyIsTakenFromAfarByHttpsOnly() throws Exception {
        String robot =
                token(
                        server.post(
                                "/people/tokens",
                                json(
                                        "name",
                                        "robot",
                                        "role",
                                        "administrator",
                                        "permissions",
                                        List.of("certificates.change"))));
        HttpRequest.BodyPublisher pem =
                HttpRequest.BodyPublishers.ofString(json("pem", "-----BEGIN CERTIFICATE-----"));
        String own = "/certificates/own";
        RestTest.problem(
                403,
                ErrorCode.HTTPS_NEEDED,
                server.send(program(robot, own).header("X-Forwarded-For", "192.0.2.7").PUT(pem)));
        assertNull(server.certificates.installed);
        HttpRequest.Builder file = server.operator(own).header("Content-Type", "application/json");
        RestTest.problem(
                403,
                ErrorCode.FORBIDDEN,
                server.send(file.copy().header("X-Forwarded-For", "192.0.2.7").PUT(pem)));
        assertEquals(200, server.send(file.PUT(pem)).statusCode());
        assertEquals(
                200,
                server.send(
                                server.securely(own)
                                        .header("Authorization", "Bearer " + robot)
                                        .header("X-Forwarded-For", "192.0.2.7")
                                        .PUT(pem))
                        .statusCode());
    }

    @Test
    void thePasswordOfAPkcs12FileReachesTheNodeButNotTheAuditLog() throws Exception {
        String body = json("pkcs12", "MIIB", "password", "open sesame");
        HttpResponse<String> answer =
                server.send(
                        server.operator("/certificates/own")
                                .header("Content-Type", "application/json")
                                .PUT(HttpRequest.BodyPublishers.ofString(body)));
        assertEquals(200, answer.statusCode(), answer.body());
        assertEquals("open sesame", server.certificates.received.password());
        String audit = server.get("/audit").body();
        assertTrue(audit.contains("certificates/own"), audit);
        assertFalse(audit.contains("sesame") || audit.contains("MIIB"), audit);
    }

    @Test
    void theSessionOfARemovedAccountDoesNotOpenANewOneWithItsName() throws Exception {
        make("ann", "viewer");
        Browser removed = Browser.of(signIn("ann", PASSWORD));
        assertEquals(
                200,
                server.send(
                                server.operator("/people/accounts/ann")
                                        .header("If-Match", "*")
                                        .DELETE())
                        .statusCode());
        assertEquals(201, make("ann", "administrator").statusCode());
        assertEquals(401, asks(removed, "/people/accounts").statusCode());
        assertEquals(
                200, asks(Browser.of(signIn("ann", PASSWORD)), "/people/accounts").statusCode());
    }

    @Test
    void withoutAMajorityPeopleSignInAndAccountsStayAsTheyAre() throws Exception {
        make("li.wei", "viewer");
        server.node.everybody.majority = false;
        RestTest.problem(503, ErrorCode.NO_MAJORITY, make("sato", "viewer"));
        Browser browser = Browser.of(signIn("li.wei", PASSWORD));
        assertEquals(
                "{\"everywhere\":false}",
                server.send(browser.on(server.securely("/session")).DELETE()).body());
        assertEquals(401, asks(browser, "/cluster").statusCode());
    }
}
