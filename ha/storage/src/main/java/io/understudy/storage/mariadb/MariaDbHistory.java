package io.understudy.storage.mariadb;

import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.data.SplitCopies;
import io.understudy.storage.replica.ConfirmedPosition;
import io.understudy.storage.replica.CopyHistory;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A position is the {@link Lineage} and a list of GTIDs. A replica adds its last transaction and
 * the time of that, because a primary that was set back gives the same GTIDs to other transactions.
 */
record MariaDbHistory(AdoptedServer host, ConfirmedPosition confirmed) implements CopyHistory {

    /** MySQL's UUID or MariaDB's domain and server, and the last number after it. */
    private static final Pattern GTID =
            Pattern.compile("([\\p{XDigit}-]{36}(?=:)|\\d+-\\d+)(?:[:-](\\d{1,18}))+");

    /** The newest file may be empty after a crash. */
    private static final int SCANNED_FILES = 2;

    /** Records how far the standby of this running primary is; does not block. */
    void trackStandby(ReplicaStatus standby) {
        confirmed.updateIfDue(
                () -> Optional.of(host.id() + " " + standby.received().replaceAll("\\s", "")));
    }

    private DataFiles files() {
        return new DataFiles(host.directory());
    }

    @Override
    public Optional<String> sharedPosition() throws IOException {
        if (!host.directory().exists() || SplitCopies.isMarked(host.directory())) {
            return Optional.empty();
        }
        if (files().mayHaveOwnWrites()) {
            return confirmed.read();
        }
        Scan received = new Scan("");
        received.readNewest(files().logs(DataFiles.RELAY_LOG));
        String gtids =
                received.highest.entrySet().stream()
                        .map(one -> one.getKey() + ":" + one.getValue())
                        .collect(Collectors.joining(","));
        return Optional.of(
                host.id()
                        + " "
                        + gtids
                        + received.last
                                .map(last -> " " + last.gtid() + " " + last.time())
                                .orElse(""));
    }

    @Override
    public boolean lacks(String position) throws IOException {
        String[] other = position.split(" ", -1);
        if (other.length < 2
                || !host.directory().exists()
                || !host.id().equals(other[0])
                || files().firstStart().isPresent()) {
            return false;
        }
        Scan own = new Scan("");
        own.readNewest(files().logs(DataFiles.RELAY_LOG));
        own.readNewest(files().logs(DataFiles.BINLOG));
        // The logs say nothing of a server whose transactions all came with the seed.
        boolean behind =
                numbers(other[1]).entrySet().stream()
                        .anyMatch(
                                one ->
                                        own.highest.getOrDefault(one.getKey(), Long.MAX_VALUE)
                                                < one.getValue());
        return behind
                || (other.length == 4
                        && find(other[2])
                                .filter(one -> !one.time().toString().equals(other[3]))
                                .isPresent());
    }

    private Optional<Transaction> find(String gtid) throws IOException {
        List<Path> logs = files().logs(DataFiles.BINLOG);
        for (int i = logs.size() - 1; i >= 0; i--) {
            Scan scan = new Scan(gtid);
            scan.read(logs.get(i));
            if (scan.hasFound()) {
                return scan.last;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the highest number of each server. {@link GtidPosition} has one for a whole domain.
     */
    private static Map<String, Long> numbers(String gtids) {
        return GTID.matcher(gtids)
                .results()
                .collect(
                        Collectors.toMap(
                                gtid -> gtid.group(1),
                                gtid -> Long.valueOf(gtid.group(2)),
                                Math::max));
    }

    private record Transaction(String gtid, Instant time) {}

    /** Reads logs to their end, or until it has passed a transaction. */
    private static final class Scan {

        private final String wanted;
        private final Map<String, Long> wantedNumber;
        private final Map<String, Long> highest = new TreeMap<>();
        private Optional<Transaction> last = Optional.empty();

        /**
         * @param wanted a GTID, or empty
         */
        Scan(String wanted) {
            this.wanted = wanted;
            this.wantedNumber = numbers(wanted);
        }

        boolean hasFound() {
            return last.filter(one -> one.gtid().equals(wanted)).isPresent();
        }

        private boolean hasPassed() {
            return wantedNumber.entrySet().stream()
                    .anyMatch(one -> highest.getOrDefault(one.getKey(), 0L) >= one.getValue());
        }

        void readNewest(List<Path> logs) throws IOException {
            for (Path log : logs.subList(Math.max(0, logs.size() - SCANNED_FILES), logs.size())) {
                read(log);
            }
        }

        void read(Path log) throws IOException {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(log))) {
                byte[] magic = in.readNBytes(BinlogEvents.MAGIC.length);
                boolean encrypted = Arrays.equals(magic, BinlogEvents.ENCRYPTED_MAGIC);
                BinlogEvents events = new BinlogEvents(in, Files.size(log) - magic.length);
                while (!encrypted && !hasPassed() && events.next()) {
                    encrypted = events.type() == BinlogEvents.ENCRYPTION;
                    if (events.beginsTransaction() || events.listsGtids()) {
                        String gtids = String.join(",", events.gtids());
                        numbers(gtids)
                                .forEach(
                                        (server, number) ->
                                                highest.merge(server, number, Math::max));
                        last =
                                events.listsGtids()
                                        ? last
                                        : Optional.of(new Transaction(gtids, events.time()));
                    }
                }
                if (encrypted) {
                    throw new IOException(log + " is encrypted");
                }
            }
        }
    }
}
