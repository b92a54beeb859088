package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.ejb.licences.LicenceBench;
import io.understudy.web.browser.Browser;
import io.understudy.web.licences.BusyLicences;
import io.understudy.web.node.Pair;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's pages and routes of licences, with a real licence server behind them. */
@Tag("servers")
@Tag("full")
class LicencePagesTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir private Path data;

    private static void shows(Browser browser, String text) {
        browser.until("document.body?.innerText.includes(%s)".formatted(JSON.valueToTree(text)));
    }

    private static void chooseFile(Browser browser, String field, String text) {
        browser.value(
                """
                {
                  const files = new DataTransfer();
                  files.items.add(new File([%s], "carried.txt"));
                  const field = document.getElementById("%s");
                  field.files = files.files;
                  field.dispatchEvent(new Event("change", { bubbles: true }));
                }
                """
                        .formatted(JSON.valueToTree(text), field));
    }

    private static void enterName(Browser browser, String name) {
        browser.value("document.getElementById('ask-name').select()");
        browser.type(name);
        browser.press(Browser.Key.ENTER);
    }

    @Test
    void aTakenNameIsCorrectedInTheSameFormAndAnAccountIsRenamedAndDeleted() throws Exception {
        try (BusyLicences licences = new BusyLicences(data);
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#accounts");
            browser.click("[data-what=add]");
            enterName(browser, "Network operations");
            shows(browser, "already exists");
            enterName(browser, "Lba");
            browser.click("[data-what=edit]");
            enterName(browser, " Network operations ");
            shows(browser, "already exists");
            enterName(browser, "Lab");
            browser.until("document.getElementById('name').innerText === 'Lab'");
            assertEquals("Lab", licences.server.named("Lab").path("name").asText());
            browser.click("[data-what=delete]");
            shows(browser, "Remove Lab?");
            browser.look("licence-account-deletion");
            browser.click("#ask button.main");
            browser.until(
                    "location.search === '' && document.querySelectorAll('tbody tr').length === 2");
        }
    }

    @Test
    void anAdministratorGoesFromANewAccountToACentre() throws Exception {
        try (BusyLicences licences = new BusyLicences(data);
                LicenceBench centre = licences.another(data.resolve("centre"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#accounts");
            shows(browser, "<b>研发部</b>");
            shows(browser, "over limit; grace period until");
            browser.look("licence-accounts");
            browser.click("[data-what=add]");
            browser.type("Lab");
            browser.press(Browser.Key.ENTER);
            browser.tab("tokens");
            browser.click("[data-what=token]");
            browser.press(Browser.Key.ENTER);
            browser.until("document.getElementById('token-text')");
            String token =
                    browser.value("document.getElementById('token-text').innerText").asText();
            browser.look("licence-token");
            assertEquals(
                    "Lab",
                    licences.server
                            .product("lab-1")
                            .register(
                                    licences.server.url(LicenceBench.VIRTUAL), token, "Router", "1")
                            .account());
            assertFalse(console.server().get("/audit").body().contains(token));
            browser.press(Browser.Key.ESCAPE);

            browser.click("#registrations");
            shows(browser, "A second product on router-1-copy");
            shows(browser, "Its clock is 8 h behind");
            browser.look("licence-registrations");
            browser.click("a[href='accounts.html?id=1']");
            shows(browser, "Products keep running. Add licences");
            browser.look("licence-account");
            browser.click("[data-what=entitle][data-id=order-1]");
            browser.value("document.getElementById('ask-count').value = 9");
            browser.press(Browser.Key.ENTER);
            shows(browser, "compliant");
            browser.click("[data-what=entitle][data-id=order-1]");
            licences.server.entitle(1, "order-1", 12);
            browser.press(Browser.Key.ENTER);
            browser.until("document.getElementById('ask-problem')?.innerText.includes('order-1')");
            browser.look("licence-edit-conflict");
            assertEquals(12, licences.server.contents(1).at("/entitlements/0/count").asInt());
            browser.press(Browser.Key.ESCAPE);

            browser.click("#pair");
            shows(browser, "No new licence is needed");
            browser.look("licence-pair");
            browser.click("[data-what=activate][data-id=beta]");
            chooseFile(browser, "ask-file", "not a licence");
            browser.click("#ask button.main");
            shows(browser, "This is not a signed licence server file");
            browser.press(Browser.Key.ESCAPE);

            browser.click("#server");
            browser.click("[data-what=rename]");
            browser.value("document.getElementById('ask-name').value = 'localhost'");
            browser.press(Browser.Key.ENTER);
            shows(browser, "Registered products (3) receive");
            browser.click("#ask button.main");
            shows(browser, "Products still using a previous name (127.0.0.1): 3");
            chooseFile(browser, "signed-file", centre.invite("campus"));
            shows(browser, centre.server().get().fingerprint());
            browser.click("#ask button.main");
            browser.tab("centre");
            browser.click("[data-what=synchronise]");
            shows(browser, "Synchronised at");

            browser.look("licence-server");
            assertEquals(4, centre.named("Network").at("/products/0/used").asInt());
        }
    }

    @Test
    void aHostFileAndCodesBecomeALicenceWithAQuantity() throws Exception {
        try (BusyLicences licences = new BusyLicences(data);
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            ConsoleUser user = new ConsoleUser(console.server(), browser);
            user.visit("licences/pair.html");
            browser.click("[data-what=ask][data-id=alpha]");
            browser.type("<b>University</b>");
            browser.value(
                    "document.getElementById('ask-applicantContact-phone').value = '555 0100'");
            browser.look("licence-request");
            String hostFile = user.download("#ask button.main");

            user.visit("licences/codes.html");
            browser.click("[data-what=create]");
            browser.type("NMS");
            browser.value("document.getElementById('ask-quantity').value = 50");
            browser.value("document.getElementById('ask-months').value = 12");
            browser.value("document.getElementById('ask-number').value = 4");
            browser.look("licence-codes-create");
            browser.press(Browser.Key.ENTER);
            shows(browser, "50 for 12 mo.");
            browser.click("[data-what=revoke][data-id='4']");
            browser.click("#ask button.main");
            user.sees("tbody", "revoked");
            List<String> codes =
                    JSON.readTree(console.server().get("/licences/codes").body())
                            .findValuesAsText("code");
            assertTrue(user.download("[data-what=export]").contains(codes.get(1)));

            browser.click("[data-what=redeem]");
            chooseFile(browser, "ask-file", hostFile);
            browser.value(
                    """
                    (() => {
                      const data = new DataTransfer();
                      data.items.add(new File(["code,note\\n%s,caf", new Uint8Array([0xe9])], "codes.csv"));
                      document.getElementById("ask-sheet").files = data.files;
                    })()
                    """
                            .formatted(codes.get(2)));
            browser.click("#ask button.main");
            shows(browser, "codes.csv is not in UTF-8");
            browser.value(
                    "document.getElementById('ask-codes').value = '%s'".formatted(codes.get(0)));
            browser.click("#ask button.main");
            shows(browser, "was revoked");
            browser.look("licence-codes-redeem");
            browser.value(
                    "document.getElementById('ask-codes').value = '%s'".formatted(codes.get(3)));
            browser.click("#ask button.main");
            user.sees("#ask", "100 until");
            user.sees("#ask", "<b>University</b>");
            user.sees("#ask", "555 0100");
            browser.look("licence-codes-issued");
            browser.click("#ask p:not(.buttons) > button + button");
            browser.type("it@example.org");
            browser.press(Browser.Key.ENTER);
            user.sees("#ask", "No mail server is configured");
            browser.press(Browser.Key.ESCAPE);
            user.sees("tbody", "<b>University</b>");
            browser.look("licence-codes");
            assertFalse(console.server().get("/audit").body().contains(codes.get(1)));

            licences.server.activate("alpha", "MAIN", user.download("[data-what=download]"));
            user.visit("licences/pair.html");
            user.sees("[aria-label=Activations]", "100");
            browser.look("licence-pair-quantity");
        }
    }

    @Test
    void pairingWarnsOfAMissingLicenceAndABrokenClassRule() throws Exception {
        try (BusyLicences licences = new BusyLicences(data);
                OpenConsole console = OpenConsole.in(data)) {
            licences.server.start("beta", "machine-3", "small");
            RestServer server = console.server();
            server.node.members = Pair.members("HEARD");
            server.node.groups = Pair.standAlone();
            ConsoleUser user = new ConsoleUser(server, console.browser());
            user.visit("pairing.html");
            console.browser().click("#plan button.main");
            user.sees("tr.warn[data-key=licence]", "no valid licence");
            user.sees("tr.warn[data-key=class]", "do not let beta back alpha");
            assertEquals(1, user.count("[data-what=pair]"), "a warning does not block");
            console.browser().look("pairing-licences");

            String paired = server.post("/groups/campus/pair", "{\"node\":\"beta\"}").body();
            assertTrue(paired.contains("(valid on alpha: NMS; on beta: -)"), paired);
            assertTrue(paired.contains("! beta is of class 'small'"), paired);
        }
    }

    @Test
    void aViewerOfTheConsoleHasWhatTheirRoleInAnAccountAllowsAndChangesAreRecorded()
            throws Exception {
        Files.writeString(data.resolve("token"), RestServer.TOKEN);
        try (RestServer server = new RestServer(data.resolve("token"));
                BusyLicences licences = new BusyLicences(data)) {
            String ann =
                    JSON.readTree(
                                    server.post(
                                                    "/people/tokens",
                                                    "{\"name\":\"ann\",\"role\":\"viewer\",\"days\":1}")
                                            .body())
                            .get("token")
                            .asText();
            HttpRequest.Builder list =
                    server.request("/licences/accounts?everywhere=true")
                            .header("Authorization", "Bearer " + ann);
            HttpRequest.Builder make =
                    server.request("/licences/accounts/1/tokens")
                            .header("Authorization", "Bearer " + ann)
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString("{\"days\":1,\"most\":1}"));
            assertEquals(
                    0,
                    JSON.readTree(server.send(list).body()).get("total").asInt(),
                    "a program is not the person of its name");
            assertEquals(404, server.send(make).statusCode());

            server.post(
                    "/licences/accounts/1/people",
                    "{\"person\":\"token:ann\",\"role\":\"viewer\"}");
            assertEquals(1, JSON.readTree(server.send(list).body()).get("total").asInt());
            HttpResponse<String> refused = server.send(make);
            assertEquals(403, refused.statusCode());
            assertTrue(refused.body().contains("needs the role operator"), refused.body());
            server.post(
                    "/licences/accounts/1/people",
                    "{\"person\":\"token:ann\",\"role\":\"operator\"}");
            assertEquals(200, server.send(make).statusCode());
            assertEquals(2, licences.server.contents(1).get("tokens").size());
            String records = server.get("/audit").body();
            assertTrue(
                    records.contains("person token:ann=VIEWER")
                            && records.contains("person token:ann=OPERATOR"),
                    records);
        }
    }
}
