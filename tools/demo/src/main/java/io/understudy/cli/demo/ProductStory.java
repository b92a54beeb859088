package io.understudy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.licences.wire.ProductRefusal;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The story of {@code demo --licences}: an account, and products that register, report and leave
 * without end, whatever is killed meanwhile.
 */
final class ProductStory {

    private static final String ACCOUNT = "Network operations";
    private static final String PRODUCT = "Router";
    private static final int PRODUCTS = 4;
    private static final int ENTITLED = 20;
    private static final int ROUNDS_OF_VISITOR = 10;
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long NOTABLE_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    private final Demo demo;
    private final Console console;
    private final Consumer<String> tell;
    private final List<LicenceClient> products = new ArrayList<>();
    private LicenceClient visitor;
    private String url;
    private String token;
    private long acknowledged;
    private long counted;
    private volatile String line = "";

    /**
     * @param tell hears what is worth a line
     */
    ProductStory(Demo demo, Console console, Consumer<String> tell) {
        this.demo = demo;
        this.console = console;
        this.tell = tell;
    }

    /**
     * Makes account, entitlement and token, has the products register, and says how one more can.
     */
    void begin() throws IOException, InterruptedException {
        DemoLayout layout = demo.layout();
        JsonNode address = awaitServer();
        url = address.get("url").asText();
        token = token();
        Files.writeString(layout.licences("authority.pem"), address.get("authority").asText());
        Files.deleteIfExists(layout.licences("token"));
        DemoLayout.writePrivately(layout.licences("token"), token);
        HttpClient http = AuthorityTrust.client(address.get("authority").asText());
        visitor = product(http, "test-bench");
        try {
            for (int i = 1; i <= PRODUCTS; i++) {
                products.add(product(http, "router-" + i));
                products.get(i - 1).register(url, token, PRODUCT, "1.0");
            }
            // A demo that is started again has what it had, a report without an answer too.
            for (LicenceClient product : products) {
                acknowledged = product.report(1).standing().reports();
            }
        } catch (ProductRefusal e) {
            throw console.failure(ExitCode.FAILED, "demo.licences.failed", e.getMessage());
        }
        console.out()
                .println(
                        String.join(
                                " ",
                                "LICENCES",
                                url,
                                layout.licences("authority.pem").toString(),
                                layout.licences("token").toString()));
        console.say(
                "demo.licences.page",
                layout.url(DemoLayout.NODES.get(0)) + "/licences/accounts.html");
        console.out().flush();
    }

    private LicenceClient product(HttpClient http, String host) throws IOException {
        return new LicenceClient(
                http, demo.layout().licences(host + ".state"), host, Clock.systemUTC());
    }

    /** The tables come with the first start of the service. */
    private JsonNode awaitServer() {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            try {
                return demo.client().get("/api/v1/licences/address");
            } catch (Failure notYet) {
                if (System.nanoTime() - end > 0) {
                    throw console.failure(
                            ExitCode.FAILED, "demo.licences.failed", notYet.getMessage());
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private String token() {
        NodeClient node = demo.client();
        String accounts = "/api/v1/licences/accounts";
        JsonNode account =
                node.get(accounts + "?text=" + URLEncoder.encode(ACCOUNT, StandardCharsets.UTF_8))
                        .path("accounts")
                        .path(0);
        if (account.isMissingNode()) {
            account = node.post(accounts, Map.of("name", ACCOUNT)).get("account");
        }
        String own = accounts + "/" + account.get("id").asLong();
        node.post(
                own + "/entitlements",
                Map.of(
                        "name",
                        "order-1",
                        "product",
                        PRODUCT,
                        "count",
                        ENTITLED,
                        "ends",
                        LocalDate.now().plusYears(1).toString(),
                        "features",
                        List.of("routing", "vpn")));
        return node.post(own + "/tokens", Map.of("note", "demo", "days", 30, "most", 100_000))
                .get("token")
                .asText();
    }

    /** Has the products work from now on, until the process ends. */
    void goOn() {
        Threads.start("demo-products", this::work);
    }

    private void work() {
        try {
            for (int round = 1; ; round++) {
                for (int i = 0; i < PRODUCTS; i++) {
                    report(products.get(i), 1 + (round + i) % PRODUCTS);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
                if (round % ROUNDS_OF_VISITOR == 0) {
                    visitor.register(url, token, PRODUCT, "2.0");
                    visitor.renew();
                    visitor.leave();
                    tell.accept(count());
                }
            }
        } catch (IOException | ProductRefusal e) {
            say("demo.licences.silent", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void report(LicenceClient product, int used)
            throws IOException, InterruptedException, ProductRefusal {
        long began = System.nanoTime();
        counted = product.report(used).standing().reports();
        acknowledged++;
        long took = System.nanoTime() - began;
        line = count();
        if (took > NOTABLE_NANOS) {
            say("demo.licences.waited", String.format(Locale.ROOT, "%.1f", took / 1e9));
        }
    }

    private void say(String key, Object value) {
        line = console.messages().text(key, value) + " " + count();
        tell.accept(line);
    }

    private String count() {
        return console.messages()
                .text("demo.licences.count", Long.toString(acknowledged), Long.toString(counted));
    }

    /** Returns how it goes, as a line. */
    String line() {
        return line;
    }
}
