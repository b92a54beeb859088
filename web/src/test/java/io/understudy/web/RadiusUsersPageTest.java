package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.browser.Browser;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of RADIUS users, in a real browser. */
@Tag("servers")
@Tag("full")
class RadiusUsersPageTest {

    @Test
    void accountsToCheckAreOfferedAndAnyNameCanBeAddressed(@TempDir Path data) throws Exception {
        try (OpenConsole console = OpenConsole.in(data);
                RadiusFixture radius = SampleCampus.start(data.resolve("run"))) {
            Browser browser = console.browser();
            browser.value("location.href = 'aaa/users.html'");
            browser.until("document.querySelector('#unverified')");
            browser.look("radius-users-to-check");
            browser.click("#unverified a");
            browser.until("document.body.innerText.includes('Clear filters')");
            String listed = browser.value("document.querySelector('table').innerText").asText();
            assertTrue(listed.contains("202600010002") && !listed.contains("li.wei"), listed);
            assertEquals("3", radius.query("SELECT count(DISTINCT username) FROM radcheck"));

            browser.value(
                    "void import('./paths.js').then((m) => { window.paths = ['DOM\\\\ann', '..',"
                            + " 'host/pc-7'].map((name) => m.pathOf('user', name)).join(' '); })");
            browser.until("window.paths");
            assertEquals(
                    "aaa/user?name=DOM%5Cann aaa/user?name=.. aaa/users/host/pc-7",
                    browser.value("window.paths").asText());
        }
    }

    @Test
    void eachFormReportsAnEditConflict(@TempDir Path data) throws Exception {
        try (RadiusFixture radius = SampleCampus.start(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#users");
            browser.click("[data-what=change][data-id='li.wei']");
            browser.until("document.getElementById('ask').open");
            radius.query("UPDATE understudy_user SET note = 'moved'");
            saveAndExpectConflict(browser, "radius-user-conflict");

            browser.click("#quotas");
            browser.click("[data-what=group][data-id=staff]");
            browser.until("document.getElementById('ask').open");
            radius.query("DELETE FROM radgroupcheck");
            saveAndExpectConflict(browser, "radius-group-conflict");

            browser.click("#devices");
            browser.click("[data-what=change][data-id='1']");
            radius.query("UPDATE nas SET secret = 'another'");
            saveAndExpectConflict(browser, "radius-device-conflict");
        }
    }

    @Test
    void aFormSaysWhatIsWrongAndWhatHappened(@TempDir Path data) throws Exception {
        try (RadiusFixture radius = SampleCampus.start(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            ConsoleUser user = new ConsoleUser(console.server(), browser);
            user.visit("aaa/users.html?find=li.wei");
            String exported = user.download("[data-what=export]");
            assertTrue(exported.contains("li.wei") && !exported.contains("202600010002"), exported);

            browser.click("[data-what=change][data-id='li.wei']");
            browser.until("document.getElementById('ask').open");
            enter(browser, "ends", "0:00");
            user.sees("#ask-ends-read", "Read as");
            enter(browser, "times", "sometimes");
            user.confirm();
            user.sees("#ask-times[aria-invalid] + .problem", "Wk0800");
            browser.look("radius-user-field-error");

            enter(browser, "times", "Wk0800-1800");
            radius.query("UPDATE understudy_user SET note = 'moved'");
            user.confirm();
            browser.click("#ask[open] #ask-overwrite");
            user.confirm();
            user.sees("#announcement", "done");
            String ends =
                    new ObjectMapper()
                            .readTree(console.server().get("/aaa/users/li.wei").body())
                            .path("ends")
                            .asText();
            assertTrue(OffsetDateTime.parse(ends).isAfter(OffsetDateTime.now()), ends);

            user.visit("aaa/quotas.html");
            browser.click("[data-what=group][data-id='']");
            browser.until("document.getElementById('ask').open");
            enter(browser, "name", "staff");
            user.confirm();
            browser.until("document.querySelector('#ask[open] #ask-existing')");
            browser.look("radius-group-taken");
            browser.click("#ask-existing");
            user.sees("#ask[open] h2", "staff");
        }
    }

    private static void enter(Browser browser, String field, String text) {
        browser.value(
                "{ const one = document.getElementById('ask-%s'); one.closest('details')?.setAttribute('open', ''); one.focus(); one.select(); }"
                        .formatted(field));
        browser.type(text);
    }

    private static void saveAndExpectConflict(Browser browser, String picture) throws Exception {
        browser.click("#ask button.main");
        browser.until("document.getElementById('ask-problem')?.innerText.includes('not saved')");
        browser.look(picture);
        browser.press(Browser.Key.ESCAPE);
        browser.until("!document.getElementById('ask').open");
    }
}
