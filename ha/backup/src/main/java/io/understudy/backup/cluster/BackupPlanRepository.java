package io.understudy.backup.cluster;

import io.understudy.backup.api.ClusterBackups;
import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.archive.Passphrase;
import io.understudy.cluster.configuration.ReplicatedDocument;
import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.RefusedException;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Keeps the plan in a replicated document. A result waits here until a majority has stored it. */
final class BackupPlanRepository {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Optional<Generation> restored;
    private final ReplicatedDocument<BackupPlan> document;
    private final ClusterCipher cipher;
    private final NodeAccess node;
    private final String generated;

    /** At most one for each combination of kind, success and schedule. */
    private final Map<List<Object>, RunSummary> unsaved = new ConcurrentHashMap<>();

    /** The stored rclone configuration and its replacement, or null. */
    private final AtomicReference<Map.Entry<String, String>> unsavedConfig =
            new AtomicReference<>();

    BackupPlanRepository(NodeAccess node) {
        this.node = node;
        generated =
                node.derive("cluster-backup/generated-passphrase")
                        .substring(0, 30)
                        .replaceAll("(.{6})(?!$)", "$1-");
        saveGeneratedPassphrase();
        restored = Generation.ofDisk(node);
        document = document(node);
        cipher =
                new ClusterCipher(
                        HexFormat.of().parseHex(node.derive("cluster-backup/passphrase")),
                        new SecureRandom());
    }

    BackupPlan plan() {
        return withUnsaved(document.get());
    }

    /** Returns the plan as a majority has stored it. */
    static BackupPlan stored(NodeAccess node) {
        return document(node).get();
    }

    private static ReplicatedDocument<BackupPlan> document(NodeAccess node) {
        return new ReplicatedDocument<>(node.backupState(), BackupPlan.class, BackupPlan.INITIAL);
    }

    private BackupPlan withUnsaved(BackupPlan stored) {
        BackupPlan plan = stored.restoredAs(restored);
        for (RunSummary run : unsaved.values()) {
            plan = plan.with(run);
        }
        return plan;
    }

    /** Returns the schedule's passphrase; empty if there is none, or the secret has changed. */
    Optional<Passphrase> passphrase() {
        return decrypt(plan().passphrase()).map(Passphrase::of);
    }

    /** Returns whether the schedule has the passphrase that the nodes derive from their secret. */
    boolean hasGeneratedPassphrase() {
        return decrypt(plan().passphrase()).equals(Optional.of(generated));
    }

    /** Leaves the generated passphrase where a restore by hand finds it. */
    private void saveGeneratedPassphrase() {
        Path file = node.data().resolve(ClusterBackups.PASSPHRASE_FILE);
        try {
            if (Files.notExists(file)) {
                DurableFile.replace(file, (generated + "\n").getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            System.getLogger(BackupPlanRepository.class.getName())
                    .log(System.Logger.Level.WARNING, file + " is written at the next start", e);
        }
    }

    Optional<String> decrypt(String stored) {
        return cipher.decrypt(stored).filter(text -> !text.isEmpty());
    }

    /** Returns null for null. */
    String encrypt(String secret) {
        return secret == null ? null : cipher.encrypt(secret);
    }

    /**
     * Stores what rclone has changed, unless an operator has replaced the configuration. Does not
     * block.
     */
    void updateRcloneConfig(String before, String after) {
        unsavedConfig.updateAndGet(
                earlier ->
                        Map.entry(
                                earlier != null
                                                && earlier.getValue().equals(before)
                                                && hasRcloneConfig(plan(), earlier.getKey())
                                        ? earlier.getKey()
                                        : before,
                                after));
        flush();
    }

    private boolean hasRcloneConfig(BackupPlan plan, String text) {
        return decrypt(plan.options().rcloneConfig()).equals(Optional.of(text));
    }

    private void flushRcloneConfig() {
        Map.Entry<String, String> update = unsavedConfig.get();
        if (update != null) {
            document.change(
                            "understudy",
                            plan ->
                                    hasRcloneConfig(plan, update.getKey())
                                            ? plan.withRcloneConfig(encrypt(update.getValue()))
                                            : plan)
                    .thenAccept(
                            stored -> {
                                if (!hasRcloneConfig(stored, update.getKey())) {
                                    unsavedConfig.compareAndSet(update, null);
                                }
                            });
        }
    }

    /** Records an ended backup. Does not block. */
    void record(RunSummary run) {
        unsaved.put(List.of(run.kind(), run.error() == null, run.scheduled()), run);
        flush();
    }

    /** Proposes the results and the generation that a majority lacks. Does not block. */
    void flush() {
        flushRcloneConfig();
        BackupPlan known = document.get();
        if (!unsaved.isEmpty()
                || !known.restoredAs(restored).equals(known)
                || known.needsDefaults()) {
            document.change(
                            "understudy",
                            plan ->
                                    withUnsaved(plan)
                                            .withDefaults(
                                                    encrypt(generated), node.wall().instant()))
                    .thenAccept(
                            stored ->
                                    unsaved.values().removeIf(r -> stored.with(r).equals(stored)));
        }
    }

    void change(BackupScheduleChange change, BackupPlan.Setup setup, Instant now, String by)
            throws RefusedException {
        Phrase unconfirmed = Phrase.of("no-majority-confirmed-in-time", TIMEOUT.toSeconds());
        RefusedException unknown = new RefusedException(ErrorCode.OUTCOME_UNKNOWN, unconfirmed);
        BackupPlan stored =
                MajorityWait.on(
                        document.change(by, plan -> plan.with(change, setup, now)),
                        TIMEOUT,
                        unconfirmed,
                        cause -> unknown);
        if (!stored.with(change, setup, now).equals(stored)) {
            throw unknown;
        }
    }
}
