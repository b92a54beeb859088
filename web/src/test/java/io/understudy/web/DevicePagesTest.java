package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.web.browser.Browser;
import io.understudy.web.devices.SampleDevices;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The inventory of devices, and the way to both servers: the console's pages and routes. */
@Tag("servers")
@Tag("full")
class DevicePagesTest {

    @TempDir private Path data;

    @Test
    void aNewSwitchIsPushedToAfterItsPreviewAndWarnings() throws Exception {
        try (SampleDevices devices = new SampleDevices(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#both");
            browser.until(
                    "document.body?.innerText.includes('22 of 24 devices are not configured with both')");
            browser.look("both-servers");
            browser.click("#inventory");
            browser.click("[data-what=add]");
            browser.type("10.80.1.9");
            browser.press(Browser.Key.ENTER);
            browser.until("document.getElementById('ask')?.innerText.includes('SHA256:uNiV')");
            browser.look("new-switch");
            browser.press(Browser.Key.ENTER);
            browser.until("document.body?.innerText.includes('Reading the device')");
            devices.finishCheck();
            browser.until("document.querySelector('[data-job=PUSH]') !== null");
            browser.click("[data-job=PUSH]");
            browser.until("document.getElementById('ask').innerText.includes('cannot roll back')");
            browser.look("device-push");
            browser.click("#ask button.main");
            browser.until("location.search.endsWith('job=3')");
            assertEquals(
                    "10.80.1.9 SHA256:uNiV",
                    devices.query(
                            "SELECT string_agg(address || ' ' || left(hostkey, 11), ',')"
                                    + " FROM understudy_device JOIN understudy_device_work"
                                    + " ON device = id WHERE job = 3"));
            devices.advanceJob();
            browser.until("document.body?.innerText.includes('test authentication on both')");
            browser.look("push");

            browser.click("#inventory");
            browser.click("[data-what=group]");
            browser.look("device-group");
            browser.press(Browser.Key.ESCAPE);
            browser.look("inventory");

            devices.query("UPDATE understudy_device SET note = 'edited elsewhere'");
            assertConflictThenSuccess(browser, "change");
            devices.query("UPDATE understudy_device_group SET note = 'edited elsewhere'");
            assertConflictThenSuccess(browser, "group");
            assertEquals(
                    "edited elsewhere", devices.query("SELECT note FROM understudy_device_group"));
        }
    }

    @Test
    void theDevicePageShowsDifferencesAndOffersTheSchemeInUse() throws Exception {
        try (SampleDevices devices = new SampleDevices(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#both");
            browser.click("[data-what=push]");
            browser.until(
                    "/cannot roll back.*floor-1, /s.test(document.getElementById('ask').innerText)");
            browser.look("group-push");
            browser.press(Browser.Key.ESCAPE);
            devices.useOtherScheme();
            browser.click("a[href='device.html?id=1']");
            browser.tab("text");
            browser.until("document.querySelector('#shown .del')?.textContent === '-vlan 10'");
            browser.until("document.body.innerText.includes('+ description <b>lab</b>')");
            browser.look("device-history");

            browser.value("void (document.querySelector('[name=to]').value = '1')");
            browser.click("#shown [type=submit]");
            browser.until("document.body.innerText.includes('No differences.')");
            browser.click("[data-show=text][value='1']");
            browser.until("document.querySelector('#shown pre')?.textContent.includes('vlan 10')");

            browser.click("[data-scheme=dot1x]");
            browser.click("#ask button.main");
            browser.until("location.search.endsWith('job=2')");
            assertEquals("dot1x", devices.group().logins().scheme());
            assertEquals("shared", devices.group().logins().secret());
            assertEquals("password", devices.group().key().password());
        }
    }

    /** Saves a form that shows outdated values, then opens it again and saves the current ones. */
    private static void assertConflictThenSuccess(Browser browser, String form) throws Exception {
        browser.click("tbody [data-what=" + form + "]");
        browser.click("#ask button.main");
        browser.until("document.getElementById('ask-problem').textContent.includes('changed')");
        browser.look("device-conflict-" + form);
        browser.press(Browser.Key.ESCAPE);
        browser.click("tbody [data-what=" + form + "]");
        browser.click("#ask button.main");
        browser.until("!document.getElementById('ask').open");
    }

    @Test
    void credentialsAreEncryptedAndNotAudited() throws Exception {
        Files.writeString(data.resolve("token"), RestServer.TOKEN);
        try (RestServer server = new RestServer(data.resolve("token"));
                SampleDevices devices = new SampleDevices(data.resolve("run"))) {
            HttpResponse<String> made =
                    server.post(
                            "/devices",
                            "{\"address\":\"10.80.1.9\",\"key\":{\"way\":\"SNMP2C\",\"password\":"
                                    + "\"its community\"}}");
            assertEquals(201, made.statusCode(), made.body());
            assertEquals(
                    "1",
                    devices.query(
                            "SELECT count(*) FROM understudy_device WHERE key LIKE 'sealed:%'"));
            assertEquals(200, server.get("/devices/9").statusCode());
            assertEquals(200, server.get("/devices/drift").statusCode());
            assertEquals(200, server.get("/devices/groups").statusCode());
            String records = server.get("/audit").body();
            assertTrue(records.contains("key=changed"), records);
            assertFalse(records.contains("its community"), records);
        }
    }
}
