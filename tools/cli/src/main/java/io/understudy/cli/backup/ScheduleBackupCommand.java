package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.core.view.ClusterBackupView.BackupStorage;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy backup schedule}: shows or changes the schedule. */
@Command(name = "schedule")
public final class ScheduleBackupCommand extends RemoteCommand {

    private static final String PATH = ClusterBackupCommands.PATH + "/schedule";

    @Parameters(arity = "0..1", paramLabel = "WHEN", descriptionKey = "archive.option.when")
    private String when;

    @Option(names = "--directory", paramLabel = "DIR", descriptionKey = "archive.option.store")
    private String directory;

    @Option(names = "--keep", paramLabel = "N", descriptionKey = "archive.option.keep")
    private Integer keep;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            descriptionKey = "archive.option.passphrase")
    private Path passphraseFile;

    @Option(names = "--off-site", paramLabel = "REMOTE", descriptionKey = "archive.option.off-site")
    private String offSite;

    @Option(
            names = "--rclone-config",
            paramLabel = "FILE",
            descriptionKey = "archive.option.rclone")
    private Path rcloneConfig;

    @Option(
            names = "--off-site-keep",
            paramLabel = "N",
            descriptionKey = "archive.option.off-site-keep")
    private Integer offSiteKeep;

    @Option(
            names = "--point-in-time",
            negatable = true,
            descriptionKey = "archive.option.point-in-time")
    private Boolean pointInTime;

    @Option(names = "--exclude", paramLabel = "NAME", descriptionKey = "archive.option.exclude")
    private List<String> exclude;

    @Option(names = "--drill", paramLabel = "WHEN", descriptionKey = "archive.option.drill")
    private String drill;

    @Option(names = "--compare", paramLabel = "WHEN", descriptionKey = "archive.option.compare")
    private String compare;

    @Option(
            names = "--incremental",
            paramLabel = "MODE",
            descriptionKey = "archive.option.incremental")
    private String incremental;

    @Option(names = "--bandwidth", paramLabel = "MBIT", descriptionKey = "archive.option.bandwidth")
    private String bandwidth;

    @Option(names = "--keep-daily", paramLabel = "N", descriptionKey = "archive.option.keep-daily")
    private Integer keepDaily;

    @Option(
            names = "--keep-weekly",
            paramLabel = "N",
            descriptionKey = "archive.option.keep-weekly")
    private Integer keepWeekly;

    @Option(
            names = "--keep-monthly",
            paramLabel = "N",
            descriptionKey = "archive.option.keep-monthly")
    private Integer keepMonthly;

    @Option(
            names = "--off-site-expiry",
            paramLabel = "DAYS",
            descriptionKey = "archive.option.off-site-expiry")
    private Integer offSiteExpiry;

    @Option(names = "--hold", paramLabel = "ARCHIVE", descriptionKey = "archive.option.hold")
    private List<String> hold;

    public ScheduleBackupCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        Map<String, Object> change = new HashMap<>();
        change.put("schedule", when);
        change.put("directory", directory);
        change.put("keep", keep);
        change.put("offSite", offSite);
        change.put("offSiteKeep", offSiteKeep);
        change.put("pointInTime", pointInTime);
        change.put("exclude", List.of("none").equals(exclude) ? List.of() : exclude);
        change.put("drill", drill);
        change.put("compare", compare);
        Map<String, Object> storage = new HashMap<>();
        storage.put("incremental", incremental);
        storage.put("bandwidth", bandwidth);
        storage.put("keepDaily", keepDaily);
        storage.put("keepWeekly", keepWeekly);
        storage.put("keepMonthly", keepMonthly);
        storage.put("offSiteExpiry", offSiteExpiry);
        storage.put("hold", List.of("none").equals(hold) ? List.of() : hold);
        storage.values().removeIf(Objects::isNull);
        change.put("storage", storage.isEmpty() ? null : storage);
        if (rcloneConfig != null || (offSite != null && !offSite.equals("off"))) {
            change.put("rcloneConfig", ClusterBackupCommands.rcloneConfig(console, rcloneConfig));
        }
        if (passphraseFile != null) {
            change.put(
                    "passphrase",
                    ClusterBackupCommands.passphrase(console, passphraseFile).reveal());
        }
        change.values().removeIf(Objects::isNull);
        NodeClient client = node.client(console).waiting(ClusterBackupCommands.START_LIMIT);
        JsonNode answer = change.isEmpty() ? client.get(PATH) : client.change("PUT", PATH, change);
        BackupSchedule schedule = client.as(answer, BackupSchedule.class);
        tell(answer, () -> print(schedule));
        return ExitCode.DONE;
    }

    private void print(BackupSchedule schedule) {
        console.say(
                "archive.schedule",
                schedule.schedule(),
                schedule.directory(),
                schedule.keep(),
                Objects.requireNonNullElse(schedule.nextRun(), "-"));
        console.say(
                "archive.options",
                schedule.offSite(),
                schedule.offSiteKeep(),
                schedule.pointInTime() ? "on" : "off",
                schedule.drill(),
                schedule.compare(),
                schedule.exclude().isEmpty() ? "-" : String.join(", ", schedule.exclude()));
        BackupStorage storage = schedule.storage();
        if (storage != null) {
            console.say(
                    "archive.storage",
                    storage.incremental(),
                    storage.bandwidth(),
                    storage.keepDaily(),
                    storage.keepWeekly(),
                    storage.keepMonthly(),
                    storage.offSiteExpiry());
            Objects.requireNonNullElse(storage.hold(), List.<String>of())
                    .forEach(name -> console.say("archive.held", name));
        }
    }
}
