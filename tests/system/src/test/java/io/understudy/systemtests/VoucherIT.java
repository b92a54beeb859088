package io.understudy.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A hotspot on two servers: vouchers are created in a browser, and one is used up across a
 * failover. The hotspot is radclient, and a FreeRADIUS that takes Disconnect-Requests.
 */
@Tag("system")
@ResourceLock("the ports of the demo")
@Tag("slow")
@Order(15)
class VoucherIT {

    private static final Path FREERADIUS = Path.of("/usr/sbin/freeradius");
    private static final String SECRET = "of-the-hotspot";

    /** A loopback address in the demo's network. */
    private static final String HOTSPOT = "127.77.0.50";

    /** Takes the servers' network, the secret and the listen address. */
    static final String HOTSPOT_CONFIGURATION =
            """
            libdir = /usr/lib/freeradius
            client servers {
                ipaddr = %s
                secret = %s
            }
            modules {
                always ok {
                    rcode = ok
                }
            }
            server hotspot {
                listen {
                    type = coa
                    ipaddr = %s
                    port = 3799
                }
                recv-coa {
                    ok
                }
            }
            """;

    @TempDir private Path directory;
    private DemoProcess demo;
    private long sessionStart;

    @Test
    void aVoucherIsUsedUpAcrossAFailoverDisconnectedAndRejected() throws Exception {
        assumeTrue(Host.obstacle().isEmpty(), Host.obstacle());
        assumeTrue(Browser.program().isPresent(), "this host has no Chromium");
        assumeTrue(Files.isExecutable(FREERADIUS), "FreeRADIUS is not installed");
        BuiltDistribution distribution = BuiltDistribution.find();
        distribution.markBuilt();
        Files.writeString(
                directory.resolve("radiusd.conf"),
                HOTSPOT_CONFIGURATION.formatted("127.0.0.0/8", SECRET, HOTSPOT));
        Process hotspot =
                new ProcessBuilder(FREERADIUS.toString(), "-X", "-d", directory.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("hotspot.log").toFile())
                        .start();
        try (DemoProcess started =
                new DemoProcess(
                        List.of(
                                distribution.launcher().toString(),
                                "demo",
                                "--two-servers",
                                "--aaa",
                                "--headless"))) {
            demo = started;
            awaitText(this::hotspotLog, "Ready to process requests");
            demo.await("(USER) ");
            ManagedServices.post(
                    api(Layout.ALPHA),
                    "aaa/devices?shortSecret=true",
                    "{'address': '%s', 'name': 'hotspot', 'secret': '%s'}"
                            .formatted(HOTSPOT, SECRET));
            List<String> voucher = createVouchers();
            useUp(voucher.get(0), voucher.get(1));
            readReason(voucher.get(0));
            assertNotLogged(voucher.get(1));
        } finally {
            hotspot.destroyForcibly().waitFor();
        }
    }

    /** Returns the name and the code on the first card. */
    private List<String> createVouchers() throws Exception {
        try (Browser browser = signIn(Layout.ALPHA, "aaa/vouchers.html")) {
            click(browser, "[data-what=plan]");
            enter(browser, "ask-name", "one-gigabyte");
            enter(browser, "ask-Max-All-Octets", "1 GB");
            enter(browser, "ask-reply", "Mikrotik-Total-Limit");
            browser.press(Browser.Key.ENTER);
            enter(browser, "ask-count", "100");
            browser.press(Browser.Key.ENTER);
            click(browser, "[data-what=cards]");
            browser.until("document.querySelectorAll('.vouchers li').length === 100");
            return browser.value(
                            "[...document.querySelectorAll('.vouchers li:first-child dd')].map((one) => one.innerText)")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList();
        }
    }

    private void useUp(String name, String code) throws IOException {
        Supplier<String> login =
                () ->
                        radclient(
                                "auth",
                                name,
                                "User-Password = " + code + ", Message-Authenticator = 0x00");
        awaitText(login, "Mikrotik-Total-Limit = 1000000000");
        sessionStart = System.nanoTime();
        account(name, "Start", 0);
        account(name, "Interim-Update", 600_000_000);
        awaitText(login, "Mikrotik-Total-Limit = 400000000");

        demo.killLauncherAndServer(Layout.ALPHA);
        awaitText(() -> Boolean.toString(isActive(Layout.BETA)), "true");
        awaitText(login, "Mikrotik-Total-Limit = 400000000");
        assertFalse(hotspotLog().contains("Disconnect-Request"), this::hotspotLog);

        account(name, "Interim-Update", 1_000_000_000);
        awaitText(this::hotspotLog, "Sent Disconnect-ACK");
        assertTrue(hotspotLog().contains("User-Name = \"" + name + "\""), this::hotspotLog);
        account(name, "Stop", 1_000_000_000);
        String rejected = awaitText(login, "Received Access-Reject");
        assertTrue(rejected.contains("Reply-Message = \"Your data is used up"), rejected);
    }

    private void readReason(String name) throws Exception {
        PartServices.await(
                api(Layout.BETA),
                "aaa/why?text=" + name,
                Cluster.SETTLE,
                why -> why.hasNonNull("refusal"));
        try (Browser browser = signIn(Layout.BETA, "aaa/logins.html?find=" + name)) {
            browser.until(
                    "document.body?.innerText.includes('v1-0001 cannot log in now: quota used up')");
            browser.value("void (location.href = 'vouchers.html?batch=1')");
            browser.until("document.body?.innerText.includes('Unused: 99 · Used up: 1')");
        }
    }

    private void assertNotLogged(String code) throws IOException {
        try (Stream<Path> files = Files.walk(demo.data(Layout.BETA).getParent())) {
            List<Path> logs =
                    files.filter(file -> file.toString().matches(".*(\\.log|/audit.*)"))
                            .filter(Files::isRegularFile)
                            .toList();
            assertTrue(logs.stream().anyMatch(file -> file.endsWith("logins.log")), logs::toString);
            for (Path log : logs) {
                assertFalse(
                        Files.readString(log, StandardCharsets.ISO_8859_1).contains(code),
                        log::toString);
            }
        }
    }

    private void account(String name, String kind, long bytes) {
        String attributes =
                "Acct-Status-Type = %s, Acct-Session-Id = hotspot-1, Acct-Session-Time = %d, Acct-Output-Octets = %d";
        long online = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - sessionStart);
        awaitText(
                () -> radclient("acct", name, attributes.formatted(kind, online, bytes)),
                "Received Accounting-Response");
    }

    /** Sends a request to the virtual IP address, and returns radclient's output. */
    private String radclient(String type, String name, String attributes) {
        String[] server = demo.await("RADIUS (\\S+ \\d+ \\d+) ").split(" ", -1);
        String request =
                "Packet-Src-IP-Address = %1$s, NAS-IP-Address = %1$s, User-Name = %2$s, %3$s\n"
                        .formatted(HOTSPOT, name, attributes);
        try {
            Process client =
                    new ProcessBuilder(
                                    "radclient",
                                    "-x",
                                    "-r1",
                                    "-t3",
                                    server[0] + ":" + server[type.equals("auth") ? 1 : 2],
                                    type,
                                    SECRET)
                            .redirectErrorStream(true)
                            .start();
            try (OutputStream input = client.getOutputStream()) {
                input.write(request.getBytes(UTF_8));
            }
            return new String(client.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String hotspotLog() {
        try {
            return Files.readString(directory.resolve("hotspot.log"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String awaitText(Supplier<String> output, String text) {
        return Await.value(
                text,
                Cluster.SETTLE,
                output::get,
                () -> Optional.of(output.get()).filter(all -> all.contains(text)));
    }

    private boolean isActive(String node) {
        return api(node).view().stream()
                .flatMap(view -> view.groups().stream())
                .flatMap(group -> group.instances().stream())
                .anyMatch(instance -> node.equals(instance.active()));
    }

    private NodeApi api(String node) {
        return new NodeApi(demo.url(node), demo.data(node).resolve("token"));
    }

    private Browser signIn(String node, String page) throws Exception {
        Browser browser =
                new Browser(
                        Browser.program().orElseThrow(),
                        Files.createDirectory(directory.resolve(node)),
                        URI.create(demo.url(node) + "/" + page));
        try {
            browser.until("document.activeElement?.id === 'token'");
            browser.type(Files.readString(demo.data(node).resolve("token")).strip());
            browser.press(Browser.Key.ENTER);
            return browser;
        } catch (IOException | RuntimeException | AssertionError e) {
            browser.close();
            throw e;
        }
    }

    private static void click(Browser browser, String selector) {
        browser.until("document.querySelector('" + selector + "')");
        browser.click(selector);
    }

    private static void enter(Browser browser, String id, String text) {
        String input = "document.querySelector('#ask[open] #" + id + "')";
        browser.until(input);
        browser.value(input + ".focus(), " + input + ".select()");
        browser.type(text);
    }
}
