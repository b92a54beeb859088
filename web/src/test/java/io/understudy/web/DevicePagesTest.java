package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.web.browser.Browser;
import io.understudy.web.devices.FakeDevices;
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
    void aNewSwitchKnowsBothServersAfterTwoClicks() throws Exception {
        try (FakeDevices devices = new FakeDevices(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#both");
            browser.until("document.body?.innerText.includes('22 of 24 devices do not know both')");
            browser.look("both-servers");
            browser.click("#inventory");
            browser.click("[data-what=add]");
            browser.type("10.80.1.9");
            browser.press(Browser.Key.ENTER);
            browser.until("document.getElementById('ask')?.innerText.includes('SHA256:uNiV')");
            browser.look("new-switch");
            browser.press(Browser.Key.ENTER);
            browser.until("document.body?.innerText.includes('test login at both')");
            browser.look("push");
            assertTrue(
                    devices.asked.stream()
                            .anyMatch(
                                    one ->
                                            one.startsWith("POST /jobs?who=")
                                                    && one.contains("\"devices\":[9]")),
                    devices.asked.toString());
            browser.click("#inventory");
            browser.click("[data-what=group]");
            browser.look("device-group");
            browser.press(Browser.Key.ESCAPE);
            browser.look("inventory");
        }
    }

    @Test
    void keysPassThroughAndAreNotRecorded() throws Exception {
        Files.writeString(data.resolve("token"), RestServer.TOKEN);
        try (RestServer server = new RestServer(data.resolve("token"));
                FakeDevices devices = new FakeDevices(data.resolve("run"))) {
            HttpResponse<String> made =
                    server.post(
                            "/devices",
                            "{\"address\":\"10.80.1.9\",\"key\":{\"way\":\"SNMP2C\",\"password\":"
                                    + "\"its community\"}}");
            assertEquals(201, made.statusCode(), made.body());
            assertTrue(devices.asked.peek().contains("its community"));
            assertEquals(200, server.get("/devices/9").statusCode());
            assertEquals(200, server.get("/devices/drift").statusCode());
            assertEquals(200, server.get("/devices/groups").statusCode());
            String records = server.get("/audit").body();
            assertTrue(records.contains("key=changed"), records);
            assertFalse(records.contains("its community"), records);
        }
    }
}
