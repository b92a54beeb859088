package io.understudy.web;

import static io.understudy.web.ConsoleUser.MARKUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.core.view.ClusterBackupView.BackupStorage;
import io.understudy.core.view.ClusterBackupView.ContentCheck;
import io.understudy.core.view.ClusterBackupView.RecoveryWindow;
import io.understudy.core.view.ClusterBackupView.StoreCoverage;
import io.understudy.core.view.ClusterBackupView.StoreKind;
import io.understudy.web.backup.FakeClusterBackups;
import io.understudy.web.browser.Browser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Backups page and the overview's warning in a browser. */
@Tag("servers")
@Tag("full")
class ClusterBackupPagesTest {

    private static final String PASSPHRASE = "correct horse 电池";
    private static final String SAVE = "#backup-schedule [type=submit]";

    private static OpenConsole console;
    private static Browser browser;
    private static ConsoleUser user;
    private static FakeClusterBackups backups;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        console = OpenConsole.in(data);
        browser = console.browser();
        user = new ConsoleUser(console.server(), browser);
        backups = console.server().backups;
    }

    @AfterAll
    static void close() {
        if (console != null) {
            console.close();
        }
    }

    @BeforeEach
    void reset() {
        backups.reset();
        user.signInAsAdministrator();
        browser.size(1440, 900);
    }

    @Test
    void aBackupIsCreatedDownloadedVerifiedAndDeleted() throws Exception {
        user.visit("cluster-backup.html");
        browser.click("[data-backup=create]");
        user.enter("archive-passphrase", PASSPHRASE);
        user.enter("archive-repeat", "something else");
        user.confirm();
        user.seesError("archive-repeat", "do not match");
        assertEquals(List.of(), backups.runs);

        user.enter("archive-passphrase", PASSPHRASE);
        user.enter("archive-repeat", PASSPHRASE);
        user.confirm();
        user.sees("#backup-run", "Created campus-1-alpha-manual.backup on alpha.");
        user.sees("#backup-status", "Last successful backup");
        assertEquals(PASSPHRASE, backups.passphrase);
        browser.look("cluster-backup");
        assertEquals("an archive", user.download("[data-backup=download]"));

        browser.click("[data-backup=verify]");
        user.enter("archive-passphrase", "short");
        user.confirm();
        user.seesError("archive-passphrase", "12");
        user.enter("archive-passphrase", PASSPHRASE);
        user.confirm();
        user.sees("#backup-run", "is complete");

        browser.click("[data-backup=delete]");
        user.confirm();
        user.sees("[data-list=archives]", "No archives found.");
    }

    @Test
    void savingTheScheduleKeepsWhatAnotherUserHasChanged() throws Exception {
        user.visit("cluster-backup.html");
        browser.choose("#field-frequency", "every");
        user.enter("schedule", "１２h");
        user.enter("passphrase", PASSPHRASE);
        user.enter("repeat", PASSPHRASE);
        backups.schedule = FakeClusterBackups.off(MARKUP, 30);
        browser.click(SAVE);
        user.sees("#backup-status", "Next scheduled backup");
        assertEquals("every 12h", backups.schedule.schedule());
        assertEquals(30, backups.schedule.keep());
        assertEquals(MARKUP, user.valueOf("directory"));
        assertEquals("", user.valueOf("passphrase"));

        browser.click("[data-backup=create]");
        user.confirm();
        user.sees("#backup-run", "Created");
        assertNull(backups.passphrase);
    }

    @Test
    void aDatabaseIsRestoredToASecondAndReplacesTheLiveOneAfterAConfirmation() throws Exception {
        backups.changeSchedule(
                new BackupScheduleChange(
                        "02:30",
                        null,
                        null,
                        PASSPHRASE,
                        "vault:backups/campus",
                        "",
                        30,
                        true,
                        null,
                        null,
                        null,
                        null),
                "ann");
        backups.create(null, false, "ann");
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Function<Integer, String> ago = hours -> now.minus(Duration.ofHours(hours)).toString();
        backups.stores =
                List.of(
                        new StoreCoverage(
                                "nms",
                                "mariadb",
                                StoreKind.ADOPTED,
                                ago.apply(9),
                                null,
                                List.of(
                                        new RecoveryWindow(ago.apply(160), ago.apply(70)),
                                        new RecoveryWindow(ago.apply(60), ago.apply(0))),
                                new ContentCheck(
                                        ago.apply(5),
                                        "DIFFERENT",
                                        "zabbix.hosts differs on the standby beta. If the active node is right, run: understudy db resync nms")),
                        new StoreCoverage(
                                "nms",
                                "files:/srv/site",
                                StoreKind.DIRECTORY,
                                ago.apply(9),
                                null,
                                List.of(),
                                new ContentCheck(ago.apply(5), "EQUAL", null)),
                        new StoreCoverage(
                                "shop",
                                MARKUP,
                                StoreKind.COLD,
                                null,
                                "Not included: " + MARKUP,
                                List.of(),
                                null));
        user.visit("cluster-backup.html");
        user.sees("[data-list=coverage]", "zabbix.hosts differs");
        user.sees("[data-list=coverage]", "Not included: " + MARKUP);
        assertEquals(2, user.count(".timeline rect"));

        browser.click("[data-backup=drill]");
        user.confirm();
        user.sees("[data-list=coverage]", "Last restore drill passed");
        browser.click("[data-backup=compare]");
        user.sees("#backup-run", "same data");

        browser.click("[data-backup=restore]");
        Instant wanted = now.truncatedTo(ChronoUnit.MINUTES).minusSeconds(3599);
        browser.value(
                "document.getElementById('field-restore-time').value = new Date('"
                        + wanted
                        + "').toLocaleString('sv-SE').replace(' ', 'T')");
        browser.look("backups-restore");
        user.confirm();
        user.sees(".restored", "mariadb --defaults-file");
        browser.look("backups");
        browser.click("[data-backup=replace]");
        user.sees("#ask", "nms restarts");
        assertEquals(
                List.of(
                        "compare nms",
                        "restore nms/mariadb " + wanted.toString().replace("Z", ".000Z")),
                backups.requests);
        user.confirm();
        user.sees("#backup-run", "is replaced");
        assertEquals("replace mariadb", backups.requests.get(2));
        // A poll that began before the replacement can show the result beside the old card.
        browser.until("!document.querySelector('.restored')");
    }

    @Test
    void aDatabaseIsRestoredFromAChosenArchive() throws Exception {
        backups.stores =
                Stream.of("nms", "shop")
                        .map(
                                name ->
                                        new StoreCoverage(
                                                name,
                                                "db",
                                                StoreKind.BUNDLED,
                                                null,
                                                null,
                                                List.of(),
                                                null))
                        .toList();
        user.visit("cluster-backup.html");
        browser.click("[data-backup=create]");
        user.enter("archive-passphrase", PASSPHRASE);
        user.enter("archive-repeat", PASSPHRASE);
        user.confirm();
        user.sees("#backup-run", "Created");

        browser.click("[data-backup=restore-archive]:enabled");
        browser.choose("#field-restore-database", "shop/db");
        user.sees("#restore-preview", "a copy of shop/db as of");
        user.enter("archive-passphrase", PASSPHRASE);
        browser.look("backups-restore-archive");
        user.confirm();
        user.sees(".restored", "shop/db");
        assertEquals(
                List.of("restore shop/db null from campus-1-alpha-manual.backup"),
                backups.requests);

        browser.click("[data-backup=restore-archive]:enabled");
        browser.choose("#field-restore-database", "shop/db");
        user.sees("#restore-preview", "restored earlier is discarded");
    }

    @Test
    void theOffSiteTargetIsSavedWithItsConfigurationFile() throws IOException {
        user.visit("cluster-backup.html");
        user.enter("offSite", "vault:campus");
        browser.value(
"""
{
  const files = new DataTransfer();
  files.items.add(new File(["[vault]\\ntype = sftp\\n"], "rclone.conf"));
  const field = document.getElementById("field-rcloneConfig");
  field.files = files.files;
  field.dispatchEvent(new Event("change", { bubbles: true }));
}
""");
        browser.choose("#field-pointInTime", "true");
        user.enter("keepMonthly", "12");
        user.enter("bandwidth", "20");
        browser.look("backup-schedule");
        browser.click(SAVE);
        user.sees("[data-list=coverage]", "Off-site target: vault:campus");
        assertEquals(
                new BackupScheduleChange(
                        null,
                        null,
                        null,
                        null,
                        "vault:campus",
                        "[vault]\ntype = sftp\n",
                        null,
                        true,
                        null,
                        null,
                        null,
                        new BackupStorage(null, "20", null, null, 12, null, null)),
                backups.lastChange);
    }

    @Test
    void anArchivesNameStaysText() {
        backups.archives.add(
                new BackupArchive(
                        MARKUP,
                        "beta",
                        "/b/" + MARKUP,
                        1,
                        "2026-03-01T02:30:00Z",
                        true,
                        null,
                        null));
        user.visit("cluster-backup.html");
        user.sees("[data-list=archives]", MARKUP);
        browser.click("[data-backup=delete]");
        user.sees("#ask", MARKUP);
    }

    @Test
    void theOverviewWarnsUnlessThereIsARecentBackup() throws Exception {
        user.visit("index.html");
        user.sees("#dashboard-backups .warn", "No backup");
        backups.create(PASSPHRASE, false, "ann");
        backups.state = BackupState.OLD;
        user.visit("index.html");
        user.sees("#dashboard-backups .warn", "Overdue");

        // The overview asks again when it is shown, as after a change of tabs.
        backups.state = BackupState.OK;
        browser.value("document.dispatchEvent(new Event('visibilitychange'))");
        user.visit("index.html");
        user.sees("#dashboard-backups", "Up to date");
    }

    @Test
    void aViewerSeesOnlyTheState() throws Exception {
        backups.create(PASSPHRASE, false, "ann");
        user.signInAsViewer();
        user.visit("cluster-backup.html");
        user.sees("#backup-status", "Last successful backup");
        assertEquals(
                0,
                user.count("[data-backup], [data-list=archives], #backup-schedule, .note.alarm"));
    }
}
