package io.understudy.web;

import static io.understudy.web.ConsoleUser.MARKUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.json.Json;
import io.understudy.node.face.ConfigurationView;
import io.understudy.web.browser.Browser;
import io.understudy.web.node.Pair;
import io.understudy.web.node.RememberingNode;
import java.nio.file.Path;
import java.util.List;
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
        node.members = Pair.members("HEARD");
        node.groups = Pair.group(activeOn("nms", "alpha"));
        node.inForce = new ConfigurationView("2.1", GROUP);
        user.signInAsAdministrator();
        browser.size(1440, 900);
    }

    private static String activeOn(String instance, String active) {
        return Pair.instance(instance, active, "GOOD", "normal");
    }

    private static JsonNode group() throws Exception {
        return Json.STRICT.valueToTree(node.tree("campus").group());
    }

    private static void choose(String name, String value) {
        browser.until("document.getElementById('field-" + name + "')");
        browser.choose("#field-" + name, value);
    }

    @Test
    void problemsAppearAtTheirFieldsAndNothingChangesBeforeTheReview() throws Exception {
        JsonNode before = group();
        user.visit("protect.html");
        choose("unit", "shop.service");
        user.enter("name", MARKUP);
        user.enter("target", "localhost");
        browser.click(NEXT);
        user.seesError("unit", "already belongs to instance nms");
        user.seesError("name", MARKUP);
        user.seesError("target", "localhost");

        node.hosts.unfit = true;
        choose("unit", "nginx.service");
        user.enter("name", "nms");
        user.enter("target", "http://127.0.0.1/");
        browser.click(NEXT);
        user.seesError("unit", "systemctl stop nginx.service");
        user.seesError("name", "Choose a new name");
        browser.look("protect-application");
        node.hosts.unfit = false;
        user.enter("name", "log");
        browser.click(NEXT);

        choose("database", POSTGRES);
        user.enter("directories", "www\n/var/lib/postgresql\n/srv/nms/uploads");
        user.enter("address", "10.77.0.10/24");
        browser.click(NEXT);
        user.seesError("directories", "www is not an absolute path");
        user.seesError("directories", "/var/lib/postgresql overlaps the database");
        user.seesError("directories", "/srv/nms/uploads overlaps the replicated directory");
        user.seesError("address", "nms");
        browser.look("protect-data");
        user.enter("directories", "/var/www\n\n/etc/nginx ");
        user.enter("address", "10.77.0.100/24");
        browser.click(NEXT);
        user.sees("#data-preview", "The data on alpha is kept. The data on beta is set aside");
        user.sees("#effects", "nginx.service restarts once on alpha");
        browser.look("protect-review");
        assertEquals(before, group());

        String state = activeOn("log", "alpha");
        node.groups = Pair.group(state.replace("\"RUNNING\"", "\"FAILED\""));
        browser.click(NEXT);
        user.sees("main .banner", "log did not start");
        node.groups = Pair.group(state.replace("\"promotable\": true", "\"promotable\": false"));
        user.sees("main .banner", "Setting up");
        node.groups = Pair.group(state);
        user.sees("main .banner", "log is protected");
        browser.look("protect-done");
        assertEquals(before.at("/instances/0"), group().at("/instances/0"));
        JsonNode added = group().at("/instances/1");
        assertEquals(List.of("/var/www", "/etc/nginx"), added.findValuesAsText("path"));
        assertEquals(POSTGRES, added.at("/databases/0/adopt").asText());
        assertEquals(5433, added.at("/databases/0/port").asInt());
    }

    @Test
    void aCommandOnTheSecondNodeIsAddedWithoutOverwritingAnotherUsersChange() throws Exception {
        user.visit("protect.html");
        choose("home", "beta");
        choose("kind", "process");
        choose("probe", "none");
        user.enter("command", "/opt/serve --title 'a: b'");
        user.enter("name", "shop");
        node.members = Pair.members("GONE");
        browser.click(NEXT);
        user.seesError("home", "beta does not answer");
        node.members = Pair.members("HEARD");
        browser.click(NEXT);
        user.enter("directories", "/srv/shop");
        browser.click(NEXT);
        user.sees("#data-preview", "The data on beta is kept");

        node.inForce = new ConfigurationView("3.1", GROUP.replace("/srv/nms", "/srv/new"));
        browser.click(NEXT);
        user.sees(".form-errors", "3.1");
        browser.click(NEXT);
        user.sees("#data-preview", "/srv/shop");
        browser.click(NEXT);
        browser.until("location.search === '?name=shop'");

        assertEquals(List.of("/srv/new", "/srv/shop"), group().findValuesAsText("path"));
        assertEquals(List.of("alpha", "beta"), group().findValuesAsText("home"));
        assertEquals("a: b", group().at("/instances/1/services/0/start/2").asText());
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
        browser.click("[data-teardown=remove]");
        user.sees("#ask[open]", "handed back to the operating system on alpha");
        browser.look("stop-protecting");
        node.groups = Pair.group(activeOn("nms", "beta"));
        user.confirm();
        user.sees("#ask-problem", "has moved");
        assertEquals(GROUP, node.inForce.document());

        node.groups = Pair.group(activeOn("nms", "alpha"));
        user.confirm();
        user.sees("#ask[open]", "systemctl enable --now shop.service");
        assertEquals(List.of("nms-released"), group().findValuesAsText("name"));
    }

    @Test
    void aViewerIsOfferedNeitherTheWizardNorATearDown() throws Exception {
        user.signInAsViewer();
        user.visit("protect.html");
        user.sees("main", "Your role cannot add applications");
        user.visit("instance.html?name=nms");
        user.sees("main", "nms is active on alpha");
        assertEquals(0, user.count("[data-teardown]"));
    }
}
