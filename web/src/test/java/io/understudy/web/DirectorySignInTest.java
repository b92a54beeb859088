package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.node.face.ErrorCode;
import io.understudy.testsupport.Timing;
import io.understudy.web.outside.SiteCertificate;
import io.understudy.web.outside.SiteDirectory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People of the site's directory: how they come in, and what keeps others out. */
@Tag("servers")
class DirectorySignInTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SETTINGS = "/people/sources/directory";

    @TempDir static Path files;
    private static SiteCertificate certificate;

    private RestServer server;
    private SiteDirectory directory;

    @BeforeAll
    static void certify() throws Exception {
        certificate = SiteCertificate.make(files, "127.83.1.1");
    }

    @AfterAll
    static void forget() {
        certificate = null;
    }

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        Path token = data.resolve("token");
        Files.writeString(token, RestServer.TOKEN + "\n");
        server = new RestServer(token);
        directory = new SiteDirectory(certificate);
    }

    @AfterEach
    void stop() {
        server.close();
        directory.close();
    }

    private HttpResponse<String> set(Map<String, Object> settings) throws Exception {
        return server.send(
                server.operator(SETTINGS)
                        .header("Content-Type", "application/json")
                        .header("If-Match", "*")
                        .PUT(
                                HttpRequest.BodyPublishers.ofString(
                                        JSON.writeValueAsString(settings))));
    }

    private void use(String... servers) throws Exception {
        HttpResponse<String> answer = set(directory.settings(certificate, servers));
        assertEquals(200, answer.statusCode(), answer.body());
        assertFalse(answer.body().contains("reads"), answer.body());
    }

    private HttpResponse<String> signIn(String name, String password) throws Exception {
        String body = JSON.writeValueAsString(Map.of("name", name, "password", password));
        return server.send(
                server.securely("/session").POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> asks(HttpResponse<String> session, String path) throws Exception {
        return server.send(with(session, path));
    }

    private HttpRequest.Builder with(HttpResponse<String> session, String path) throws Exception {
        String cookie = session.headers().allValues("Set-Cookie").get(0).split(";")[0];
        String half = JSON.readTree(session.body()).get("half").asText();
        return server.securely(path).header("Cookie", cookie).header("X-Session", half);
    }

    @Test
    void aGroupOfGroupsGivesARoleByEitherKindOfTls() throws Exception {
        for (String way : List.of(directory.tls(), directory.startTls())) {
            use(way);
            HttpResponse<String> ann = signIn("Ａnn", SiteDirectory.PASSWORD);
            assertEquals(200, ann.statusCode(), ann.body());
            JsonNode session = JSON.readTree(asks(ann, "/session").body());
            assertEquals("ann (directory)", session.get("name").asText());
            assertEquals("operator", session.get("role").asText());
            assertEquals("directory", session.get("by").asText());
            RestTest.problem(403, ErrorCode.FORBIDDEN, asks(ann, "/people/accounts"));
        }
    }

    private String nameAfterSignIn(String typed) throws Exception {
        HttpResponse<String> session = signIn(typed, SiteDirectory.PASSWORD);
        assertEquals(200, session.statusCode(), typed + ": " + session.body());
        return JSON.readTree(asks(session, "/session").body()).get("name").asText();
    }

    @Test
    void namesWithAnApostropheOrADomainSignIn() throws Exception {
        use(directory.tls());
        assertEquals("o'neil (directory)", nameAfterSignIn("O'Neil"));
        assertEquals("ann (directory)", nameAfterSignIn("EXAMPLE\\ann"));
        assertEquals("ann (directory)", nameAfterSignIn("ann@example.com"));
        for (String wrong : List.of("ann@example.org", "EXAMPLE\\", "a\nnn", "x)(uid=ann")) {
            RestTest.problem(403, ErrorCode.WRONG_PASSWORD, signIn(wrong, SiteDirectory.PASSWORD));
        }
    }

    @Test
    void activeDirectoryIsSearchedByIndexedAttributesAndFindsADifferentUpn() throws Exception {
        directory.close();
        directory = new SiteDirectory(certificate, true);
        use(directory.tls());
        for (String typed :
                List.of("doe", "example\\Doe", "doe@example.com", "john.doe@corp.example")) {
            assertEquals("doe (directory)", nameAfterSignIn(typed));
        }
        RestTest.problem(
                403, ErrorCode.WRONG_PASSWORD, signIn("OTHER\\doe", SiteDirectory.PASSWORD));
        String searched = directory.filters.toString();
        assertFalse(searched.matches(".*\\((uid|uniqueMember|memberUid)=.*"), searched);

        Map<String, Object> settings = directory.settings(certificate, directory.tls());
        settings.put("filter", "(&(sAMAccountName={name})(department=IT))");
        assertEquals(200, set(settings).statusCode());
        RestTest.problem(
                403,
                ErrorCode.WRONG_PASSWORD,
                signIn("john.doe@corp.example", SiteDirectory.PASSWORD));
    }

    @Test
    void anotherDomainPrefixGivesNoFurtherAttempts() throws Exception {
        use(directory.tls());
        for (int i = 0; i < 5; i++) {
            RestTest.problem(403, ErrorCode.WRONG_PASSWORD, signIn("D" + i + "\\ann", "guessed"));
        }
        RestTest.problem(429, ErrorCode.TOO_MANY_ATTEMPTS, signIn("ann@example.com", "guessed"));
    }

    @Test
    void theSessionOfADeletedUserEndsAlthoughANewUserHasTheName() throws Exception {
        use(directory.tls());
        HttpResponse<String> deleted = signIn("ann", SiteDirectory.PASSWORD);
        directory.replaceAnn();
        server.node.everybody.pass(Duration.ofMinutes(15));
        assertEquals(200, asks(deleted, "/cluster").statusCode());
        server.node.doors.runTasks();
        assertEquals(401, asks(deleted, "/cluster").statusCode());
        assertEquals("ann (directory)", nameAfterSignIn("ann"));
    }

    @Test
    void whoProvesNothingOrHasNoRoleStaysOutside() throws Exception {
        use(directory.tls());
        RestTest.problem(403, ErrorCode.WRONG_PASSWORD, signIn("ann", "guessed"));
        RestTest.problem(403, ErrorCode.WRONG_PASSWORD, signIn("ann", ""));
        RestTest.problem(403, ErrorCode.WRONG_PASSWORD, signIn("nobody", "guessed"));
        RestTest.problem(403, ErrorCode.WRONG_PASSWORD, signIn("a*", SiteDirectory.PASSWORD));
        RestTest.problem(403, ErrorCode.NO_ROLE, signIn("bob", "bob's own words"));
    }

    @Test
    void anAccountHereComesBeforeAnEntryThere() throws Exception {
        use(directory.tls());
        String body = "{\"name\":\"Ann\",\"role\":\"viewer\",\"password\":\"four words in a row\"}";
        assertEquals(201, server.post("/people/accounts", body).statusCode());
        RestTest.problem(403, ErrorCode.WRONG_PASSWORD, signIn("ann", SiteDirectory.PASSWORD));
        HttpResponse<String> own = signIn("ann", "four words in a row");
        assertEquals("viewer", JSON.readTree(own.body()).get("role").asText());
    }

    @Test
    void whileTheDirectoryIsAwayAccountsHereSignInAndSessionsGoOn() throws Exception {
        use(directory.tls());
        String body =
                "{\"name\":\"li.wei\",\"role\":\"administrator\",\"password\":\"four words in a"
                        + " row\"}";
        server.post("/people/accounts", body);
        HttpResponse<String> ann = signIn("ann", SiteDirectory.PASSWORD);
        directory.close();
        HttpResponse<String> away = signIn("ann", SiteDirectory.PASSWORD);
        RestTest.problem(503, ErrorCode.DIRECTORY_SILENT, away);
        assertTrue(away.body().contains("local accounts can still sign in"), away.body());
        // Which servers there are is for whoever sets them.
        assertFalse(away.body().contains("127.83.1.1"), away.body());
        HttpResponse<String> trial = server.post(SETTINGS + "/trial", "{\"name\":\"ann\"}");
        assertTrue(trial.body().contains("ldaps://127.83.1.1:"), trial.body());
        assertEquals(200, signIn("li.wei", "four words in a row").statusCode());
        server.node.everybody.pass(Duration.ofMinutes(20));
        assertEquals(200, asks(ann, "/cluster").statusCode());
        server.node.doors.runTasks();
        assertEquals(200, asks(ann, "/cluster").statusCode());
    }

    @Test
    void groupsAreLookedAtAgainAfterAQuarterOfAnHour() throws Exception {
        use(directory.tls());
        HttpResponse<String> ann = signIn("ann", SiteDirectory.PASSWORD);
        directory.relieveAnn();
        server.node.everybody.pass(Duration.ofMinutes(14));
        assertEquals(200, asks(ann, "/cluster").statusCode());
        server.node.doors.runTasks();
        assertEquals(200, asks(ann, "/cluster").statusCode());
        server.node.everybody.pass(Duration.ofMinutes(1));
        assertEquals(200, asks(ann, "/cluster").statusCode());
        server.node.doors.runTasks();
        assertEquals(401, asks(ann, "/cluster").statusCode());
    }

    @Test
    void signingOutEverywhereAndOtherSettingsEndAllSessions() throws Exception {
        use(directory.tls());
        HttpResponse<String> first = signIn("ann", SiteDirectory.PASSWORD);
        HttpResponse<String> second = signIn("ann", SiteDirectory.PASSWORD);
        server.node.everybody.pass(Duration.ofSeconds(1));
        server.send(with(first, "/session?everywhere=true").DELETE());
        assertEquals(401, asks(second, "/cluster").statusCode());
        server.node.everybody.pass(Duration.ofSeconds(1));
        HttpResponse<String> third = signIn("ann", SiteDirectory.PASSWORD);
        assertEquals(200, asks(third, "/cluster").statusCode());
        use(directory.startTls());
        assertEquals(401, asks(third, "/cluster").statusCode());
    }

    @Test
    void aServerThatSaysNothingCostsItsTimeOnce() throws Exception {
        try (ServerSocket mute = new ServerSocket(0, 8, InetAddress.getByName("127.83.1.1"))) {
            use("ldaps://127.83.1.1:" + mute.getLocalPort(), directory.tls());
            long begin = System.nanoTime();
            assertEquals(200, signIn("ann", SiteDirectory.PASSWORD).statusCode());
            Duration first = Duration.ofNanos(System.nanoTime() - begin);
            Timing.record("sign-in with a silent directory server", first, Duration.ofSeconds(8));
            begin = System.nanoTime();
            assertEquals(200, signIn("ann", SiteDirectory.PASSWORD).statusCode());
            Duration second = Duration.ofNanos(System.nanoTime() - begin);
            assertTrue(second.compareTo(first) < 0, second + " after " + first);
        }
    }

    @Test
    void settingsAreTriedOutBeforeTheyAreKept() throws Exception {
        Map<String, Object> settings = directory.settings(certificate, directory.tls());
        JsonNode found = trial(settings, SiteDirectory.PASSWORD);
        assertEquals("operator", found.get("role").asText());
        assertTrue(found.get("proven").asBoolean());
        assertTrue(found.get("groups").toString().contains(SiteDirectory.NIGHT), found.toString());
        JsonNode wrong = trial(settings, "guessed");
        assertFalse(wrong.get("proven").asBoolean());
        assertTrue(wrong.get("said").asText().contains("invalid credentials"), wrong.toString());
        assertTrue(server.get("/people/sources").body().contains("\"directory\":null"));

        use(directory.tls());
        settings.remove("password");
        assertEquals("operator", trial(settings, "").get("role").asText());
        settings.put("servers", List.of(directory.startTls()));
        RestTest.problem(400, ErrorCode.MALFORMED_REQUEST, set(settings));
    }

    private JsonNode trial(Map<String, Object> settings, String password) throws Exception {
        Map<String, Object> body =
                Map.of("settings", settings, "name", "ann", "password", password);
        HttpResponse<String> answer =
                server.post(SETTINGS + "/trial", JSON.writeValueAsString(body));
        assertEquals(200, answer.statusCode(), answer.body());
        return JSON.readTree(answer.body());
    }

    @Test
    void whatCannotBeRightIsRefusedBeforeAnythingChanges() throws Exception {
        Map<String, Object> good = directory.settings(certificate, directory.tls());
        for (Map.Entry<String, Object> bad :
                Map.<String, Object>of(
                                "servers", List.of("http://127.83.1.1"),
                                "authority", "no certificate",
                                "filter", "(uid=ann)",
                                "base", "example.com",
                                "groups", Map.of("viewer", List.of("operators")))
                        .entrySet()) {
            Map<String, Object> settings = new java.util.TreeMap<>(good);
            settings.put(bad.getKey(), bad.getValue());
            HttpResponse<String> answer = set(settings);
            RestTest.problem(400, ErrorCode.MALFORMED_REQUEST, answer);
        }
        assertTrue(server.get("/people/sources").body().contains("\"directory\":null"));
        assertEquals(200, set(good).statusCode());
        RestTest.problem(
                412,
                ErrorCode.ACCOUNT_CHANGED,
                server.send(server.operator(SETTINGS).header("If-Match", "\"0\"").DELETE()));
    }

    @Test
    void aServerWithAnotherCertificateIsNotAsked(@TempDir Path elsewhere) throws Exception {
        SiteCertificate other = SiteCertificate.make(elsewhere, "127.83.1.2");
        Map<String, Object> settings = directory.settings(other, directory.tls());
        assertEquals(200, set(settings).statusCode());
        RestTest.problem(503, ErrorCode.DIRECTORY_SILENT, signIn("ann", SiteDirectory.PASSWORD));
        try (SiteDirectory misnamed = new SiteDirectory(other)) {
            for (String way : List.of(misnamed.tls(), misnamed.startTls())) {
                set(misnamed.settings(other, way));
                RestTest.problem(
                        503, ErrorCode.DIRECTORY_SILENT, signIn("ann", SiteDirectory.PASSWORD));
            }
        }
    }
}
