package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.web.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signing in and looking after accounts, in a real browser over HTTPS. */
@Tag("servers")
@Tag("full")
class SignInPageTest {

    private static final String PASSWORD = "four words in a row";

    private static RestServer server;
    private static Browser browser;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        Optional<Path> program = Browser.program();
        assumeTrue(program.isPresent(), "this host has no Chromium");
        Path token = data.resolve("token");
        Files.writeString(token, RestServer.TOKEN + "\n");
        server = new RestServer(token);
        String link =
                new ObjectMapper()
                        .readTree(server.post("/people/links", "{}").body())
                        .get("url")
                        .asText();
        Path profile = Files.createDirectory(data.resolve("profile"));
        browser = new Browser(program.get(), profile, server.securePage());
        browser.until("document.getElementById('user')?.checkVisibility()");
        browser.value("location.hash = '" + link.substring(link.indexOf('#')) + "'");
    }

    @AfterAll
    static void close() {
        if (browser != null) {
            browser.close();
        }
        if (server != null) {
            server.close();
        }
    }

    private static void enter(String field, String text) {
        browser.until("document.getElementById('" + field + "')?.checkVisibility()");
        browser.value("document.getElementById('" + field + "').focus()");
        browser.type(text);
    }

    private static String text(String selector) {
        return browser.value("document.querySelector('" + selector + "')?.innerText").asText();
    }

    @Test
    void fromTheFirstLinkToASecondAccountAndOutAgain() throws Exception {
        browser.until("document.getElementById('who-title')?.innerText.includes('first')");
        browser.look("first");
        enter("user", "王小明");
        enter("password", PASSWORD);
        browser.press(Browser.Key.ENTER);
        browser.until("document.getElementById('me')?.checkVisibility()");
        assertEquals("王小明 · administrator", text("#me"));
        assertEquals("", browser.value("location.hash").asText());
        browser.look("state");

        browser.click("#people");
        browser.until("document.querySelector('[data-what=account]')");
        browser.look("people");
        server.node.everybody.pass(Duration.ofMinutes(11));
        browser.click("[data-what=add]");
        enter("ask-name", "li.wei");
        enter("ask-password", "another four words");
        browser.look("add");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('#ask h2')?.innerText.includes('Confirm')");
        browser.look("again");
        enter("ask-password", PASSWORD);
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelectorAll('[data-what=account]').length === 2");

        browser.tab("tokens");
        browser.click("[data-what=token]");
        enter("ask-name", "backup-robot");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('#ask input')?.value.startsWith('understudy_')");
        browser.look("token");
        browser.press(Browser.Key.ESCAPE);
        browser.value("document.querySelector('details').open = true");
        browser.look("people-full");

        browser.click("#audit");
        browser.until("document.querySelectorAll('[data-list=records] tbody tr').length > 1");
        browser.look("audit");
        enter("find", "Backup-Robot");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelectorAll('[data-list=records] tbody tr').length === 1");
        assertTrue(text("[data-list=records]").contains("→ backup-robot: viewer"));

        browser.click("#sign-out");
        browser.until("document.getElementById('user')?.checkVisibility()");
        assertEquals("Sign in to Understudy", text("#who-title"));
        browser.until("document.querySelector('#who-where dd')");
        assertEquals("Cluster campus Node alpha", text("#who-where").replaceAll("\\s+", " "));
        assertEquals("understudy access users link", text("#who-help .command"));
        enter("user", "li.wei");
        enter("password", "wrong and wrong again");
        browser.press(Browser.Key.ENTER);
        browser.until("document.getElementById('who-problem')?.innerText.includes('incorrect')");
        browser.look("wrong");
        browser.value("document.getElementById('password').value = ''");
        enter("password", "another four words");
        browser.press(Browser.Key.ENTER);
        browser.until("document.getElementById('me')?.checkVisibility()");
        assertTrue(browser.value("document.getElementById('people').hidden").asBoolean());
        assertTrue(browser.value("document.getElementById('audit').hidden").asBoolean());
        browser.value("void (location.href = '/people.html')");
        browser.until("document.querySelector('[data-what=token]')");
        browser.until("document.getElementById('me')?.checkVisibility()");
        assertEquals("li.wei · viewer", text("#me"));
        assertTrue(browser.value("!document.querySelector('[data-what=account]')").asBoolean());
        browser.look("viewer-tokens");
    }
}
