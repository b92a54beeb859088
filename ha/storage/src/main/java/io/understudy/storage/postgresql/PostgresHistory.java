package io.understudy.storage.postgresql;

import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.SplitCopies;
import io.understudy.storage.replica.ConfirmedPosition;
import io.understudy.storage.replica.CopyHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A position is the system ID, a timeline and the end of a record. A replica adds that record's
 * start and checksum, because a primary that was set back writes other records at the same
 * positions.
 */
record PostgresHistory(CopyDirectory directory, ConfirmedPosition confirmed)
        implements CopyHistory {

    private static final Pattern POSITION =
            Pattern.compile(
                    "(?<system>-?\\d+) (?<timeline>\\d+) (?<end>\\w+/\\w+)(?: (?<start>\\w+/\\w+) (?<checksum>-?\\d+))?");

    /** Not the flushed position, which may lie within a record that a promotion discards. */
    private static final String REPLAYED =
            """
            SELECT system_identifier || ' '
                || ('x' || substr(pg_walfile_name(replay_lsn), 1, 8))::bit(32)::int || ' ' || replay_lsn
            FROM pg_stat_replication, pg_control_system()
            WHERE application_name = '%s' AND %s
            """;

    /** Records how far the standby of this running primary is; does not block. */
    void trackStandby(Sessions own, String standby) {
        confirmed.updateIfDue(
                () ->
                        own.run(
                                Duration.ofSeconds(2),
                                connection ->
                                        Queries.text(
                                                connection,
                                                REPLAYED.formatted(standby, Queries.FOLLOWS))));
    }

    @Override
    public Optional<String> sharedPosition() throws IOException {
        Path data = directory.data();
        if (!directory.exists() || directory.isUntried() || SplitCopies.isMarked(directory)) {
            return Optional.empty();
        }
        Optional<String> asPrimary = confirmed.read();
        if (asPrimary.isPresent()
                || !Files.exists(data.resolve("standby.signal"))
                || Files.exists(data.resolve(PrimaryMarker.FILE))) {
            return asPrimary;
        }
        long system = ControlFile.read(data).systemId();
        try (WalReader log = new WalReader(data)) {
            return log.last()
                    .map(
                            last ->
                                    "%s %s %s %s %s"
                                            .formatted(
                                                    system,
                                                    last.timeline(),
                                                    last.end(),
                                                    last.start(),
                                                    last.checksum()));
        }
    }

    @Override
    public boolean lacks(String position) throws IOException {
        Matcher other = POSITION.matcher(position);
        if (!directory.exists()
                || !other.matches()
                || ControlFile.read(directory.data()).systemId()
                        != Long.parseLong(other.group("system"))) {
            return false;
        }
        try (WalReader log = new WalReader(directory.data())) {
            Optional<WalRecord> last = log.last();
            if (last.isEmpty()) {
                return false;
            }
            int timeline = Integer.parseInt(other.group("timeline"));
            NavigableMap<Integer, LogPosition> ends =
                    new TreeMap<>(
                            TimelineHistory.read(directory.data(), last.get().timeline()).ends());
            ends.put(last.get().timeline(), last.get().end());
            if (isRestoredAfter(timeline, ends)) {
                return false;
            }
            return !ends.containsKey(timeline)
                    || LogPosition.parse(other.group("end")).isAfter(ends.get(timeline))
                    || (other.group("start") != null && differs(log, other));
        }
    }

    private static boolean isRestoredAfter(int timeline, NavigableMap<Integer, LogPosition> ends) {
        return ends.tailMap(timeline, false).keySet().stream()
                .anyMatch(
                        later ->
                                ends.subMap(later - PostgresRestore.TIMELINE_GAP, later).isEmpty());
    }

    private static boolean differs(WalReader log, Matcher other) throws IOException {
        LogPosition start = LogPosition.parse(other.group("start"));
        int checksum = Integer.parseInt(other.group("checksum"));
        log.seek(start);
        return !log.isRecycled(start)
                && log.next().filter(own -> own.checksum() == checksum).isEmpty();
    }
}
