package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.web.browser.Browser;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alarm list in a browser. */
@Tag("servers")
@Tag("full")
class AlarmsPageTest {

    @Test
    void alarmIsShownOnEveryPageAndCanBeAcknowledgedAndSilenced(@TempDir Path data)
            throws Exception {
        try (OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            ConsoleUser user = new ConsoleUser(console.server(), browser);
            console.server().node.faults =
                    List.of(
                            Fault.of("NOTICES_FAIL", Severity.ALARM, "duty", 3, ConsoleUser.MARKUP),
                            Fault.of("CHECK_FAILED", Severity.WARNING, "disks", "beta", "timeout"));
            user.sees(".banner.alarm", "Alerts to duty cannot be delivered.");
            user.visit("about.html");
            user.sees("#cluster-trouble", "Alerts to duty");

            user.visit("alarms.html");
            user.sees(".banner.alarm", ConsoleUser.MARKUP);
            browser.click(".banner.warn [data-alarm=acknowledge]");
            browser.click("#alarm-comment");
            browser.type(ConsoleUser.MARKUP);
            user.confirm();
            user.sees(".banner.quiet", ConsoleUser.MARKUP);
            browser.look("alarms");

            browser.click(".banner.quiet [data-alarm=silence]");
            user.confirm();
            user.sees(".banner.quiet", "Silenced by");
            browser.click("[data-alarm=resume]");
            user.sees(".banner.warn", "disks");

            user.signInAsViewer();
            user.visit("alarms.html");
            browser.language("ja");
            user.sees(".banner.alarm", "duty に通知を配信できません");
            assertEquals(0, user.count("[data-alarm]"));
            console.server().node.faults = List.of();
            user.sees(".banner.good", "アラームはありません");
            browser.tab("cleared");
            user.sees("[data-list=cleared]", "duty に通知を配信できません");
            browser.look("alarms-cleared");
        }
    }
}
