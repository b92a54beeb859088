package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.core.hold.Hold;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.ClusterView;
import io.understudy.web.browser.Browser;
import io.understudy.web.node.RememberingNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys in the dialogs of an instance's page, pressed in a real browser. */
@Tag("servers")
@Tag("full")
class DialogTest {

    private static final InstanceName NMS = InstanceName.of("nms");

    /** An instance that beta serves, with a copy on alpha, whose page this is. */
    private static final String GROUP =
            """
            {"name": "campus", "assignment": "ACTIVE_STANDBY", "failover": "AUTOMATIC",
             "fallback": "MANUAL", "onQuorumLoss": "STOP", "nodes": ["alpha", "beta"],
             "states": [], "timers": {}, "instances": [{
               "name": "nms", "home": "alpha", "backup": "beta", "assigned": "beta",
               "active": "beta", "promotable": true, "copies": true, "cold": true, "hold": %s,
               "promotableReasons": [], "inSync": [], "services": [], "databases": [],
               "waiting": [], "files": [],
               "headline": {"situation": "waits-for-fallback", "gravity": "AWAY", "instance": "nms",
                            "what": {"text": "beta serves nms."}, "why": {"text": "alpha failed."},
                            "next": {"text": "Go home.", "values": {}}, "remedy": %s},
               "actions": [{"kind": "SWITCHOVER", "offered": true, "why": "yes-switchover"},
                           {"kind": "FAILOVER", "offered": true, "why": "yes-failover-accept-loss"},
                           {"kind": "RECOVER", "offered": false, "why": "no-nothing-to-recover"}]}]}
            """;

    private static final String HELD =
            """
            {"by": "ann", "reason": "a disk", "since": "2026-01-02T12:00:00Z",
             "until": "2026-01-02T13:00:00Z", "leftMillis": 60000}
            """;

    private static RestServer server;
    private static Browser browser;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        Optional<Path> program = Browser.program();
        assumeTrue(program.isPresent(), "this host has no Chromium");
        Path token = data.resolve("token");
        Files.writeString(token, RestServer.TOKEN + "\n");
        server = new RestServer(token);
        server.copies.active = "beta";
        show("null");
        Path profile = Files.createDirectory(data.resolve("profile"));
        browser = new Browser(program.get(), profile, server.page());
        browser.until("document.activeElement?.id === 'token'");
        browser.type(RestServer.TOKEN);
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.framed')");
        browser.value("location.href = 'instance.html?name=nms'");
        browser.until("document.querySelector('[data-do=hold]')");
    }

    @AfterAll
    static void close() {
        if (browser != null) {
            browser.close();
        }
        if (server != null) {
            server.close();
        }
    }

    private static void show(String hold) throws Exception {
        server.node.groups =
                List.of(
                        new ObjectMapper()
                                .configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false)
                                .readValue(
                                        GROUP.formatted(
                                                hold, "null".equals(hold) ? hold : "\"RELEASE\""),
                                        ClusterView.Group.class));
    }

    @BeforeEach
    void nothingAsked() throws Exception {
        server.node.reset();
        server.node.holds.clear();
        server.copies.requests.clear();
        show("null");
        // The page may still show the hold of the previous test.
        browser.until("document.querySelector('[data-do=hold]')");
    }

    private static void open(String button) {
        browser.click("[data-do=" + button + "]");
        browser.until("document.getElementById('ask').open");
    }

    private static void closed() {
        browser.until("!document.getElementById('ask').open");
    }

    /** Lets the page do what it has begun: it asks the node in turn. */
    private static void comesTrue(String what, BooleanSupplier condition) {
        for (int i = 0; i < 200 && !condition.getAsBoolean(); i++) {
            Browser.pause();
        }
        assertTrue(condition.getAsBoolean(), what);
    }

    @Test
    void enterAfterTheReasonHoldsTheInstance() {
        open("hold");
        browser.press(Browser.Key.ENTER);
        assertTrue(
                browser.value("document.getElementById('ask').open").asBoolean(),
                "without a reason it asks for one");
        browser.type("a new disk");
        browser.press(Browser.Key.ENTER);
        closed();
        comesTrue("it is held", () -> server.node.holds.containsKey(NMS));
        assertEquals("a new disk", server.node.holds.get(NMS).reason());
    }

    @Test
    void enterReleasesTheInstance() throws Exception {
        show(HELD);
        Instant noon = RememberingNode.NOON;
        server.node.holds.put(NMS, new Hold(NMS, "ann", "a disk", noon, noon.plusSeconds(3600)));
        open("release");
        browser.press(Browser.Key.ENTER);
        closed();
        comesTrue("it is released", () -> server.node.holds.isEmpty());
    }

    @Test
    void enterAfterTheCommentMovesTheInstance() {
        open("SWITCHOVER");
        browser.type("a new kernel");
        browser.press(Browser.Key.ENTER);
        closed();
        comesTrue("it is asked for", () -> server.node.commands.size() == 1);
        assertEquals("a new kernel", server.node.commands.get(0).comment());
    }

    @Test
    void aMoveThatDidNotSucceedIsShownAsFailed() {
        open("SWITCHOVER");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.note.busy[data-key^=operation]')");
        server.node.operationState = "FAILED";
        browser.until("document.querySelector('.note.alarm[data-key^=operation]')");
        server.node.operationState = "DONE";
        open("SWITCHOVER");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.note.good[data-key^=operation]')");
    }

    /** The node is asked before some dialogs open. */
    @Test
    void aLateAnswerLeavesTheDialogThatIsOpen() {
        browser.until("document.querySelector('[data-do=RESTORE]')");
        browser.value(
                """
                for (const button of ["RESTORE", "hold"]) {
                  document.querySelector(`[data-do=${button}]`).click();
                }
                """);
        browser.type("a new disk");
        browser.value("new Promise((done) => setTimeout(done, 500))");
        assertEquals(
                "a new disk",
                browser.value("document.getElementById('hold-reason')?.value").asText());
        browser.press(Browser.Key.ESCAPE);
        closed();
    }

    @Test
    void enterDoesNotAcceptALoss() {
        open("FAILOVER");
        browser.press(Browser.Key.ENTER);
        assertTrue(browser.value("document.getElementById('ask').open").asBoolean());
        browser.press(Browser.Key.ESCAPE);
        closed();
        assertEquals(List.of(), server.node.commands);
    }

    @Test
    void enterRestoresACopy() {
        open("RESTORE");
        browser.press(Browser.Key.ENTER);
        closed();
        comesTrue("it is asked for", () -> server.copies.requests.size() == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hold", "SWITCHOVER", "RESTORE"})
    void cancelEscapeAndAKeyThatIsHeldDownDoNothing(String button) {
        open(button);
        browser.hold(Browser.Key.ENTER);
        assertTrue(browser.value("document.getElementById('ask').open").asBoolean());
        browser.press(Browser.Key.ESCAPE);
        closed();
        open(button);
        browser.click("#ask [data-close]");
        closed();
        // An answer of the node to a later question: what the dialogs began would be there.
        browser.value("fetch('api/v1/texts').then((answer) => answer.status)");
        assertEquals(List.of(), server.node.commands);
        assertEquals(List.of(), server.copies.requests);
        assertTrue(server.node.holds.isEmpty());
    }
}
