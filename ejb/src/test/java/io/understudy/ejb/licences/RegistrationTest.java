package io.understudy.ejb.licences;

import static io.understudy.ejb.licences.LicenceBench.ROOT;
import static io.understudy.ejb.licences.LicenceBench.VIRTUAL;
import static io.understudy.ejb.licences.LicenceBench.json;
import static io.understudy.ejb.licences.LicenceBench.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.ejb.licences.account.AccountCaller;
import io.understudy.ejb.licences.account.EntitlementRequest;
import io.understudy.ejb.licences.account.LicenceAccountRequest;
import io.understudy.ejb.licences.account.RegistrationTokenRequest;
import io.understudy.ejb.licences.registration.ListedRegistrations;
import io.understudy.ejb.licences.registration.RegistrationFilter;
import io.understudy.ejb.management.SortOrder;
import io.understudy.ejb.management.Versions;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.licences.wire.ProductProblem;
import io.understudy.licences.wire.ProductRefusal;
import io.understudy.licences.wire.RegistrationAnswer;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.PartPostgres;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Products at a real licence server: what is counted once, and what is refused. */
@Tag("servers")
class RegistrationTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SECRET = "s".repeat(40);

    @TempDir private static Path directory;
    private static PartPostgres postgres;
    private static LicenceBench server;
    private static HttpClient http;
    private static String url;

    private final String name = UUID.randomUUID().toString();
    private long account;
    private String token;

    @BeforeAll
    static void start() throws Exception {
        postgres = new PartPostgres();
        server = new LicenceBench(postgres, directory);
        http = AuthorityTrust.client(server.authority());
        url = server.url(VIRTUAL);
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
        }
        if (postgres != null) {
            postgres.close();
        }
    }

    @BeforeEach
    void makeAccount() throws Exception {
        server.clock.reset();
        account = server.account(name);
        server.entitle(account, name, 5);
        token = server.token(account, 2);
    }

    private static JsonNode send(String method, String path, String secret, Object body)
            throws Exception {
        String text = body instanceof String given ? given : JSON.writeValueAsString(body);
        return JSON.readTree(
                http.send(
                                HttpRequest.newBuilder(
                                                URI.create(url + "/v1/registrations/" + path))
                                        .header("Authorization", "Bearer " + secret)
                                        .method(method, HttpRequest.BodyPublishers.ofString(text))
                                        .build(),
                                HttpResponse.BodyHandlers.ofString())
                        .body());
    }

    private JsonNode register(String identity, String withToken) throws Exception {
        return send("PUT", identity, SECRET, Map.of("token", withToken, "product", "Router"));
    }

    private JsonNode report(long number, String mark, int used) throws Exception {
        return send("PUT", name + "/reports/" + number, SECRET, Map.of("mark", mark, "used", used));
    }

    private JsonNode standing() throws Exception {
        return server.contents(account).at("/account/products/0");
    }

    private JsonNode listed() throws Exception {
        return json(server.registrations()
                        .list(
                                ROOT,
                                new RegistrationFilter(Long.toString(account), "", ""),
                                SortOrder.of("product"),
                                "",
                                50))
                .get("registrations");
    }

    @Test
    void theSameRequestsAtOnceMakeOneRegistrationAndOneReport() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            Callable<JsonNode> both =
                    () -> {
                        assertEquals(name, register(name, token).path("account").asText());
                        return report(1, "first", 3);
                    };
            for (Future<JsonNode> answer : threads.invokeAll(Collections.nCopies(8, both))) {
                assertEquals(1, answer.get().at("/standing/reports").asInt());
            }
        } finally {
            threads.shutdownNow();
        }
        assertEquals(1, listed().size());
        assertEquals(3, standing().get("used").asInt());
        assertEquals(1, server.contents(account).at("/tokens/0/used").asInt());
    }

    @Test
    void aRepetitionIsAnsweredThoughItsTokenIsUsedUpAndExpiredSince() throws Exception {
        String single = server.token(account, 1);
        register(name, single);
        server.clock.pass(Duration.ofDays(2));
        assertEquals(1, register(name, single).at("/standing/registered").asInt());
    }

    @Test
    void aReportThatComesLateChangesNothing() throws Exception {
        register(name, token);
        report(1, "first", 4);
        report(2, "second", 2);
        assertEquals(2, report(1, "first", 4).at("/standing/used").asInt());
        assertEquals(2, standing().get("reports").asInt());
        assertEquals("", listed().at("/0/cloned").asText());
    }

    @Test
    void badTokensAreNamedAndNothingIsRegistered() throws Exception {
        String other = server.token(server.account("other " + name), 5);
        String narrow =
                server.tokens()
                        .create(ROOT, account, new RegistrationTokenRequest("Switch", "", 9, 1))
                        .token();
        JsonNode revoked =
                json(
                        server.tokens()
                                .create(ROOT, account, new RegistrationTokenRequest("", "", 9, 1)));
        server.tokens().revoke(ROOT, account, revoked.get("id").asLong());
        assertEquals("TOKEN_UNKNOWN", register(name, "usr_guessed").get("code").asText());
        assertEquals(
                "TOKEN_UNKNOWN",
                register(name, revoked.get("token").asText()).get("code").asText());
        assertEquals("TOKEN_OF_OTHER_PRODUCT", register(name, narrow).get("code").asText());
        assertEquals(
                "TOKEN_OF_OTHER_ACCOUNT",
                send(
                                "PUT",
                                name,
                                SECRET,
                                Map.of("token", other, "product", "Router", "account", name))
                        .get("code")
                        .asText());
        server.clock.pass(Duration.ofDays(2));
        assertEquals("TOKEN_EXPIRED", register(name, token).get("code").asText());
        server.clock.reset();
        assertEquals(0, listed().size());

        register(name, token);
        register(name + "-2", token);
        assertEquals("TOKEN_USED_UP", register(name + "-3", token).get("code").asText());
        assertEquals("TOKEN_OF_OTHER_ACCOUNT", register(name, other).get("code").asText());
        server.accounts()
                .update(ROOT, account, new LicenceAccountRequest(null, null, null, true, null));
        assertEquals(
                "ACCOUNT_CLOSED",
                register(name + "-3", server.token(account, 1)).get("code").asText());
        assertEquals(2, listed().size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{",
                "{\"mark\":\"m\"}",
                "{\"used\":1}",
                "{\"mark\":\"m\",\"used\":-1}",
                "{\"mark\":\"m\",\"used\":1.5}",
                "{\"mark\":\"m\",\"used\":99999999999}",
                "{\"mark\":\"a\\u0000b\",\"used\":1}",
                "{\"mark\":\"m\",\"used\":1,\"time\":\"noon\"}"
            })
    void aMalformedReportIsRefusedAndNotCounted(String body) throws Exception {
        register(name, token);
        assertEquals(
                "MALFORMED", send("PUT", name + "/reports/1", SECRET, body).get("code").asText());
        assertEquals(0, standing().get("reports").asInt());
    }

    @Test
    void anotherSecretGetsNothingOfAnIdentity() throws Exception {
        register(name, token);
        String other = "o".repeat(40);
        assertEquals(
                "IDENTITY_TAKEN",
                send("PUT", name, other, Map.of("token", token, "product", "Router"))
                        .get("code")
                        .asText());
        assertEquals("NOT_REGISTERED", send("DELETE", name, other, "").get("code").asText());
        assertEquals(1, standing().get("registered").asInt());
    }

    @Test
    void aClonedMachineIsRefusedAndShownAndTheFirstGoesOn() throws Exception {
        LicenceClient first = server.product(name);
        first.register(url, token, "Router", "1");
        first.report(1);
        Files.copy(directory.resolve(name), directory.resolve("clone"));
        LicenceClient clone = server.product("clone");
        first.report(2);
        assertEquals(
                "IDENTITY_CLONED",
                assertThrows(ProductRefusal.class, () -> clone.report(4)).told().code());
        first.report(3);
        assertEquals(
                "IDENTITY_CLONED",
                assertThrows(ProductRefusal.class, () -> clone.report(4)).told().code());
        assertEquals("clone", listed().at("/0/cloneHost").asText());
        assertEquals(3, standing().get("used").asInt());
        assertEquals(3, standing().get("reports").asInt());
    }

    /** Registers and reports, copies the state file to {@link #copy}, and reports 2 licences. */
    private LicenceClient originalWithAnOutdatedCopy() throws Exception {
        LicenceClient original = server.product(name);
        original.register(url, token, "Router", "1");
        original.report(1);
        Files.copy(directory.resolve(name), copyFile());
        original.report(2);
        return original;
    }

    private Path copyFile() {
        return directory.resolve(name + ".copy");
    }

    private LicenceClient copy(String host) throws IOException {
        return new LicenceClient(http, copyFile(), host, Clock.systemUTC());
    }

    private static void assertRefused(String code, Executable request) {
        assertEquals(code, assertThrows(ProductRefusal.class, request).told().code());
    }

    private void assertCounted(int registered, int used) throws Exception {
        JsonNode now = standing();
        assertEquals(
                List.of(registered, used),
                List.of(now.get("registered").asInt(), now.get("used").asInt()));
    }

    /** Leaves as the released clients do: Java's sends an empty object, the shell's its host. */
    private String leaveAsReleased(Map<String, String> body) throws Exception {
        Properties state = new Properties();
        state.load(new StringReader(Files.readString(copyFile())));
        return send("DELETE", state.getProperty("identity"), state.getProperty("secret"), body)
                .path("code")
                .asText();
    }

    @Test
    void outdatedCopyCannotLeaveAndTheOriginalCan() throws Exception {
        LicenceClient original = originalWithAnOutdatedCopy();
        LicenceClient copy = copy(name);
        assertRefused("IDENTITY_CLONED", copy::leave);
        assertRefused("IDENTITY_CLONED", () -> copy.report(4));
        assertRefused("IDENTITY_CLONED", copy::leave);
        assertCounted(1, 2);
        original.leave();
        assertCounted(0, 0);
        assertRefused("HAS_LEFT", copy::renew);
    }

    @Test
    void refusedCopyWithAReleasedClientCannotLeaveAndTheOriginalCan() throws Exception {
        LicenceClient original = originalWithAnOutdatedCopy();
        assertRefused("IDENTITY_CLONED", () -> copy("clone").report(4));
        assertEquals("IDENTITY_CLONED", leaveAsReleased(Map.of()));
        original.report(3);
        assertEquals("IDENTITY_CLONED", leaveAsReleased(Map.of("host", "clone")));
        assertCounted(1, 3);
        assertEquals("", leaveAsReleased(Map.of()));
        assertCounted(0, 0);
    }

    @Test
    void originalReturnsAfterAnUnnoticedCopyLeftWithAReleasedClient() throws Exception {
        LicenceClient original = originalWithAnOutdatedCopy();
        assertEquals("", leaveAsReleased(Map.of("host", name)));
        assertRefused("HAS_LEFT", () -> copy(name).report(4));
        original.report(3);
        assertCounted(1, 3);
    }

    @Test
    void neitherADelayedReportNorARemovedProductComesBack() throws Exception {
        register(name, token);
        send("DELETE", name, SECRET, "");
        Instant now = server.clock.instant();
        Map<String, Object> delayed =
                Map.of("mark", "m", "used", 1, "time", now.minusSeconds(60).toString());
        assertEquals(
                "HAS_LEFT", send("PUT", name + "/reports/1", SECRET, delayed).get("code").asText());
        server.registrations().remove(ROOT, name);
        Map<String, Object> later =
                Map.of("mark", "m", "used", 1, "time", now.plusSeconds(60).toString());
        assertEquals(
                "HAS_LEFT", send("PUT", name + "/reports/1", SECRET, later).get("code").asText());
    }

    /** Follows the advice of IDENTITY_CLONED, and then reports 4 licences. */
    private void registerCopyAnew(String host) throws Exception {
        assertRefused("IDENTITY_CLONED", () -> copy(host).report(4));
        copy(host).register(url, token, "Router", "1");
        Files.delete(copyFile());
        copy(host).register(url, token, "Router", "1");
        copy(host).report(4);
    }

    @Test
    void restoredMachineThatRegistersAnewCountsOnce() throws Exception {
        originalWithAnOutdatedCopy();
        registerCopyAnew(name);
        assertCounted(1, 4);
    }

    @Test
    void cloneThatRegistersAnewCountsBesideTheOriginal() throws Exception {
        originalWithAnOutdatedCopy();
        registerCopyAnew("clone");
        assertCounted(2, 6);
    }

    @Test
    void originalCountsAgainAfterACloneWithItsHostNameRegisteredAnew() throws Exception {
        LicenceClient original = originalWithAnOutdatedCopy();
        registerCopyAnew(name);
        original.renew();
        assertCounted(2, 6);
    }

    @Test
    void aClockThatIsOffIsToldAndDecidesNothing() throws Exception {
        Clock early = Clock.offset(Clock.systemUTC(), Duration.ofDays(400));
        RegistrationAnswer answer =
                new LicenceClient(http, directory.resolve(name), name, early)
                        .register(url, token, "Router", "1");
        assertEquals(400, Math.round(answer.clockOffSeconds() / 86_400.0));
        assertEquals(answer.clockOffSeconds(), listed().at("/0/clockOffSeconds").asLong());
        assertEquals(0, server.product(name).renew().clockOffSeconds());
    }

    @Test
    void overUseHasItsGraceAndIsAnsweredAfterItToo() throws Exception {
        register(name, token);
        assertEquals("COVERED", report(1, "a", 5).at("/standing/state").asText());
        JsonNode over = report(2, "b", 6).get("standing");
        assertEquals("GRACE", over.get("state").asText());
        server.clock.pass(Duration.ofDays(60));
        assertEquals(over.get("graceEnds"), report(3, "c", 7).at("/standing/graceEnds"));
        server.clock.pass(Duration.ofDays(31));
        JsonNode overdue = report(4, "d", 7).get("standing");
        assertEquals("OVERDUE", overdue.get("state").asText());
        assertEquals("[\"vpn\"]", overdue.get("features").toString());
        server.entitle(account, "more " + name, 2);
        assertEquals("COVERED", standing().get("state").asText());
    }

    @Test
    void anEntitlementCountsOnlyInItsTerm() throws Exception {
        LocalDate today = LocalDate.now(server.clock);
        server.entitlements()
                .save(
                        ROOT,
                        account,
                        new EntitlementRequest(
                                name,
                                "Router",
                                5,
                                today.plusDays(3).toString(),
                                today.plusDays(6).toString(),
                                null,
                                null));
        register(name, token);
        assertEquals("GRACE", report(1, "a", 1).at("/standing/state").asText());
        server.clock.pass(Duration.ofDays(4));
        assertEquals("COVERED", report(2, "b", 1).at("/standing/state").asText());
        server.clock.pass(Duration.ofDays(4));
        assertEquals(0, standing().get("entitled").asInt());
    }

    @Test
    void aSilentProductLapsesAndCountsAgainWhenItReturns() throws Exception {
        register(name, token);
        report(1, "a", 4);
        server.clock.pass(Duration.ofDays(91));
        LicenceBench.until(
                "it lapses",
                () -> {
                    // The server looks once a minute, and may have looked on this day already.
                    server.clock.pass(Duration.ofMinutes(1));
                    return standing().get("used").asInt() == 0;
                });
        assertEquals("LAPSED", listed().at("/0/state").asText());
        JsonNode back = report(2, "b", 3).get("standing");
        assertEquals(
                List.of(1, 3), List.of(back.get("registered").asInt(), back.get("used").asInt()));
    }

    @Test
    void leavingTwiceFreesOnceAndALateRegistrationBringsNothingBack() throws Exception {
        register(name, token);
        report(1, "a", 4);
        send("DELETE", name, SECRET, "");
        JsonNode after = send("DELETE", name, SECRET, "").get("standing");
        assertEquals(
                List.of(0, 0), List.of(after.get("registered").asInt(), after.get("used").asInt()));
        assertEquals("HAS_LEFT", register(name, token).get("code").asText());
        assertEquals(0, listed().size());
    }

    @Test
    void peopleHaveOnlyTheirAccountsAndTheirRoleThere() throws Exception {
        register(name, token);
        AccountCaller ann = new AccountCaller("ann-" + name, "", Instant.EPOCH, false);
        RegistrationTokenRequest order = new RegistrationTokenRequest("", "", 1, 1);
        assertEquals(0, server.accounts().list(ann, "", SortOrder.of("name"), "", 50).total());
        assertEquals(
                0,
                server.registrations()
                        .list(
                                ann,
                                new RegistrationFilter("", "", ""),
                                SortOrder.of("product"),
                                "",
                                50)
                        .total());
        assertEquals("part-no-number", refusal(() -> server.accounts().get(ann, account)));
        ServiceException hidden =
                assertThrows(
                        ServiceException.class, () -> server.registrations().remove(ann, name));
        assertEquals(List.of(name), hidden.values(), "the error does not name the account");
        server.assign(ROOT, account, ann.name(), "viewer");
        assertEquals(1, server.accounts().list(ann, "", SortOrder.of("name"), "", 50).total());
        assertEquals(
                1,
                server.registrations()
                        .list(
                                ann,
                                new RegistrationFilter("", "", ""),
                                SortOrder.of("product"),
                                "",
                                50)
                        .total());
        assertEquals("licences-role", refusal(() -> server.tokens().create(ann, account, order)));
        assertEquals("licences-role", refusal(() -> server.registrations().remove(ann, name)));
        server.assign(ROOT, account, ann.name(), "operator");
        server.tokens().create(ann, account, order);
        server.registrations().remove(ann, name);
        assertEquals("licences-role", refusal(() -> server.assign(ann, account, "bob", "viewer")));
        assertEquals(
                "role NOT_OFFERED",
                refusal(() -> server.assign(ROOT, account, ann.name(), "owner")));
    }

    @Test
    void roleInOneAccountDoesNotReachTheTokensOfAnother() throws Exception {
        AccountCaller ann = new AccountCaller("ann-" + name, "", Instant.EPOCH, false);
        long own = server.account("own " + name);
        server.assign(ROOT, own, ann.name(), "administrator");
        long id = server.contents(account).at("/tokens/0/id").asLong();
        assertEquals("part-no-number", refusal(() -> server.tokens().revoke(ann, own, id)));
        assertEquals("part-no-number", refusal(() -> server.tokens().revoke(ann, account, id)));
        assertEquals("USABLE", server.contents(account).at("/tokens/0/state").asText());
    }

    @Test
    void usableTokensAreListedFirst() throws Exception {
        register(name, server.token(account, 1));
        assertEquals(
                List.of("USABLE", "USED_UP"),
                server.contents(account).get("tokens").findValuesAsText("state"));
    }

    @Test
    void pagesAndExportContainEveryRegistrationOnceInTheSameOrder() throws Exception {
        server.execute(
                """
                INSERT INTO understudy_licence_registration (identity, secret, account, product,
                    host, version, state, registered, seen, called, clock_off)
                SELECT 'bulk-' || n, '', %d, 'P' || mod(n, 2), 'h' || mod(n, 7), '', 'LAPSED',
                    now(), now(), '', 0 FROM generate_series(1, 2100) n
                """
                        .formatted(account));
        RegistrationFilter filter = new RegistrationFilter("", "", "BULK-");
        List<String> paged = new ArrayList<>();
        String after = "";
        for (int i = 0; i < 5; i++) {
            ListedRegistrations page =
                    server.registrations().list(ROOT, filter, SortOrder.of("product"), after, 500);
            page.registrations().forEach(one -> paged.add(one.identity()));
            after = page.next();
        }
        assertEquals("", after);
        assertEquals(2100, Set.copyOf(paged).size());
        assertEquals(
                paged,
                server.export("registrations")
                        .lines()
                        .filter(line -> line.contains("bulk-"))
                        .map(line -> line.split("\"")[1])
                        .toList());
    }

    @Test
    void editOfAWithdrawnEntitlementIsAConflict() throws Exception {
        String version = server.contents(account).at("/entitlements/0/version").asText();
        server.entitlements().withdraw(ROOT, account, name);
        EntitlementRequest edit = new EntitlementRequest(name, "Router", 9, "", "", null, version);
        assertEquals(
                "edit-conflict", refusal(() -> server.entitlements().save(ROOT, account, edit)));
        assertEquals(0, server.contents(account).get("entitlements").size());
    }

    @Test
    void missingKeyFileIsNamedAndAccountsStayEditable() throws Exception {
        Path moved = Files.move(directory.resolve("key"), directory.resolve("key.moved"));
        try {
            assertEquals("licences-key-unreadable", refusal(() -> server.invite(name)));
            assertEquals(List.of(), server.sites().list(), "the site is rolled back");
            server.entitle(account, name, 6);
        } finally {
            Files.move(moved, directory.resolve("key"));
        }
    }

    @Test
    void theDescriptionNamesEveryRefusal() throws Exception {
        String description =
                http.send(
                                HttpRequest.newBuilder(URI.create(url + "/openapi")).build(),
                                HttpResponse.BodyHandlers.ofString())
                        .body();
        assertEquals(
                Stream.of(ProductProblem.values()).map(Enum::name).toList(),
                Pattern.compile("(?m)^ +- ([A-Z_]+)$")
                        .matcher(description)
                        .results()
                        .map(one -> one.group(1))
                        .toList());
    }

    /** Starts the shell's client. */
    private Process script(String... words) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "../config/licences/client.sh",
                                directory.resolve(name).toString()));
        command.addAll(List.of(words));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private static String ended(Process script, int status) throws Exception {
        String said = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(status, script.waitFor(), said);
        return said;
    }

    @Test
    @Tag("full")
    void theShellsClientSendsAgainWhatHadNoAnswerAlsoAfterItWasKilled() throws Exception {
        String authority =
                Files.writeString(directory.resolve("authority.pem"), server.authority())
                        .toString();
        String wrong = Files.writeString(directory.resolve("wrong"), "usr_wrong").toString();
        String right =
                Files.writeString(directory.resolve("token"), "\ufeff" + token + "\r\n").toString();
        assertTrue(
                ended(script("register", url, authority, wrong, "Router"), 1)
                        .contains("TOKEN_UNKNOWN"));
        assertTrue(
                ended(script("register", server.url("localhost"), authority, right, "Router"), 3)
                        .contains("Look at the address"));
        ended(script("register", url, authority, right, "Router", "1.0 \"beta\" \\"), 0);
        assertEquals("1.0 \"beta\" \\", listed().at("/0/version").asText());

        server.stop("alpha");
        Process killed = script("report", "2");
        LicenceBench.until(
                "the report is on its disk",
                () -> Files.readString(directory.resolve(name)).contains("used=2"));
        killed.destroyForcibly().waitFor();
        Process patient = script("report", "3");
        server.start("alpha", "machine-1", "large");
        JsonNode standing = JSON.readTree(ended(patient, 0)).get("standing");
        assertEquals(
                List.of(2, 3),
                List.of(standing.get("reports").asInt(), standing.get("used").asInt()));
        ended(script("report", "three"), 2);
        ended(script("renew"), 0);
        Path state = directory.resolve(name);
        String outdated = Files.readString(state);
        ended(script("report", "4"), 0);
        String current = Files.readString(state);
        Files.writeString(state, outdated);
        assertTrue(ended(script("leave"), 1).contains("IDENTITY_CLONED"));
        assertCounted(1, 4);
        Files.writeString(state, current);
        ended(script("leave"), 0);
        assertEquals(0, standing().get("registered").asInt());
    }

    @Test
    void addingNeverReplacesAnEntitlement() throws Exception {
        EntitlementRequest other =
                new EntitlementRequest(name, "Firewall", 1, "", "", null, Versions.ABSENT);
        assertThrows(
                ServiceException.class, () -> server.entitlements().save(ROOT, account, other));
        assertEquals(5, server.contents(account).at("/entitlements/0/count").asInt());
    }
}
