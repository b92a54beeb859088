package io.understudy.web;

import static io.understudy.web.ConsoleUser.MARKUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.node.face.ConfigurationView;
import io.understudy.node.face.ProtectRequest;
import io.understudy.node.face.ProtectionPlan.PlanEntry;
import io.understudy.node.face.ProtectionProgress.ProtectionStage;
import io.understudy.text.Phrase;
import io.understudy.web.browser.Browser;
import io.understudy.web.node.Pair;
import io.understudy.web.node.RememberingNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The wizard for an application, and the actions that end protection, in a real browser. */
@Tag("servers")
@Tag("full")
class ProtectPagesTest {

    private static final String NEXT = "#next:enabled";
    private static final String POSTGRES = "/var/lib/postgresql/15/main";
    private static final String GROUP =
            """
            - group: campus
              nodes: [alpha, beta]
              instances:
                - name: nms
                  addresses: [10.77.0.10/24]
                  files: [{path: /srv/nms}]
                  services: [{name: desk, kind: systemd, unit: shop.service}]
                  databases:
                    - {name: tickets, engine: postgresql}
                    - {name: own, engine: mariadb, adopt: /var/lib/mysql}
            """;

    private static OpenConsole console;
    private static Browser browser;
    private static ConsoleUser user;
    private static RememberingNode node;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        console = OpenConsole.in(data);
        browser = console.browser();
        user = new ConsoleUser(console.server(), browser);
        node = console.server().node;
    }

    @AfterAll
    static void close() {
        if (console != null) {
            console.close();
        }
    }

    @BeforeEach
    void reset() {
        node.reset();
        node.shapes.clear();
        node.applications.done.clear();
        node.applications.stage = ProtectionStage.PROTECTED;
        node.members = Pair.members("HEARD");
        node.groups = Pair.group(activeOn("nms", "alpha"));
        node.inForce = new ConfigurationView("2.1", GROUP);
        user.signInAsAdministrator();
        browser.size(1440, 900);
    }

    private static String activeOn(String instance, String active) {
        return Pair.instance(instance, active, "GOOD", "normal");
    }

    private static void choose(String name, String value) {
        browser.until("document.getElementById('field-" + name + "')");
        browser.choose("#field-" + name, value);
    }

    @Test
    void problemsAppearAtTheirFieldsAndNothingChangesBeforeTheReview() throws Exception {
        user.visit("protect.html");
        choose("unit", "nginx");
        user.enter("name", "log");
        node.applications.obstacles =
                List.of(
                        new PlanEntry(
                                "application",
                                "",
                                Phrase.of("protect.no-package", "beta", "apt install nginx")),
                        new PlanEntry("name", "", Phrase.of("protect.name-taken", MARKUP)));
        browser.click(NEXT);
        user.seesError("unit", "apt install nginx");
        user.seesError("name", MARKUP);
        browser.look("protect-application");

        node.applications.obstacles =
                List.of(new PlanEntry("files", "", Phrase.of("files.missing", "/var/www")));
        browser.click(NEXT);
        user.seesError("directories", "mkdir -p /var/www");
        browser.until("document.getElementById('field-directories').value === '/var/www'");
        browser.look("protect-data");

        node.applications.obstacles = List.of();
        choose("database", POSTGRES);
        user.enter("directories", "/var/www\n\n/etc/nginx ");
        user.enter("address", "10.77.0.100/24");
        browser.click(NEXT);
        user.sees("#data-preview", "The data on alpha is kept. The data on beta is set aside");
        user.sees("#data-preview", "profile nginx");
        user.sees("#effects", "last seconds");
        browser.look("protect-review");
        assertEquals(List.of(), node.applications.done);

        String state = activeOn("log", "alpha");
        node.groups = Pair.group(state.replace("\"RUNNING\"", "\"FAILED\""));
        browser.click(NEXT);
        user.sees("main .banner", "log did not start");
        node.groups = Pair.group(state.replace("\"promotable\": true", "\"promotable\": false"));
        user.sees("main .banner", "Setting up");
        node.groups = Pair.group(state);
        user.sees("main .banner", "log is protected");
        browser.look("protect-done");
        ProtectRequest sent = (ProtectRequest) node.applications.done.get(0);
        assertEquals(List.of("/var/www", "/etc/nginx"), sent.files());
        assertEquals(
                Map.of("engine", "postgresql", "adopt", POSTGRES, "port", "5433"), sent.database());
        assertEquals("seen", sent.confirmed());
    }

    @Test
    void aCommandThatWasUndoneReturnsToTheFormWithTheCause() throws Exception {
        user.visit("protect.html");
        choose("home", "beta");
        choose("kind", "process");
        choose("probe", "none");
        user.enter("command", "/opt/serve --title 'a: b'");
        user.enter("name", "shop");

        browser.click(NEXT);
        user.enter("directories", "/srv/shop");
        browser.click(NEXT);
        user.sees("#data-preview", "The data on beta is kept");

        node.applications.stage = ProtectionStage.FAILED;
        browser.click(NEXT);
        user.sees(".form-errors", "run on beta as before");
        assertEquals(
                List.of("/opt/serve", "--title", "a: b"),
                ((ProtectRequest) node.applications.done.get(0)).command());
    }

    @Test
    void unpairNeedsOneActiveNodeAndShowsWhatBecomesOfTheOther() throws Exception {
        node.groups = Pair.group(activeOn("nms", "beta"), activeOn("log", "alpha"));
        user.visit("pairing.html");
        browser.click("[data-teardown=unpair]");
        user.sees("#ask[open]", "All instances must be active on the node that you keep");
        assertEquals(0, user.count("#ask button.main"));
        browser.click("#ask [data-close]");

        node.groups = Pair.group(activeOn("nms", "beta"));
        browser.click("[data-teardown=unpair]");
        user.sees("#ask[open]", "beta keeps serving nms");
        user.sees("#ask", "sets them aside in its data directory: nms/tickets");
        user.sees("#ask", "alpha keeps this data, but no longer receives changes: /srv/nms");
        browser.look("unpair");
        assertEquals(List.of(), node.shapes);
        user.confirm();
        user.sees("#ask[open]", "now standalone on beta");
        assertTrue(node.shapes.get(0).startsWith("unpair campus beta"), node.shapes.toString());
    }

    @Test
    void protectionStopsOnlyWhileTheInstanceIsWhereThePreviewSaid() throws Exception {
        user.visit("instance.html?name=nms");
        browser.tab("why");
        browser.click("[data-teardown=remove]");
        user.sees("#ask[open]", "handed back to the operating system on alpha");
        browser.look("stop-protecting");
        node.groups = Pair.group(activeOn("nms", "beta"));
        user.confirm();
        user.sees("#ask-problem", "has moved");
        assertEquals(List.of(), node.applications.done);

        node.groups = Pair.group(activeOn("nms", "alpha"));
        user.confirm();
        user.sees("#ask[open]", "enabled on alpha");
        assertEquals(List.of(InstanceName.of("nms")), node.applications.done);
    }

    @Test
    void aViewerIsOfferedNeitherTheWizardNorATearDown() throws Exception {
        user.signInAsViewer();
        user.visit("protect.html");
        user.sees("main", "Your role cannot add applications");
        user.visit("instance.html?name=nms");
        browser.tab("why");
        user.sees("main", "nms is active on alpha");
        assertEquals(0, user.count("[data-teardown]"));
    }
}
