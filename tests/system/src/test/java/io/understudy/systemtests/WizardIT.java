package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.Lab;
import io.understudy.testsupport.Timing;
import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * The guide's other way: somebody who has never seen Understudy makes two fresh hosts a pair in a
 * browser, watches it fail over, and installs a certificate of their own.
 */
@Tag("system")
@Tag("slow")
@Order(17)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(WizardIT.Keeper.class)
class WizardIT {

    private static final Pattern LINK = Pattern.compile("https://\\S+#first=\\S+");

    /** The headline of a page when the other node could take over. */
    private static final String PAIRED = "campus is active on alpha; standby beta is ready.";

    private static final String FAILED_OVER = "campus is active on beta";

    private static final String BETA = "https://10.77.0.2:8443/";
    private static final List<String> ADDRESSES = List.of("10.77.0.1", "10.77.0.2", Lab.VIRTUAL_4);

    private static final Duration AT_ONCE = Duration.ofSeconds(1);

    private static BareHosts hosts;

    /** The person who sets up the cluster. */
    private static Newcomer newcomer;

    private static boolean paired;

    /** The logs and the page that a failure leaves to read. */
    static final class Keeper implements TestWatcher {
        @Override
        public void testFailed(ExtensionContext test, Throwable cause) {
            try {
                String name = test.getRequiredTestMethod().getName();
                hosts.keepLogs(name);
                newcomer.keeps("failed-" + name);
            } catch (IOException | RuntimeException e) {
                cause.addSuppressed(e);
            }
        }
    }

    @BeforeAll
    static void makeHosts() throws Exception {
        Assumptions.assumeTrue(Browser.program().isPresent(), "this host has no Chromium");
        Optional<String> obstacle = BareHosts.obstacle();
        Assumptions.assumeTrue(obstacle.isEmpty(), () -> obstacle.orElse(""));
        hosts = BareHosts.make();
        hosts.install();
    }

    @AfterAll
    static void removeHosts() throws IOException {
        if (newcomer != null) {
            newcomer.close();
        }
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    @Order(1)
    void twoFreshHostsAreAPairAfterSetUpOneCodeAndTheWizard() throws Exception {
        long began = System.nanoTime();
        String shown =
                hosts.type(
                        Layout.ALPHA,
                        "understudy setup --name alpha --other beta@10.77.0.2"
                                + " --witness witness@10.77.0.3 --no-wait --yes");
        Matcher link = LINK.matcher(shown);
        assertTrue(link.find(), shown);
        System.out.println("set-up: link after " + seconds(began));
        newcomer =
                Newcomer.at(
                        hosts.lab().place(BareHosts.CLIENT),
                        hosts.directory().resolve("browser"),
                        URI.create(link.group()),
                        ADDRESSES.toArray(String[]::new));
        newcomer.reads("Create the first administrator");
        newcomer.keeps("first");
        newcomer.signsIn();
        newcomer.clicks("[data-what=invite]");
        Matcher line =
                BareHosts.CODE.matcher(newcomer.reads("[role=group] pre.line", "understudy join"));
        assertTrue(line.find());
        newcomer.keeps("code");
        for (String host : List.of(Layout.BETA, Layout.WITNESS)) {
            hosts.type(host, line.group());
        }
        System.out.println("set-up: all have joined after " + seconds(began));
        newcomer.clicks("[data-what=choose].main");
        newcomer.types("plan-address", Lab.VIRTUAL_4 + "/24");
        newcomer.types("plan-databases", "campus");
        newcomer.keeps("choices");
        newcomer.pressesEnter();
        newcomer.finds("[data-what=pair]");
        newcomer.keeps("compared");
        newcomer.clicks("[data-what=pair]");
        newcomer.reads("beta can take over campus now.");
        paired = true;
        int typedLines = 3;
        System.out.printf(
                "set-up: a pair after %d inputs and %s%n",
                newcomer.inputs() + typedLines, seconds(began));
        newcomer.looksAt("paired");
        hosts.lab()
                .asClient(
                        () -> {
                            new Socket(Lab.VIRTUAL_4, 5432).close();
                            return null;
                        });
    }

    private static String seconds(long began) {
        return Duration.ofNanos(System.nanoTime() - began).toSeconds() + " s";
    }

    @Test
    @Order(2)
    void aFailoverIsSeenInTheBrowserAsItHappensAndSoIsTheWayBack() throws Exception {
        Assumptions.assumeTrue(paired, "there is no pair to look at");
        newcomer.goesTo(BETA + "index.html");
        newcomer.signsIn();
        newcomer.reads(PAIRED);
        newcomer.watches();
        Instant cut = Instant.now();
        hosts.lab().unplug(Layout.ALPHA);
        newcomer.reads(".banner h2", FAILED_OVER);
        requireSeenAtOnce(cut);
        newcomer.looksAt("failover");

        hosts.lab().plug(Layout.ALPHA);
        newcomer.reads(".banner h2", FAILED_OVER + "; alpha is in sync and ready for failback");
        newcomer.clicks("[data-do=FALLBACK]");
        newcomer.clicks("#ask button.main");
        newcomer.reads(".banner h2", PAIRED);
        newcomer.looksAt("home");
    }

    /** The page says that beta serves within a second of beta's own decision. */
    private static void requireSeenAtOnce(Instant since) throws IOException {
        TreeMap<Instant, String> seen = newcomer.seen();
        DecisionTimes decided = DecisionTimes.read(hosts.data(Layout.BETA), since);
        Instant serves = decided.of("ACTIVE").get(0);
        Instant read =
                seen.entrySet().stream()
                        .filter(e -> e.getKey().isAfter(since))
                        .filter(e -> e.getValue().startsWith(FAILED_OVER))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElseThrow();
        Duration late = Duration.between(serves, read);
        Timing.record("the console shows a failover", late, AT_ONCE);
    }

    @Test
    @Order(3)
    void aCertificateOfOnesOwnCountsOnBothNodesAndTheirAddressUntilItIsTakenBack()
            throws Exception {
        Assumptions.assumeTrue(paired, "there is no pair to look at");
        String process = hosts.at(Layout.ALPHA).property("understudy-node", "MainPID");
        String names =
                ADDRESSES.stream().map(a -> "IP:" + a).collect(Collectors.joining(",", "", ""));
        String pem =
                hosts.type(
                        BareHosts.CLIENT,
                        "curl -sSf http://10.77.0.1:8080/authority -o cluster.pem\n"
                                + "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1"
                                + " -nodes -days 90 -subj /CN=site -addext subjectAltName="
                                + names
                                + " -keyout site.key -out site.pem 2>/dev/null\n"
                                + "cat site.pem site.key\n");
        requireTrusted("cluster");
        newcomer.goesTo(BETA + "certificates.html");
        newcomer.clicks("[data-what=install]");
        newcomer.types("pem", pem);
        newcomer.clicks("#ask button.main");
        newcomer.reads("Installed by an operator.");
        newcomer.looksAt("own-certificate");
        requireTrusted("site");

        newcomer.clicks("main [data-what=back]");
        newcomer.clicks("#ask button.main");
        requireTrusted("cluster");
        String before = hosts.type(BareHosts.CLIENT, SHOWN_PRINT);
        String renewed = hosts.type(Layout.ALPHA, "understudy access certificates renew");
        assertEquals("Done on alpha, beta.", renewed);
        Await.until(
                "a new certificate of the cluster",
                BareHosts.LIMIT,
                () -> !hosts.at(BareHosts.CLIENT).type(SHOWN_PRINT).output().equals(before));
        requireTrusted("cluster");
        newcomer.looksAt("renewed");
        assertEquals(process, hosts.at(Layout.ALPHA).property("understudy-node", "MainPID"));
    }

    private static final String SHOWN_PRINT =
            "openssl s_client -connect 10.77.0.1:8443 </dev/null 2>/dev/null"
                    + " | openssl x509 -noout -fingerprint -sha256\n";

    /** Waits until whoever trusts one authority only is answered by both nodes, and between. */
    private static void requireTrusted(String authority) {
        SystemdHost client = hosts.at(BareHosts.CLIENT);
        for (String address : ADDRESSES) {
            String ask =
                    "curl -sS --max-time 2 --cacert %s.pem https://%s:8443/health/live"
                            .formatted(authority, address);
            Await.until(
                    address + " shows a certificate that counts by " + authority + ".pem",
                    BareHosts.LIMIT,
                    () -> client.type(ask).output(),
                    () -> client.type(ask).status() == 0);
        }
    }
}
