package io.understudy.web;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.browser.Browser;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The attribute editor, device groups and the explanation of a login, in a real browser. */
@Tag("servers")
@Tag("full")
class RadiusPolicyPagesTest {

    private static final String SAVE = "#ask button.main";
    private static final String NEW_ROW = "#ask-replies li:last-child ";

    @Test
    void attributesAreCompletedValidatedOrderedAndKeptSecret(@TempDir Path data) throws Exception {
        try (RadiusFixture radius = SampleCampus.start(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#users");
            browser.click("[data-what=user-attributes][data-id='chen.yu']");
            browser.click("#ask-add-replies");
            browser.type("termination-a");
            browser.until("document.querySelector('#ask option[value=Termination-Action]')");
            browser.type("ction");
            browser.until("document.querySelector('#ask option[value=RADIUS-Request]')");
            focus(browser, NEW_ROW + "[name=value]");
            browser.type("RADIUS-Req");
            browser.click(SAVE);
            awaitProblem(browser, "termination-action cannot be used");
            assertEquals(
                    "",
                    browser.value("document.querySelector('#ask [type=password]').value").asText());
            browser.look("radius-attributes");

            browser.value("document.querySelector('" + NEW_ROW + "[name=value]').value += 'uest'");
            browser.click(NEW_ROW + "[data-row=up]");
            browser.click("#ask-replies li:first-child [data-row=remove]");
            browser.click(SAVE);
            radius.awaitValue(
                    "guests RADIUS-Request 600",
                    "SELECT string_agg(value, ' ' ORDER BY id) FROM radreply");
            assertEquals("a password", radius.query("SELECT value FROM radcheck WHERE id = 2"));

            browser.until("!document.querySelector('table').innerText.includes('VLAN 40')");
            browser.look("radius-users-with-attributes");
            browser.click("#quotas");
            browser.click("[data-what=group-attributes][data-id=staff]");
            browser.until("document.getElementById('ask').open");
            radius.query("UPDATE radgroupcheck SET value = '4' WHERE value = '3'");
            browser.click(SAVE);
            awaitProblem(browser, "not saved");
        }
    }

    @Test
    void aNewDeviceGroupShowsInTheExplanationOfALogin(@TempDir Path data) throws Exception {
        try (RadiusFixture radius = SampleCampus.start(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#devices");
            browser.tab("groups");
            browser.click("[data-what=device-group]");
            browser.until("document.getElementById('ask').open");
            browser.type("halls");
            focus(browser, "#ask-devices");
            browser.type("127.0.3.0/24\nNAS-Identifier == hall, NAS-Port < 8");
            browser.choose("#ask-groups", "staff");
            browser.look("radius-device-group-form");
            browser.click(SAVE);
            browser.until("document.querySelector('[data-list=device-groups] td')");
            browser.look("radius-device-groups");

            radius.query("ALTER TABLE radpostauth ADD COLUMN IF NOT EXISTS explanation text");
            radius.query(
                    """
                    UPDATE radpostauth SET explanation = '{"request": ["NAS-Port = 14"], "steps": [
                      {"kind": "USER", "name": "chen.yu", "matched": true, "rows": [
                        {"rule": "radcheck 3", "text": "Expiration := 21 Dec 2025 18:00:00"},
                        {"rule": "radreply 2", "reply": true, "text": "Filter-Id := <b>guests</b>"}]},
                      {"kind": "GROUP", "name": "guests", "matched": false, "rows": [
                        {"rule": "radgroupcheck 7", "text": "NAS-Port < 8", "actual": "14"}]}]}'
                    WHERE id = 1
                    """);
            radius.startDaemon();
            browser.click("#logins");
            browser.click("[data-what=explain][data-id='1']");
            browser.until("document.querySelector('.explanation')");
            String recorded = browser.value("document.getElementById('ask').innerText").asText();
            assertTrue(recorded.contains("Recorded at the time"), recorded);
            assertTrue(recorded.contains("<b>guests</b>"), recorded);
            assertEquals(
                    "Expiration := 21 Dec 2025 18:00:00",
                    browser.value("document.querySelector('.rule:has(.badge) .mono').innerText")
                            .asText());
            browser.look("radius-explanation-recorded");
            await().atMost(Duration.ofSeconds(60))
                    .until(
                            () -> askForToday(browser),
                            text ->
                                    text.contains(
                                            "Today's rules reject it: not allowed in device group halls"));
            browser.look("radius-explanation-current");
        }
    }

    /** Switches between the two evaluations, since the daemon follows the tables a little later. */
    private static String askForToday(Browser browser) {
        browser.value("window.clicked = document.getElementById('explain-other'); clicked.click()");
        browser.until("!clicked.isConnected || document.querySelector('#ask .problem').innerText");
        return browser.value("document.getElementById('ask').innerText").asText();
    }

    private static void focus(Browser browser, String selector) {
        browser.value("document.querySelector('" + selector + "').focus()");
    }

    private static void awaitProblem(Browser browser, String text) {
        browser.until("document.getElementById('ask-problem')?.innerText.includes('" + text + "')");
    }
}
