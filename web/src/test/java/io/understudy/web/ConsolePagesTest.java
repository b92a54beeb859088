package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import io.understudy.core.view.TasksView;
import io.understudy.core.view.TasksView.TaskKind;
import io.understudy.core.view.TasksView.TaskOutcome;
import io.understudy.core.view.TasksView.TaskResult;
import io.understudy.core.view.TasksView.TaskView;
import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.node.face.ConfigurationView;
import io.understudy.text.Phrase;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.browser.Browser;
import io.understudy.web.devices.SampleDevices;
import io.understudy.web.licences.BusyLicences;
import io.understudy.web.node.Pair;
import io.understudy.web.presence.PresenceFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The menu and the pages behind it, in a real browser. */
@Tag("servers")
@Tag("full")
class ConsolePagesTest {

    private static OpenConsole console;
    private static RestServer server;
    private static Browser browser;
    private static ConsoleUser user;
    private static Path run;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        run = data.resolve("run");
        console = OpenConsole.in(data);
        server = console.server();
        browser = console.browser();
        user = new ConsoleUser(server, browser);
    }

    @AfterAll
    static void close() {
        if (console != null) {
            console.close();
        }
    }

    @BeforeEach
    void wide() {
        server.node.reset();
        browser.size(1440, 900);
    }

    private static void visit(String page) {
        browser.value("location.href = '/" + page + "'");
        browser.until(
                "location.href.endsWith('" + page + "') && document.querySelector('.framed')");
    }

    private static boolean shown(String selector) {
        return browser.value("document.querySelector('" + selector + "').checkVisibility()")
                .asBoolean();
    }

    private static void enter(String field, String text) {
        browser.until("document.getElementById('" + field + "')?.checkVisibility()");
        browser.value("document.getElementById('" + field + "').select()");
        browser.type(text);
    }

    private static void rows(int number) {
        browser.until("document.querySelectorAll('tbody tr').length === " + number);
    }

    @Test
    void whereThereIsLittleRoomTheMenuOpens() throws Exception {
        visit("index.html");
        browser.until("document.getElementById('events')?.checkVisibility()");
        assertFalse(shown("#menu-open"));
        browser.look("overview");
        browser.size(400, 900);
        assertFalse(shown("#menu"));
        browser.click("#menu-open");
        browser.until("document.getElementById('menu').checkVisibility()");
        browser.look("menu");
        browser.size(400, 900);
        browser.click("#events");
        browser.until("location.pathname === '/events.html' && document.getElementById('text')");
        assertEquals(
                "page", browser.value("document.getElementById('events').ariaCurrent").asText());
    }

    private static List<String> strings(String expression) {
        List<String> found = new ArrayList<>();
        browser.value(expression).forEach(one -> found.add(one.asText()));
        return found;
    }

    @Test
    void tasksPageShowsResultsAndWhatIsMissing() throws Exception {
        String night = "2027-01-03T02:30:00Z";
        TaskResult failed =
                new TaskResult(
                        TaskOutcome.FAILED,
                        "2027-01-02T02:30:00Z",
                        Phrase.plain("<b>No space left</b>"));
        server.node.tasks =
                new TasksView(
                        List.of(
                                new TaskView(
                                        TaskKind.CLUSTER_BACKUP,
                                        null,
                                        "alpha",
                                        "02:30",
                                        "UTC",
                                        night,
                                        null,
                                        failed),
                                new TaskView(
                                        TaskKind.DATABASE_BACKUP,
                                        "nms",
                                        "alpha",
                                        "every 6h",
                                        "Asia/Seoul",
                                        night,
                                        Phrase.of("task.busy"),
                                        null)),
                        List.of("beta"));
        user.visit("tasks.html");
        browser.until("document.querySelectorAll('tbody tr').length === 2");
        String page = browser.value("document.querySelector('main').innerText").asText();
        for (String text :
                List.of(
                        "Cluster backup",
                        "Failed",
                        "<b>No space left</b>",
                        "An earlier run",
                        "tasks of beta")) {
            assertTrue(page.contains(text), page);
        }
        browser.look("tasks");
    }

    @Test
    void menuGroupWithoutVisibleEntriesIsHidden() {
        user.visit("audit.html");
        browser.value(
                "import('/page/menu.js').then(({ showMenu }) => showMenu(true, (needed) =>"
                        + " ['aaa.read', 'devices.read', 'audit.read'].includes(needed), ['aaa']))");
        assertEquals(
                List.of(
                        "Overview: index",
                        "RADIUS: logins,users,quotas,vouchers,devices",
                        "Administration: audit"),
                strings(
                        """
                        [...document.querySelectorAll("#menu > :not([hidden])")].map((group) =>
                          `${group.firstChild.textContent}: ${
                            [...group.querySelectorAll("a:not([hidden])")].map((link) => link.id)}`)
                        """));
    }

    @Test
    void relatedPagesAreButtonsOrTabsAndSplitDataIsNotListedWithoutASplit() throws Exception {
        user.visit("members.html");
        user.sees("#related a.button[href='/pairing.html']", "Pairing");
        assertFalse(shown("#splits"));
        user.visit("copies.html");
        user.sees("#related [aria-current]", "Cold standby");
        user.sees("#menu [aria-current]", "Backups");
        browser.look("backup-tabs");
    }

    @Test
    void pageShowsAnOutageAndLinksToThePeerOfASilentNode() throws Exception {
        server.node.members = Pair.members("GONE");
        server.node.groups = Pair.group(Pair.instance("nms", null, "ALARM", "nobody-serves"));
        user.visit("events.html?severity=ALARM");
        user.sees("#cluster-state", "Cluster campus");
        user.sees("#cluster-state", "2 of 3 members online");
        user.sees(".trouble a[href='/instance.html?name=nms']", "nms");
        assertEquals(1, user.count(".pill.alarm"));
        browser.look("outage-line");

        server.node.failure = new IllegalStateException("of this test");
        user.sees(".pill", "No connection");
        user.sees(".trouble .peer", "Open this page on beta");
        assertEquals(
                List.of(
                        "http://10.77.0.2:"
                                + server.page().getPort()
                                + "/events.html?severity=ALARM"),
                strings("[...document.querySelectorAll('.peer')].map((link) => link.href)"));
        browser.look("silent-node");

        server.node.groups = Pair.group(Pair.instance("nms", "alpha", "GOOD", "normal"));
        server.node.failure = null;
        browser.until(
                "document.querySelector('.pill.good') && !document.querySelector('.trouble')");
    }

    @Test
    void headlineShowsTheLogOfACrashLoopAndThePeerOfASilentNode() throws Exception {
        String next =
                """
                "next.fix-service", "values": {"on": "alpha", "instance": "nms", "service": "desk"}
                """;
        server.node.members = Pair.members("HEARD");
        server.node.groups =
                Pair.group(
                        Pair.instance("nms", "alpha", "ALARM", "service-unsteady")
                                .replace("\"pid\"", "\"endings\": 4, \"pid\"")
                                .replace(
                                        "\"gone\"",
                                        "\"service\": \"desk\", \"times\": \"4\", \"gone\"")
                                .replace("\"advice.normal\"", next));
        user.visit("index.html");
        user.sees(".banner pre", "3 lines");
        user.sees(".banner .command", "understudy service log nms desk --node alpha");
        assertEquals(0, user.count(".trouble"));
        browser.look("crash-loop");
        server.node.failure = new IllegalStateException("of this test");
        user.sees("[data-key=stale] .peer", "beta");
    }

    @Test
    void pageShowsLoadingThenAnErrorAndRetriesOnRequest() throws Exception {
        user.visit("audit.html");
        browser.until("document.querySelector('[data-list=records]')");
        // With the timers stopped, only the button can repeat the request.
        browser.value(
                """
                Promise.all([import("/page/frame.js"), import("/page/dom.js")]).then(([frame, { h }]) => {
                  const model = { silent: null };
                  const draw = () => document.getElementById("all").replaceChildren(
                    h("div", { class: "notes" }, frame.loadState(model)));
                  const read = () => new Promise((resolve, reject) => { window.request = { resolve, reject }; });
                  window.setTimeout = () => 0;
                  draw();
                  frame.readUntilAnswered({ model, read, draw });
                })
                """);
        assertEquals(1, user.count("main .loading"));
        browser.value("request.reject(new Error()); request = null");
        browser.until("document.querySelector('.note.alarm .retry')");
        assertEquals(0, user.count("main .loading"));
        browser.click(".note.alarm .retry");
        browser.until("request");
        browser.value("request.resolve()");
        browser.until("!document.querySelector('main .note, main .loading')");
        user.visit("index.html");
    }

    @Test
    void commandsAreFoundInSentencesOfEachLanguage() {
        visit("index.html");
        assertCommands(
                "Roll back: understudy config apply --previous",
                "understudy config apply --previous");
        assertCommands("Check it, and run understudy status on beta.", "understudy status");
        assertCommands(
                "Run understudy instance split show 7. Then wait.",
                "understudy instance split show 7");
        assertCommands(
                "Run understudy instance maintenance off first",
                "understudy instance maintenance off first");
        assertCommands(
                "Undo it (understudy config apply --previous) or run: systemctl start understudy-node",
                "understudy config apply --previous",
                "systemctl start understudy-node");
        assertCommands(
                "请运行 understudy service log nms db-1，然后重试。", "understudy service log nms db-1");
        assertCommands("「understudy backup status nms」で確認", "understudy backup status nms");
        assertCommands("Start Understudy on beta as the user understudy owns it.");
    }

    private static void assertCommands(String sentence, String... commands) {
        String parts =
                "import('/page/command.js').then((module) => module.withCommands(%s))"
                        .formatted(new TextNode(sentence));
        assertEquals(
                List.of(commands),
                strings(
                        parts
                                + ".then((all) => all.flatMap((one) => one.dataset?.command ?? []))"));
        assertEquals(
                sentence,
                String.join(
                        "",
                        strings(
                                parts
                                        + ".then((all) => all.map((one) => one.textContent ?? one))")));
    }

    @Test
    void commandIsCopiedWithoutTheClipboardApiAndWrapsBetweenWords() {
        user.visit("cluster-backup.html");
        browser.size(400, 900);
        browser.until("document.querySelector('.restore .command')");
        // As on a page that came over plain HTTP.
        browser.value(
                """
                Object.defineProperty(navigator, "clipboard", { value: undefined });
                window.addEventListener("copy", (event) => { window.copied = event.clipboardData.getData("text/plain"); });
                """);
        browser.click(".restore .command");
        user.sees("#toast", "Copied to clipboard");
        String copied = browser.value("window.copied").asText();
        assertTrue(
                copied.matches(
                        "understudy backup restore-cluster \\S+ --passphrase-file passphrase.txt"),
                copied);
        assertEquals(
                List.of(),
                strings(
                        """
                        [...document.querySelectorAll(".command > span")].filter((word) => {
                          const range = document.createRange();
                          range.selectNodeContents(word);
                          return word.textContent.length < 30 && range.getClientRects().length > 1;
                        }).map((word) => word.textContent)
                        """));
    }

    @Test
    void commandInASentenceFitsAtEveryWidth() {
        user.visit("about.html");
        assertEquals(
                List.of(),
                strings(
                        """
                        import("/page/command.js").then(({ withCommands }) => {
                          const line = document.body.appendChild(document.createElement("p"));
                          line.append(...withCommands("编写组文件并应用：understudy config apply -f FILE"));
                          return Array.from({ length: 300 }, (_, step) => 120 + step).filter((width) => {
                            line.style.width = `${width}px`;
                            return line.scrollWidth > line.clientWidth + 1;
                          });
                        })
                        """));
    }

    @Test
    void eventsAreSearchedAndLeafedThroughAndNewOnesWait() throws Exception {
        // The time of this node.
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        for (int i = 1; i <= 60; i++) {
            String time = now.minusSeconds(4000 - 60L * i).toString();
            boolean grave = i % 20 == 0;
            server.node.happens(
                    time,
                    i % 2 == 0 ? "alpha" : "beta",
                    "nms",
                    grave ? "ALARM" : i % 7 == 0 ? "WARNING" : "INFO",
                    grave ? "LEASE_LOST" : "<b>" + i + "</b>");
        }
        visit("events.html");
        rows(50);
        browser.look("events");
        assertTrue(
                browser.value("document.querySelector('td time').innerText")
                        .asText()
                        .endsWith("ago"));

        server.node.happens("IN_SYNC");
        browser.until("!document.querySelector('[data-what=newest].unseen')");
        assertEquals(
                "Show 1 newer",
                browser.value("document.querySelector('[data-what=newest]').innerText").asText());
        browser.look("events-newer");
        rows(50);
        browser.click("[data-what=newest]");
        browser.until("document.querySelector('tbody tr').dataset.key === '61'");

        browser.click("[data-what=more]");
        rows(61);
        browser.choose("#find-severity", "ALARM");
        rows(3);
        enter("text", "nowhere");
        rows(0);
        browser.look("events-none");
        assertEquals("?severity=ALARM&text=nowhere", browser.value("location.search").asText());
        browser.click("[data-what=clear]");
        rows(50);
        enter("find-since", "25:00");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('#find-since[aria-invalid]')");
        browser.look("events-time");
        enter("find-since", "２０９９-01-01");
        browser.press(Browser.Key.ENTER);
        rows(0);

        visit("events.html?instance=gone&severity=ALARM");
        browser.until("document.querySelector('[data-what=clear]')");
        assertEquals(
                "gone", browser.value("document.getElementById('find-instance').value").asText());
    }

    private static String written() {
        return browser.value("document.getElementById('text').value").asText();
    }

    @Test
    void aGroupFileIsCheckedComparedAndAppliedAndNothingTypedIsLost() throws Exception {
        visit("configuration.html");
        browser.until("document.getElementById('text')?.value === 'group: campus\\n'");
        browser.look("configuration");

        enter("text", "group: campus\nnodes: [beta]\n");
        browser.click("[data-what=line]");
        assertEquals("nodes: [beta]", browser.value("String(getSelection())").asText());
        browser.look("configuration-problem");
        assertTrue(
                browser.value("document.querySelector('[data-what=apply]').disabled").asBoolean());

        String mine = "group: campus\nfailover: manual\n";
        enter("text", mine);
        browser.until("document.querySelector('.verdict .diff')");
        browser.look("configuration-difference");

        server.node.inForce = new ConfigurationView("2.3", "group: campus\nfallback: manual\n");
        browser.until("document.querySelector('.verdict .problem')?.innerText.includes('2.3')");
        browser.look("configuration-overtaken");
        assertEquals(mine, written());
        browser.click("[data-what=go-on]");
        browser.until("document.querySelector('.verdict .diff')");
        assertEquals(mine, written());

        browser.click("[data-what=apply]");
        browser.look("configuration-apply");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.note.good')?.innerText.includes('2.2')");
        assertEquals(mine, server.node.inForce.document());
    }

    @Test
    void configurationVersionsAreComparedRolledBackAndAudited() throws Exception {
        String plain = "- group: campus\n  nodes: [alpha, beta]\n  instances:\n  - name: nms\n";
        server.node.earlier.add(new ConfigurationView("2.0", plain));
        server.node.inForce =
                new ConfigurationView(
                        "2.1",
                        plain + "    services: [{name: web, kind: process, start: [web]}]\n");
        visit("configuration.html");
        browser.until(
                "document.getElementById('versions')?.innerText.includes('Added service web')");
        browser.click("[data-what=compare]");
        browser.until("document.querySelector('#ask .diff .add')?.innerText.includes('web')");
        browser.press(Browser.Key.ESCAPE);

        browser.click("[data-what=back]");
        browser.until("document.querySelector('#ask .diff .del')");
        browser.press(Browser.Key.ENTER);
        browser.until("document.getElementById('versions').innerText.includes('2.2 (current)')");
        assertFalse(written().contains("web"), written());
        browser.look("configuration-history");

        visit("audit.html");
        browser.until(
                "document.body.innerText.includes('version 2.0: Removed service web of nms')");
        browser.look("audit-action");
    }

    @Test
    void mistakesInAGroupFileAreToldInTheReadersLanguage() throws Exception {
        visit("configuration.html");
        browser.language("ja");
        String instances = "instances: [{name: nms, ports: [70000]}]";
        enter("text", "{group: campus, nodes: [alpha, beta_1],\n" + instances + "}\n");
        browser.until("document.querySelectorAll('.mistakes li').length === 2");
        String told = browser.value("document.querySelector('.mistakes').innerText").asText();
        assertTrue(told.contains("beta-1 と書いてください"), told);
        assertTrue(told.contains("1 から 65535 までの整数を書いてください"), told);
        assertFalse(told.contains("write"), told);
        browser.look("configuration-problem-ja");
        browser.language("en");
    }

    /** The answer that is on its way then may be from before. */
    @Test
    void whatHappensWhileTheNodeIsAskedIsAskedForAtOnce() {
        visit("index.html");
        browser.value(
                """
                import("/page/watch.js?of-this-test").then(({ newModel, watchEvents, watchNode }) => {
                  window.asked = 0;
                  window.seen = newModel();
                  const read = () => { window.asked++; return new Promise((done) => { window.answer = done; }); };
                  watchEvents({ model: window.seen, most: 1, draw: () => {} });
                  watchNode({ model: window.seen, read, draw: () => {}, pace: () => 600000 });
                })
                """);
        browser.until("window.asked === 1");
        server.node.happens("2026-01-01T00:00:00Z", "alpha", "nms", "WARNING", "SERVES");
        browser.until("window.seen.events.length === 1");
        browser.value("window.answer()");
        browser.until("window.asked === 2");
    }

    /** A browser closes what is left open only at the end: all rules in between are lost. */
    @Test
    void everyRuleOfTheStyleIsClosed() throws Exception {
        int depth = 0;
        for (String line : Files.readAllLines(Path.of("src/main/webapp/page/page.css"))) {
            assertTrue(depth == 0 || !line.startsWith("/*"), "a rule is open before " + line);
            depth += line.chars().map(c -> c == '{' ? 1 : c == '}' ? -1 : 0).sum();
        }
        assertEquals(0, depth);
    }

    /** Elements that do not fit in their place: too wide, and no way to scroll there. */
    private static final String CUT =
            """
            [...document.querySelectorAll("body *")].filter((one) => {
              const text = [...one.childNodes].some((node) => node.nodeType === 3 && node.data.trim());
              const scrolls = (up) => up && (/auto|scroll/.test(getComputedStyle(up).overflowX)
                || scrolls(up.parentElement));
              return text && one.checkVisibility() && one.clientWidth > 0
                && one.scrollWidth > one.clientWidth + 1 && !scrolls(one);
            }).map((one) => one.outerHTML.slice(0, 160)).concat(
              document.documentElement.scrollWidth > innerWidth ? ["the page itself"] : []).join("\\n")
            """;

    /** The main button, if it needs scrolling. That of a form follows its fields. */
    private static final String HIDDEN_ACTION =
            """
            [...document.querySelectorAll(":is(.toolbar, .banner) .main")].filter((one) => one.checkVisibility()).slice(0, 1)
              .filter((one) => one.getBoundingClientRect().bottom + scrollY > innerHeight).map((one) => one.outerHTML).join()
            """;

    @Test
    void everyPageFitsInEveryLanguage() throws Exception {
        try (RadiusFixture radius = SampleCampus.start(run);
                SampleDevices devices = new SampleDevices(run);
                PresenceFixture presence = new PresenceFixture(run);
                BusyLicences licences = new BusyLicences(run.getParent())) {
            assertEquals(List.of(), cutTexts());
            String device = devices.query("SELECT min(name) FROM understudy_device");
            assertTrue(server.get("/devices").body().contains(device));
            assertTrue(server.get("/presence/users").body().contains(presence.longestName()));
            assertEquals(
                    1, licences.server.contents(1).get("tokens").size(), "looking changes nothing");
            String name = radius.query("SELECT max(username) FROM radacct");
            assertTrue(server.get("/aaa/sessions").body().contains(name));
        } finally {
            Files.delete(run.resolve("part-presence"));
        }
    }

    private static List<String> cutTexts() throws IOException {
        browser.value("import('/page/places.js').then((all) => { window.all = all.GROUPS; })");
        List<String> pages = new ArrayList<>();
        browser.value("window.all.flatMap((group) => group.places).map((one) => one.page)")
                .forEach(p -> pages.add(p.asText()));
        assertTrue(pages.size() > 3, pages::toString);
        List<String> cut = new ArrayList<>();
        for (String page : pages) {
            visit(page + ".html");
            browser.until("document.querySelector('main').innerText.length > 20");
            browser.until("!document.querySelector('.loading') && document.querySelector('.pill')");
            if (page.equals("about")) {
                // Every other page is looked at by a test of its own.
                browser.look(page);
            }
            for (String language : List.of("zh-CN", "zh-TW", "ko", "ja", "en")) {
                browser.language(language);
                for (int width : new int[] {1440, 400}) {
                    browser.size(width, 900);
                    String found =
                            browser.value(CUT).asText() + browser.value(HIDDEN_ACTION).asText();
                    if (!found.isEmpty()) {
                        cut.add(page + " in " + language + " at " + width + " px: " + found);
                    }
                }
            }
        }
        return cut;
    }
}
