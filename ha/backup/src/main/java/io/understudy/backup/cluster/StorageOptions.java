package io.understudy.backup.cluster;

import io.understudy.backup.repository.Bandwidth;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.view.ClusterBackupView.BackupStorage;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The stored form of {@link BackupStorage}.
 *
 * @param hold null until this release has stored the plan
 */
record StorageOptions(
        String incremental,
        String bandwidth,
        int keepDaily,
        int keepWeekly,
        int keepMonthly,
        int offSiteExpiry,
        List<String> hold) {
    static final String AUTO = "auto";
    static final String ON = "on";
    static final StorageOptions DEFAULT =
            new StorageOptions(AUTO, BackupOptions.OFF, 0, 0, 0, 0, null);

    /**
     * For a target that an earlier release has set up: the site may rely on self-contained
     * archives.
     */
    static final StorageOptions SELF_CONTAINED =
            new StorageOptions(BackupOptions.OFF, BackupOptions.OFF, 0, 0, 0, 0, null);

    private static final int MAX_EXPIRY_DAYS = 3660;
    private static final int MAX_HELD = 100;

    StorageOptions with(BackupStorage given) {
        BackupStorage change = Objects.requireNonNullElse(given, view());
        return new StorageOptions(
                BackupOptions.plain(change.incremental(), incremental).toLowerCase(Locale.ROOT),
                BackupOptions.plain(change.bandwidth(), bandwidth),
                Objects.requireNonNullElse(change.keepDaily(), keepDaily),
                Objects.requireNonNullElse(change.keepWeekly(), keepWeekly),
                Objects.requireNonNullElse(change.keepMonthly(), keepMonthly),
                Objects.requireNonNullElse(change.offSiteExpiry(), offSiteExpiry),
                Objects.requireNonNullElse(change.hold(), view().hold()));
    }

    BackupStorage view() {
        return new BackupStorage(
                incremental,
                bandwidth,
                keepDaily,
                keepWeekly,
                keepMonthly,
                offSiteExpiry,
                Objects.requireNonNullElse(hold, List.of()));
    }

    Optional<Duration> expiry() {
        return offSiteExpiry == 0 ? Optional.empty() : Optional.of(Duration.ofDays(offSiteExpiry));
    }

    /**
     * Returns whether an archive is to be kept for longer than the site's expiry leaves it whole.
     */
    boolean outlastsExpiry() {
        int days = Math.max(keepDaily, Math.max(7 * keepWeekly, 31 * keepMonthly));
        return offSiteExpiry > 0 && days > offSiteExpiry / 2;
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        if (!List.of(AUTO, ON, BackupOptions.OFF).contains(incremental)) {
            problems.add(
                    new Problem(
                            "incremental",
                            Phrase.of("is", incremental),
                            Phrase.of("backup.write-incremental")));
        }
        if (Bandwidth.parse(bandwidth).isEmpty()) {
            problems.add(
                    new Problem(
                            "bandwidth",
                            Phrase.of("is", bandwidth),
                            Phrase.of("backup.write-bandwidth")));
        }
        range("hold", view().hold().size(), MAX_HELD).ifPresent(problems::add);
        range("keepDaily", keepDaily, BackupPlan.MAX_KEEP).ifPresent(problems::add);
        range("keepWeekly", keepWeekly, BackupPlan.MAX_KEEP).ifPresent(problems::add);
        range("keepMonthly", keepMonthly, BackupPlan.MAX_KEEP).ifPresent(problems::add);
        range("offSiteExpiry", offSiteExpiry, MAX_EXPIRY_DAYS).ifPresent(problems::add);
        return problems;
    }

    static Optional<Problem> range(String field, int value, int max) {
        return value >= 0 && value <= max
                ? Optional.empty()
                : Optional.of(
                        new Problem(
                                field,
                                Phrase.of("backup.out-of-range"),
                                Phrase.of("write-number", 0, max)));
    }
}
