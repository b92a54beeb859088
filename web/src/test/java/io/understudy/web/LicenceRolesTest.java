package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.ejb.licences.LicenceBench;
import io.understudy.part.store.PartPostgres;
import io.understudy.web.outside.SiteCertificate;
import io.understudy.web.outside.SiteDirectory;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** A role in a licence account belongs to its holder, not to whoever has the name later. */
@Tag("servers")
class LicenceRolesTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSWORD = "four words in a row";

    @TempDir private static Path data;
    private static PartPostgres postgres;
    private static LicenceBench licences;
    private static RestServer server;

    private long account;

    /** Makes the requests of one user or token. */
    private interface Client extends Function<String, HttpRequest.Builder> {}

    @BeforeAll
    static void start() throws Exception {
        postgres = new PartPostgres();
        licences = new LicenceBench(postgres, data);
        server = new RestServer(Files.writeString(data.resolve("token"), RestServer.TOKEN));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : new AutoCloseable[] {server, licences, postgres}) {
            if (one != null) {
                one.close();
            }
        }
    }

    @BeforeEach
    void makeAccount(TestInfo test) throws Exception {
        account = licences.account(test.getDisplayName());
    }

    private static JsonNode succeeded(HttpResponse<String> answer) throws Exception {
        assertEquals(2, answer.statusCode() / 100, answer.body());
        return JSON.readTree(answer.body());
    }

    private static Client newToken(String name) throws Exception {
        String body = JSON.writeValueAsString(Map.of("name", name));
        String token = succeeded(server.post("/people/tokens", body)).get("token").asText();
        return path -> server.request(path).header("Authorization", "Bearer " + token);
    }

    private static Client newUser(String name) throws Exception {
        succeeded(
                server.post(
                        "/people/accounts",
                        JSON.writeValueAsString(
                                Map.of("name", name, "role", "viewer", "password", PASSWORD))));
        return signIn(name, PASSWORD);
    }

    private static Client signIn(String name, String password) throws Exception {
        String body = JSON.writeValueAsString(Map.of("name", name, "password", password));
        HttpResponse<String> session =
                server.send(
                        server.securely("/session")
                                .POST(HttpRequest.BodyPublishers.ofString(body)));
        String half = succeeded(session).get("half").asText();
        String cookie = session.headers().allValues("Set-Cookie").get(0).split(";")[0];
        return path -> server.securely(path).header("Cookie", cookie).header("X-Session", half);
    }

    private static void remove(String path) throws Exception {
        succeeded(server.send(server.operator(path).header("If-Match", "*").DELETE()));
    }

    private HttpResponse<String> grant(String person) throws Exception {
        return server.post(
                "/licences/accounts/" + account + "/people",
                JSON.writeValueAsString(Map.of("person", person, "role", "administrator")));
    }

    private String listedRoles() throws Exception {
        return succeeded(server.get("/licences/accounts/" + account)).get("people").toString();
    }

    private void assertAccess(boolean expected, Client client) throws Exception {
        assertEquals(
                expected ? 200 : 404,
                server.send(client.apply("/licences/accounts/" + account)).statusCode());
        assertEquals(
                expected ? 1 : 0,
                succeeded(server.send(client.apply("/licences/accounts"))).get("total").asInt());
    }

    @Test
    void theDashboardListsOnlyTheCallersEntitlementsThatExpireSoon() throws Exception {
        for (int days : new int[] {-30, 10, 90}) {
            String ends = LocalDate.now(ZoneOffset.UTC).plusDays(days).toString();
            succeeded(
                    server.post(
                            "/licences/accounts/" + account + "/entitlements",
                            JSON.writeValueAsString(
                                    Map.of(
                                            "name",
                                            "ends" + days,
                                            "product",
                                            "Router",
                                            "count",
                                            1,
                                            "ends",
                                            ends))));
        }
        Client client = newToken("monitor");
        assertEquals(0, succeeded(server.send(client.apply("/dashboard/licences"))).size());
        succeeded(grant("token:monitor"));
        assertEquals(
                List.of("ends10"),
                succeeded(server.send(client.apply("/dashboard/licences")))
                        .findValuesAsText("name"));
    }

    @Test
    void aNewTokenDoesNotInheritTheRolesOfARemovedOne() throws Exception {
        Client first = newToken("erp");
        succeeded(grant("token:ERP"));
        assertAccess(true, first);
        String registration = licences.token(account, 1);
        licences.product("router")
                .register(licences.url(LicenceBench.VIRTUAL), registration, "Router", "1");
        assertEquals(
                1,
                succeeded(server.send(first.apply("/licences/registrations")))
                        .get("total")
                        .asInt());

        remove("/people/tokens/erp");
        Client second = newToken("erp");
        assertAccess(false, second);
        assertEquals(
                0,
                succeeded(server.send(second.apply("/licences/registrations")))
                        .get("total")
                        .asInt());
        assertEquals("{}", listedRoles());

        assertEquals(
                "{\"token:erp\":\"ADMINISTRATOR\"}",
                succeeded(grant("token:erp")).get("people").toString());
        assertAccess(true, second);
    }

    @Test
    void aNewAccountDoesNotInheritRolesThatTheRemovedOneNeverUsed() throws Exception {
        newUser("li.wei");
        succeeded(grant("li.wei"));
        remove("/people/accounts/li.wei");
        Client second = newUser("li.wei");
        assertAccess(false, second);
        succeeded(grant("li.wei"));
        assertAccess(true, second);
    }

    @Test
    void aRoleForANameThatNobodyHasIsRefused() throws Exception {
        HttpResponse<String> refused = grant("token:nobody");
        assertEquals(400, refused.statusCode());
        assertTrue(refused.body().contains("no account or token token:nobody"), refused.body());
        assertAccess(false, newToken("nobody"));
    }

    @Test
    void aNewDirectoryUserDoesNotInheritTheRolesOfADeletedOne() throws Exception {
        SiteCertificate certificate = SiteCertificate.make(data, "127.83.1.1");
        try (SiteDirectory directory = new SiteDirectory(certificate)) {
            String settings =
                    JSON.writeValueAsString(directory.settings(certificate, directory.tls()));
            succeeded(
                    server.send(
                            server.operator("/people/sources/directory")
                                    .header("Content-Type", "application/json")
                                    .header("If-Match", "*")
                                    .PUT(HttpRequest.BodyPublishers.ofString(settings))));
            succeeded(grant("Ann (directory)"));
            assertAccess(true, signIn("ann", SiteDirectory.PASSWORD));
            assertAccess(true, signIn("EXAMPLE\\ann", SiteDirectory.PASSWORD));
            directory.replaceAnn();
            assertAccess(false, signIn("ann", SiteDirectory.PASSWORD));
        }
    }

    @Test
    void rolesFromAnEarlierReleaseStayWithThoseWhoExistedAtTheUpgrade() throws Exception {
        Client token = newToken("billing");
        Client user = newUser("bob");
        String insert =
                "INSERT INTO understudy_licence_person VALUES (" + account + ", '%s', 'VIEWER');";
        licences.stop("alpha");
        licences.execute(
                "DROP TABLE understudy_licence_holder_schema;"
                        + "DELETE FROM understudy_licence_person;"
                        + "ALTER TABLE understudy_licence_person DROP holder, DROP granted;"
                        + insert.formatted("token:billing")
                        + insert.formatted("token:removed"));
        licences.start("alpha", "machine-1", "large");
        LicenceBench.until("it serves", () -> licences.answersAt(LicenceBench.VIRTUAL));
        // A server that is not upgraded yet still writes its three columns.
        licences.execute(insert.formatted("bob"));
        // The console's clock is the test's, and the database's is the host's.
        licences.execute(
                "UPDATE understudy_licence_person SET granted = '"
                        + server.node.everybody.instant()
                        + "'");
        server.node.everybody.pass(Duration.ofSeconds(2));

        assertAccess(false, newToken("removed"));
        assertEquals("{\"bob\":\"VIEWER\",\"token:billing\":\"VIEWER\"}", listedRoles());
        assertAccess(true, token);
        assertAccess(true, user);
    }
}
