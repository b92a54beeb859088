package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.RehearsalSettings;
import io.understudy.text.Phrase;
import io.understudy.web.browser.Browser;
import io.understudy.web.node.FakeProcedures;
import io.understudy.web.node.Pair;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearsals and upgrades in a real browser. */
@Tag("servers")
@Tag("full")
class ProcedurePagesTest {

    @Test
    void aRehearsalIsStartedFollowedToItsReportAndScheduled(@TempDir Path data) throws Exception {
        try (OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            ConsoleUser user = new ConsoleUser(console.server(), browser);
            FakeProcedures node = console.server().node.procedures;
            console.server().node.groups =
                    Pair.group(Pair.instance("nms", "alpha", "GOOD", "normal"));
            user.visit("rehearsals.html");
            browser.click("[data-what=start]");
            browser.choose("#ask-mode", "FAILOVER");
            user.confirm();
            user.sees(".banner.busy", "Failover rehearsal of nms: running");
            assertEquals(
                    new RehearsalSettings(RehearsalSettings.RehearsalMode.FAILOVER, 60_000, 30_000),
                    node.reports.get(0).settings());
            node.reports.replaceAll(
                    one ->
                            one.ended(
                                    Rehearsal.RehearsalVerdict.FAILED,
                                    new Rehearsal.RehearsalResult(
                                            "2026-12-31T00:03:00Z",
                                            List.of(
                                                    new Rehearsal.RehearsedService(
                                                            "desk", "HTTP", 900, 41, 41_000, 1_200L,
                                                            null)),
                                            List.of(),
                                            List.of("tickets"),
                                            60_000,
                                            Phrase.plain(ConsoleUser.MARKUP))));
            user.sees(".banner.warn", ConsoleUser.MARKUP);
            user.sees("[data-list=services]", "41 s");
            browser.look("rehearsal");

            user.visit("rehearsals.html#schedules");
            browser.click("[data-what=schedule]");
            browser.type("0 3 1 * *");
            user.confirm();
            user.sees("[data-list=schedules] tbody", "0 3 1 * *");
            user.signInAsViewer();
            user.visit("rehearsals.html");
            user.sees("tbody", "failed");
            assertEquals(0, user.count("[data-what]"));
        }
    }

    @Test
    void anUpgradeStartsAfterAVerifiedBackupAndIsFollowedThroughARestart(@TempDir Path data)
            throws Exception {
        try (OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            RestServer server = console.server();
            ConsoleUser user = new ConsoleUser(server, browser);
            FakeProcedures node = server.node.procedures;
            node.upgrade = node.upgrade.advanced();
            user.visit("upgrade.html");
            user.sees("#upgrade-plan", "Restart beta with 1.0.1.");
            browser.look("upgrade");
            browser.click("[data-what=start]");
            user.confirm();
            user.enter("archive-passphrase", "four words in a row");
            user.enter("archive-repeat", "four words in a row");
            user.confirm();
            user.sees(".banner.busy", "Step 1 of 1");
            assertEquals(
                    "[CREATE, VERIFY]",
                    server.backups.runs.stream().map(run -> run.kind()).toList().toString());
            assertEquals(List.of("upgrade PT5M true campus-1-alpha-manual.backup"), node.asked);
            browser.click("[data-what=pause]");
            user.sees(".banner.warn", "paused at step 1");
            browser.click("[data-what=resume]");
            user.sees(".banner.busy", "Step 1");

            browser.value(
                    "window.online = fetch; window.fetch = () => Promise.reject(new TypeError()); 0");
            browser.until("document.querySelector('.note.alarm')");
            node.upgrade = node.upgrade.advanced();
            browser.value("window.fetch = online; 0");
            user.sees(".banner.good", "The upgrade to 1.0.1 is done.");
            browser.click("[data-what=rollback]");
            user.confirm();
            user.sees(".banner.busy", "Rollback, step 1 of 2");
        }
    }
}
