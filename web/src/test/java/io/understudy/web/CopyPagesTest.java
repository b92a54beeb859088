package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.backup.api.CopyRequest;
import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Outage;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import io.understudy.json.Json;
import io.understudy.node.face.ConfigurationView;
import io.understudy.text.Phrase;
import io.understudy.web.browser.Browser;
import io.understudy.web.copy.CopySamples;
import io.understudy.web.node.Pair;
import io.understudy.web.text.Texts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages of copies and of timers, in a real browser. */
@Tag("servers")
@Tag("full")
class CopyPagesTest {

    /** Characters that YAML reads in ways of its own. */
    private static final String DESCRIPTION = "Tür\u3000und \u2028 Tor 🚪";

    private static final String FILE =
            """
            group: campus
            description: "Tür\\u3000und \\u2028 Tor 🚪"
            nodes: [alpha, beta]
            instances:
              - name: nms
                databases:
                  - { name: config_db, engine: postgresql, protection: cold, user: copier }
                  - { name: perf_db, engine: postgresql, protection: cold, user: copier }
                copies: { schedule: "03:00", zone: Europe/Berlin }
            """;

    private static final String GROUP =
            """
            {"name": "campus", "assignment": "ACTIVE_STANDBY", "failover": "AUTOMATIC",
             "fallback": "MANUAL", "onQuorumLoss": "STOP", "nodes": ["alpha", "beta"],
             "states": [], "timers": %s, "instances": [{
               "name": "nms", "home": "alpha", "backup": "beta", "assigned": "alpha",
               "active": "alpha", "promotable": true, "copies": true, "cold": true,
               "promotableReasons": [], "inSync": [], "services": [], "databases": [],
               "waiting": [], "files": [],
               "actions": [], "headline": {"situation": "normal", "gravity": "GOOD", "instance": "nms",
                 "what": {"key": "what.normal", "text": "nms.", "values": {}}}}]}
            """;

    private static final ObjectMapper JSON =
            Json.builder()
                    .build()
                    .configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);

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
    void anew() throws Exception {
        server.node.reset();
        server.node.inForce = new ConfigurationView("2.1", FILE);
        server.node.groups = List.of(group(Timers.FAST));
        server.copies.requests.clear();
        server.copies.told = CopySamples.copies("alpha", false);
        browser.size(1440, 900);
    }

    private static ClusterView.Group group(Timers timers) throws Exception {
        String values = JSON.writeValueAsString(timers.byKey());
        return JSON.readValue(GROUP.formatted(values), ClusterView.Group.class);
    }

    private static void visit(String page) {
        browser.value("location.href = '" + page + "'");
        browser.until(
                "location.href.endsWith('" + page + "') && document.querySelector('.framed')");
    }

    private static String text(String selector) {
        browser.until("document.querySelector('" + selector + "')");
        return browser.value("document.querySelector('" + selector + "').innerText").asText();
    }

    private static void enter(String field, String text) {
        browser.until("document.getElementById('" + field + "')?.checkVisibility()");
        browser.value("document.getElementById('" + field + "').select()");
        browser.value("document.getElementById('" + field + "').focus()");
        browser.type(text);
    }

    private static Map<String, Object> inForce() throws Exception {
        return server.node.tree("campus").group();
    }

    /** Nothing may be cut off, or push the page sideways, in any language. */
    private static void fits(String name) throws Exception {
        for (String language : Texts.LANGUAGES) {
            browser.language(language);
            for (int width : new int[] {1440, 400}) {
                browser.size(width, 900);
                assertEquals(
                        "",
                        browser.value(
                                        """
                                        [...document.querySelectorAll("main *")]
                                          .filter((one) => one.checkVisibility() && !["PRE", "INPUT", "TEXTAREA"].includes(one.nodeName)
                                            && (one.getBoundingClientRect().right > innerWidth + 1
                                              || one.clientWidth > 0 && one.scrollWidth > one.clientWidth + 1))
                                          .map((one) => one.outerHTML.slice(0, 120)).slice(0, 3).join(" | ")
                                        """)
                                .asText(),
                        name + " in " + language + " at " + width);
            }
        }
        browser.language("en");
        browser.look(name);
    }

    /** The page rounds to tenths of a second, and from ten seconds on to whole ones. */
    private void showsOutageOf(Timers timers) throws Exception {
        long millis = Outage.of(Outage.Fault.HOST_LOST, timers).expectedTotal().toMillis();
        String shown = "document.querySelector('[data-fault=HOST_LOST] strong')?.innerText";
        int rounding = millis < 10_000 ? 56 : 506;
        browser.until("Math.abs(parseFloat(" + shown + ") * 1000 - " + millis + ") < " + rounding);
    }

    @Test
    void timersTellTheirOutageWhileOneTypes() throws Exception {
        visit("timers.html");
        showsOutageOf(Timers.FAST);
        fits("timers");

        enter("lease", "４s");
        showsOutageOf(Timers.FAST.with(Map.of(Timer.LEASE, Duration.ofSeconds(4))));
        browser.look("timers-changed");

        enter("lease-margin", "2100ms");
        browser.until("document.querySelector('#lease-margin[aria-invalid]')");
        assertTrue(text("#lease-margin-says").contains("Must be at most 2s"));
        assertTrue(
                browser.value("document.querySelector('[data-what=apply]').disabled").asBoolean());
        enter("probe-limit", "5");
        browser.until("document.querySelector('#probe-limit[aria-invalid]')");
        browser.look("timers-problem");

        browser.click("[data-what=classic]");
        showsOutageOf(Timers.CLASSIC);
        assertEquals(
                DurationText.format(Timers.CLASSIC.lease()),
                browser.value("document.getElementById('lease').value").asText());
        browser.click("[data-what=apply]");
        browser.until("document.getElementById('ask').open");
        browser.look("timers-apply");
        server.node.groups = List.of(group(Timers.CLASSIC));
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.note.good')?.innerText.includes('2.2')");
        assertEquals("classic", inForce().get("timers"));
        assertEquals(DESCRIPTION, inForce().get("description"));
        browser.until("document.querySelector('[data-what=apply]').disabled");
    }

    @Test
    void whoChangesTimersSecondIsToldAndKeepsWhatWasTyped() throws Exception {
        visit("timers.html");
        enter("lease", "3s");
        server.node.inForce = new ConfigurationView("2.5", FILE);
        browser.until("!document.querySelector('[data-what=apply]').disabled");
        browser.click("[data-what=apply]");
        browser.until("document.querySelector('.note.alarm')?.innerText.includes('2.5')");
        browser.click("[data-what=go-on]");
        browser.until("!document.querySelector('.note.alarm')");
        assertEquals("3s", browser.value("document.getElementById('lease').value").asText());
        browser.click("[data-what=apply]");
        browser.until("document.getElementById('ask').open");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.note.good')");
        assertEquals(Map.of("lease", "3s"), inForce().get("timers"));
    }

    @Test
    void whetherAnybodyServesIsSaidBeforeTheCopies() throws Exception {
        String down = Pair.instance("nms", null, "ALARM", "nobody-serves");
        server.node.groups = Pair.group(down.replaceFirst("\\{", "{\"copies\": true, "));
        visit("copies.html");
        assertTrue(text(".banner.alarm").contains("Alarm"));
        browser.look("copies-down");
    }

    @Test
    void aSilentNodeIsSaidToBeSilentUntilItAnswers() {
        visit("copies.html");
        browser.until("document.querySelector('.bars')");
        server.node.failure = new IllegalStateException("of this test");
        browser.until("document.querySelector('.note.alarm')");
        server.node.failure = null;
        browser.until("!document.querySelector('.note.alarm')");
    }

    @Test
    void whoChangesTheScheduleSecondIsToldAndKeepsWhatWasTyped() throws Exception {
        visit("copies.html");
        enter("plan-time", "04:30");
        server.node.inForce = new ConfigurationView("2.5", FILE);
        browser.click("[data-what=apply]:enabled");
        browser.until("document.querySelector('.note.alarm')?.innerText.includes('2.5')");
        browser.click("[data-what=apply]");
        browser.until("document.getElementById('ask').open");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.note.good')");
        assertTrue(inForce().toString().contains("schedule=04:30"), inForce()::toString);
    }

    @Test
    void copiesAreShownTriedAndBegun() throws Exception {
        visit("copies.html");
        browser.until("document.querySelectorAll('.bars rect').length === 28");
        assertTrue(text("#plan").contains("Every day at 03:00."));
        fits("copies");
        browser.value(
                "document.querySelectorAll('details').forEach((one) => { one.open = true; })");
        browser.value("document.querySelector('[data-key=two]').scrollIntoView()");
        browser.look("copies-kept");
        browser.value("document.querySelector('[data-key=troubles]').scrollIntoView()");
        assertTrue(text("[data-key=troubles]").contains("is full"));
        browser.look("copies-troubles");

        browser.click("[data-do=DRILL]");
        browser.until("document.getElementById('ask').open");
        browser.look("copies-drill");
        browser.click("#ask button[type=submit]");
        for (int i = 0; i < 200 && server.copies.requests.isEmpty(); i++) {
            Browser.pause();
        }
        visit("copies.html");
        browser.click("[data-do=BACKUP]");
        server.copies.told = CopySamples.copies("alpha", true);
        browser.until("document.querySelector('.parts progress')");
        assertTrue(text(".parts").contains("last run"));
        browser.language("zh-CN");
        String heading = text("[data-key=runs] h2");
        browser.language("en");
        assertTrue(heading.contains("10.77.9.14") && !heading.contains("from"), heading);
        browser.value("scrollTo(0, 0)");
        browser.look("copies-running");
        assertEquals(
                List.of(CopyRequest.Kind.DRILL, CopyRequest.Kind.BACKUP),
                server.copies.requests.stream().map(CopyRequest::kind).toList());
    }

    @Test
    void onTheStandbyARestoreSaysFirstWhatItReplaces() throws Exception {
        server.copies.told = CopySamples.copies("beta", false);
        server.node.happens("2026-01-01T00:00:00Z", "alpha", "nms", "WARNING", "COPY_MISSED");
        visit("copies.html");
        assertTrue(text("[data-key=troubles]").contains("did not start on time on alpha"));
        assertEquals(
                0, browser.value("document.querySelectorAll('[data-do=BACKUP]').length").asInt());
        browser.click("[data-do=RESTORE]");
        browser.until("document.getElementById('ask').open");
        assertTrue(text("#ask").contains("so nothing is lost"));
        browser.look("copies-restore");
        browser.press(Browser.Key.ESCAPE);
        assertEquals(List.of(), server.copies.requests);
    }

    @Test
    void theScheduleAndTheChoiceOfDatabasesAreAPartOfTheGroupFile() throws Exception {
        visit("copies.html");
        browser.until("document.getElementById('plan-time')");
        enter("plan-time", "25:00");
        browser.until("document.querySelector('#plan-time[aria-invalid]')");
        browser.value("document.getElementById('plan').scrollIntoView()");
        browser.look("copies-plan-problem");
        enter("plan-time", "０4:30");
        browser.click("[data-flag=\"perf_db/transfer\"]");
        browser.choose("#plan-how", "weekly");
        browser.until("document.getElementById('plan-day')");
        browser.choose("#plan-day", "sat");
        browser.until("!document.querySelector('[data-what=apply]').disabled");
        browser.look("copies-plan");
        browser.click("[data-what=apply]");
        browser.until("document.getElementById('ask').open");
        browser.look("copies-plan-apply");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.note.good')");
        String group = inForce().toString();
        assertTrue(group.contains("schedule=30 4 * * sat"), group);
        assertTrue(group.contains("transfer=false"), group);
        browser.until("document.querySelector('[data-what=apply]').disabled");
    }

    @Test
    void aFailedBackupReadsInChinese() throws Exception {
        visit("copies.html");
        browser.language("zh-CN");
        try {
            browser.until(
                    "document.querySelector('[data-key=troubles]')?.textContent.includes('/srv/copies')");
            String shown = text("[data-key=troubles]");
            assertTrue(
                    shown.contains(
                            Phrase.of("heard.copy-disk-full", "/srv/copies", "12 MB")
                                    .in(Locale.CHINA)),
                    shown);

            browser.value("document.querySelector('[data-key=troubles]').scrollIntoView()");
            browser.look("copies-troubles-zh-CN");
        } finally {
            browser.language("en");
        }
    }
}
