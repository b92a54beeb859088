package io.understudy.web;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.ejb.clusters.ClusterSummary;
import io.understudy.ejb.clusters.RegisteredCluster;
import io.understudy.pki.Pem;
import io.understudy.testsupport.WaitTimeoutError;
import io.understudy.web.cluster.OtherClustersResource.ClusterList;
import io.understudy.web.json.JsonBody;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The overview of clusters, against a second server over HTTPS. */
@Tag("servers")
@Tag("full")
class OtherClustersTest {
    private RestServer server;
    private OtherSite site;
    private String token;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        server = new RestServer(Files.writeString(data.resolve("token"), RestServer.TOKEN));
        site = new OtherSite(data.resolve("other"));
        token = site.newToken("overview");
        site.server.node.faults =
                List.of(Fault.of("CHECK_FAILED", Severity.WARNING, "disks", "beta", "timeout"));
        // The first request is slow, and must not count against the timeout.
        site.server.send(
                site.server
                        .securely("/cluster/overview")
                        .header("Authorization", "Bearer " + token));
    }

    @AfterEach
    void stop() {
        server.close();
        site.close();
    }

    @Test
    void clustersAreListedWorstFirstAndSurviveTheLossOfOneNode() throws Exception {
        String healthy = site.node(200, OtherSite.RELEASED);
        register("a-single", healthy + "/");
        register("b-pair", healthy, site.url);
        assertResults("b-pair WARN [null, null]", "a-single GOOD [null]");
        assertEquals(2, site.scriptedRequests.get(), "readers share a result");

        site.stopScriptedNodes();
        server.services.clusters.pass(Duration.ofSeconds(31));
        assertFalse(server.get("/clusters").body().contains("GOOD"), "an old result is dropped");
        assertResults("a-single ALARM [UNREACHABLE]", "b-pair WARN [UNREACHABLE, null]");
        assertTrue(list().get(1).headline().what().text().contains("disks"));
    }

    @Test
    void expiredTokenIsReportedAndReplacedAndNeverShown() throws Exception {
        register("分校 1", site.url);
        String path = "/clusters/%E5%88%86%E6%A0%A1%201";
        assertResults("分校 1 WARN [null]");
        site.server.node.everybody.pass(Duration.ofDays(2));
        // From the eleventh wrong token on, the answer is 429.
        for (int i = 0; i < 12; i++) {
            server.services.clusters.pass(Duration.ofSeconds(31));
            assertResults("分校 1 ALARM [TOKEN_REFUSED]");
        }
        // What remains of a token after a change of the nodes' secret.
        server.services.clusters.change(
                "ann", all -> all.replaceAll((name, old) -> old.withToken("")));
        assertResults("分校 1 ALARM [TOKEN_REFUSED]");
        String fresh = site.newToken("fresh");
        assertEquals(400, put(path, Map.of("token", fresh, "urls", List.of(site.url))));
        assertEquals(400, put(path, Map.of("token", "")));
        assertEquals(200, put(path, Map.of("token", fresh)));
        assertResults("分校 1 WARN [null]");

        String shown = server.get("/clusters").body() + server.node.audit.records;
        assertTrue(shown.contains("Changed the token for cluster 分校 1"), shown);
        assertFalse(shown.contains(token) || shown.contains(fresh));
        assertEquals(200, server.delete(path).statusCode());
        assertEquals(404, server.delete(path).statusCode());
        assertResults();
    }

    @Test
    void untrustedServerGetsNoRequest() throws Exception {
        post(
                "other-ca",
                Pem.encode(OtherSite.newAuthority().certificate()),
                token,
                site.node(200, OtherSite.RELEASED));
        register("other-name", site.misnamedNode());
        assertResults("other-ca ALARM [UNTRUSTED]", "other-name ALARM [UNTRUSTED]");
        assertEquals(0, site.scriptedRequests.get());
    }

    @Test
    void unusableAnswerIsNeverGreen() throws Exception {
        String good = OtherSite.RELEASED;
        expect("ALARM [REDIRECTED, NOT_READY]", site.node(307, good), site.node(503, good));
        for (String body :
                List.of(
                        "",
                        "{}",
                        "<html>",
                        good + " ".repeat(300_000),
                        good.replace("Why.", token))) {
            expect("ALARM [BAD_ANSWER]", site.node(200, body));
        }
        expect("ALARM [null]", site.node(200, good.replace("GOOD", "NEWER")));
        expect("WARN [UNREACHABLE, null]", site.stalledNode(), site.node(200, good));
        site.server.node.faults = List.of();
        expect("WARN [null]", site.url);
    }

    @Test
    void invalidRegistrationIsRefused() throws Exception {
        String url = site.url;
        for (String bad :
                List.of(
                        "",
                        url.replace("https", "http"),
                        url + "/ha",
                        url + "?a",
                        url + "00",
                        url.replace("//", "//ann@"))) {
            assertEquals(400, post("a", site.authority, token, bad), bad);
        }
        assertEquals(
                400, post("a", site.authority, token, url, site.node(200, ""), site.node(200, "")));
        assertEquals(400, post("a/b", site.authority, token, url));
        assertEquals(400, post("a", "", token, url));
        assertEquals(400, post("a", site.authority, RestServer.TOKEN, url));
        assertEquals(400, post("a", site.authority, token + "\nmore", url));
        assertEquals(400, server.post("/clusters", "{}").statusCode());
        assertEquals(
                403,
                site.server
                        .send(
                                site.server
                                        .request("/clusters/a")
                                        .header("Authorization", "Bearer " + token)
                                        .DELETE())
                        .statusCode());
        assertResults();

        register("a", url);
        assertEquals(409, post("a", site.authority, token, url));
        String chain = site.authority.repeat(35_000 / site.authority.length());
        assertEquals(200, post("b", chain, token, url));
        assertEquals(409, post("c", chain, token, url));
        for (int i = 3; i <= 20; i++) {
            server.services
                    .otherClusters()
                    .add(
                            new RegisteredCluster("c" + i, List.of(url), site.authority, token),
                            "ann");
        }
        assertEquals(409, post("c21", site.authority, token, url));
    }

    private void expect(String result, String... urls) throws Exception {
        register("a", urls);
        assertResults("a " + result);
        server.delete("/clusters/a");
    }

    private void register(String name, String... urls) throws Exception {
        assertEquals(200, post(name, site.authority, token, urls));
    }

    private int post(String name, String authority, String secret, String... urls)
            throws Exception {
        Object body = Map.of("name", name, "urls", urls, "authority", authority, "token", secret);
        return server.post("/clusters", JsonBody.MAPPER.writeValueAsString(body)).statusCode();
    }

    private int put(String path, Object body) throws Exception {
        String json = JsonBody.MAPPER.writeValueAsString(body);
        return server.send(
                        server.operator(path + "/token")
                                .header("Content-Type", "application/json")
                                .PUT(HttpRequest.BodyPublishers.ofString(json)))
                .statusCode();
    }

    private List<ClusterSummary> list() throws Exception {
        return JsonBody.MAPPER
                .readValue(server.get("/clusters").body(), ClusterList.class)
                .clusters();
    }

    /** A node that misses the client's timeout on a busy host is reported as a timeout. */
    private void assertResults(String... expected) {
        List<String> results = results();
        if (countUnreachable(results) > countUnreachable(List.of(expected))) {
            throw new WaitTimeoutError("a node did not answer in time: " + results);
        }
        assertEquals(List.of(expected), results);
    }

    private static long countUnreachable(List<String> results) {
        return Pattern.compile("UNREACHABLE").matcher(results.toString()).results().count();
    }

    private List<String> results() {
        return await()
                .atMost(Duration.ofSeconds(30))
                .until(this::list, all -> all.stream().noneMatch(ClusterSummary::checking))
                .stream()
                .filter(cluster -> !cluster.local())
                .map(OtherClustersTest::describe)
                .toList();
    }

    private static String describe(ClusterSummary cluster) {
        return "%s %s %s"
                .formatted(
                        cluster.name(),
                        cluster.gravity(),
                        cluster.consoles().stream()
                                .map(ClusterSummary.ClusterConsole::error)
                                .toList());
    }
}
