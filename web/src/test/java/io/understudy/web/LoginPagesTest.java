package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.web.aaa.SampleCampus;
import io.understudy.web.browser.Browser;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The RADIUS pages of the console, in a real browser and on a real database. */
@Tag("servers")
@Tag("full")
class LoginPagesTest {

    @TempDir private Path data;

    private static String text(Browser browser, String selector) {
        return browser.value("document.querySelector('" + selector + "')?.innerText").asText();
    }

    @Test
    void whySomebodyWasRefusedIsOneSearchAway() throws Exception {
        try (RadiusFixture radius = SampleCampus.start(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            ConsoleUser user = new ConsoleUser(console.server(), browser);
            user.visit("charts.html");
            user.sees(".dash-charts", "0 accepted, 2 rejected");
            assertEquals(2, user.count("[data-list=rejections] tbody tr"), "reasons");
            browser.click("[data-what=period][data-id='24']");
            user.sees(".dash-charts", "1 accepted, 2 rejected");
            browser.click("#logins");
            user.sees("[data-list=logins]", "accepted");
            assertEquals(
                    1,
                    browser.value("document.querySelectorAll('header.top').length").asInt(),
                    "lines at the top");
            browser.look("logins");
            browser.tab("sessions");
            browser.click("[data-what=disconnect]");
            browser.click("#ask button.main");
            browser.until("document.body.innerText.includes('li.wei was disconnected.')");
            assertEquals(
                    "li.wei",
                    radius.query(
                            "SELECT username FROM understudy_session_order"
                                    + " JOIN radacct ON radacctid = session"));
            user.visit("aaa/logins.html?find=chen.yu");
            browser.until("document.querySelector('.banner')");
            assertTrue(
                    text(browser, ".banner h2")
                            .startsWith("chen.yu was rejected because the account expired on"),
                    text(browser, ".banner"));
            browser.look("refused");
            browser.language("zh-TW");
            browser.until("document.querySelector('.banner h2').innerText.includes('帳號已於')");
            browser.language("en");
            browser.click(".banner .main");
            browser.until("document.activeElement?.id === 'ask-ends'");
            browser.look("refused-mend");
            browser.value("document.getElementById('ask-ends').select()");
            browser.type("2099-12-31");
            browser.press(Browser.Key.ENTER);
            browser.until("!document.getElementById('ask').open");
            radius.awaitValue(
                    "1",
                    "SELECT count(*) FROM radcheck WHERE attribute = 'Expiration'"
                            + " AND value ~ '2099|2100'");
            assertEquals(
                    "a password, Wk0800-1800, 1",
                    radius.query(
                            "SELECT string_agg(value, ', ' ORDER BY id) FROM radcheck"
                                    + " WHERE username = 'chen.yu' AND attribute <> 'Expiration'"));
        }
    }

    @Test
    void anImportShowsItsProgressAndCanBeUndone() throws Exception {
        String imported = "SELECT count(*) FROM radcheck WHERE username LIKE 'bulk%'";
        try (RadiusFixture radius = SampleCampus.start(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            radius.query(
                    """
                    CREATE TABLE gate (open boolean);
                    CREATE FUNCTION await_gate() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                      IF NOT EXISTS (SELECT FROM gate) THEN PERFORM pg_sleep(0.005); END IF;
                      RETURN NEW;
                    END $$;
                    CREATE TRIGGER slow BEFORE INSERT ON radcheck FOR EACH ROW EXECUTE FUNCTION await_gate()
                    """);
            Browser browser = console.browser();
            browser.click("#users");
            browser.tab("import");
            browser.until("document.getElementById('sheet-file')");
            browser.value(
                    """
                    (() => {
                      const data = new DataTransfer();
                      const rows = Array.from({ length: 5000 }, (_, i) => `bulk${i},Birch-41q\\n`);
                      data.items.add(new File(["name,password\\n", ...rows], "bulk.csv"));
                      const field = document.getElementById("sheet-file");
                      field.files = data.files;
                      field.dispatchEvent(new Event("change", { bubbles: true }));
                    })()
                    """);
            browser.click("[data-sheet=bring]:enabled");
            browser.until(
                    "/Storing rows: .* of 5,000/.test(document.getElementById('sheet-progress').innerText)");
            assertTrue(
                    browser.value("document.querySelector('[data-sheet=bring]').disabled")
                            .asBoolean());
            browser.value(
                    "(window.onresize = () => document.getElementById('sheet-progress').scrollIntoView())()");
            browser.look("import-progress");
            radius.query("INSERT INTO gate VALUES (true)");
            browser.until("document.body.innerText.includes('Import complete. Rows: 5,000')");
            assertEquals("5000", radius.query(imported));
            browser.click("[data-sheet=undo]:enabled");
            browser.click("#ask button.main");
            radius.awaitValue("0", imported);
        }
    }

    @Test
    void aFileInALegacyEncodingIsPreviewedInThatOfTheLanguage() throws Exception {
        String rows =
                IntStream.range(0, 30)
                        .mapToObj(i -> "guest" + i + ",Birch-41q\r\n")
                        .collect(Collectors.joining());
        byte[] saved =
                ("name,password\r\n" + rows + "王小明,Birch-52r\r\n").getBytes(Charset.forName("GBK"));
        String select =
                """
                (() => {
                  const data = new DataTransfer();
                  data.items.add(new File([Uint8Array.from(%s)], "guests.csv"));
                  const field = document.getElementById("sheet-file");
                  field.files = data.files;
                  field.dispatchEvent(new Event("change", { bubbles: true }));
                })()
                """
                        .formatted(Arrays.toString(saved));
        String imported = "SELECT count(*) FROM radcheck WHERE username = '王小明'";
        try (RadiusFixture radius = SampleCampus.start(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#users");
            browser.tab("import");
            browser.until("document.getElementById('sheet-file')");
            browser.value(select);
            browser.until("document.getElementById('sheet-values')?.innerText.includes('ÍõÐ¡Ã÷')");
            assertTrue(text(browser, "#sheet-offered").startsWith("guests.csv is not in UTF-8."));
            browser.look("import-encoding-en");
            browser.choose("#sheet-encoding", "UTF-8");
            browser.until(
                    "document.getElementById('sheet-progress').innerText.includes('guests.csv is not in UTF-8, so nothing')");
            assertTrue(browser.value("!document.querySelector('[data-sheet=bring]')").asBoolean());

            browser.language("zh-CN");
            browser.until("document.getElementById('sheet-file')");
            browser.value(select);
            browser.until("document.getElementById('sheet-values')?.innerText.includes('王小明')");
            assertEquals(
                    "GB18030",
                    browser.value("document.getElementById('sheet-encoding').value").asText());
            browser.look("import-encoding-zh-CN");
            assertEquals("0", radius.query(imported));
            browser.click("[data-sheet=bring]:enabled");
            radius.awaitValue("1", imported);
        }
    }

    @Test
    void usersAndDevicesAreChangedAndComeFromSpreadsheets() throws Exception {
        try (RadiusFixture radius = SampleCampus.start(data.resolve("run"));
                OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            browser.click("#users");
            browser.tab("import");
            browser.until("document.getElementById('sheet-file')");
            browser.value(
                    """
                    (() => {
                      const data = new DataTransfer();
                      const rows = ["用户名,密码,用户组,到期日,房间",
                        "王小明,Birch-41q,Studnets,2027-06-30,B-204", "陈雨,Birch-52r,,01/12/2026,"];
                      data.items.add(new File([rows.join("\\n")], "guests.csv"));
                      const field = document.getElementById("sheet-file");
                      field.files = data.files;
                      field.dispatchEvent(new Event("change", { bubbles: true }));
                    })()
                    """);
            browser.until("document.body?.innerText.includes('01/12/2026')");
            assertTrue(text(browser, "#all").contains("Enter a date such as 2026-12-31."));
            assertTrue(text(browser, "#all").contains("Studnets"));
            assertTrue(text(browser, "#sheet-values").contains("2027-06-30T23:59:59+08:00"));
            assertFalse(text(browser, "#sheet-values").contains("B-204"));
            browser.choose("#sheet-column-4", "note");
            browser.until("document.getElementById('sheet-values')?.innerText.includes('B-204')");
            browser.look("users");
            browser.click("#devices");
            browser.click("[data-what=add]");
            browser.click("[data-make=ask-secret]");
            assertEquals(
                    24,
                    browser.value("document.getElementById('ask-secret').value.length").asInt());
            browser.look("device");
            browser.press(Browser.Key.ESCAPE);
            browser.until("document.querySelector('table')");
            browser.look("radius-devices");
            assertEquals(
                    "3",
                    radius.query("SELECT count(DISTINCT username) FROM radcheck"),
                    "a preview changes nothing");
        }
    }
}
