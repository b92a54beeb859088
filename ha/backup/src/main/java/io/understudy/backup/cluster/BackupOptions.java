package io.understudy.backup.cluster;

import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Lookalikes;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.time.Schedule;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The settings of the cluster backups besides their time, directory and passphrase.
 *
 * @param offSite an rclone remote, or {@value #OFF}
 * @param rcloneConfig encrypted; empty if there is none
 * @param offSiteKeep null for the number of the directory; 0 to delete nothing
 * @param exclude stores
 */
record BackupOptions(
        String offSite,
        String rcloneConfig,
        Integer offSiteKeep,
        boolean pointInTime,
        List<String> exclude,
        String drill,
        String compare,
        StorageOptions storage) {
    BackupOptions {
        exclude = Objects.requireNonNullElse(exclude, List.of());
        storage =
                Objects.requireNonNullElse(
                        storage,
                        offSite.equals(OFF)
                                ? StorageOptions.DEFAULT
                                : StorageOptions.SELF_CONTAINED);
    }

    static final String OFF = "off";
    static final BackupOptions NONE = new BackupOptions(OFF, "", null, false, null, OFF, OFF, null);

    private static final int MAX_CONFIG_CHARACTERS = 64 * 1024;

    /** Applies a change whose secrets are already encrypted. */
    BackupOptions with(
            BackupScheduleChange change, boolean defaultLog, String defaultDrill, int formerKeep) {
        // Giving up the local copy must not change what is kept off site.
        Integer kept =
                offSiteKeep == null && Objects.equals(change.keep(), 0)
                        ? Integer.valueOf(formerKeep)
                        : offSiteKeep;
        String target = Objects.requireNonNullElse(change.offSite(), offSite).strip();
        return new BackupOptions(
                target.isEmpty() ? OFF : target,
                target.isEmpty() || target.equals(OFF)
                        ? ""
                        : Objects.requireNonNullElse(change.rcloneConfig(), rcloneConfig),
                change.offSiteKeep() != null ? change.offSiteKeep() : kept,
                Objects.requireNonNullElse(change.pointInTime(), defaultLog),
                Objects.requireNonNullElse(change.exclude(), exclude),
                plain(change.drill(), defaultDrill),
                plain(change.compare(), compare),
                storage.with(change.storage()));
    }

    static String plain(String typed, String stored) {
        return Lookalikes.plain(Objects.requireNonNullElse(typed, stored)).strip();
    }

    boolean hasOffSite() {
        return !offSite.equals(OFF);
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>(storage.problems());
        Map.of("drill", drill, "compare", compare)
                .forEach(
                        (field, times) ->
                                Schedule.fault(times)
                                        .ifPresent(
                                                fault ->
                                                        problems.add(
                                                                new Problem(
                                                                        field,
                                                                        fault.problem(),
                                                                        fault.mend()))));
        if (hasOffSite() && !ConfigSyntax.isRcloneRemote(offSite)) {
            problems.add(
                    new Problem(
                            "offSite",
                            Phrase.of("backup.not-a-remote"),
                            Phrase.of("backup.write-remote")));
        } else if (hasOffSite()
                && (rcloneConfig.isEmpty() || rcloneConfig.length() > MAX_CONFIG_CHARACTERS)) {
            problems.add(
                    new Problem(
                            "rcloneConfig",
                            Phrase.of(rcloneConfig.isEmpty() ? "missing" : "backup.out-of-range"),
                            Phrase.of("backup.give-rclone-config")));
        }
        if (offSiteKeep != null) {
            StorageOptions.range("offSiteKeep", offSiteKeep, BackupPlan.MAX_KEEP)
                    .ifPresent(problems::add);
        }
        return problems;
    }
}
