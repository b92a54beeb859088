package io.understudy.backup.cluster;

import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.EntryWriter;
import io.understudy.backup.archive.LogCipher;
import io.understudy.backup.archive.Store;
import io.understudy.backup.repository.LogChain;
import io.understudy.backup.repository.LogPiece;
import io.understudy.backup.set.BlockOutputStream;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.text.Phrase;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Saves the log of one database in the repository. The primary uploads; both nodes keep the log
 * that is not there yet, so that a new primary continues without a gap. Nothing is spooled: while
 * the repository is away the database keeps its own log, within the limits of {@link
 * ChangeLog#hold}.
 */
final class DatabaseLog {
    private static final Duration INTERVAL = Duration.ofSeconds(55);
    private static final Duration REPORT_AFTER = Duration.ofMinutes(5);

    /** The nodes' clocks may differ by this much. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    /** Other databases get their turn after so many pieces of a backlog. */
    private static final int PIECES_AT_ONCE = 8;

    private final NodeAccess node;
    private final Store store;
    private final Path file;
    private volatile Marker marker;
    private volatile LogPiece.Base base;
    private volatile boolean urgent;
    private volatile Phrase problem;
    private volatile State state = new State(null, List.of(), null, false);
    private long shippedAt;
    private long failingSince;
    private long epoch;

    /**
     * Where the saved log ends.
     *
     * @param target stands for the repository and the passphrase
     * @param chain the ID with which the unbroken log began
     * @param reported whether an event has said that uploads fail
     */
    record Marker(
            String target,
            String chain,
            String piece,
            String position,
            Instant time,
            boolean reported) {
        Marker reported(boolean value) {
            return new Marker(target, chain, piece, position, time, value);
        }
    }

    /**
     * What the primary tells the other nodes.
     *
     * @param needsBase whether no archive leads to the present end of the log
     */
    record State(Marker marker, List<LogChain.Window> windows, Phrase problem, boolean needsBase) {}

    /** What uploads need. */
    record Target(String id, Repositories repositories, ArchiveKey key) {}

    DatabaseLog(NodeAccess node, Store store) {
        this.node = node;
        this.store = store;
        file =
                node.data()
                        .resolve("cluster-backup-logs")
                        .resolve(store.instance())
                        .resolve(store.name() + ".json");
        try {
            marker =
                    Files.exists(file)
                            ? PeerJson.read(Files.readAllBytes(file), Marker.class)
                            : null;
        } catch (IOException e) {
            System.getLogger(DatabaseLog.class.getName())
                    .log(System.Logger.Level.WARNING, "the log of " + store + " begins anew", e);
        }
    }

    private ChangeLog log() throws DatabaseException {
        return node.baseBackups(store.instanceName(), store.name())
                .flatMap(BaseBackups::changeLog)
                .orElseThrow(() -> new DatabaseException("heard.backup-not-served", store));
    }

    private synchronized void save(Marker next) throws IOException {
        if (!next.equals(marker)) {
            DurableFile.makeDirectories(file.getParent());
            DurableFile.replace(file, PeerJson.write(next));
            marker = next;
        }
    }

    State state() {
        return state;
    }

    /**
     * Returns a fault while uploads keep failing. The marker carries it over a restart or failover.
     */
    Optional<Fault> fault() {
        Phrase why = Objects.requireNonNullElse(problem, Phrase.of("backup.last-upload-failed"));
        return Optional.ofNullable(marker)
                .filter(Marker::reported)
                .map(
                        end ->
                                Fault.of(
                                                "CLUSTER_BACKUP_LOG_FAILED",
                                                Severity.WARNING,
                                                store,
                                                why,
                                                RunSummary.seconds(end.time()))
                                        .inInstance(store.instance())
                                        .about(store.name()));
    }

    /** Keeps the log that is not saved. A standby moves on to what the primary has offered. */
    synchronized void hold(Optional<Marker> offered) throws DatabaseException, IOException {
        if (offered.isPresent() && log().hold(offered.get().position())) {
            save(offered.get());
        } else if (marker != null) {
            log().hold(marker.position());
        }
    }

    /** Stops keeping log. */
    synchronized void release() throws DatabaseException, IOException {
        if (Files.exists(file)) {
            log().release();
            Files.delete(file);
        }
        Marker last = marker;
        marker = null;
        if (last != null && last.reported()) {
            tell("INFO", "CLUSTER_BACKUP_LOG_SAVED", Map.of());
        }
    }

    /** Returns the last piece before a backup that begins now. */
    synchronized String begin(String target)
            throws DatabaseException, IOException, InterruptedException {
        if (marker == null || !marker.target().equals(target)) {
            restart(target);
        }
        return marker.piece();
    }

    private synchronized void restart(String target)
            throws DatabaseException, IOException, InterruptedException {
        String id = LogPiece.newId();
        save(
                new Marker(
                        target,
                        id,
                        id,
                        log().position(),
                        node.wall().instant().truncatedTo(ChronoUnit.MILLIS),
                        marker != null && marker.reported()));
        log().hold(marker.position());
    }

    /** A backup has ended; the next piece says so. */
    void backedUp(LogPiece.Base ended) {
        base = ended;
        hurry();
    }

    void hurry() {
        urgent = true;
    }

    /** Uploads the new log of this primary if that is due. For one thread. */
    void ship(Target target) throws InterruptedException {
        long now = node.nanos().getAsLong();
        long current = node.epoch(store.instanceName());
        if (urgent || current != epoch || now - shippedAt > INTERVAL.toNanos()) {
            urgent = false;
            epoch = current;
            shippedAt = now;
            try {
                shipPieces(target);
                problem = null;
                report(false);
            } catch (DatabaseException | IOException e) {
                failed(e, now);
            }
        }
        Marker end = marker;
        List<LogChain> chains =
                target.repositories().index().chains().getOrDefault(store, List.of());
        boolean based =
                end == null
                        || chains.stream()
                                .anyMatch(
                                        chain ->
                                                !chain.bases().isEmpty()
                                                        && chain.pieces().stream()
                                                                .anyMatch(
                                                                        piece ->
                                                                                piece.id()
                                                                                        .equals(
                                                                                                end
                                                                                                        .piece())));
        state =
                new State(
                        end,
                        LogChain.windows(chains),
                        problem,
                        !based
                                && base == null
                                && problem == null
                                && target.repositories().problem().isEmpty());
    }

    /** Saves the rest of the log under a passphrase that is being replaced. */
    void finish(Target former) throws InterruptedException {
        Marker end = marker;
        if (end != null && end.target().equals(former.id())) {
            hurry();
            ship(former);
        }
    }

    private void failed(Exception cause, long now) {
        failingSince = problem == null ? now : failingSince;
        problem =
                Phrase.of(
                        "backup.log-not-saved", store, BackupException.of(cause).failure().whole());
        try {
            if (now - failingSince >= REPORT_AFTER.toNanos()) {
                report(true);
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
        System.getLogger(DatabaseLog.class.getName())
                .log(System.Logger.Level.DEBUG, "the status shows it", cause);
    }

    private synchronized void report(boolean failing) throws IOException {
        if (marker != null && marker.reported() != failing) {
            save(marker.reported(failing));
            tell(
                    failing ? "WARNING" : "INFO",
                    failing ? "CLUSTER_BACKUP_LOG_FAILED" : "CLUSTER_BACKUP_LOG_SAVED",
                    failing ? Map.of("why", problem) : Map.of());
        }
    }

    private void tell(String severity, String code, Map<String, Object> details) {
        Map<String, Object> all = new HashMap<>(details);
        all.put("database", store.name());
        node.tell(Optional.of(store.instanceName()), severity, code, all);
    }

    private void shipPieces(Target target)
            throws DatabaseException, IOException, InterruptedException {
        begin(target.id());
        Duration back = Duration.between(node.wall().instant(), marker.time());
        try {
            if (back.compareTo(CLOCK_TOLERANCE) > 0) {
                gap(target, Phrase.of("backup.clock-set-back", back.toSeconds()));
            }
            for (int count = 0; count < PIECES_AT_ONCE; count++) {
                if (shipPiece(target)) {
                    return;
                }
            }
            hurry();
        } catch (ChangeLog.GapException e) {
            gap(target, e.phrase());
        }
    }

    private void gap(Target target, Phrase why)
            throws DatabaseException, IOException, InterruptedException {
        Instant until = marker.time().truncatedTo(ChronoUnit.SECONDS);
        restart(target.id());
        base = null;
        tell("WARNING", "CLUSTER_BACKUP_LOG_GAP", Map.of("why", why, "time", until.toString()));
    }

    /** Returns whether the piece reaches the present. */
    private boolean shipPiece(Target target)
            throws DatabaseException, IOException, InterruptedException {
        Marker from = marker;
        LogPiece.Base ended = base;
        Instant time = node.wall().instant().truncatedTo(ChronoUnit.MILLIS);
        String id = LogPiece.newId();
        String prefix = target.repositories().prefix();
        Path content =
                Files.createDirectories(target.repositories().scratch(), PrivateFiles.NEW_DIRECTORY)
                        .resolve("piece");
        try {
            ChangeLog.End end =
                    write(
                            content,
                            from,
                            target.key(),
                            new LogPiece(
                                            prefix,
                                            store,
                                            time,
                                            epoch,
                                            id,
                                            from.piece(),
                                            Optional.empty(),
                                            0)
                                    .identity());
            LogPiece piece =
                    new LogPiece(
                            prefix,
                            store,
                            end.complete() ? time : from.time(),
                            epoch,
                            id,
                            from.piece(),
                            Optional.ofNullable(ended).filter(any -> end.complete()),
                            Files.size(content));
            target.repositories().require().put(piece.name(), content, bytes -> {});
            target.repositories().added(piece, content);
            synchronized (this) {
                if (from.equals(marker)) {
                    save(
                            new Marker(
                                    from.target(),
                                    from.chain(),
                                    id,
                                    end.position(),
                                    piece.time(),
                                    from.reported()));
                }
                if (piece.base().isPresent() && base == ended) {
                    base = null;
                    // The window opens with the next piece.
                    hurry();
                }
            }
            return end.complete();
        } finally {
            Files.deleteIfExists(content);
        }
    }

    private ChangeLog.End write(Path content, Marker from, ArchiveKey key, String identity)
            throws DatabaseException, IOException, InterruptedException {
        try (OutputStream out = Files.newOutputStream(content);
                BlockOutputStream blocks = LogCipher.encrypt(out, key, identity)) {
            EntryWriter entries = new EntryWriter(blocks);
            OutputStream entry = new BufferedOutputStream(entries.begin("log"), 64 * 1024);
            ChangeLog.End end = log().read(from.position(), entry);
            entry.flush();
            entries.end();
            entries.finish();
            blocks.finish();
            return end;
        }
    }
}
