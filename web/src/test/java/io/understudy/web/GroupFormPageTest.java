package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.node.face.ConfigurationView;
import io.understudy.web.browser.Browser;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The group file is changed by its form, in a real browser. */
@Tag("servers")
@Tag("full")
class GroupFormPageTest {

    private static final String NMS = "[0].instances[0].";
    private static final String BEFORE =
            """
            - group: campus
              nodes: [alpha, beta]
              timers: classic
              instances:
                - name: nms
                  ports: [8000]
                  services:
                    - name: web
                      kind: process
                      start: [serve, "it's <b>", 1.0]
                      environment: {RATE: 1.0, ID: 12345678901234567890, WORD: "no", TWO: "a\\nb 😀"}
                      probe: {tcp: "127.0.0.1:8000"}
                  databases:
                    - {name: nms, engine: postgresql, settings: {max_connections: 300}}
                - name: old
            """;

    private static OpenConsole console;
    private static Browser browser;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        console = OpenConsole.in(data);
        browser = console.browser();
    }

    @AfterAll
    static void close() {
        if (console != null) {
            console.close();
        }
    }

    @BeforeEach
    void inForce() {
        console.server().node.inForce = new ConfigurationView("2.1", BEFORE);
    }

    private static String field(String id) {
        return "document.getElementById('" + id + "')";
    }

    private static String selector(String id) {
        return "[id=\"" + id + "\"]";
    }

    private static void enter(String id, String text) {
        browser.until(field(id) + "?.matches(':enabled')");
        browser.value(field(id) + ".focus(), " + field(id) + ".select()");
        browser.type(text);
    }

    @Test
    void formAndTextAreOneDraftAndKeysWithoutAFieldStay() throws Exception {
        browser.value("void (location.href = '/configuration.html')");
        String start = NMS + "services[0].start";
        browser.until(field(start) + "?.matches(':enabled')");
        String command = browser.value(field(start) + ".value").asText();
        assertEquals("serve 'it'\"'\"'s <b>' 1.0", command);

        enter("text", "- group: [");
        browser.until("document.querySelector('#form > .problem')");
        assertTrue(browser.value(field(start) + ".matches(':disabled')").asBoolean());
        enter("text", BEFORE.replace("[8000]", "[8001]").replace("127.0.0.1", "localhost"));
        browser.until(field(NMS + "services[0].probe.tcp") + ".value === 'localhost:8000'");

        enter(start, command + " --title \"a b\"");
        enter("[0].description", "校园: #1, yes");
        browser.choose(selector("[0].fallback"), "automatic");
        browser.choose(selector(NMS + "services[0].critical"), "false");
        enter(NMS + "databases[0].port", "5433");
        String delay = NMS + "services[0].delay";
        enter(delay, "<i>5");
        browser.until(field(delay + "-said") + "?.innerText.includes('<i>5')");
        assertEquals("true", browser.value(field(delay) + ".ariaInvalid").asText());
        assertTrue(
                browser.value("document.querySelector('[data-what=apply]').disabled").asBoolean());
        browser.look("configuration-form");
        browser.language("ja");
        browser.until(field(delay + "-said") + "?.innerText.includes('ください')");
        browser.size(1440, 1700);
        browser.picture(Path.of("target", "pictures", "configuration-form-ja.png"));
        browser.language("en");
        enter(delay, "9s");

        browser.choose("#choose-instance", "1");
        browser.click(selector("[0].instances[1]-remove"));
        browser.click(selector("[0].instances-add"));
        browser.type("007");
        enter("[0].instances[1].addresses", "10.77.0.100/24, 10.77.0.101/24");
        browser.click(selector("[0].instances[1].services-add"));
        browser.type("proxy");
        browser.choose(selector("[0].instances[1].services[0].kind"), "systemd");
        enter("[0].instances[1].services[0].unit", "nginx.service");
        browser.click(selector("[0].instances[1].services-add"));
        browser.type("app");
        browser.choose(selector("[0].instances[1].services[1].kind"), "container");
        enter("[0].instances[1].services[1].image", "example/app:4.2");
        browser.choose(selector("[0].instances[1].services[1].runtime"), "docker");
        browser.look("configuration-form-container");

        browser.click("[data-what=apply]");
        browser.until("document.querySelector('#ask .diff')?.innerText.includes('fallback')");
        browser.press(Browser.Key.ENTER);
        browser.until("document.querySelector('.note.good')");
        String wanted =
                BEFORE.replace("[8000]", "[8001]")
                        .replace("127.0.0.1", "localhost")
                        .replace("1.0]", "1.0, --title, a b]")
                        .replace("classic", "classic\n  fallback: automatic")
                        .replace("campus", "campus\n  description: '校园: #1, yes'")
                        .replace("process", "process\n          critical: false")
                        .replace("web", "web\n          delay: 9s")
                        .replace("postgresql", "postgresql, port: 5433")
                        .replace(
                                "name: old",
                                "{name: '007', addresses: [10.77.0.100/24, 10.77.0.101/24], services:"
                                        + " [{name: proxy, kind: systemd, unit: nginx.service},"
                                        + " {name: app, kind: container, runtime: docker,"
                                        + " image: 'example/app:4.2'}]}");
        assertEquals(groups(wanted), groups(console.server().node.inForce.document()));
        String audit = console.server().get("/audit").body();
        assertTrue(audit.contains("PUT configuration"), audit);
        assertFalse(
                audit.matches(".*configuration/form[^}]*DONE.*"), "typing is recorded: " + audit);
    }

    private static Object groups(String document) {
        return YamlDocument.groups(document, ValidationContext.unknown()).orThrow();
    }

    @Test
    void aViewerIsRefusedTheForm() throws Exception {
        RestServer server = console.server();
        String order = "{\"name\":\"looks\",\"role\":\"viewer\",\"days\":1}";
        String answer = server.post("/people/tokens", order).body();
        String token = new ObjectMapper().readTree(answer).get("token").asText();
        HttpRequest.Builder request =
                server.request("/configuration/form")
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/yaml")
                        .POST(HttpRequest.BodyPublishers.ofString(BEFORE));
        assertEquals(403, server.send(request).statusCode());
        String audit = server.get("/audit").body();
        assertTrue(audit.matches(".*\"who\":\"[^\"]*looks[^}]*FORBIDDEN.*"), "not named: " + audit);
    }
}
