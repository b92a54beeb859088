package io.understudy.web;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.browser.Browser;
import io.understudy.web.browser.Browser.Key;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The user list and a user's page in a real browser, with a real RADIUS server. */
@Tag("servers")
@Tag("full")
class HelpDeskPagesTest {

    private static final String ODD_NAME = "/R&D #1?<i id=injected>+%";
    private static final String ROWS =
            """
            INSERT INTO radcheck (username, attribute, op, value)
            SELECT name, 'Cleartext-Password', ':=', 'secret' FROM unnest(
                ARRAY['blocked', 'expired', 'drained', 'member', 'victor', 'picked', '王小明', '%s']
                || ARRAY(SELECT 'bulk' || n FROM generate_series(100, 169) n)) name;
            INSERT INTO radcheck (username, attribute, op, value) VALUES ('blocked', 'Auth-Type', ':=', 'Reject'),
                ('expired', 'Expiration', ':=', '21 Dec 2025 18:00:00'), ('bulk160', 'Expiration', ':=', 'no date');
            INSERT INTO radusergroup (username, groupname) VALUES ('drained', 'home'), ('victor', 'home'), ('member', 'closed');
            INSERT INTO radgroupcheck (groupname, attribute, op, value)
            VALUES ('home', 'Max-All-Octets', ':=', '1000000000'), ('closed', 'Auth-Type', ':=', 'Reject');
            INSERT INTO radgroupreply (groupname, attribute, op, value) VALUES ('home', 'Filter-Id', ':=', 'residents');
            INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctstoptime, acctsessiontime, acctoutputoctets)
            VALUES ('d', 'd', 'drained', '127.0.3.2', now(), now(), 60, 1200000000);
            """
                    .formatted(ODD_NAME);

    private static RadiusFixture radius;
    private static OpenConsole console;
    private static Browser browser;
    private static ConsoleUser user;
    private static CommandRunner command;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        radius = SampleCampus.start(data.resolve("run"));
        radius.query(ROWS);
        radius.startDaemon();
        console = OpenConsole.in(data);
        browser = console.browser();
        browser.size(1440, 900);
        user = new ConsoleUser(console.server(), browser);
        command = new CommandRunner(console.server().page(), data.resolve("token"));
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> console.server().get("/aaa/voucher-batches").statusCode() == 200);
        command.awaitLogin("victor", "secret", true);
    }

    @AfterAll
    static void close() throws Exception {
        if (console != null) {
            console.close();
        }
        if (radius != null) {
            radius.close();
        }
    }

    private static void awaitRows(int count) {
        browser.until(
                "document.querySelectorAll('[data-list=users] tbody tr').length === " + count);
    }

    private static void search(String text) {
        browser.value("document.getElementById('find').select()");
        browser.type(text);
    }

    @ParameterizedTest
    @CsvSource({"blocked, ''", "expired, 2099-12-31", "drained, 1 GB"})
    void aRejectedUserIsFixedWithThreeClicksAfterTheSearch(String name, String typed)
            throws Exception {
        command.awaitLogin(name, "secret", false);
        user.visit("about.html");
        browser.press(Key.SLASH);
        browser.type(name);
        browser.click("[data-key='aaa.users'] a");
        user.sees(".banner.warn", name + " cannot log in now");
        browser.click(".banner .main");
        browser.until("document.getElementById('ask').open");
        browser.value("document.activeElement.select?.()");
        browser.type(typed);
        user.confirm();
        command.awaitLogin(name, "secret", true);
        user.sees(".banner", "is allowed to log in");
    }

    @Test
    void theEffectivePolicyHasTheRulesOfGroupsAndLeadsToThem() throws Exception {
        user.visit("aaa/users.html?name=victor");
        user.sees("[aria-label='Effective policy']", "residents");
        user.sees("[aria-label='Effective policy']", "of 1 GB");
        browser.click("main dd a");
        user.sees("[data-key=tab-policy]", "Data in total: 1 GB");
        browser.look("plan");
        user.visit("aaa/user.html?name=member");
        user.sees(".banner a.main", "Open group closed");
        user.visit("aaa/user.html?name=chen.yu");
        user.sees(".banner.warn", "chen.yu");
        browser.language("zh-CN");
        try {
            browser.look("user-zh");
        } finally {
            browser.language("en");
        }
    }

    @Test
    void filtersLeaveOutVouchersAndSurviveTheBackButton() throws Exception {
        console.server().post("/aaa/voucher-batches", "{\"plan\":\"home\",\"count\":3}");
        user.visit("aaa/users.html?sort=-name");
        user.sees(".list-status", "50 of 81");
        user.sees("[data-key=victor]", "quota");
        user.sees("[data-key='li.wei']", "online");
        assertEquals(0, user.count("[data-key^=v1-]"));
        browser.look("user-list");
        browser.choose("#find-state", "voucher");
        awaitRows(3);
        browser.choose("#find-state", "online");
        awaitRows(1);
        browser.choose("#find-group", "home");
        awaitRows(0);
        browser.choose("#find-group", "staff");
        awaitRows(1);
        browser.click("tbody a");
        user.sees("#name", "li.wei");
        browser.value("history.back()");
        awaitRows(1);
        assertEquals(
                "?sort=-name&state=online&group=staff", browser.value("location.search").asText());
    }

    @Test
    void aSelectionFollowsItsRowsAndAFailedRowStaysSelected() throws Exception {
        user.visit("aaa/users.html?find=bulk");
        awaitRows(50);
        browser.click("[data-select=bulk100]");
        browser.click("[data-what=more]");
        awaitRows(70);
        assertEquals(1, user.count("[data-select]:checked"));
        search("bulk16");
        awaitRows(10);
        assertEquals(0, user.count("[data-select]:checked, [data-bulk]"));
        browser.click("[data-select='']");
        browser.look("user-selection");
        browser.click("[data-bulk='user.block']");
        user.confirm();
        user.sees(
                "#ask[open] #ask-problem", "Done for 9 of 10. The others stay selected. bulk160:");
        assertEquals(
                "9",
                radius.query(
                        "SELECT count(*) FROM radcheck WHERE username LIKE 'bulk%' AND value = 'Reject'"));
        assertEquals(1, user.count("[data-select]:checked"));
        awaitRows(10);
        user.visit("aaa/users.html?find=bulk&state=blocked");
        awaitRows(9);
    }

    @Test
    void aRowMenuWorksByKeyboardStaysOpenInAReloadAndGroupsArePickedInOrder() throws Exception {
        user.visit("aaa/users.html?find=picked");
        awaitRows(1);
        browser.value("document.querySelector('tbody a').focus()");
        browser.press(Key.TAB);
        browser.press(Key.ENTER);
        browser.press(Key.DOWN);
        browser.value("import('/page/listing.js').then((page) => page.reload())");
        browser.look("row-menu");
        browser.press(Key.ENTER);
        for (String group : List.of("guests", "home")) {
            browser.choose("#ask-groups", group);
            browser.click("#ask-add-group");
        }
        browser.click(".chips li:last-child button");
        browser.look("group-picker");
        user.confirm();
        user.sees("tbody", "home, guests");
        browser.until("document.activeElement.matches('tbody .more-actions')");
    }

    @Test
    void theSearchWaitsForTheInputMethodAndAnyNameHasAPage() {
        user.visit("aaa/users.html");
        awaitRows(50);
        browser.value("document.getElementById('find').focus()");
        browser.compose("wang");
        assertEquals(
                "",
                browser.value(
                                "new Promise((done) => setTimeout(() => done(location.search), 1000))")
                        .asText());
        browser.type("王");
        awaitRows(1);
        search("R&D #");
        user.sees("tbody", ODD_NAME);
        browser.click("tbody a");
        user.sees(".banner", ODD_NAME + " is allowed to log in");
    }
}
