package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.browser.Browser;
import java.nio.file.Path;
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

    private static void saveAndExpectConflict(Browser browser, String picture) throws Exception {
        browser.click("#ask button.main");
        browser.until("document.getElementById('ask-problem')?.innerText.includes('not saved')");
        browser.look(picture);
        browser.press(Browser.Key.ESCAPE);
        browser.until("!document.getElementById('ask').open");
    }
}
