package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.ejb.services.ServiceType;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.browser.Browser;
import io.understudy.web.browser.Browser.Key;
import io.understudy.web.devices.SampleDevices;
import io.understudy.web.licences.BusyLicences;
import io.understudy.web.node.Pair;
import io.understudy.web.presence.PresenceFixture;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Search, sorting and help links in a real browser, with the databases of all four services. */
@Tag("servers")
@Tag("full")
class SearchAndSortingTest {

    private static final String RADIUS_ROWS =
            """
            INSERT INTO radcheck (username, attribute, op, value)
            SELECT 'ali' || n, 'Cleartext-Password', ':=', 'x' FROM generate_series(10, 69) n
            UNION ALL VALUES ('li', 'Cleartext-Password', ':=', 'x');
            INSERT INTO nas (nasname, shortname, secret)
            SELECT address, 'edge', 'x' FROM unnest(ARRAY['2001:db8::10', '10.0.0.10', '999.1.1.1',
                '2001:db8:0:0:0:0:0:a', '10.0.0.9', '9.0.0.0/8', '1:2:3:4::5:6:7:8', 'host']) address;
            INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, framedipaddress,
                acctstarttime, acctinputoctets)
            SELECT n, n, 'host/pc' || nullif(mod(n, 3), 0), '127.0.3.2',
                '192.0.2.7'::inet + nullif(mod(n, 5), 0), now(), nullif(mod(n, 4), 0) * 400
            FROM generate_series(1, 52) n;
            """;
    private static final String LICENCE_ROWS =
            """
            INSERT INTO understudy_licence_registration (identity, secret, account, product, host,
                version, state, registered, seen, called, clock_off, used)
            SELECT 'bulk-' || n, '', 1 + mod(n, 2), 'P' || mod(n, 2), 'h/' || mod(n, 3), '', 'LAPSED',
                now(), now() - mod(n, 4) * interval '1 day', '', 0, mod(n, 3) * 6
            FROM generate_series(1, 9) n
            """;

    private static final Deque<AutoCloseable> OPEN = new ArrayDeque<>();
    private static RestServer server;
    private static Browser browser;
    private static ConsoleUser user;
    private static Path run;

    private static <T extends AutoCloseable> T closeLater(T resource) {
        OPEN.push(resource);
        return resource;
    }

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        run = data.resolve("run");
        closeLater(SampleCampus.start(run)).query(RADIUS_ROWS);
        closeLater(new SampleDevices(run))
                .query(
                        "UPDATE understudy_device SET kind = 'cisco-ios', groupname = '' WHERE id IN (5, 17)");
        closeLater(new BusyLicences(data)).server.execute(LICENCE_ROWS);
        closeLater(new PresenceFixture(run));
        OpenConsole console = closeLater(OpenConsole.in(data));
        server = console.server();
        browser = console.browser();
        user = new ConsoleUser(server, browser);
        server.node.members = Pair.members("HEARD");
        server.node.groups = Pair.group(Pair.instance("nms", "alpha", "GOOD", "normal"));
    }

    @AfterAll
    static void close() throws Exception {
        while (!OPEN.isEmpty()) {
            OPEN.pop().close();
        }
    }

    @BeforeEach
    void reset() {
        browser.size(1440, 900);
        user.signInAsAdministrator();
    }

    @ParameterizedTest
    @CsvSource({
        "/aaa/users, '', name, name",
        "/aaa/users, ali1, name, name",
        "/aaa/devices, '', name, name",
        "/aaa/sessions, '', since, since",
        "/aaa/sessions, '', user, user",
        "/aaa/sessions, '', address, address",
        "/aaa/sessions, '', traffic, received",
        "/devices, '', name, name",
        "/devices, '', address, address",
        "/devices, '', kind, kind",
        "/devices, '', group, group",
        "/devices, '', state, state",
        "/licences/accounts, '', name, name",
        "/licences/registrations, '', product, product",
        "/licences/registrations, '', host, host",
        "/licences/registrations, '', account, account",
        "/licences/registrations, '', used, used",
        "/licences/registrations, '', seen, seen",
        "/licences/registrations, '', state, state",
        "/presence/users, n, name, name",
        "/presence/users, n, home, home",
        "/presence/users, user149, home, name"
    })
    void pagesHoldEveryRowOnceInBothDirections(
            String route, String text, String column, String field) throws Exception {
        List<JsonNode> all = rows(route, text, column, 500);
        assertTrue(all.size() > 1);
        assertEquals(
                all.stream()
                        .sorted(Comparator.comparing(row -> row.path(field), order(field)))
                        .toList(),
                all);
        int limit = 1 + all.size() / 5;
        assertEquals(all, rows(route, text, column, limit));
        Collections.reverse(all);
        assertEquals(all, rows(route, text, "-" + column, limit));
        assertEquals(200, server.get(route + "?after=x/1&sort=" + column).statusCode());
        assertEquals(400, server.get(route + "?sort=secret").statusCode());
    }

    private static Comparator<JsonNode> order(String field) {
        return switch (field) {
            case "used", "received" -> Comparator.comparingLong(JsonNode::asLong);
            case "since", "seen" -> Comparator.comparing(value -> Instant.parse(value.asText()));
            case "address" ->
                    Comparator.comparingLong(
                            value -> Long.parseLong(value.asText("0").replace(".", "")));
            default -> Comparator.comparing(value -> value.asText(""));
        };
    }

    private static List<JsonNode> rows(String route, String text, String sort, int limit)
            throws Exception {
        List<JsonNode> rows = new ArrayList<>();
        String after = "";
        do {
            HttpResponse<String> answer =
                    server.get(
                            "%s?text=%s&sort=%s&limit=%s&after=%s"
                                    .formatted(route, text, sort, limit, after));
            assertEquals(200, answer.statusCode(), answer.body());
            JsonNode page = new ObjectMapper().readTree(answer.body());
            page.get(route.replaceAll(".*/", "")).forEach(rows::add);
            assertTrue(rows.size() <= page.get("total").asInt(), "rows repeat");
            after = URLEncoder.encode(page.get("next").asText(), StandardCharsets.UTF_8);
        } while (!after.isEmpty());
        return rows;
    }

    @Test
    void addressesSortNumericallyBeforeOtherTexts() throws Exception {
        assertEquals(
                List.of(
                        "9.0.0.0/8",
                        "10.0.0.9",
                        "10.0.0.10",
                        "2001:db8:0:0:0:0:0:a",
                        "2001:db8::10",
                        "1:2:3:4::5:6:7:8",
                        "999.1.1.1",
                        "host"),
                rows("/aaa/devices", "edge", "address", 3).stream()
                        .map(row -> row.get("address").asText())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "aaa/users, aaa.name, descending, li.wei",
        "aaa/devices, aaa.address, ascending, 9.0.0.0/8",
        "aaa/logins, aaa.since, ascending, chen.yu",
        "devices/inventory, devices.state, ascending, floor-24",
        "licences/accounts, licences.name, descending, Network operations",
        "licences/registrations, licences.state, ascending, router-",
        "presence/chat-users, presence.name, descending, user9999@"
    })
    void enterOnAHeadingSortsTheWholeListAndKeepsTheFocus(
            String page, String column, String direction, String first) {
        user.visit(page + ".html");
        if (page.equals("aaa/logins")) {
            browser.tab("sessions");
        }
        String heading = "document.querySelector('[data-sort=\"" + column + "\"]')";
        browser.until(heading);
        browser.value(heading + ".focus()");
        browser.press(Key.ENTER);
        browser.until("document.activeElement.closest('th')?.ariaSort === '" + direction + "'");
        user.sees("[data-sortable] tbody tr", first);
    }

    @Test
    void furtherPagesContinueTheChosenOrder() throws Exception {
        user.visit("aaa/logins.html#sessions");
        browser.click("[data-what=more]");
        user.sees("tbody tr:nth-child(55)", "chen.yu");
        browser.click("[data-sort='aaa.user']");
        browser.until("document.querySelector('[data-sortable] tbody').rows.length === 50");
        browser.click("[data-what=more]");
        user.sees("tbody tr:nth-child(55)", "printer-hall");
        browser.look("sorted-sessions");
    }

    @Test
    void cellsSortByValueAndStaySortedAfterARedraw() {
        user.visit("about.html");
        user.sees("main", "commonmark-java");
        browser.value(
                """
                Promise.all(["dom", "table", "sorting", "sortkey", "text"].map((name) => import(`/page/${name}.js`))).then((modules) => {
                  const { h, morph, table, sortable, sortBy, bytes, clock, number } = Object.assign({}, ...modules);
                  window.rows = [["a", 1200, 2e9, "2025-04-01", "2001:db8::10"], ["b", 90, 9e5, "2025-12-01", "10.0.0.10"],
                    ["c", 300, null, "2025-02-01", "2001:db8::a"], ["d", 5, 3e6, "2024-08-01", "10.0.0.9/32"]];
                  window.redraw = () => morph(document.getElementById("all"), h("main", { id: "all" }, sortable(table({ name: "test", rows, columns: [
                    ["name", (row) => row[0]], ["count", (row) => number(row[1])], ["size", (row) => sortBy(row[2], bytes(row[2]))],
                    ["time", (row) => sortBy(row[3], clock(row[3]))], ["address", (row) => row[4]]] }))));
                  redraw();
                })
                """);
        assertEquals("dbca", namesAfterClick("count"));
        assertEquals("dcab", namesAfterClick("time"));
        assertEquals("dbca", namesAfterClick("address"));
        assertEquals("bdac", namesAfterClick("size"));
        assertEquals("adbc", namesAfterClick("size"));
        browser.value("rows[1][2] = 5e12; redraw()");
        assertEquals("badc", names());
        user.sees("[aria-sort=descending]", "size");
        assertEquals("abcd", namesAfterClick("size"));
        assertEquals(0, user.count("[aria-sort]"));
    }

    @Test
    void aListThatLacksRowsIsNeitherSortedNorSearched() {
        user.visit("about.html");
        user.sees("main", "commonmark-java");
        browser.value(
                """
                import("/page/list.js").then(({ list }) => {
                  const rows = [..."abcdefghijkl"].map((name) => ({ name }));
                  const columns = [["aaa.name", (row) => row.name]];
                  document.getElementById("all").replaceChildren(...[["whole", 12], ["partial", 30]]
                    .map(([name, total]) => list({ name, title: { text: name }, rows, total, columns })));
                })
                """);
        user.sees("[data-list=partial]", "12 of 30");
        assertEquals(0, user.count("[data-list=partial] :is([data-sort], [type=search])"));
        assertEquals(2, user.count("[data-list=whole] :is([data-sort], [type=search])"));
    }

    @Test
    void theUrlKeepsTheOrderOfAList() {
        user.visit("about.html");
        browser.click("[data-sort='about.part']");
        browser.click("[data-sort='about.part']");
        String descending = names();
        user.visit("about.html" + browser.value("location.search").asText());
        user.sees("[data-list=parts] [aria-sort=descending]", "");
        assertEquals(descending, names());
    }

    private static String namesAfterClick(String column) {
        browser.click("[data-sort=" + column + "]");
        return names();
    }

    private static String names() {
        return browser.value(
                        "[...document.querySelectorAll('td:first-child')].map((cell) => cell.textContent).join('')")
                .asText();
    }

    private static void search(String text, String status) {
        user.visit("about.html");
        browser.press(Key.SLASH);
        browser.type(text);
        user.sees("#finder-status", status);
    }

    @ParameterizedTest
    @CsvSource({
        "LI.WEI, aaa/user, third floor",
        "0011.2233.4455, aaa/logins, chen.yu",
        "aa bb cc dd ee ff, aaa/logins, printer-hall",
        "20-26-00-01-00-02, aaa/user, 202600010002",
        "hall-2, aaa/devices, behind the stage",
        "10.80.2.21, devices/device, floor-21",
        "<b>研发, licences/accounts, 研发部",
        "user15000@chat.example.org, presence/chat-users, user15000@",
        "nms, instance, alpha",
        "desk, instance, desk",
        "xmpp, services, Presence (XMPP)",
        "availability, availability, Availability"
    })
    void searchLeadsToTheObject(String text, String page, String shown) {
        search(text, "Results:");
        assertEquals(0, user.count("#finder b"));
        browser.press(Key.ENTER);
        browser.until("location.pathname === '/" + page + ".html'");
        user.sees("body", shown);
    }

    @Test
    void exactUserComesBeforeNamesThatContainIt() throws Exception {
        search("li", "Results:");
        browser.press(Key.DOWN);
        browser.until("document.activeElement.matches('#finder a')");
        browser.look("search");
        browser.click("[data-key='aaa.users'] a");
        browser.until(
                "location.search === '?name=li' && document.querySelector('#name')?.innerText === 'li'");
    }

    @Test
    void viewerFindsNoChatUsers() throws Exception {
        user.signInAsViewer();
        search("user15000", "No results");
        search("li.wei", "Results:");
    }

    @Test
    void enabledServiceThatDoesNotAnswerIsNamed() throws Exception {
        Path away = Files.move(run, run.resolveSibling("away"));
        try {
            search("li.wei", "No results");
            server.services.start(ServiceType.RADIUS);
            search("li.wei", "Could not search: RADIUS users and RADIUS clients");
            browser.look("search-incomplete");
        } finally {
            server.services.reset();
            Files.move(away, run);
        }
    }

    @Test
    void slashIsTextInAFieldAndCanBeTurnedOff() {
        user.visit("aaa/users.html");
        user.sees("tbody", "ali10");
        browser.value("document.getElementById('find').focus()");
        browser.press(Key.SLASH);
        browser.until("document.getElementById('find').value === '/'");
        browser.value("document.getElementById('help').focus()");
        browser.press(Key.SLASH);
        browser.click("#finder-key");
        browser.press(Key.ESCAPE);
        browser.press(Key.SLASH);
        String focused = browser.value("document.activeElement.id").asText();
        browser.click("#finder-open");
        browser.click("#finder-key");
        assertEquals("help", focused);
    }

    @Test
    void helpOpensThePagesSectionOfTheManual() throws Exception {
        user.visit("aaa/logins.html");
        browser.value("location.href = document.getElementById('help').href");
        user.sees(":target", "Troubleshoot a rejected login");
        browser.until(
                "document.readyState === 'complete' && document.querySelector('main img').naturalWidth > 0");
        browser.look("manual");
        browser.click("header nav a");
        browser.click("a[href='README.html']");
        browser.click("a[href='operate/console.html']");
        user.sees("h1", "The console");
    }
}
