package io.understudy.ejb.licences;

import static io.understudy.ejb.licences.LicenceBench.VIRTUAL;
import static io.understudy.ejb.licences.LicenceBench.refusal;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.ejb.licences.code.AuthorisationCode;
import io.understudy.ejb.licences.code.AuthorisationCodeRequest;
import io.understudy.ejb.licences.code.AuthorisationCodeService;
import io.understudy.ejb.licences.code.AuthorisationCodes;
import io.understudy.ejb.licences.code.CodeFilter;
import io.understudy.ejb.licences.code.RedemptionRequest;
import io.understudy.ejb.licences.code.RedemptionService;
import io.understudy.ejb.licences.pair.HostFileRequest;
import io.understudy.ejb.licences.pair.IssuedLicence;
import io.understudy.ejb.licences.pair.PairLicenceService;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.json.Json;
import io.understudy.licences.file.LicenceContact;
import io.understudy.licences.file.LicenceGrant;
import io.understudy.licences.view.BroughtFile;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.SheetWriter;
import io.understudy.part.store.PartPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authorisation codes on a real licence server, which issues licences for its own pair. */
@Tag("servers")
@Tag("full")
class AuthorisationCodeTest {

    private static PartPostgres postgres;

    @TempDir private Path directory;
    private LicenceBench server;
    private AuthorisationCodeService codes;
    private RedemptionService redemptions;
    private String hostFile;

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
        server = new LicenceBench(postgres, directory.resolve("issuer"));
        codes = server.bean(AuthorisationCodeService.class);
        redemptions = server.bean(RedemptionService.class);
        hostFile = server.hostFile("alpha");
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private List<AuthorisationCode> create(String product, int quantity, Integer months, int count)
            throws ServiceException {
        return codes.create(
                new AuthorisationCodeRequest(product, quantity, months, count, "order 17", false),
                "root");
    }

    private String code(int quantity, Integer months) throws ServiceException {
        return create("NMS", quantity, months, 1).get(0).code();
    }

    private IssuedLicence redeem(String host, String... typed) throws ServiceException {
        return redemptions.redeem(new RedemptionRequest(host, List.of(typed), null, null)).get(0);
    }

    private List<IssuedLicence> redeemFile(byte[] file) throws ServiceException {
        return redeemFile(file, null);
    }

    private List<IssuedLicence> redeemFile(byte[] file, String encoding) throws ServiceException {
        String encoded = Base64.getEncoder().encodeToString(file);
        return redemptions.redeem(new RedemptionRequest(hostFile, null, encoded, encoding));
    }

    private long count(String state) throws ServiceException {
        return codes.list(new CodeFilter("", state), "", 1).total();
    }

    /** Returns the quantity that the product is told, or -1 if it has no licence. */
    private static long quantity(LicenceBench at, String node) throws Exception {
        return answer(at, node).path("quantity").asLong(-1);
    }

    private static JsonNode answer(LicenceBench at, String node) throws Exception {
        URI url = URI.create(at.url(VIRTUAL) + "/v1/activations/" + node + "/NMS");
        return Json.STRICT.readTree(
                at.client()
                        .send(
                                HttpRequest.newBuilder(url).build(),
                                HttpResponse.BodyHandlers.ofString())
                        .body());
    }

    @Test
    void furtherCodesExpandBothNodesAndEachExpiresByItself() throws Exception {
        server.start("beta", "machine-2", "large");
        IssuedLicence first = redeem(hostFile, code(100, 12));
        server.activate("alpha", "MAIN", first.file().text());
        assertEquals(100, quantity(server, "alpha"));

        IssuedLicence expanded = redeem(hostFile, code(20, 1), code(5, 24));
        assertEquals(first.licence(), expanded.licence());
        LocalDate today = LocalDate.now(server.bean(LicenceRules.class).clock());
        assertEquals(
                new LicenceGrant(20, today.plusMonths(1).minusDays(1).toString()),
                expanded.grants().get(0));
        server.activate("beta", "STANDBY", expanded.file().text());
        assertEquals(125, quantity(server, "alpha"));

        server.start("beta", "machine-3", "large");
        server.activate("beta", "STANDBY", first.file().text());
        assertEquals(125, quantity(server, "beta"), "an earlier file takes nothing away");

        server.clock.pass(Duration.ofDays(32));
        assertEquals(105, quantity(server, "alpha"));
        server.clock.pass(Duration.ofDays(340));
        assertEquals(5, quantity(server, "beta"), "the longest term counts");
    }

    @Test
    void oneBadCodeRefusesTheWholeRequest() throws Exception {
        String good = code(1, null);
        AuthorisationCode revoked = create("NMS", 1, null, 1).get(0);
        codes.revoke(revoked.id());
        AuthorisationCode used = create("NMS", 1, null, 1).get(0);
        IssuedLicence licence = redeem(hostFile, used.code());

        assertEquals(
                "licences-code-revoked", refusal(() -> redeem(hostFile, good, revoked.code())));
        assertEquals("licences-code-twice", refusal(() -> redeem(hostFile, good, good)));
        assertEquals("licences-code-malformed", refusal(() -> redeem(hostFile, good, "AB-12")));
        assertEquals(
                "licences-code-unknown", refusal(() -> redeem(hostFile, good, "0".repeat(20))));
        assertEquals("licences-file-none", refusal(() -> redeem("", good)));
        assertEquals("licences-code-not-revocable", refusal(() -> codes.revoke(used.id())));
        ServiceException repeated =
                assertThrows(ServiceException.class, () -> redeem(hostFile, good, used.code()));
        assertEquals(List.of(used.code(), licence.licence(), "alpha"), repeated.values());

        assertEquals(
                List.of(1L, 1L, 1L), List.of(count("UNUSED"), count("USED"), count("REVOKED")));
        assertEquals(List.of(new LicenceGrant(1, "")), redemptions.get(licence.licence()).grants());
    }

    @Test
    void aLicenceWhoseAnswerWasLostIsFetchedByItsIdOrHostFile() throws Exception {
        assertEquals("licences-codes-needed", refusal(() -> redeem(hostFile)));
        String code = code(7, null);
        redeem(hostFile, code);

        String id = codes.list(new CodeFilter(code, ""), "", 1).codes().get(0).licence();
        assertEquals(id, redeem(hostFile).licence());
        server.activate("alpha", "MAIN", redemptions.get(id).file().text());
        assertEquals(7, quantity(server, "alpha"));
    }

    @Test
    void twoNodesThatRedeemACodeAtOnceUseItOnce() throws Exception {
        server.start("beta", "machine-2", "large");
        List<String> hosts = List.of(hostFile, server.hostFile("beta"));
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (BeanContainer other =
                new BeanContainer(directory.resolve("issuer/run"), server.clock)) {
            List<RedemptionService> nodes =
                    List.of(redemptions, other.get(RedemptionService.class));
            for (AuthorisationCode code : create("NMS", 1, null, 20)) {
                CyclicBarrier start = new CyclicBarrier(2);
                List<Callable<String>> requests = new ArrayList<>();
                for (int i = 0; i < 2; i++) {
                    RedemptionService node = nodes.get(i);
                    RedemptionRequest request =
                            new RedemptionRequest(hosts.get(i), List.of(code.code()), null, null);
                    requests.add(
                            () -> {
                                start.await(1, TimeUnit.MINUTES);
                                try {
                                    node.redeem(request);
                                    return "issued";
                                } catch (ServiceException e) {
                                    return e.key();
                                }
                            });
                }
                List<String> outcomes = new ArrayList<>();
                for (Future<String> outcome : threads.invokeAll(requests)) {
                    outcomes.add(outcome.get());
                }
                assertEquals(
                        List.of("issued", "licences-code-used"),
                        outcomes.stream().sorted().toList());
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void aReplacedMainServerKeepsItsQuantityWithoutNewCodes() throws Exception {
        IssuedLicence old = redeem(hostFile, code(100, null));
        server.activate("alpha", "MAIN", old.file().text());
        server.start("alpha", "machine-9", "large");
        assertEquals(-1, quantity(server, "alpha"));

        String newHost = server.hostFile("alpha");
        IssuedLicence moved = redeem(newHost);
        assertNotEquals(old.licence(), moved.licence());
        assertEquals(List.of(old.licence()), moved.replaces());
        assertEquals(moved.licence(), redeem(newHost, code(1, null)).licence());
        server.activate("alpha", "MAIN", redeem(newHost).file().text());
        assertEquals(101, quantity(server, "alpha"));
        assertEquals(1, server.bean(PairLicenceService.class).overview().activations().size());
    }

    @Test
    void aSiteSendsItsContactsAndActivatesWhatTheCentreIssues() throws Exception {
        try (LicenceBench site = new LicenceBench(postgres, directory.resolve("site"))) {
            AuthorisationCodeRequest one =
                    new AuthorisationCodeRequest("NMS", 1, null, null, null, null);
            String foreign =
                    site.bean(AuthorisationCodeService.class).create(one, "root").get(0).code();
            LicenceContact university =
                    new LicenceContact(
                            "研究大学", "李明", "1 Campus Road", "+86 10 1234", "li@example.org");
            LicenceContact reseller = new LicenceContact("Reseller", "", "", "", "");
            String request =
                    site.bean(PairLicenceService.class)
                            .hostFile(
                                    new HostFileRequest(
                                            "alpha",
                                            "PO 4",
                                            university,
                                            new LicenceContact(
                                                    " Reseller ", null, null, null, null)))
                            .text();
            String code = code(30, 12);
            assertEquals("licences-file-foreign", refusal(() -> redeem(request, code)));
            site.apply(server.invite("campus"));
            site.synchronisation().synchronise();
            assertEquals("licences-code-unknown", refusal(() -> redeem(request, foreign)));
            assertEquals(
                    "licences-centre-issues",
                    refusal(() -> site.bean(AuthorisationCodeService.class).create(one, "root")));

            redeem(hostFile, code(1000, null));
            IssuedLicence issued = redemptions.get(redeem(request, code).licence());
            assertEquals(
                    List.of(university, reseller),
                    List.of(issued.endUser(), issued.applicantContact()));
            assertEquals("PO 4", issued.applicant());
            assertEquals(code, codes.list(new CodeFilter("研究", ""), "", 9).codes().get(0).code());
            site.activate("alpha", "MAIN", issued.file().text());
            assertEquals(30, quantity(site, "alpha"), "the centre's own alpha is another licence");
        }
    }

    @Test
    void codesAreReadAsPeopleTypeAndSaveThem() throws Exception {
        create("NMS", 1, null, 9);
        server.execute("UPDATE understudy_licence_code SET code = 'AAAA-0000-1111-2222-333' || id");
        String stem = "AAAA-0000-1111-2222-333";
        try (InputStream workbook = getClass().getResourceAsStream("codes.xlsx")) {
            redeemFile(workbook.readAllBytes());
        }
        byte[] legacy = ("产品名称,授权码\r\n网络管理平台," + stem + "3\r\n").getBytes(Charset.forName("GBK"));
        assertEquals("sheet-encoding-other", refusal(() -> redeemFile(legacy)));
        redeemFile(legacy, "GB18030");
        redeemFile((stem + "4\r\n\r\n" + stem + "5\r\n").getBytes(UTF_16));
        assertEquals(
                "licences-codes-heading",
                refusal(() -> redeemFile((stem + "6," + stem + "7").getBytes(UTF_8))));
        assertEquals("licences-codes-none", refusal(() -> redeemFile("code\n".getBytes(UTF_8))));
        IssuedLicence licence =
                redeem(
                        hostFile,
                        " "
                                + stem.toLowerCase(Locale.ROOT)
                                + "6 "
                                + stem
                                + "7，ＡＡＡＡー００００ー１１１１ー２２２２ー３３３８\n",
                        "AAAA OOOO llII 2222 3339");
        assertEquals(List.of(new LicenceGrant(9, "")), licence.grants());
    }

    @Test
    void anExportOfAThousandCodesYieldsOneLicenceForEachProduct() throws Exception {
        create("NMS", 1_000_000, null, 999);
        create("=Portal", 3, 6, 2);
        assertEquals("licences-codes-many", refusal(() -> redeemFile(export())));
        AuthorisationCodes newest = codes.list(new CodeFilter("", ""), "", 1);
        AuthorisationCode second =
                codes.list(new CodeFilter("", ""), newest.next(), 1).codes().get(0);
        codes.revoke(second.id());

        assertEquals(
                List.of("=Portal 3", "NMS 999000000"),
                redeemFile(export()).stream()
                        .map(one -> one.product() + " " + one.grants().get(0).quantity())
                        .toList());
    }

    private byte[] export() throws ServiceException {
        StringWriter csv = new StringWriter();
        codes.export(new CodeFilter("order 17", "UNUSED"), new SheetWriter(csv));
        return csv.toString().getBytes(UTF_8);
    }

    @Test
    void anEarlierReleaseKeepsItsSchemaVersionsAndItsActivations() throws Exception {
        assertEquals(
                List.of("1", "1"),
                server.query(
                        "SELECT max(version) FROM understudy_licence_schema UNION ALL"
                                + " SELECT max(version) FROM understudy_licence_holder_schema"));
        server.execute(
                """
                INSERT INTO understudy_licence_activation
                    (node, role, host, licence, product, main_host, main_class)
                SELECT node, 'MAIN', id, '0000', 'NMS', id, class FROM understudy_licence_host
                """);
        assertEquals(0, quantity(server, "alpha"));
        server.activate("alpha", "MAIN", redeem(hostFile, code(4, null)).file().text());
        assertEquals(4, quantity(server, "alpha"));
    }

    private String renewal(int quantity, Integer months) throws ServiceException {
        return codes.create(
                        new AuthorisationCodeRequest("NMS", quantity, months, 1, "", true), "root")
                .get(0)
                .code();
    }

    private LocalDate today() throws ServiceException {
        return LocalDate.now(server.bean(LicenceRules.class).clock());
    }

    @Test
    void anEarlyRenewalKeepsTheRemainingDaysAndALateOneStartsToday() throws Exception {
        String secondEnd = today().plusMonths(12).plusMonths(12).minusDays(1).toString();
        IssuedLicence first = redeem(hostFile, code(100, 12), code(5, null));
        server.activate("alpha", "MAIN", first.file().text());
        server.clock.pass(Duration.ofDays(300));
        IssuedLicence renewed = redeem(hostFile, renewal(50, 12), renewal(50, 12));
        assertEquals(
                List.of(new LicenceGrant(100, secondEnd), new LicenceGrant(5, "")),
                renewed.grants());
        assertEquals(renewed.grants(), redemptions.get(first.licence()).grants());
        server.activate("alpha", "MAIN", renewed.file().text());
        server.activate("alpha", "MAIN", first.file().text());
        server.clock.pass(Duration.ofDays(70));
        assertEquals(105, quantity(server, "alpha"));
        assertEquals(secondEnd, answer(server, "alpha").path("quantityEnds").asText());
        assertEquals(5, answer(server, "alpha").path("nextQuantity").asLong());

        server.clock.pass(Duration.ofDays(800));
        assertEquals(
                new LicenceGrant(100, today().plusMonths(6).minusDays(1).toString()),
                redeem(hostFile, renewal(100, 6)).grants().get(0));
    }

    @Test
    void aRenewalOfMoreThanTheLicenceHasUsesNoCode() throws Exception {
        assertEquals("months MISSING", refusal(() -> renewal(1, null)));
        assertEquals(
                "licences-renewal-exceeds",
                refusal(() -> redeem(hostFile, code(10, 12), code(500, null), renewal(11, 12))));
        assertEquals(0, count("USED"));
    }

    @Test
    void theStandbysHostFileExpandsThePairsLicence() throws Exception {
        server.start("beta", "machine-2", "large");
        String standby = server.hostFile("beta");
        IssuedLicence first = redeem(hostFile, code(100, null));
        server.activate("alpha", "MAIN", first.file().text());
        server.activate("beta", "STANDBY", first.file().text());
        IssuedLicence expanded = redeem(standby, code(50, null));
        assertEquals(first.main(), expanded.main());
        server.activate("beta", "STANDBY", expanded.file().text());
        assertEquals(
                List.of(150L, 150L), List.of(quantity(server, "alpha"), quantity(server, "beta")));
    }

    @Test
    void licenceFilesStayValidWhenACentreIsJoinedAndLeft() throws Exception {
        String own = redeem(hostFile, code(100, null)).file().text();
        create("NMS", 7, 12, 2);
        try (LicenceBench centre = new LicenceBench(postgres, directory.resolve("centre"))) {
            assertEquals(
                    List.of(new BroughtFile.UnusedCodes("NMS", 7, 2)),
                    server.apply(centre.invite("campus")).unusedCodes());
            server.synchronisation().synchronise();
            server.activate("alpha", "MAIN", own);
            String central = centre.issue(hostFile, "");
            server.synchronisation().leaveCentre();
            server.activate("alpha", "MAIN", central);
            assertEquals(2, server.bean(PairLicenceService.class).overview().activations().size());
        }
    }
}
