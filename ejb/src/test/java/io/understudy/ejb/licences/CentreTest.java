package io.understudy.ejb.licences;

import static io.understudy.ejb.licences.LicenceBench.ROOT;
import static io.understudy.ejb.licences.LicenceBench.VIRTUAL;
import static io.understudy.ejb.licences.LicenceBench.json;
import static io.understudy.ejb.licences.LicenceBench.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.ejb.imports.ImportRequest;
import io.understudy.ejb.imports.ImportService;
import io.understudy.ejb.licences.account.LicenceAccountRequest;
import io.understudy.ejb.licences.pair.ClassRuleService;
import io.understudy.ejb.licences.pair.ClassRuleView;
import io.understudy.ejb.licences.pair.PairLicenceService;
import io.understudy.ejb.licences.server.ServerNameRequest;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.SortOrder;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.licences.wire.ProductRefusal;
import io.understudy.part.store.PartPostgres;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
        return centre.invite(name);
    }

    private void join() throws Exception {
        site.apply(invitation("campus"));
        site.synchronisation().synchronise();
    }

    private String request() throws Exception {
        return site.synchronisation().requestFile().text();
    }

    private String answer(String request) throws Exception {
        return centre.apply(request).answer().text();
    }

    private JsonNode sheet(String kind, byte[] file, String who, String columns) throws Exception {
        ImportRequest request = new ImportRequest(kind, "", who, columns, "");
        return json(
                site.bean(ImportService.class)
                        .run(BuiltInService.LICENCES, request, new ByteArrayInputStream(file)));
    }

    private JsonNode importSheet(String kind, String csv) throws Exception {
        return sheet(kind, csv.getBytes(StandardCharsets.UTF_8), "root", "");
    }

    private JsonNode previewSheet(String kind, String columns, String csv) throws Exception {
        return sheet(kind, csv.getBytes(StandardCharsets.UTF_8), "", columns);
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
        centre.accounts().create(new LicenceAccountRequest("Sales", "campus", null, null, null));

        assertEquals(0, site.synchronisation().synchronise().waiting());
        assertEquals("COVERED", product.renew().standing().state());
        assertEquals(3, centre.named("研发部").at("/products/0/used").asInt());
        assertFalse(site.named("Sales").get("synchronised").asText().isEmpty());
        assertEquals("licences-centre-issues", refusal(() -> site.entitle(account, "own", 99)));
        assertEquals(
                "licences-centre-issues",
                refusal(() -> importSheet("entitlements", "entitlement\nown")));

        centre.entitlements().withdraw(ROOT, centre.named("研发部").get("id").asLong(), "order-1");
        site.clock.pass(Duration.ofMinutes(61));
        LicenceBench.until("the schedule brings the withdrawal", () -> entitled("研发部") == 0);
    }

    @Test
    void withoutAConnectionFilesDoTheSameAndOldOnesReplaceNothing() throws Exception {
        String invitation = invitation("campus");
        Files.writeString(directory.resolve("centre/run/state"), "UNDERSTUDY_ACTIVE=\n");
        LicenceBench.until("the centre's port is closed", () -> !centre.answersAt(VIRTUAL));
        site.apply(invitation);
        long account = site.account("Lab");
        assertEquals("licences-centre-silent", refusal(() -> site.synchronisation().synchronise()));
        assertTrue(site.server().get().centre().trouble().contains(VIRTUAL));

        String early = request();
        String first = answer(early);
        site.accounts()
                .update(
                        ROOT,
                        account,
                        new LicenceAccountRequest(null, null, "after the request", null, null));
        site.apply(first);
        assertEquals(
                "", site.named("Lab").get("synchronised").asText(), "the centre lacks the note");
        long there = centre.named("Lab").get("id").asLong();
        centre.entitle(there, "order-1", 4);
        site.apply(answer(request()));
        assertEquals(4, entitled("Lab"));
        assertFalse(site.named("Lab").get("synchronised").asText().isEmpty());

        answer(early);
        assertEquals("after the request", centre.named("Lab").get("note").asText());
        assertEquals("licences-file-old", refusal(() -> site.apply(first)));
        centre.entitle(there, "order-2", 6);
        String file = centre.sites().entitlementFile(there).text();
        assertEquals(
                2,
                site.synchronisation()
                        .applyFile(file.getBytes(StandardCharsets.UTF_8), true)
                        .entitlements());
        assertEquals(4, entitled("Lab"));
        site.apply(file);
        site.apply(file);
        assertEquals(10, entitled("Lab"));
    }

    @Test
    void foreignFilesAreNamedAndChangeNothing() throws Exception {
        String invitation = invitation("campus");
        site.apply(invitation);
        site.account("Lab");
        site.synchronisation().synchronise();
        centre.entitle(centre.named("Lab").get("id").asLong(), "order-1", 4);
        String answer = answer(request());
        assertEquals("licences-invitation-own", refusal(() -> centre.apply(invitation)));
        try (LicenceBench stranger = new LicenceBench(postgres, directory.resolve("stranger"))) {
            assertEquals("licences-file-foreign", refusal(() -> stranger.apply(answer)));
            assertEquals("licences-file-for-other", refusal(() -> stranger.apply(request())));
            assertEquals("licences-file-foreign", refusal(() -> site.apply(stranger.invite("x"))));

            stranger.apply(invitation);
            assertEquals("licences-file-for-other", refusal(() -> stranger.apply(answer)));
            assertEquals(
                    "licences-centre-silent",
                    refusal(() -> stranger.synchronisation().synchronise()),
                    "an invitation is good for one");
            assertEquals(
                    0, stranger.accounts().list(ROOT, "", SortOrder.of("name"), "", 50).total());
        }
        assertEquals("licences-site-entitled", refusal(() -> centre.sites().remove(1)));
        invitation("campus");
        assertEquals("licences-centre-silent", refusal(() -> site.synchronisation().synchronise()));
        join();
        site.synchronisation().leaveCentre();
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
        assertEquals("licences-name-unfit", refusal(() -> site.rename("127.0.0.9")));
        assertEquals("licences-name-wrong", refusal(() -> site.rename("https://x")));
        assertEquals(1, site.server().checkName(new ServerNameRequest("LocalHost", null)).others());
        assertEquals(VIRTUAL, site.server().get().name().name());

        site.rename("LocalHost");
        LicenceBench.until("the certificate has the name", () -> site.answersAt("localhost"));
        LicenceBench.until(
                "the centre is told",
                () -> centre.server().get().sites().get(0).url().equals(site.url("localhost")));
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
        assertEquals(0, site.server().get().name().others());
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
                "[\"BOTH_FAMILIES\"]", json(site.server().get()).at("/name/findings").toString());
        assertEquals("licences-name-unfit", refusal(() -> site.rename("::1")));
        assertEquals("[]", json(site.rename("localhost")).get("findings").toString());
    }

    private String licence(String node) throws Exception {
        String host = site.hostFile(node);
        return centre.issue(host, "2999/1/2");
    }

    private List<String> activations() throws Exception {
        List<String> all = new ArrayList<>();
        json(site.bean(PairLicenceService.class).overview())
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
        String early = site.hostFile("alpha");
        assertEquals("licences-file-foreign", refusal(() -> centre.issue(early, "")));
        join();
        assertEquals("licences-centre-issues", refusal(() -> site.issue(early, "")));
        String file = licence("alpha");
        assertEquals("licences-file-kind", refusal(() -> site.apply(file)));
        assertEquals(
                "licences-pair-other-host", refusal(() -> site.activate("beta", "MAIN", file)));
        assertEquals(
                "licences-pair-same-host", refusal(() -> site.activate("alpha", "STANDBY", file)));
        assertEquals(404, statusOfActivation("beta"));
        site.activate("alpha", "MAIN", file);
        site.activate("beta", "STANDBY", file);
        assertEquals(200, statusOfActivation("beta"));
        site.start("gamma", "machine-3", "large");
        assertEquals(
                "licences-pair-has-standby",
                refusal(() -> site.activate("gamma", "STANDBY", file)));

        site.start("beta", "machine-4", "large");
        assertEquals(List.of("alpha MAIN VALID", "beta STANDBY REPLACED"), activations());
        assertEquals(404, statusOfActivation("beta"));
        site.activate("beta", "STANDBY", file);
        site.start("alpha", "machine-5", "large");
        assertEquals(List.of("alpha MAIN REPLACED", "beta STANDBY VALID"), activations());
        String anew = licence("alpha");
        site.activate("alpha", "MAIN", anew);
        site.activate("beta", "STANDBY", anew);
        assertEquals(List.of("alpha MAIN VALID", "beta STANDBY VALID"), activations());
    }

    @Test
    void aStandbyBacksOnlyWhatTheTableOfClassesAllows() throws Exception {
        join();
        importSheet(
                "classes",
                "Class,May back,May back two\nsmall,small,\nmedium,\"small, medium\",small + small\n");
        site.start("beta", "machine-2", "medium");
        site.start("gamma", "machine-3", "small");
        site.start("delta", "machine-4", "small");
        site.start("omega", "machine-5", "medium");

        assertEquals(
                "licences-pair-class",
                refusal(() -> site.activate("beta", "STANDBY", licence("alpha"))));
        site.activate("beta", "STANDBY", licence("gamma"));
        assertEquals(
                "licences-pair-class",
                refusal(() -> site.activate("beta", "STANDBY", licence("omega"))));
        site.activate("beta", "STANDBY", licence("delta"));
        assertEquals(List.of("beta STANDBY VALID", "beta STANDBY VALID"), activations());
        assertEquals(
                "backstwo NO_PAIRS",
                refusal(
                        () ->
                                site.bean(ClassRuleService.class)
                                        .save(
                                                new ClassRuleView(
                                                        "large", null, List.of("small"), null))));
    }

    @Test
    void tablesComeInWholeGoOutAndAreUndone() throws Exception {
        byte[] accounts = "账户,备注\r\n研发部,三楼\r\n=销售部,\r\n".getBytes(StandardCharsets.UTF_16);
        long made = sheet("accounts", accounts, "root", "").get("id").asLong();
        String head = "订单号,账户,产品,数量,到期日,功能\n";
        String good = head + "A-1,研发部,Router,\"1,000\",2999年1月2日,vpn、routing\n";
        JsonNode wrong = importSheet("entitlements", good + "A-2,Nobody,Router,0,soon,\n");
        assertEquals(List.of("NO_COUNT", "NO_DAY", "UNKNOWN"), wrong.findValuesAsText("code"));
        assertEquals(0, entitled("研发部"));

        JsonNode mapped =
                previewSheet(
                        "entitlements",
                        "auto,name",
                        "order, customer, product, qty, expires\nA-1, 研发部\u00a0, Router, 5.0, 2 Jan 2999\n"
                                + "4.5E+11, 研发部, Router, 1,\n");
        assertEquals(List.of("NUMBER_FORMAT"), mapped.findValuesAsText("code"));
        assertEquals(
                "{\"entitlement\":\"A-1\",\"name\":\"研发部\",\"product\":\"Router\",\"count\":\"5\",\"ends\":\"2999-01-02\"}",
                mapped.at("/preview/0/values").toString());

        importSheet("entitlements", good);
        JsonNode fewer = importSheet("entitlements", "order,count\nA-1,7");
        assertEquals(7, entitled("研发部"));
        site.bean(ImportService.class).undo(BuiltInService.LICENCES, fewer.get("id").asLong());
        assertEquals(1000, entitled("研发部"));
        for (String kind : List.of("accounts", "entitlements")) {
            JsonNode again = previewSheet(kind, "", site.export(kind));
            assertEquals(again.get("rows"), again.get("same"), again::toString);
        }
        assertTrue(site.export("accounts").contains("\"'=销售部\""));
        assertTrue(site.export("usage").contains("\"Router\",\"0\",\"0\",\"1000\""));
        JsonNode page = json(site.accounts().list(ROOT, "", SortOrder.of("name"), "", 1));
        JsonNode next =
                json(
                        site.accounts()
                                .list(
                                        ROOT,
                                        "",
                                        SortOrder.of("name"),
                                        page.get("next").asText(),
                                        1));
        assertNotEquals(page.at("/accounts/0/name"), next.at("/accounts/0/name"));
        assertEquals("", next.get("next").asText());

        assertEquals(
                1,
                site.bean(ImportService.class).undo(BuiltInService.LICENCES, made).left(),
                "the account with an entitlement stays");
        assertEquals(1, site.accounts().list(ROOT, "", SortOrder.of("name"), "", 50).total());
    }
}
