package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.web.browser.Browser;
import io.understudy.web.outside.SiteCertificate;
import io.understudy.web.outside.SiteDirectory;
import io.understudy.web.outside.SiteProvider;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Having a directory and a provider say who people are, in a real browser. */
@Tag("servers")
@Tag("full")
class SourcesPageTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSWORD = "four words in a row";

    private SiteCertificate certificate;
    private RestServer server;
    private Browser browser;

    @BeforeEach
    void open(@TempDir Path data) throws Exception {
        Optional<Path> program = Browser.program();
        assumeTrue(program.isPresent(), "this host has no Chromium");
        certificate = SiteCertificate.make(data, "127.83.1.1");
        Path token = data.resolve("token");
        Files.writeString(token, RestServer.TOKEN + "\n");
        server = new RestServer(token);
        String person =
                "{\"name\":\"li.wei\",\"role\":\"administrator\",\"password\":\""
                        + PASSWORD
                        + "\"}";
        assertEquals(201, server.post("/people/accounts", person).statusCode());
        Path profile = Files.createDirectory(data.resolve("profile"));
        browser = new Browser(program.get(), profile, server.securePage());
    }

    @AfterEach
    void close() {
        if (browser != null) {
            browser.close();
        }
        if (server != null) {
            server.close();
        }
    }

    private void enter(String field, String text) {
        browser.until("document.getElementById('" + field + "')?.checkVisibility()");
        browser.value("document.getElementById('" + field + "').select()");
        browser.type(text);
    }

    private void signIn(String name, String password) {
        enter("user", name);
        enter("password", password);
        browser.press(Browser.Key.ENTER);
        browser.until("document.getElementById('me')?.checkVisibility()");
    }

    private String text(String selector) {
        return browser.value("document.querySelector('" + selector + "')?.innerText").asText();
    }

    @Test
    void aDirectoryIsSetTriedOutAndSignedInWith() throws Exception {
        try (SiteDirectory directory = new SiteDirectory(certificate)) {
            signIn("li.wei", PASSWORD);
            browser.click("#people");
            browser.tab("sources");
            browser.click("[data-what=directory]");
            enter("source-servers", directory.tls());
            enter("source-authority", certificate.text());
            enter("source-reader", SiteDirectory.READER);
            enter("source-password", "reads");
            enter("source-base", "dc=example,dc=com");
            enter("source-operator", SiteDirectory.OPERATORS);
            enter("source-try-name", "ann");
            enter("source-try-password", SiteDirectory.PASSWORD);
            browser.look("directory");

            server.node.everybody.pass(Duration.ofMinutes(11));
            browser.click("#source-try");
            browser.until(
                    "document.querySelector('#ask h2')?.innerText.includes('Confirm your password')");
            enter("ask-password", PASSWORD);
            browser.press(Browser.Key.ENTER);
            browser.until(
                    "document.getElementById('source-outcome')?.innerText.includes('operator')");
            browser.value("document.getElementById('source-outcome').scrollIntoView()");
            browser.look("directory-tried");
            assertTrue(text("#source-outcome").contains("The password is correct."));
            browser.click("#ask button[type=submit]");
            browser.until("document.querySelector('#all dl')?.innerText.includes('ldaps://')");
            browser.look("sources");

            browser.click("#sign-out");
            signIn("Ann", SiteDirectory.PASSWORD);
            assertEquals("ann (directory) · operator", text("#me"));
            browser.click("#me");
            browser.until("document.getElementById('out-everywhere')");
            browser.look("elsewhere");
        }
    }

    @Test
    void aButtonLeadsToTheProviderAndBack() throws Exception {
        try (SiteProvider provider = new SiteProvider(certificate, server.node.everybody)) {
            String settings = JSON.writeValueAsString(provider.settings(certificate));
            assertEquals(
                    200,
                    server.send(
                                    server.operator("/people/sources/provider")
                                            .header("Content-Type", "application/json")
                                            .header("If-Match", "*")
                                            .PUT(HttpRequest.BodyPublishers.ofString(settings)))
                            .statusCode());
            browser.value("location.reload()");
            browser.until("document.getElementById('who-provider')?.checkVisibility()");
            browser.look("provider");
            browser.click("#who-provider");
            browser.until("document.getElementById('me')?.checkVisibility()");
            assertEquals("zoë (OpenID) · administrator", text("#me"));
            assertEquals("", browser.value("location.search").asText());

            browser.click("#people");
            browser.tab("sources");
            browser.click("[data-what=provider]");
            browser.until("document.getElementById('source-issuer')");
            browser.look("provider-settings");
            browser.press(Browser.Key.ESCAPE);
            server.node.everybody.pass(Duration.ofMinutes(11));
            browser.click("[data-what=token]");
            enter("ask-name", "robot");
            browser.press(Browser.Key.ENTER);
            browser.until("document.querySelector('#ask h2')?.innerText.includes('Sign in again')");
            browser.look("provider-again");
        }
    }
}
