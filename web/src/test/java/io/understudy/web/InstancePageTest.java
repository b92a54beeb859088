package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.ledger.Reason;
import io.understudy.core.move.Move;
import io.understudy.core.move.MoveKind;
import io.understudy.core.move.MovePhase;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.MoveView;
import io.understudy.core.view.SetAsideView;
import io.understudy.web.browser.Browser;
import io.understudy.web.copy.CopySamples;
import io.understudy.web.node.Pair;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Overview, and the page of an instance that it leads to, in a real browser. */
@Tag("servers")
@Tag("full")
class InstancePageTest {

    private static final String NMS = "instance.html?name=nms";

    /** Elements wider than their place, so that a reader sees only a part. */
    private static final String CUT =
            """
            [document.documentElement, ...document.querySelectorAll("button, h2, .mark, .badge, a")]
              .filter((one) => one.checkVisibility() && one.clientWidth > 0)
              .filter((one) => one.scrollWidth > one.clientWidth + 1)
              .map((one) => one.tagName + " " + one.innerText.slice(0, 40)).join("; ")
            """;

    private static OpenConsole console;
    private static RestServer server;
    private static Browser browser;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        console = OpenConsole.in(data);
        server = console.server();
        browser = console.browser();
    }

    @AfterAll
    static void close() {
        if (console != null) {
            console.close();
        }
    }

    @BeforeEach
    void allIsWell() {
        server.node.reset();
        server.node.moves.clear();
        server.node.members = Pair.members("HEARD");
        server.node.groups = Pair.group(Pair.instance("nms", "alpha", "GOOD", "normal"));
        browser.size(1440, 900);
    }

    private static void visit(String page) {
        browser.value("location.href = '" + page + "'");
        browser.until(
                "location.href.endsWith('" + page + "') && document.querySelector('.banner')");
    }

    private static String text(String selector) {
        return browser.value("document.querySelector('" + selector + "').innerText").asText();
    }

    private static void says(String selector, String text) {
        browser.until(
                "document.querySelector('%s')?.innerText.includes('%s')".formatted(selector, text));
    }

    private static MoveView moved(MoveKind kind, int epoch) {
        return moved(kind, epoch, true);
    }

    private static MoveView moved(MoveKind kind, int epoch, boolean succeeded) {
        Map<MovePhase, Long> ends =
                Map.of(
                        MovePhase.DECIDE, 100L,
                        MovePhase.FENCE, 500L,
                        MovePhase.PROMOTE, 900L,
                        MovePhase.START, 1_300L,
                        MovePhase.FIRST_SUCCESS, 1_400L);
        Move move =
                new Move(
                        InstanceName.of("nms"),
                        kind,
                        NodeName.of("alpha"),
                        NodeName.of("beta"),
                        epoch,
                        Reason.ON_ADMIN_REQUEST,
                        succeeded,
                        ends);
        return MoveView.of(move, "2025-12-14T10:20:11+08:00");
    }

    @Test
    void theOverviewHasInFullWhatNeedsSomebodyAndLeadsToTheRest() throws Exception {
        String[] all = Pair.many(9);
        all[3] = Pair.instance("tickets", null, "ALARM", "nobody-serves");
        all[5] = Pair.instance("logins", "beta", "AWAY", "waits-for-fallback");
        server.node.groups = Pair.group(all);
        visit("index.html");
        browser.until("document.querySelectorAll('.rows .row').length === 7");
        assertEquals(
                List.of("tickets", "logins").toString(),
                browser.value(
                                "'[' + [...document.querySelectorAll('.matter')]"
                                        + ".map((one) => one.dataset.key).join(', ') + ']'")
                        .asText());
        says(".matter .address", "Unassigned: 10.77.0.10");
        browser.look("overview-trouble");
        browser.click(".row a");
        browser.until("location.search === '?name=nms-1'");
    }

    @Test
    void aColdInstanceMovesWithALastCopyThatCanBeSkipped() throws Exception {
        String instance = Pair.instance("nms", "alpha", "GOOD", "normal");
        server.node.groups =
                Pair.group(instance.replaceFirst("\\{", "{\"cold\": true, \"copies\": true,"));
        server.copies.told = CopySamples.copies("alpha", false);
        visit(NMS);
        browser.tab("backups");
        says("[data-list=copies] .toolbar", "Back up now");
        browser.look("instance-backups");
        browser.tab("overview");
        says("[data-key=SWITCHOVER]", "Services are down until a final backup");
        says("[data-key=SWITCHOVER]", "No data loss.");
        browser.click("[data-do=SWITCHOVER]");
        says("#ask", "Without a final backup, the cold standby databases on beta have the data of");
        browser.look("instance-last-copy");
        browser.click("#ask-loss");
        browser.click("#ask button[value=yes]");
        says("[data-key^=operation]", "in progress");
        assertEquals(true, server.node.commands.get(0).acceptLoss());
    }

    @Test
    void aWaitingNodeContinuesAloneOnlyAfterTheOperatorConfirms() throws Exception {
        server.node.members = Pair.members("SILENT").subList(0, 2);
        server.node.casting =
                new CastingView(
                        "TOGETHER",
                        4,
                        "beta",
                        "OPERATOR",
                        "beta",
                        true,
                        1000,
                        "2025-12-31T23:48:00Z",
                        false,
                        null,
                        null,
                        "OPERATOR",
                        null,
                        null);
        String names =
                "\"values\": {\"asked\": \"alpha\", \"partner\": \"beta\", \"instance\": \"nms\"";
        server.node.groups =
                Pair.group(
                        Pair.instance("nms", null, "ALARM", "waits-for-peer")
                                .replace(
                                        "\"gone\":",
                                        "\"asked\": \"alpha\", \"partner\": \"beta\", \"gone\":")
                                .replace("why.normal\"", "why.needs-operator\", " + names + "}")
                                .replace("advice.normal\"", "next.peer-is-off\", " + names + "}"));
        visit("index.html");
        says("[data-key=protection]", "Protected by the operator");
        says(".banner h2", "alpha cannot reach beta");
        browser.look("overview-waiting");
        browser.click("[data-do=PEER_IS_OFF]");
        says("#ask", "both become active");
        browser.look("peer-is-off");
        browser.click("#ask button[value=yes]");
        assertEquals(true, browser.value("document.querySelector('#ask').open").asBoolean());
        browser.click("#ask-off");
        browser.click("#ask button[value=yes]");
        says("[data-key^=operation]", "in progress");
        assertEquals(1, server.node.emergencies.size());
    }

    @Test
    void aDirectoryShowsItsLagAndTheStandbysProblem() throws Exception {
        String files =
                """
                "files": [
                  {"path": "/var/www/<b>", "node": "alpha", "role": "PRIMARY", "current": false,
                   "lagSeconds": 42, "maxLagSeconds": 30, "round": 7, "entries": 1200},
                  {"path": "/var/www/<b>", "node": "beta", "role": "STANDBY",
                   "problem": "the directory /var/www does not exist; mount or create it"}],
                """;
        server.node.groups =
                Pair.group(
                        Pair.instance("nms", "alpha", "GOOD", "normal")
                                .replace("\"files\": [],", files));
        visit(NMS);
        browser.tab("services");
        says("[data-list=directories]", "/var/www/<b>");
        says("#services", "42 s (limit 30 s)");
        says("#services .problem", "mount or create it");
        browser.value("document.querySelector('#services').scrollIntoView()");
        browser.look("instance-directories");
    }

    @Test
    void aSetAsideCopyIsShownUntilItIsDeleted() throws Exception {
        String stamp = "20260101T030000.000Z";
        server.node.setAside.add(
                new SetAsideView.SetAsideCopy(
                        "beta-nms-" + stamp,
                        "beta",
                        "nms",
                        "2026-01-01T03:00:00Z",
                        48_000_000,
                        "/var/lib/understudy/databases/nms/nms/data.aside-" + stamp));
        visit(NMS);
        browser.tab("services");
        says("[data-list=set-aside]", "48 MB");
        browser.value("document.querySelector('[data-list=set-aside]').scrollIntoView()");
        browser.look("instance-set-aside");
        browser.click("[data-drop]");
        says("#ask", "lost permanently");
        browser.click("#ask button[value=yes]");
        browser.until("!document.querySelector('[data-list=set-aside]')");
        assertEquals(List.of(), server.node.setAside);
    }

    @Test
    void aSplitIsComparedExportedAndDeleted() throws Exception {
        browser.value("location.href = 'splits.html'");
        browser.until("document.querySelector('.split')");
        says(".split", "beta won, alpha lost");
        browser.click("[data-split=compare]");
        says(".split pre", "<b>李伟</b>");
        browser.look("splits");
        browser.value(
                "HTMLAnchorElement.prototype.click = function () { window.saved = this.download; }; 0");
        browser.click("[data-split=export]");
        browser.until("window.saved === 'understudy-split-7.zip'");
        says(".notes", "The export is incomplete");
        browser.click("[data-split=drop]");
        says("#ask", "lost permanently");
        browser.click("#ask button[value=yes]");
        says("#all", "No split-brain data");
    }

    @Test
    void eachActionSaysWhatItCosts() throws Exception {
        server.node.moves.add(moved(MoveKind.SWITCHOVER, 6));
        server.node.happens("IN_SYNC");
        visit(NMS);
        says(".banner h2", "nms is active on alpha");
        says(".pair .node.active", "alpha");
        says(".pair .wire.to", "in sync");
        says("[data-key=SWITCHOVER]", "Expected downtime: about 1.1 s. No data loss.");
        says(".pair [data-key=beta]", "takeover in about 1.1 s");
        says("[data-key=actions] details", "Unavailable actions: 2");
        says("#past", "Switchover: alpha to beta");
        says("#last", "All events of nms");
        browser.look("instance");
        browser.click("[data-do=SWITCHOVER]");
        says("#ask .cost", "about 1.1 s");
        browser.look("instance-cost");
        browser.press(Browser.Key.ESCAPE);
        browser.until("!document.getElementById('ask').open");
        assertEquals(List.of(), server.node.commands);
    }

    @Test
    void aMoveIsFollowedPartByPart() throws Exception {
        server.node.moves.add(moved(MoveKind.SWITCHOVER, 6));
        visit(NMS);
        says("#past", "Switchover");
        browser.click("[data-do=SWITCHOVER]");
        browser.until("document.getElementById('ask').open");
        browser.press(Browser.Key.ENTER);
        says(".steps .busy", "beta is selected to take over");
        server.node.groups = Pair.group(Pair.instance("nms", null, "BUSY", "moving"));
        says(".steps .busy", "alpha stops");
        says(".steps .later", "previously 400 ms");
        browser.look("instance-moving");
        server.node.groups = Pair.group(Pair.instance("nms", "beta", "AWAY", "waits-for-fallback"));
        says(".steps .busy", "All health checks pass");
        says(".pair .address.right", "10.77.0.10");
        server.node.operationState = "DONE";
        server.node.moves.add(0, moved(MoveKind.SWITCHOVER, 7));
        server.node.groups =
                Pair.group(
                        Pair.instance("nms", "beta", "AWAY", "waits-for-fallback")
                                .replace("\"epoch\": 7", "\"lastMove\": {\"epoch\": 7}"));
        says("[data-key=steps]", "Moved from alpha to beta");
        assertTrue(text("[data-key=steps]").contains("Switchover: 1.4 s"));
    }

    @Test
    void theActiveNodeIsNotDrawnAsServingWhileAServiceOnBothNodesIsDownThere() throws Exception {
        String down =
                Pair.instance("nms", "alpha", "ALARM", "service-down")
                        .replace(
                                "true, \"condition\": \"RUNNING\"",
                                "false, \"condition\": \"DOWN\"")
                        .replace("\"gone\": \"alpha\"", "\"service\": \"desk\"");
        server.node.groups = Pair.group(down);
        visit(NMS);
        says(".pair .node.alarm", "desk");
        browser.look("instance-service-down");
    }

    @Test
    void aNodeThatLacksAServiceIsNotGreenOnAnyPage() throws Exception {
        server.node.groups =
                Pair.group(
                        Pair.instance("nms", "alpha", "ALARM", "service-stopped")
                                .replace(
                                        "true, \"condition\": \"STOPPED\"",
                                        "false, \"condition\": \"FAILED\"")
                                .replace("\"RUNNING\"", "\"STOPPED\", \"byHand\": true"));
        visit("index.html");
        says(".pair [data-key=beta] .mark.warn", "can take over, without desk");
        says(".pair [data-key=alpha] .mark.alarm", "active, without desk");
        says("#dashboard-health .alarm", "Stopped");
        browser.click(".pair [data-key=beta] a");
        says("[data-list=instances] .mark.warn", "can take over, without desk");
        browser.look("node");
        browser.tab("services");
        browser.click("[data-log=desk]");
        says(".tail h3", "Log of desk on beta");
        says("[data-list=services] tbody a", "nms");
        browser.look("node-services");
    }

    @Test
    void aMoveThatFailsIsNotSaidToBeDone() throws Exception {
        visit(NMS);
        browser.click("[data-do=SWITCHOVER]");
        browser.until("document.getElementById('ask').open");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.steps .busy')");
        server.node.moves.add(moved(MoveKind.SWITCHOVER, 8, false));
        server.node.groups =
                Pair.group(
                        Pair.instance("nms", "alpha", "GOOD", "normal")
                                .replace("\"epoch\": 7", "\"lastMove\": {\"epoch\": 8}"));
        server.node.operationState = "FAILED";
        says("[data-key=steps] h2", "Activation failed.");
        browser.look("instance-not-moved");
    }

    @Test
    void aServiceIsStoppedAndStartedByHandAndItsLogFollowed() throws Exception {
        visit(NMS);
        browser.tab("services");
        browser.click("[data-log=desk]");
        says("#log", "200 lines from -1");
        says("#log", "from 42");
        says(".tail h3", "Log of desk on alpha");
        browser.look("instance-log");
        browser.click("[data-do=STOP_SERVICE]");
        says("#ask", "desk stays stopped until it is started manually.");
        browser.press(Browser.Key.ENTER);
        browser.until("!document.getElementById('ask').open");
        String running = Pair.instance("nms", "alpha", "WARN", "service-stopped");
        server.node.groups =
                Pair.group(
                        running.replaceFirst(
                                "\"condition\": \"RUNNING\"",
                                "\"condition\": \"STOPPED\", \"byHand\": true"));
        browser.click("[data-do=START_SERVICE]");
        browser.until("!document.querySelector('[data-key^=operation]')");
        for (int i = 0; i < 200 && server.node.emergencies.size() < 2; i++) {
            Browser.pause();
        }
        assertTrue(
                server.node.emergencies.get(0).contains("STOP"), server.node.emergencies::toString);
        assertTrue(
                server.node.emergencies.get(1).contains("START"),
                server.node.emergencies::toString);
    }

    @Test
    void whatFailsIsSaidWithItsLastWords() throws Exception {
        server.node.members = Pair.members("GONE");
        server.node.groups =
                Pair.group(
                        Pair.instance("nms", null, "ALARM", "nobody-serves")
                                .replaceFirst("\"RUNNING\"", "\"FAILED\""));
        visit(NMS);
        says(".banner.alarm pre", "3 lines");
        // Twelve minutes before the node's answer, in the time zone of who reads it.
        String since = "new Date('2025-12-31T23:48:00Z').toTimeString().slice(0, 8)";
        says(".banner .severity", browser.value(since).asText());
        says(".pair .node.alarm", "desk is failing");
        says(".pair [data-key=beta]", "Offline for 3 min");
        browser.look("instance-down");
    }

    @Test
    void anInstanceThatIsGoneIsSaidToBe() {
        browser.value("location.href = 'instance.html?name=gone'");
        browser.until(
                "document.querySelector('.card.problem')?.innerText.includes(\"no instance"
                        + " 'gone'\")");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN", "zh-TW", "ko", "ja"})
    void nothingIsCutInAnyLanguage(String language) throws Exception {
        server.node.moves.add(moved(MoveKind.FALLBACK, 6));
        visit(NMS);
        browser.language(language);
        browser.until("document.querySelector('#past table')");
        browser.value(
                "document.querySelectorAll('details').forEach((one) => { one.open = true; })");
        for (String tab : List.of("services", "past", "last", "why", "overview")) {
            browser.tab(tab);
            for (int width : new int[] {400, 1440}) {
                browser.size(width, 900);
                assertEquals("", browser.value(CUT).asText(), language + " at " + width);
            }
        }
        browser.look("instance-" + language);
        browser.language("en");
    }

    /** Bytes as they come, without compression. */
    @Test
    void twoHundredInstancesAreASmallPage() throws Exception {
        String[] all = Pair.many(200);
        for (int i = 0; i < 10; i++) {
            all[i * 7] = Pair.instance("down-" + i, null, "ALARM", "nobody-serves");
        }
        server.node.groups = Pair.group(all);
        visit("index.html");
        browser.until("document.querySelectorAll('.rows .row').length === 196");
        JsonNode first =
                browser.value(
                        """
                        (() => {
                          const all = [...performance.getEntriesByType("resource"),
                            ...performance.getEntriesByType("navigation")];
                          return {
                            bytes: all.reduce((sum, one) => sum + one.encodedBodySize, 0),
                            millis: Math.max(...all.map((one) => one.responseEnd)),
                          };
                        })()
                        """);
        assertTrue(first.get("bytes").asLong() < 500_000, first::toString);
        int update = server.get("/cluster/overview").body().length();
        assertTrue(update < 30_000, () -> "an update has " + update + " bytes");
        System.getLogger(InstancePageTest.class.getName())
                .log(System.Logger.Level.INFO, "first load {0}, update {1}", first, update);
        browser.look("overview-many");
    }
}
