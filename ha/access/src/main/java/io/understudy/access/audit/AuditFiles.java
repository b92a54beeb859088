package io.understudy.access.audit;

import io.understudy.access.api.AuditLog;
import io.understudy.access.audit.model.AuditRecord;
import io.understudy.access.audit.model.AuditSearch;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.os.files.DurableFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Stores the audit records of one node in append-only JSON Lines files. Old files are deleted
 * whole. Thread-safe.
 */
final class AuditFiles {

    /** Retention; older files are deleted at the next rotation. */
    static final Duration RETENTION = Duration.ofDays(400);

    private static final Duration LONGEST = Duration.ofDays(30);

    /** Allowed clock error when a search skips files by their timestamps. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofDays(1);

    /** With {@link #MAX_FILES}: 1 GiB, some three million records. */
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    private static final int MAX_FILES = 256;

    /** Size of the test write; larger than any record. */
    private static final int TRIAL_BYTES = 16 * 1024;

    private static final int HASH_DIGITS = 16;

    private final String member;
    private final Path directory;
    private final Clock wall;
    private final int mostBytes;
    private final Duration lockTimeout;

    /** A hung disk blocks only the holder; other writers give up after {@link #lockTimeout}. */
    private final ReentrantLock writing = new ReentrantLock();

    private boolean known;
    private long number;
    private String last = "";
    private Path file;
    private Instant begun;

    AuditFiles(String member, Path directory, Clock wall) {
        this(member, directory, wall, MAX_BYTES, Duration.ofSeconds(2));
    }

    AuditFiles(String member, Path directory, Clock wall, int mostBytes, Duration lockTimeout) {
        this.member = member;
        this.directory = directory;
        this.wall = wall;
        this.mostBytes = mostBytes;
        this.lockTimeout = lockTimeout;
    }

    private interface Write {
        void run() throws IOException;
    }

    private void locked(Write write) throws IOException {
        try {
            if (!writing.tryLock(lockTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("the disk under " + directory + " does not answer");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the disk", e);
        }
        try {
            loadLastRecord();
            write.run();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            writing.unlock();
        }
    }

    /** Finds the last record. Runs at the first write, so that it does not delay startup. */
    private void loadLastRecord() throws IOException {
        if (known) {
            return;
        }
        DurableFile.makeDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        for (Path one : newestFirst()) {
            List<String> lines = lines(one);
            if (!lines.isEmpty()) {
                last = lines.get(lines.size() - 1);
                number = record(last).map(AuditRecord::number).orElseThrow();
                begun = record(lines.get(0)).map(AuditRecord::instant).orElseThrow();
                file = one;
                break;
            }
        }
        known = true;
    }

    private List<Path> newestFirst() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> all =
                    new ArrayList<>(
                            files.filter(f -> f.toString().endsWith(".jsonl")).sorted().toList());
            Collections.reverse(all);
            return all;
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    /** Returns the valid lines, skipping records that a crash truncated. */
    private static List<String> lines(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> record(line).isPresent())
                .toList();
    }

    private static Optional<AuditRecord> record(String line) {
        if (!line.startsWith("{")) {
            return Optional.empty();
        }
        try {
            AuditRecord read =
                    PeerJson.read(line.getBytes(StandardCharsets.UTF_8), AuditRecord.class);
            return Optional.of(read).filter(one -> one.time() != null);
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    /**
     * Appends a record and syncs it to disk.
     *
     * @param at when it happened; must be recent
     * @param times the number of occurrences
     */
    void add(AuditLog.Deed deed, Instant at, int times) throws IOException {
        locked(
                () -> {
                    rotateIfDue(wall.instant());
                    AuditRecord next =
                            new AuditRecord(
                                    number + 1,
                                    OffsetDateTime.ofInstant(at, wall.getZone())
                                            .truncatedTo(ChronoUnit.MILLIS)
                                            .toString(),
                                    member,
                                    deed.who(),
                                    deed.how(),
                                    deed.from(),
                                    deed.permission(),
                                    deed.object(),
                                    deed.before(),
                                    deed.after(),
                                    deed.outcome(),
                                    deed.comment(),
                                    times,
                                    hash(last),
                                    deed.action(),
                                    deed.operation());
                    byte[] line = PeerJson.write(next);
                    write(line);
                    number = next.number();
                    last = new String(line, StandardCharsets.UTF_8);
                });
    }

    /** Writes blank lines and truncates them again, to detect a full or failed disk. */
    void check() throws IOException {
        locked(
                () -> {
                    rotateIfDue(wall.instant());
                    byte[] blanks = new byte[TRIAL_BYTES];
                    Arrays.fill(blanks, (byte) '\n');
                    try (FileChannel channel = open()) {
                        long end = channel.size();
                        try {
                            DurableFile.write(channel.position(end), blanks);
                            channel.force(false);
                        } finally {
                            channel.truncate(end);
                        }
                    }
                });
    }

    private FileChannel open() throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private void write(byte[] line) throws IOException {
        try (FileChannel channel = open()) {
            channel.position(channel.size());
            if (channel.size() > 0) {
                // The line break also ends a record that a crash truncated.
                DurableFile.write(channel, new byte[] {'\n'});
            }
            DurableFile.write(channel, line);
            channel.force(false);
        }
    }

    /** Rotates the file if it is full or old, and applies the retention limits. */
    private void rotateIfDue(Instant now) throws IOException {
        boolean goesOn =
                file != null
                        && now.isBefore(begun.plus(LONGEST))
                        && (!Files.exists(file) || Files.size(file) < mostBytes);
        if (goesOn) {
            return;
        }
        List<Path> old = newestFirst();
        for (int i = 0; i < old.size(); i++) {
            Instant written = Files.getLastModifiedTime(old.get(i)).toInstant();
            if (i >= MAX_FILES - 1 || now.isAfter(written.plus(RETENTION))) {
                Files.delete(old.get(i));
            }
        }
        Path next = directory.resolve(String.format(Locale.ROOT, "%012d.jsonl", number + 1));
        Files.write(next, new byte[0], StandardOpenOption.CREATE);
        DurableFile.syncDirectory(directory);
        file = next;
        begun = now;
    }

    /** Returns the newest matching records, newest first. */
    List<AuditRecord> search(AuditSearch wanted) throws IOException {
        List<AuditRecord> found = new ArrayList<>();
        boolean enough = false;
        for (Path one : newestFirst()) {
            if (enough) {
                break;
            }
            // Read one more file: buffered refusals make neighbouring files overlap in time.
            enough = found.size() >= wanted.limit();
            try {
                Instant end = Files.getLastModifiedTime(one).toInstant();
                if (!wanted.isPast(begin(one).minus(CLOCK_TOLERANCE), end.plus(CLOCK_TOLERANCE))) {
                    new String(Files.readAllBytes(one), StandardCharsets.UTF_8)
                            .lines()
                            .filter(wanted::mayFit)
                            .flatMap(line -> record(line).stream())
                            .map(AuditRecord::redacted)
                            .filter(wanted::fits)
                            .forEach(found::add);
                }
            } catch (NoSuchFileException removed) {
                // A concurrent rotation deleted it.
                continue;
            }
        }
        found.sort(AuditRecord.NEWEST_FIRST);
        return List.copyOf(found.subList(0, Math.min(found.size(), wanted.limit())));
    }

    private static Instant begin(Path file) throws IOException {
        // The time is ASCII, whatever else the line holds.
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            String first = lines.readLine();
            return Optional.ofNullable(first)
                    .flatMap(AuditFiles::record)
                    .map(AuditRecord::instant)
                    .orElse(Instant.EPOCH);
        }
    }

    private static String hash(String line) {
        byte[] hash = NativeCrypto.sha256().digest(line.getBytes(StandardCharsets.UTF_8));
        return line.isEmpty() ? "" : HexFormat.of().formatHex(hash).substring(0, HASH_DIGITS);
    }
}
