package io.understudy.web;

import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.browser.Browser;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of RADIUS clients, in a real browser. */
@Tag("servers")
@Tag("full")
class RadiusClientsPageTest {
    @Test
    void listShowsTheLastFailureWithItsCause(@TempDir Path data) throws Exception {
        try (RadiusFixture radius = SampleCampus.start(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            radius.startDaemon();
            radius.awaitValue("1", "SELECT count(to_regclass('understudy_nas_activity'))");
            radius.query(
                    "INSERT INTO understudy_nas_activity VALUES (1, now() - interval '1 day', now(), 'WRONG_SECRET', '127.0.3.2')");
            Browser browser = console.browser();
            browser.value("location.href = 'aaa/devices.html'");
            browser.until(
                    "document.querySelector('td .badge.warn')?.textContent === 'Different shared secret'");
            browser.look("radius-clients");
        }
    }
}
