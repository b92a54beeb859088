package io.understudy.web;

import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.ALPHA;
import static io.understudy.ejb.presence.PresenceBench.BETA;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.presence.PresenceBench;
import io.understudy.node.face.ConfigurationView;
import io.understudy.part.store.PartPostgres;
import io.understudy.presence.bench.BareStream;
import io.understudy.presence.bench.ChatSite;
import io.understudy.web.browser.Browser;
import io.understudy.web.node.RememberingNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's pages of presence, with two real servers behind them. */
@Tag("servers")
@Tag("full")
class PresencePagesTest {

    @TempDir private Path data;

    private static void shows(Browser browser, String text) {
        browser.until("document.body?.innerText.includes('%s')".formatted(text));
    }

    private static void addGroup(OpenConsole console) throws Exception {
        Browser browser = console.browser();
        browser.click("[data-what=add-group]");
        for (String text : List.of("branch", "gamma，delta", "10.78.0.103/24")) {
            browser.type(text);
            browser.press(Browser.Key.TAB);
        }
        browser.look("presence-add-group");
        browser.click("#ask button.main");
        PresenceBench.until(
                "the node has the request",
                () -> console.server().get("/services").body().contains("10.78.0.103/24"));
    }

    /** The test passes the group's change on to the servers, as the node would. */
    private static void turnHighAvailabilityOffAndOn(OpenConsole console, PresenceBench bench)
            throws Exception {
        Browser browser = console.browser();
        RememberingNode node = console.server().node;
        node.inForce =
                new ConfigurationView(
                        "2.1", "group: campus\nnodes: [alpha, beta]\ninstances: [{name: chat}]");
        browser.click("[data-what=ha-off][data-id=campus]");
        shows(browser, "No instance of group campus fails over automatically");
        browser.click("#ask button.main");
        PresenceBench.until(
                "it is off", () -> node.inForce.document().matches("(?s).*failover: \"?manual.*"));
        bench.override("UNDERSTUDY_PRESENCE_1_FAILOVER=manual\n", ALPHA, BETA);
        shows(browser, "no automatic failover, no dual registration");
        browser.look("presence-ha-off");
        browser.click("[data-what=ha-on][data-id=campus]");
        PresenceBench.until(
                "it is on",
                () -> node.inForce.document().matches("(?s).*failover: \"?automatic.*"));
        bench.override("", ALPHA, BETA);
    }

    @Test
    void anAdministratorAddsAUserFindsThemAtTheOtherNodeAndSendsThemHome() throws Exception {
        try (PartPostgres postgres = new PartPostgres();
                PresenceBench bench = new PresenceBench(postgres, data, "");
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#chat-users");
            browser.click("[data-what=add]");
            browser.type("Night.Shift");
            browser.press(Browser.Key.ENTER);
            browser.until("document.querySelector('#ask-password[aria-invalid]')");
            browser.value(
                    "document.getElementById('ask-password').value = '%s'"
                            .formatted(ChatSite.PASSWORD));
            browser.press(Browser.Key.ENTER);
            shows(browser, "night.shift@chat.example.org");
            browser.click("[data-what=change]");
            browser.choose("#ask-groups", " ");
            browser.value("document.getElementById('ask-new-group').value = 'Night，运维'");
            browser.click("#ask button.main");
            shows(browser, "Night, 运维");
            browser.look("presence-users");
            String audit = console.server().get("/audit").body();
            assertTrue(
                    audit.contains("presence/users/Night.Shift")
                            && !audit.contains(ChatSite.PASSWORD),
                    audit);

            browser.click("#presence");
            shows(browser, "on home node " + ALPHA);
            try (BareStream astray = bench.authenticated("night.shift", BETA)) {
                astray.open();
                shows(browser, BETA + ":\u00a01");
                browser.look("presence");
                browser.click("[data-what=send-home]");
                browser.click("#ask button.main");
                assertTrue(astray.await("<see-other-host.*?</").contains(PresenceBench.address(A)));
            }
            browser.click("[data-what=dual]");
            shows(browser, "all clients sign in again after a failover");
            turnHighAvailabilityOffAndOn(console, bench);
            addGroup(console);
            browser.click("[data-what=drain][data-id=beta]");
            browser.click("#ask button.main");
            shows(browser, "Resume");
            browser.click("[data-what=drain][data-id=alpha]");
            browser.click("#ask button.main");
            shows(browser, "no other presence server accepts users");
        }
    }
}
