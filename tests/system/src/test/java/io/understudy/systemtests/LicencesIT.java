package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.licences.bench.LicenceDaemon;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.part.store.PartPostgres;
import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A real pair with the licence server on both nodes, products that register, and a centre. */
@Tag("system")
@Order(10)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.OnPayara.class)
@Tag("full")
class LicencesIT {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int PORT = 24_044;
    private static final int MANY = 1_000;
    private static final int FAILOVERS = 10;
    private static final int THREADS = 16;

    @TempDir private Path directory;
    private final Map<String, Browser> browsers = new HashMap<>();
    private Cluster cluster;
    private String url;
    private HttpClient http;

    @BeforeEach
    void addLicenceServer(Cluster shared) throws Exception {
        cluster = shared;
        cluster.bringHome();
        Path files = cluster.layout().directory();
        Files.writeString(
                files.resolve("licences.key"), Base64.getEncoder().encodeToString(new byte[32]));
        for (String node : Layout.NODES) {
            Files.writeString(files.resolve(node + ".host"), node);
        }
        Path settings =
                Files.writeString(
                        files.resolve("licences.properties"),
                        """
                licences.addresses=${UNDERSTUDY_DATABASE_1_HOST}
                licences.active-addresses=%s
                licences.port=%d
                licences.host-file=${UNDERSTUDY_NODE}.host
                licences.key-file=licences.key
                """
                                .formatted(virtual(), PORT));
        cluster.apply(
                PartServices.with(
                        Files.readString(cluster.layout().groupFile()), "licences", settings));
        JsonNode address = await(Layout.ALPHA, "/address", any -> true);
        await(Layout.BETA, "/pair", pair -> pair.get("hosts").size() == 2);
        url = address.get("url").asText();
        http = AuthorityTrust.client(address.get("authority").asText());
    }

    @AfterAll
    static void takeLicenceServerAway(Cluster cluster) throws IOException {
        cluster.apply();
        cluster.bringHome();
    }

    private String virtual() {
        return URI.create(cluster.layout().serviceUrl()).getHost();
    }

    private JsonNode ask(String node, String method, String path, Object body) throws IOException {
        NodeApi.Answer answer =
                cluster.node(node)
                        .part(
                                method,
                                "licences" + path,
                                body == null ? null : JSON.writeValueAsString(body));
        assertEquals(200, answer.status(), answer::body);
        return JSON.readTree(answer.body());
    }

    private JsonNode await(String node, String path, Predicate<JsonNode> wanted) {
        return PartServices.await(cluster.node(node), "licences" + path, LIMIT, wanted);
    }

    private long account(String node, String name) throws IOException {
        return ask(node, "POST", "/accounts", Map.of("name", name)).at("/account/id").asLong();
    }

    private String token(String node, long account, int most) throws IOException {
        return ask(
                        node,
                        "POST",
                        "/accounts/" + account + "/tokens",
                        Map.of("days", 1, "most", most))
                .get("token")
                .asText();
    }

    private LicenceClient product(String host) throws IOException {
        return new LicenceClient(http, directory.resolve(host), host, Clock.systemUTC());
    }

    private Void register(String host, String token, int used) throws Exception {
        LicenceClient product = product(host);
        product.register(url, token, "Router", "1");
        product.report(used);
        return null;
    }

    /**
     * Stops the active node's cluster service by force, while a product is in the middle of
     * registering.
     */
    private void failOver(String from, String host, String token, int used) throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            closeBrowsers();
            Future<Void> registering = thread.submit(() -> register(host, token, used));
            cluster.killNodes(List.of(from));
            registering.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            thread.shutdownNow();
        }
        cluster.awaitServing(Layout.other(from), LIMIT);
        assertEquals(Optional.empty(), cluster.status(from), "its own console is down");
        awaitShown(Layout.other(from), false);
    }

    /** Waits until the page shows who serves, the heartbeat, and from where to where data go. */
    private void awaitShown(String active, boolean connected) throws Exception {
        Browser browser = browsers.get(active);
        if (browser == null) {
            browser =
                    new Browser(
                            Browser.program().orElseThrow(),
                            Files.createTempDirectory(directory, "profile"),
                            URI.create(cluster.layout().url(active) + "/licences/server.html"));
            browsers.put(active, browser);
            browser.until("document.activeElement?.id === 'token'");
            browser.type(Files.readString(cluster.layout().token(active)).strip());
            browser.press(Browser.Key.ENTER);
        }
        String wires = connected ? ":not(.cut):not(.moving)" : ".cut";
        for (String shown :
                List.of(
                        ".node.active[data-key=" + active + "]",
                        ".wire.beat" + wires,
                        ".wire." + (active.equals(Layout.ALPHA) ? "to" : "fro") + wires)) {
            browser.until("document.querySelector('" + shown + "')");
        }
    }

    @AfterEach
    void closeBrowsers() {
        browsers.values().forEach(Browser::close);
        browsers.clear();
    }

    private void comeBack(String node) {
        cluster.member(node).start();
        cluster.awaitWhole(Layout.other(node));
        await(node, "", any -> true);
    }

    private List<String> listed(String node) {
        List<String> all = new ArrayList<>();
        await(node, "/registrations?text=router-", any -> true)
                .get("registrations")
                .forEach(
                        one ->
                                all.add(
                                        one.get("host").asText()
                                                + " uses "
                                                + one.get("used")
                                                + " of "
                                                + one.get("account").asText()));
        return all;
    }

    /** The steps are those of the two demonstrations of a licence server with a virtual address. */
    @Test
    @Order(1)
    void fourProductsAndANewAccountOutliveFailoverFallbackAndTearDown() throws Exception {
        Assumptions.assumeTrue(Browser.program().isPresent(), "this host has no Chromium");
        try (PartPostgres postgres = new PartPostgres();
                LicenceDaemon centre = new LicenceDaemon(postgres, directory.resolve("centre"))) {
            // Configured: alpha is active, data go from it to beta, products are told the virtual
            // address.
            awaitShown(Layout.ALPHA, true);
            assertEquals("https://" + virtual() + ":" + PORT, url);
            NodeApi.Answer joined =
                    cluster.node(Layout.ALPHA).file("licences/files", centre.seedSite("campus"));
            assertEquals(200, joined.status(), joined::body);
            String token = token(Layout.ALPHA, account(Layout.ALPHA, "Operations"), 4);
            register("router-1", token, 1);
            ask(Layout.ALPHA, "POST", "/synchronisation", null);
            centre.execute(
                    "INSERT INTO understudy_licence_entitlement"
                            + " SELECT 'order-1', id, 'Router', 20, NULL, NULL, '{vpn}', false"
                            + " FROM understudy_licence_account WHERE name = 'Operations'");

            // Failover: beta synchronises, alpha comes back as the standby, and an account is made
            // there.
            failOver(Layout.ALPHA, "router-2", token, 2);
            assertEquals(
                    "", ask(Layout.BETA, "POST", "/synchronisation", null).get("trouble").asText());
            assertEquals(List.of("3"), usage(centre, "used"));
            comeBack(Layout.ALPHA);
            awaitShown(Layout.BETA, true);
            browsers.get(Layout.BETA).look("licence-server");
            String newer = token(Layout.BETA, account(Layout.ALPHA, "Research"), 1);
            register("router-3", newer, 3);

            // Fallback, the same from the other side.
            failOver(Layout.BETA, "router-4", token, 4);
            comeBack(Layout.BETA);
            awaitShown(Layout.ALPHA, true);
            closeBrowsers();
            List<String> four =
                    List.of(
                            "router-1 uses 1 of Operations",
                            "router-2 uses 2 of Operations",
                            "router-3 uses 3 of Research",
                            "router-4 uses 4 of Operations");
            assertEquals(four, listed(Layout.ALPHA));
            assertEquals(four, listed(Layout.BETA));
            assertEquals(
                    0, ask(Layout.ALPHA, "POST", "/synchronisation", null).get("waiting").asInt());
            assertEquals(List.of("3", "1"), usage(centre, "registered"));
            assertEquals(List.of("7", "3"), usage(centre, "used"));
            assertEquals(20, product("router-1").renew().standing().entitled());

            // Tear-down: the name may become the node's own only once that stands alone.
            String own = cluster.layout().address(Layout.ALPHA);
            assertFalse(
                    ask(Layout.ALPHA, "PUT", "/name?dryRun=true", Map.of("name", own))
                            .get("possible")
                            .asBoolean());
            assertEquals(200, cluster.node(Layout.ALPHA).shape("unpair", "{}").status());
            Await.until("the node's own address will do", LIMIT, () -> mayBeCalled(own));
            rename(own, centre);
            assertEquals(four, listed(Layout.ALPHA));
            assertEquals(
                    4,
                    LeftCopy.await(cluster, Layout.BETA)
                            .rows("understudy_licence_registration WHERE host LIKE 'router-%'"));

            NodeApi.Answer paired = cluster.node(Layout.ALPHA).shape("pair", "{\"node\":\"beta\"}");
            assertEquals(200, paired.status(), paired::body);
            rename(virtual(), centre);
            ask(Layout.ALPHA, "DELETE", "/centre", null);
        }
    }

    /** Returns one of the totals that the centre has received, ordered by account name. */
    private static List<String> usage(LicenceDaemon centre, String total) throws SQLException {
        return centre.query(
                "SELECT "
                        + total
                        + " FROM understudy_licence_usage"
                        + " JOIN understudy_licence_account ON id = account ORDER BY name");
    }

    private boolean mayBeCalled(String name) {
        try {
            return ask(Layout.ALPHA, "PUT", "/name?dryRun=true", Map.of("name", name))
                    .get("possible")
                    .asBoolean();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void rename(String name, LicenceDaemon centre) throws Exception {
        String wanted = ask(Layout.ALPHA, "PUT", "/name", Map.of("name", name)).get("url").asText();
        LicenceDaemon.until(
                "the centre has the new name",
                () -> centre.query("SELECT url FROM understudy_licence_site").contains(wanted));
        LicenceDaemon.until(
                "a product follows, and so the certificate has it",
                () -> {
                    product("router-1").renew();
                    return Files.readString(directory.resolve("router-1")).contains(wanted);
                });
    }

    @Test
    @Order(2)
    @Tag("slow")
    @Tag("campaign")
    void aThousandProductsAndTheirReportsAreThereOnceAfterTenFailovers() throws Exception {
        long seed = Long.getLong("understudy.seed", System.nanoTime());
        System.out.println("licences: seed " + seed);
        Random random = new Random(seed);
        long account = account(Layout.ALPHA, "Thousand");
        // One registration that counted twice would leave the last product without a token.
        String token = token(Layout.ALPHA, account, MANY);
        Fleet fleet = new Fleet(token);
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<Void>> working =
                    IntStream.range(0, THREADS)
                            .mapToObj(i -> threads.submit(() -> fleet.work(i)))
                            .toList();
            for (int round = 1; round <= FAILOVERS; round++) {
                String active = cluster.active();
                fleet.admitted.set(round * MANY / FAILOVERS);
                fleet.resting.set(false);
                Await.pass(Duration.ofMillis(300 + random.nextInt(2000)));
                cluster.killNodes(List.of(active));
                cluster.awaitServing(Layout.other(active), LIMIT);
                Await.pass(Duration.ofSeconds(2));
                // The node that comes back needs the processors.
                fleet.resting.set(true);
                comeBack(active);
            }
            fleet.ending.set(true);
            for (Future<Void> one : working) {
                one.get(3, TimeUnit.MINUTES);
            }
        } finally {
            threads.shutdownNow();
        }
        Map<String, Long> counted = new TreeMap<>();
        String after = "";
        do {
            JsonNode page =
                    ask(
                            Layout.ALPHA,
                            "GET",
                            "/registrations?limit=500&account=" + account + "&after=" + after,
                            null);
            page.get("registrations")
                    .forEach(
                            one ->
                                    assertNull(
                                            counted.put(
                                                    one.get("host").asText(),
                                                    one.get("reports").asLong()),
                                            one::toString));
            after = page.get("next").asText();
        } while (!after.isEmpty());
        assertEquals(MANY, counted.size());
        assertEquals(new TreeMap<>(fleet.acknowledged), counted);
        long reports = counted.values().stream().mapToLong(Long::longValue).sum();
        JsonNode sums =
                ask(Layout.ALPHA, "GET", "/accounts/" + account, null).at("/account/products/0");
        assertEquals(
                List.of((long) MANY, reports),
                List.of(sums.get("registered").asLong(), sums.get("reports").asLong()));
        assertEquals(
                counted.values().stream().mapToLong(count -> count % 7).sum(),
                sums.get("used").asLong());
        System.out.printf(
                "licences: %d products, %d reports, each once; the longest waited %d ms%n",
                MANY, reports, fleet.longest.get());
    }

    /**
     * Products that register as they are admitted, and report in turns; each belongs to one thread.
     */
    private final class Fleet {

        private final String token;
        private final AtomicInteger admitted = new AtomicInteger();
        private final AtomicBoolean resting = new AtomicBoolean(true);
        private final AtomicBoolean ending = new AtomicBoolean();
        private final AtomicLong longest = new AtomicLong();
        private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

        private Fleet(String token) {
            this.token = token;
        }

        private Void work(int thread) throws Exception {
            List<LicenceClient> own = new ArrayList<>();
            for (int turn = 0; !ending.get() || thread + own.size() * THREADS < MANY; turn++) {
                int next = thread + own.size() * THREADS;
                if (resting.get() && !ending.get()) {
                    TimeUnit.MILLISECONDS.sleep(20);
                } else if (next < admitted.get() && (own.isEmpty() || turn % 2 == 0)) {
                    own.add(product("product-" + next));
                    own.get(own.size() - 1).register(url, token, "Router", "1");
                    report(own.get(own.size() - 1), next);
                } else if (!own.isEmpty()) {
                    int place = turn % own.size();
                    report(own.get(place), thread + place * THREADS);
                }
            }
            return null;
        }

        private void report(LicenceClient product, int number) throws Exception {
            long count = acknowledged.getOrDefault("product-" + number, 0L) + 1;
            long began = System.nanoTime();
            product.report((int) (count % 7));
            longest.accumulateAndGet(
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began), Math::max);
            acknowledged.put("product-" + number, count);
        }
    }
}
