package io.understudy.web;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.ejb.aaa.RadiusFixture;
import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages of quotas, pools and vouchers, in a real browser. */
@Tag("servers")
@Tag("full")
class QuotaPagesTest {

    @Test
    void aPlanBecomesVouchersWhoseUseIsShown(@TempDir Path data) throws Exception {
        try (RadiusFixture radius = new RadiusFixture(data.resolve("run"))) {
            radius.startDaemon();
            try (OpenConsole console = OpenConsole.in(data)) {
                // On a busy host the persistence unit takes longer to start than a page waits.
                await().atMost(Duration.ofMinutes(2))
                        .ignoreExceptions()
                        .until(() -> console.server().get("/aaa/pools").statusCode() == 200);
                // As after a restore to before the first batch, whose names must not be issued
                // again.
                radius.query(
                        "INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctstoptime, acctsessiontime) VALUES ('0', '0', 'v1-0003', '127.0.0.1', now(), now(), 60)");
                createAndPrint(console.browser());
                radius.query(
                        """
                        INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime,
                            acctsessiontime, acctoutputoctets, framedipaddress)
                        VALUES ('1', '1', 'v2-0001', '127.0.0.1', now(), 600, 1200000000, '10.8.0.5')
                        """);
                revoke(console.browser());
                raiseQuotaAndAddPool(console.browser());
                assertEquals(
                        "2000000000 -> Mikrotik-Total-Limit",
                        radius.query(
                                "SELECT value FROM radcheck WHERE username = 'v2-0001' AND attribute = 'Max-All-Octets'"));
            }
        }
    }

    private static void createAndPrint(Browser browser) throws IOException {
        browser.value("location.href = 'aaa/vouchers.html'");
        click(browser, "[data-what=plan]");
        enter(browser, "ask-name", "day-pass");
        enter(browser, "ask-Max-All-Octets", "1");
        enter(browser, "ask-Expire-After", "7 d");
        enter(browser, "ask-reply", "Mikrotik-Total-Limit");
        browser.press(Browser.Key.ENTER);
        reads(browser, "is not a data volume");
        enter(browser, "ask-Max-All-Octets", "1 GB");
        browser.look("quota-form");
        browser.press(Browser.Key.ENTER);
        enter(browser, "ask-count", "7");
        enter(browser, "ask-title", "<b>Lobby</b> Wi-Fi");
        browser.look("voucher-form");
        browser.press(Browser.Key.ENTER);
        reads(browser, "Unused: 7");
        click(browser, "[data-what=cards]");
        browser.until("document.querySelectorAll('.vouchers li').length === 7");
        String card =
                browser.value("document.querySelector('.vouchers li').innerText")
                        .asText()
                        .replaceAll("\\s+", " ");
        assertTrue(
                card.matches(
                        "<b>Lobby</b> Wi-Fi User name v2-0001 Password [a-z2-9]{12} Data in total: 1 GB Valid from first use: 7 days"),
                card);
        browser.look("voucher-cards");
    }

    private static void revoke(Browser browser) throws IOException {
        click(browser, "[data-what=back]");
        click(browser, "[data-what=revoke][data-id=v2-0002]");
        click(browser, "#ask[open] button.main");
        reads(browser, "Unused: 5 · Used up: 1 · Revoked: 1");
        browser.look("voucher-batch");
        click(browser, "main a[href=\"vouchers.html\"]");
        reads(browser, "Create vouchers");
        browser.look("voucher-batches");
    }

    private static void raiseQuotaAndAddPool(Browser browser) throws IOException {
        browser.value("location.href = 'quotas.html#pools'");
        click(browser, "[data-what=add-range]");
        enter(browser, "ask-name", "guests");
        enter(browser, "ask-range", "10.8.0.0/28");
        browser.press(Browser.Key.ENTER);
        reads(browser, "1 in use, 0 reserved, 13 free");
        browser.look("quotas");
        click(browser, "[data-list=pools] tbody a");
        browser.until(
                "document.querySelector('[data-list=leases]')?.innerText.includes('10.8.0.5')");
        browser.look("pool-leases");
        browser.value("location.href = 'quotas.html?name=v2-0001'");
        reads(browser, "v2-0001 cannot log in now: quota used up");
        browser.look("user-usage");
        click(browser, "[data-what=limits]");
        enter(browser, "ask-Max-All-Octets", "2 GB");
        browser.choose("#ask-pool", "guests");
        click(browser, "#ask[open] button.main");
        browser.until("!document.getElementById('ask').open");
        reads(browser, "1.2 GB of 2 GB");
        click(browser, "[data-what=top-up]");
        browser.choose("#ask-quota", "Max-All-Octets");
        enter(browser, "ask-amount", "1 GB");
        browser.press(Browser.Key.ENTER);
        reads(browser, "1.2 GB of 3 GB");
        click(browser, "[data-what=renew]");
        click(browser, "#ask[open] button.main");
        reads(browser, " of 2 GB");
    }

    private static void click(Browser browser, String selector) {
        browser.until("document.querySelector('" + selector + "')");
        browser.click(selector);
    }

    private static void enter(Browser browser, String id, String text) {
        String input = "document.querySelector('#ask[open] #" + id + "')";
        browser.until(input);
        browser.value(input + ".focus(), " + input + ".select()");
        browser.type(text);
    }

    private static void reads(Browser browser, String text) {
        browser.until("document.body?.innerText.includes('" + text + "')");
    }
}
