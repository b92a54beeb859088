package io.understudy.licences.centre;

import static io.understudy.licences.bench.LicenceBench.ROOT;
import static io.understudy.licences.bench.LicenceBench.VIRTUAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.licences.bench.LicenceBench;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.licences.wire.ProductRefusal;
import io.understudy.part.store.PartPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real licence servers, of which one is the other's centre. */
@Tag("servers")
@Tag("full")
class CentreTest {

    private static PartPostgres postgres;

    @TempDir private Path directory;
    private LicenceBench centre;
    private LicenceBench site;

    @BeforeAll
    static void startDatabase() throws Exception {
        postgres = new PartPostgres();
    }

    @AfterAll
    static void stopDatabase() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    @BeforeEach
    void start() throws Exception {
        centre = new LicenceBench(postgres, directory.resolve("centre"));
        site = new LicenceBench(postgres, directory.resolve("site"));
    }

    @AfterEach
    void stop() throws IOException {
        site.close();
        centre.close();
    }

    private String invitation(String name) throws Exception {
        return centre.ask("POST", "sites?name=" + name, null).get("text").asText();
    }

    private void join() throws Exception {
        site.ask("POST", "files", invitation("campus"));
        site.ask("POST", "synchronisation", null);
    }

    private String request() throws Exception {
        return site.ask("POST", "request", null).get("text").asText();
    }

    private String answer(String request) throws Exception {
        return centre.ask("POST", "files", request).at("/answer/text").asText();
    }

    private int entitled(String account) throws Exception {
        return site.named(account).at("/products/0/entitled").asInt();
    }

    @Test
    void accountsAndUseGoUpAndEntitlementsComeDownByHandAndBySchedule() throws Exception {
        join();
        long account = site.account("研发部");
        LicenceBench.until(
                "a new account goes to the centre by itself",
                () -> !centre.named("研发部").isMissingNode());
        LicenceClient product = site.product("router-1");
        product.register(site.url(VIRTUAL), site.token(account, 1), "Router", "1");
        assertEquals("GRACE", product.report(3).standing().state());
        centre.entitle(centre.named("研发部").get("id").asLong(), "order-1", 4);
        centre.ask("POST", "accounts?" + ROOT, Map.of("name", "Sales", "site", "campus"));

        assertEquals(0, site.ask("POST", "synchronisation", null).get("waiting").asInt());
        assertEquals("COVERED", product.renew().standing().state());
        assertEquals(3, centre.named("研发部").at("/products/0/used").asInt());
        assertFalse(site.named("Sales").get("synchronised").asText().isEmpty());
        assertEquals(
                "licences-centre-issues",
                site.refusal(
                        "PUT",
                        "entitlements/" + account + "?" + ROOT,
                        Map.of("name", "own", "product", "Router", "count", 99)));
        assertEquals(
                "licences-centre-issues",
                site.refusal("POST", "imports?kind=entitlements&who=root", "entitlement\nown"));

        centre.ask(
                "DELETE",
                "entitlements/" + centre.named("研发部").get("id") + "?name=order-1&" + ROOT,
                null);
        site.clock.pass(Duration.ofMinutes(61));
        LicenceBench.until("the schedule brings the withdrawal", () -> entitled("研发部") == 0);
    }

    @Test
    void withoutAConnectionFilesDoTheSameAndOldOnesReplaceNothing() throws Exception {
        String invitation = invitation("campus");
        Files.writeString(directory.resolve("centre/run/state"), "UNDERSTUDY_ACTIVE=\n");
        LicenceBench.until("the centre's port is closed", () -> !centre.answersAt(VIRTUAL));
        site.ask("POST", "files", invitation);
        long account = site.account("Lab");
        assertEquals("licences-centre-silent", site.refusal("POST", "synchronisation", null));
        assertTrue(
                site.ask("GET", "server", null).at("/centre/trouble").asText().contains(VIRTUAL));

        String early = request();
        String first = answer(early);
        site.ask("PUT", "accounts/" + account + "?" + ROOT, Map.of("note", "after the request"));
        site.ask("POST", "files", first);
        assertEquals(
                "", site.named("Lab").get("synchronised").asText(), "the centre lacks the note");
        long there = centre.named("Lab").get("id").asLong();
        centre.entitle(there, "order-1", 4);
        site.ask("POST", "files", answer(request()));
        assertEquals(4, entitled("Lab"));
        assertFalse(site.named("Lab").get("synchronised").asText().isEmpty());

        answer(early);
        assertEquals("after the request", centre.named("Lab").get("note").asText());
        assertEquals("licences-file-old", site.refusal("POST", "files", first));
        centre.entitle(there, "order-2", 6);
        String file = centre.ask("POST", "entitlement-file/" + there, null).get("text").asText();
        assertEquals(2, site.ask("POST", "files?dryRun=true", file).get("entitlements").asInt());
        assertEquals(4, entitled("Lab"));
        site.ask("POST", "files", file);
        site.ask("POST", "files", file);
        assertEquals(10, entitled("Lab"));
    }

    @Test
    void foreignFilesAreNamedAndChangeNothing() throws Exception {
        String invitation = invitation("campus");
        site.ask("POST", "files", invitation);
        site.account("Lab");
        site.ask("POST", "synchronisation", null);
        centre.entitle(centre.named("Lab").get("id").asLong(), "order-1", 4);
        String answer = answer(request());
        assertEquals("licences-invitation-own", centre.refusal("POST", "files", invitation));
        try (LicenceBench stranger = new LicenceBench(postgres, directory.resolve("stranger"))) {
            assertEquals("licences-file-foreign", stranger.refusal("POST", "files", answer));
            assertEquals("licences-file-for-other", stranger.refusal("POST", "files", request()));
            assertEquals(
                    "licences-file-foreign",
                    site.refusal(
                            "POST",
                            "files",
                            stranger.ask("POST", "sites?name=x", null).get("text").asText()));

            stranger.ask("POST", "files", invitation);
            assertEquals("licences-file-for-other", stranger.refusal("POST", "files", answer));
            assertEquals(
                    "licences-centre-silent",
                    stranger.refusal("POST", "synchronisation", null),
                    "an invitation is good for one");
            assertEquals(0, stranger.ask("GET", "accounts?" + ROOT, null).get("total").asInt());
        }
        assertEquals("licences-site-entitled", centre.refusal("DELETE", "sites/1", null));
        invitation("campus");
        assertEquals("licences-centre-silent", site.refusal("POST", "synchronisation", null));
        join();
        site.ask("DELETE", "centre", null);
        assertEquals(4, entitled("Lab"));
    }

    @Test
    void aNewNameGetsItsCertificateReachesTheCentreAndTakesProductsAlong() throws Exception {
        join();
        long account = site.account("Lab");
        String token = site.token(account, 5);
        LicenceClient product = site.product("router-1");
        product.register(site.url(VIRTUAL), token, "Router", "1");
        assertFalse(site.answersAt("localhost"));
        assertEquals("licences-name-unfit", site.refusal("PUT", "name?name=127.0.0.9", null));
        assertEquals("licences-name-wrong", site.refusal("PUT", "name?name=https%3A%2F%2Fx", null));
        assertEquals(
                1, site.ask("PUT", "name?name=LocalHost&dryRun=true", null).get("others").asInt());
        assertEquals(VIRTUAL, site.ask("GET", "server", null).at("/name/name").asText());

        site.ask("PUT", "name?name=LocalHost", null);
        LicenceBench.until("the certificate has the name", () -> site.answersAt("localhost"));
        LicenceBench.until(
                "the centre is told",
                () ->
                        centre.ask("GET", "server", null)
                                .at("/sites/0/url")
                                .asText()
                                .equals(site.url("localhost")));
        LicenceClient late = site.product("router-2");
        assertEquals(
                "NAME_DIFFERS",
                assertThrows(
                                ProductRefusal.class,
                                () -> late.register(site.url(VIRTUAL), token, "Router", "1"))
                        .told()
                        .code());
        late.register(site.url("localhost"), token, "Router", "1");

        product.report(1);
        assertEquals(0, site.ask("GET", "server", null).at("/name/others").asInt());
        site.clock.pass(Duration.ofMinutes(2));
        LicenceBench.until("the former name goes", () -> !site.answersAt(VIRTUAL));
        product.register(site.url(VIRTUAL), token, "Router", "1");
        assertEquals(2, product.report(1).standing().reports());
    }

    @Test
    void withVirtualAddressesOfBothFamiliesOnlyAHostNameWillDo() throws Exception {
        Files.writeString(
                directory.resolve("site/run/state"),
                "UNDERSTUDY_ACTIVE=alpha\nUNDERSTUDY_ADDRESSES="
                        + VIRTUAL
                        + ",::1\nUNDERSTUDY_OTHER_NODE=beta\n");
        assertEquals(
                "[\"BOTH_FAMILIES\"]",
                site.ask("GET", "server", null).at("/name/findings").toString());
        assertEquals("licences-name-unfit", site.refusal("PUT", "name?name=::1", null));
        assertEquals("[]", site.ask("PUT", "name?name=localhost", null).get("findings").toString());
    }

    private String licence(String node) throws Exception {
        String host = site.ask("POST", "host-file?node=" + node, null).get("text").asText();
        return centre.ask("POST", "pair-licences?product=NMS&ends=2999/1/2", host)
                .at("/file/text")
                .asText();
    }

    private List<String> activations() throws Exception {
        List<String> all = new ArrayList<>();
        site.ask("GET", "pair", null)
                .get("activations")
                .forEach(
                        one ->
                                all.add(
                                        one.get("node").asText()
                                                + " "
                                                + one.get("role").asText()
                                                + " "
                                                + one.get("state").asText()));
        return all.stream().sorted().toList();
    }

    private int statusOfActivation(String node) throws Exception {
        return AuthorityTrust.client(site.authority())
                .send(
                        HttpRequest.newBuilder(
                                        URI.create(
                                                site.url(VIRTUAL)
                                                        + "/v1/activations/"
                                                        + node
                                                        + "/NMS"))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void oneFileIsMainOnOneHostAndStandbyOnTheOtherAndAReplacedHostSaysWhatToAskFor()
            throws Exception {
        site.start("beta", "machine-2", "large");
        String early = site.ask("POST", "host-file?node=alpha", null).get("text").asText();
        assertEquals(
                "licences-file-foreign",
                centre.refusal("POST", "pair-licences?product=NMS", early));
        join();
        assertEquals(
                "licences-centre-issues", site.refusal("POST", "pair-licences?product=NMS", early));
        String file = licence("alpha");
        assertEquals("licences-file-kind", site.refusal("POST", "files", file));
        assertEquals(
                "licences-pair-other-host",
                site.refusal("POST", "activations?node=beta&role=MAIN", file));
        assertEquals(
                "licences-pair-same-host",
                site.refusal("POST", "activations?node=alpha&role=STANDBY", file));
        assertEquals(404, statusOfActivation("beta"));
        site.ask("POST", "activations?node=alpha&role=MAIN", file);
        site.ask("POST", "activations?node=beta&role=STANDBY", file);
        assertEquals(200, statusOfActivation("beta"));
        site.start("gamma", "machine-3", "large");
        assertEquals(
                "licences-pair-has-standby",
                site.refusal("POST", "activations?node=gamma&role=STANDBY", file));

        site.start("beta", "machine-4", "large");
        assertEquals(List.of("alpha MAIN VALID", "beta STANDBY REPLACED"), activations());
        assertEquals(404, statusOfActivation("beta"));
        site.ask("POST", "activations?node=beta&role=STANDBY", file);
        site.start("alpha", "machine-5", "large");
        assertEquals(List.of("alpha MAIN REPLACED", "beta STANDBY VALID"), activations());
        String anew = licence("alpha");
        site.ask("POST", "activations?node=alpha&role=MAIN", anew);
        site.ask("POST", "activations?node=beta&role=STANDBY", anew);
        assertEquals(List.of("alpha MAIN VALID", "beta STANDBY VALID"), activations());
    }

    @Test
    void aStandbyBacksOnlyWhatTheTableOfClassesAllows() throws Exception {
        join();
        site.ask(
                "POST",
                "imports?kind=classes&who=root",
                "Class,May back,May back two\nsmall,small,\nmedium,\"small, medium\",small + small\n");
        site.start("beta", "machine-2", "medium");
        site.start("gamma", "machine-3", "small");
        site.start("delta", "machine-4", "small");
        site.start("omega", "machine-5", "medium");
        String standby = "activations?node=beta&role=STANDBY";
        assertEquals("licences-pair-class", site.refusal("POST", standby, licence("alpha")));
        site.ask("POST", standby, licence("gamma"));
        assertEquals("licences-pair-class", site.refusal("POST", standby, licence("omega")));
        site.ask("POST", standby, licence("delta"));
        assertEquals(List.of("beta STANDBY VALID", "beta STANDBY VALID"), activations());
        assertEquals(
                "backstwo NO_PAIRS",
                site.refusal(
                        "PUT", "classes", Map.of("name", "large", "backsTwo", List.of("small"))));
    }

    @Test
    void tablesComeInWholeGoOutAndAreUndone() throws Exception {
        byte[] accounts = "账户,备注\r\n研发部,三楼\r\n=销售部,\r\n".getBytes("GB18030");
        long made =
                site.ask("POST", "imports?kind=accounts&who=root&language=zh-CN", accounts)
                        .get("id")
                        .asLong();
        String head = "订单号,账户,产品,数量,到期日,功能\n";
        String good = head + "A-1,研发部,Router,\"1,000\",2999年1月2日,vpn、routing\n";
        JsonNode wrong =
                site.ask(
                        "POST",
                        "imports?kind=entitlements&who=root",
                        good + "A-2,Nobody,Router,0,soon,\n");
        assertEquals(List.of("NO_COUNT", "NO_DAY", "UNKNOWN"), wrong.findValuesAsText("code"));
        assertEquals(0, entitled("研发部"));

        JsonNode mapped =
                site.ask(
                        "POST",
                        "imports?kind=entitlements&columns=auto,name",
                        "order, customer, product, qty, expires\nA-1, 研发部\u00a0, Router, 5.0, 2 Jan 2999\n"
                                + "4.5E+11, 研发部, Router, 1,\n");
        assertEquals(List.of("NUMBER_FORMAT"), mapped.findValuesAsText("code"));
        assertEquals(
                "{\"entitlement\":\"A-1\",\"name\":\"研发部\",\"product\":\"Router\",\"count\":\"5\",\"ends\":\"2999-01-02\"}",
                mapped.at("/preview/0/values").toString());

        site.ask("POST", "imports?kind=entitlements&who=root", good);
        JsonNode fewer =
                site.ask("POST", "imports?kind=entitlements&who=root", "order,count\nA-1,7");
        assertEquals(7, entitled("研发部"));
        site.ask("DELETE", "imports/" + fewer.get("id"), null);
        assertEquals(1000, entitled("研发部"));
        for (String kind : List.of("accounts", "entitlements")) {
            JsonNode again =
                    site.ask(
                            "POST",
                            "imports?kind=" + kind,
                            site.text("GET", "tables/" + kind, null));
            assertEquals(again.get("rows"), again.get("same"), again::toString);
        }
        assertTrue(site.text("GET", "tables/accounts", null).contains("\"'=销售部\""));
        assertTrue(
                site.text("GET", "tables/usage", null).contains("\"Router\",\"0\",\"0\",\"1000\""));
        JsonNode page = site.ask("GET", "accounts?limit=1&" + ROOT, null);
        JsonNode next =
                site.ask(
                        "GET",
                        "accounts?limit=1&after=" + page.get("next").asText() + "&" + ROOT,
                        null);
        assertNotEquals(page.at("/accounts/0/name"), next.at("/accounts/0/name"));
        assertEquals("", next.get("next").asText());

        assertEquals(
                1,
                site.ask("DELETE", "imports/" + made, null).get("left").asInt(),
                "the account with an entitlement stays");
        assertEquals(1, site.ask("GET", "accounts?" + ROOT, null).get("total").asInt());
    }
}
