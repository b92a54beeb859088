package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.otp.Totp;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Setting up and using TOTP in the console and in self-service, in a real browser. */
@Tag("servers")
@Tag("full")
class TotpPagesTest {
    private static final String PASSWORD = "four words in a row";

    @TempDir private static Path data;
    private static RadiusFixture radius;
    private static RestServer server;
    private static Browser browser;

    @BeforeAll
    static void open() throws Exception {
        Optional<Path> program = Browser.program();
        assumeTrue(program.isPresent(), "this host has no Chromium");
        radius = SampleCampus.start(data.resolve("run"));
        radius.startDaemon("radius.self-service=yes");
        server = new RestServer(Files.writeString(data.resolve("token"), RestServer.TOKEN));
        browser =
                new Browser(
                        program.get(),
                        Files.createDirectory(data.resolve("profile")),
                        server.securePage());
    }

    @AfterAll
    static void close() throws Exception {
        if (browser != null) {
            browser.close();
            server.close();
            radius.close();
        }
    }

    private static void visit(String page, String element) {
        browser.value("window.previous = true; location.href = '" + page + "'");
        browser.until(
                "!window.previous && document.querySelector('" + element + "')?.checkVisibility()");
    }

    /** Fills in pairs of field and text. */
    private static void fill(String... pairs) {
        for (int i = 0; i < pairs.length; i += 2) {
            browser.until("document.getElementById('" + pairs[i] + "')?.checkVisibility()");
            browser.value("document.getElementById('" + pairs[i] + "').focus()");
            browser.type(pairs[i + 1]);
        }
    }

    private static void submit(String... pairs) {
        fill(pairs);
        browser.press(Browser.Key.ENTER);
    }

    private static String text(String selector) {
        browser.until("document.querySelector('" + selector + "')?.innerText");
        return browser.value("document.querySelector('" + selector + "').innerText").asText();
    }

    private static String code(Instant now) {
        return Totp.parse(text("#totp-secret")).orElseThrow().code(now);
    }

    @Test
    void anAdministratorEnrolsSignsInWithACodeAndIssuesATokenToAUser() throws Exception {
        server.post(
                "/people/accounts",
                "{\"name\":\"ann\",\"role\":\"administrator\",\"password\":\"" + PASSWORD + "\"}");
        visit("/people.html", "#user");
        submit("user", "ann", "password", PASSWORD);
        browser.until("document.getElementById('me')?.checkVisibility()");
        browser.click("#me");
        browser.click("#own-totp");
        String code = code(server.node.everybody.instant());
        browser.look("totp-enrol");
        submit("ask-password", PASSWORD, "ask-code", code);
        String recovery = text("#totp-recovery li");
        browser.look("totp-recovery");
        browser.press(Browser.Key.ESCAPE);
        browser.click("#sign-out");

        submit("user", "ann", "password", PASSWORD);
        submit("code", code);
        assertTrue(text("#who-problem").contains("already been used"));
        browser.look("totp-sign-in");
        submit("code", recovery);
        browser.until(
                "document.querySelector('[data-what=reset-totp]')?.closest('tr').checkVisibility()");
        browser.look("totp-accounts");

        visit("/aaa/users.html", "tbody");
        browser.click("[data-what=totp][data-id='li.wei']");
        submit("ask-secret", "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
        text("#totp-recovery li");
        browser.look("totp-issued");
        browser.press(Browser.Key.ESCAPE);
        browser.click("[data-what=totp][data-id='li.wei']");
        browser.until("document.querySelector('#ask').innerText.includes('codes left: 10')");
        browser.click("#ask button.main");
        radius.awaitValue("0", "SELECT count(*) FROM understudy_totp WHERE username = 'li.wei'");
    }

    @Test
    void aUserSeesUsageChangesThePasswordAndEnrols() throws Exception {
        CommandRunner command = new CommandRunner(server.page(), data.resolve("token"));
        radius.query(
                "INSERT INTO radcheck (username, attribute, op, value) VALUES ('mia', 'Cleartext-Password', ':=', 'first'),"
                        + " ('mia', 'Max-Monthly-Octets', ':=', '5000000000'), ('mia', 'Max-Daily-Session', ':=', '7200')");
        command.awaitLogin("mia", "first", true);
        visit("/self-service/index.html", "#sign-in");
        browser.look("self-service-sign-in");
        submit("user", "mia", "password", "first");
        assertTrue(text("#usage").contains("of 5 GB"), text("#usage"));
        submit("current", "first", "fresh", PASSWORD, "repeated", PASSWORD);
        assertTrue(text("[role=status]").contains("has been changed"));
        browser.click("#totp button");
        fill("totp-password", PASSWORD, "totp-code", code(Instant.now()));
        browser.press(Browser.Key.ENTER);
        String recovery = text("#totp-recovery li");
        browser.look("self-service");

        browser.click("#sign-out");
        submit("user", "mia", "password", PASSWORD);
        submit("code", recovery);
        assertTrue(text("#totp").contains("codes left: 9"));
    }
}
