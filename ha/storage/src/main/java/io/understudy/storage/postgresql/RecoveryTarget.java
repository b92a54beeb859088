package io.understudy.storage.postgresql;

import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a restore ends.
 *
 * @param last the start of the last record to replay
 * @param hasTablespaces whether the log creates any
 */
record RecoveryTarget(LogPosition last, boolean hasTablespaces) {

    /**
     * Overrides what a restore by hand or by another tool has left in postgresql.auto.conf. Only
     * the command line outranks that file.
     */
    static final List<String> NONE =
            List.of(
                    "recovery_target=",
                    "recovery_target_name=",
                    "recovery_target_time=",
                    "recovery_target_xid=",
                    "recovery_target_lsn=",
                    "recovery_min_apply_delay=0",
                    "restore_command=",
                    "recovery_end_command=",
                    "archive_cleanup_command=");

    private static final Pattern START = Pattern.compile("START WAL LOCATION: (\\S+)");

    /** Returns the settings with which PostgreSQL replays that record last, or fails. */
    List<String> settings() {
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "recovery_target_lsn=" + last,
                                "recovery_target_inclusive=on",
                                "recovery_target_action=promote"));
        if (hasTablespaces) {
            // Unknown before 13.8 and 14.5.
            settings.add("allow_in_place_tablespaces=on");
        }
        return settings;
    }

    /**
     * Returns where the last transaction before a time ends, or the last of all, and moves the
     * tablespaces that the log creates into the copy. PostgreSQL's own target time would also
     * replay what precedes the next commit, such as the file deletions of DROP DATABASE.
     *
     * @param lastPiece where the last piece of saved log begins
     * @throws IOException if the valid log ends before the end of the backup, that time or that
     *     piece
     */
    static RecoveryTarget prepare(Path data, Optional<Instant> until, LogPosition lastPiece)
            throws IOException {
        LogPosition start = backupStart(data);
        Optional<LogPosition> target = Optional.empty();
        LogPosition reached = start;
        boolean tablespaces = false;
        try (WalReader log = new WalReader(data)) {
            log.seek(start);
            for (Optional<WalRecord> next = log.next(); next.isPresent(); next = log.next()) {
                WalRecord one = next.get();
                Optional<Instant> time = target.flatMap(consistent -> one.transactionEnd());
                if (time.isPresent() && until.isPresent() && !time.get().isBefore(until.get())) {
                    return new RecoveryTarget(target.orElseThrow(), tablespaces);
                } else if (time.isPresent() || (target.isEmpty() && one.endsBackupFrom(start))) {
                    target = Optional.of(one.start());
                } else if (one.createsTablespace()) {
                    log.overwrite(one.withTablespaceInPlace());
                    tablespaces = true;
                }
                reached = one.end();
            }
            if (target.isEmpty() || until.isPresent() || lastPiece.isAfter(reached)) {
                throw new PhrasedIOException("storage.log-ends-early", reached);
            }
        }
        return new RecoveryTarget(target.get(), tablespaces);
    }

    private static LogPosition backupStart(Path data) throws IOException {
        Matcher label = START.matcher(Files.readString(data.resolve("backup_label")));
        if (!label.find()) {
            throw new PhrasedIOException("storage.no-log-start");
        }
        return LogPosition.parse(label.group(1));
    }
}
