package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static io.understudy.systemtests.Layout.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.LaterPackages.Defect;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code understudy cluster upgrade} and its rollback by the manual, on two servers. */
@Tag("system")
@Tag("slow")
@Order(16)
class UpgradeCommandIT extends UpgradeScenario {

    private static final String PAGE = "install/upgrade.md";

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void anUpgradeOutlivesItsCommandAndItsCoordinatorAndCanBeUndone() throws Exception {
        String first = running(ALPHA);
        assertTrue(
                running(ALPHA, "-e -o args").contains("/lib/server-7/"),
                "the maintained app server runs");
        assertFails("understudy cluster upgrade plan", "install the new one on every host");
        List<Path> packages = later.make("1.1.1+1", Defect.NONE);
        Layout.NODES.forEach(node -> hosts.download(node, packages));
        hosts.type(BETA, "apt install -y /tmp/understudy_*.deb");
        site.bringHome();
        assertFails("understudy cluster upgrade plan", "beta has the package 1.1.1+1 installed");
        hosts.type(ALPHA, "echo 'a long passphrase for the backup' > passphrase");

        BareHosts.follow(
                hosts.section(PAGE, "Upgrade with one command"),
                (host, lines) -> {
                    if (lines.contains("understudy cluster upgrade")) {
                        site.bringHome();
                        hosts.type(
                                host,
                                lines.strip()
                                        + " --soak 20s > upgrading 2>&1 &\necho $! > upgrading.pid");
                    } else if (!host.equals(WITNESS)) {
                        hosts.type(host, lines);
                    }
                });
        Await.until(
                "beta serves",
                LIMIT,
                () -> hosts.type(ALPHA, "cat upgrading"),
                () -> {
                    Await.pass(Duration.ofSeconds(1));
                    return hosts.type(ALPHA, "cat upgrading").contains("beta is serving");
                });
        hosts.type(
                ALPHA,
                "kill -9 $(cat upgrading.pid) " + site.process(ALPHA, QuickStart.APP_SERVER));
        assertTrue(succeed(BETA, "understudy cluster upgrade pause").contains("is paused at step"));
        site.pair().awaitOutput(BETA, "understudy alarms", "UPGRADE_PAUSED|is paused");
        assertTrue(
                succeed(BETA, "understudy cluster upgrade resume").contains("to 1.1.1+1 is done"));
        Layout.NODES.forEach(node -> assertTrue(running(node).startsWith("1.1.1+1-"), node));
        assertEquals(ALPHA, site.awaitRedundancy());
        assertTrue(hosts.type(BETA, "understudy backup list").contains(".backup"));

        BareHosts.follow(hosts.section(PAGE, "Roll back"), UpgradeScenario::succeed);
        Layout.NODES.forEach(node -> assertEquals(first, running(node)));
        site.pair().awaitOutput(ALPHA, "understudy alarms", "instead of the installed package");
        upgradeInTheConsole();
    }

    private static void upgradeInTheConsole() throws IOException {
        site.bringHome();
        String link =
                hosts.type(ALPHA, "understudy people link")
                        .replaceFirst("(?s).*?(https://\\S+#first=\\S+).*", "$1");
        try (Newcomer user =
                Newcomer.at(
                        hosts.lab().place(BareHosts.CLIENT),
                        hosts.directory().resolve("browser"),
                        URI.create(link))) {
            user.reads("Create the first administrator");
            user.signsIn();
            user.goesTo("upgrade.html");
            user.clicks("[data-what=start]");
            user.types("ask-soak", "0");
            user.pressesEnter();
            user.types("field-archive-passphrase", Newcomer.PASSWORD);
            user.types("field-archive-repeat", Newcomer.PASSWORD);
            user.pressesEnter();
            user.reads(".banner.busy", "Step");
            Await.until(
                    "the page reports the upgrade",
                    LIMIT,
                    () -> user.readsAll("body").toString(),
                    () -> {
                        Await.pass(Duration.ofSeconds(2));
                        return user.readsAll(".banner.good").toString().contains("1.1.1+1 is done");
                    });
            user.keeps("upgraded");
        }
        Layout.NODES.forEach(node -> assertTrue(running(node).startsWith("1.1.1+1-"), node));
    }
}
