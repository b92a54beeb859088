package io.understudy.web;

import static io.understudy.web.ConsoleUser.MARKUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.services.ServiceType;
import io.understudy.ejb.services.ServiceView.ServiceState;
import io.understudy.web.browser.Browser;
import io.understudy.web.node.Pair;
import io.understudy.web.services.FakeServices;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Services page in a browser. */
@Tag("servers")
@Tag("full")
class ServicePagesTest {

    private static OpenConsole console;
    private static Browser browser;
    private static ConsoleUser user;
    private static FakeServices services;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        console = OpenConsole.in(data);
        browser = console.browser();
        user = new ConsoleUser(console.server(), browser);
        services = console.server().services;
    }

    @AfterAll
    static void close() {
        if (console != null) {
            console.close();
        }
    }

    @BeforeEach
    void reset() {
        services.reset();
        user.signInAsAdministrator();
        browser.size(1440, 900);
    }

    private static void openSettings() {
        services.start(ServiceType.RADIUS);
        user.visit("services.html");
        browser.click("[data-builtin=settings]");
    }

    @Test
    void aServiceIsCheckedEnabledTestedAndDisabled() throws Exception {
        user.visit("services.html");
        browser.click("[data-builtin=enable][value=radius]");
        user.enter("addresses", "10.77.0.100");
        browser.click("#service-submit");
        user.seesError("addresses", "lacks a prefix length");

        user.enter("addresses", "１０.77.0.100／24");
        browser.click("#service-submit");
        user.sees("#preview", "Add radius at 10.77.0.100/24");
        assertTrue(services.enabledWith(ServiceType.RADIUS).isEmpty());
        browser.look("services-enable");
        browser.click("#service-submit");
        user.sees("#service-result", "passed the test");
        assertEquals(
                List.of("10.77.0.100/24"),
                services.enabledWith(ServiceType.RADIUS).orElseThrow().addresses());

        browser.click("[data-builtin=list]");
        user.sees("#service-radius", "Running on beta");
        browser.look("services");
        assertEquals(FakeServices.AUTHORITY, user.download("[data-builtin=authority]"));
        browser.click("[data-builtin=disable]");
        user.sees("#ask", "Remove radius");
        assertTrue(services.enabledWith(ServiceType.RADIUS).isPresent());
        user.confirm();
        user.sees("#service-radius", "Disabled");
    }

    @Test
    void onlyEditedSettingsAreSavedAndAnErrorIsShownAtItsField() throws Exception {
        services.set("directory.password-file", "kept");
        openSettings();
        user.enter("radius.auth-port", MARKUP);
        browser.click("#service-submit");
        user.seesError("radius.auth-port", MARKUP + " is not a port");
        browser.look("services-settings");

        user.enter("radius.auth-port", "1645");
        browser.value(
                """
                const files = new DataTransfer();
                files.items.add(new File([new Uint8Array([255, 254, 67, 0, 65, 0])], "utf-16.pem"));
                const input = document.getElementById("field-directory.authority-file");
                input.files = files.files;
                input.dispatchEvent(new Event("change", { bubbles: true }));
                """);
        browser.click("#service-submit");
        user.confirm();
        user.sees("#service-result", "passed the test");
        assertEquals(
                Map.of(
                        "radius.auth-port", "1645",
                        "directory.authority-file", "base64://5DAEEA",
                        "directory.password-file", "kept"),
                services.stored());
    }

    @Test
    void aStaleFormSavesNothingAndShowsBothUsersChanges() {
        openSettings();
        user.enter("radius.auth-port", "1645");
        services.set("radius.realms", MARKUP);
        browser.click("#service-submit");
        user.seesError("radius.realms", "Changed by another user.");
        assertEquals(Map.of("radius.realms", MARKUP), services.stored());
        assertEquals(MARKUP, user.valueOf("radius.realms"));
        assertEquals("1645", user.valueOf("radius.auth-port"));

        browser.click("#service-submit");
        user.confirm();
        user.sees("#service-result", "passed the test");
        assertEquals(
                Map.of("radius.realms", MARKUP, "radius.auth-port", "1645"), services.stored());
    }

    @Test
    void aFailedTestNamesTheNodeAndCanBeRepeated() {
        services.start(ServiceType.RADIUS);
        services.onBeta(ServiceState.FAILED, MARKUP);
        user.visit("services.html");
        user.sees("#service-radius", MARKUP);
        browser.click("[data-builtin=test]");
        user.sees(".steps", "Test failed on beta");
        user.sees("#service-result", "did not pass the test");
        services.onBeta(ServiceState.RUNNING, "");
        browser.click("[data-builtin=retest]");
        user.sees("#service-result", "passed the test");
    }

    @Test
    void theOtherNodesProcessHasFiguresLogAndButtons() throws Exception {
        services.start(ServiceType.RADIUS);
        services.onBeta(ServiceState.FAILED, "the port is in use");
        String radius =
                """
                "services": [
                  {"name": "radius", "node": "alpha", "condition": "RUNNING", "mode": "AUTOMATIC", "pid": 7,
                   "use": {"started": "2026-11-20T09:00:00Z", "cpuPercent": 1.5, "memoryBytes": 90000000}},
                  {"name": "radius", "node": "beta", "condition": "FAILED", "mode": "AUTOMATIC"},
                """;
        console.server().node.groups =
                Pair.group(
                        Pair.instance("radius", "alpha", "GOOD", "normal")
                                .replace("\"services\": [", radius));
        user.visit("services.html");
        user.sees("#service-radius [data-key=alpha]", "CPU 1.5 %");
        user.sees("#service-radius [data-key=beta] pre", "3 lines");
        browser.click("[data-log=radius][data-node=beta]");
        user.sees(".tail h3", "Log of radius on beta");
        user.sees("#log", "200 lines");
        browser.look("services-processes");

        browser.click("[data-do=RESTART_SERVICE][data-node=beta]");
        user.sees("#ask", "beta is the standby");
        List<String> requests = console.server().node.emergencies;
        assertEquals(List.of(), requests);
        user.confirm();
        for (int i = 0; i < 200 && requests.isEmpty(); i++) {
            Browser.pause();
        }
        assertTrue(requests.toString().matches(".*RESTART.*beta.*"), requests::toString);
        browser.click("[data-do=STOP_SERVICE][data-node=alpha]");
        user.sees("#ask", "the clients of radius are not served");
    }

    @Test
    void aViewerIsOfferedNoChange() throws Exception {
        services.start(ServiceType.RADIUS);
        user.signInAsViewer();
        user.visit("services.html");
        user.sees("#service-radius", "Running on beta");
        assertEquals(
                0, user.count("[data-builtin=enable],[data-builtin=disable],[data-builtin=test]"));
    }
}
