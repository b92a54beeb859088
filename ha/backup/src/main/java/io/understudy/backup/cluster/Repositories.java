package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.pack.Inventory;
import io.understudy.backup.pack.PackedArchives;
import io.understudy.backup.pack.Scrub;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.Bandwidth;
import io.understudy.backup.repository.DirectoryRepository;
import io.understudy.backup.repository.LogPiece;
import io.understudy.backup.repository.RcloneRepository;
import io.understudy.backup.repository.Repository;
import io.understudy.backup.repository.RepositoryIndex;
import io.understudy.backup.repository.SftpHostKeys;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;

/** Opens the repository of a plan, tests it for both nodes, and remembers what it holds. */
final class Repositories implements AutoCloseable {
    private static final PeerEndpoint<Probe, Void> PROBE =
            PeerEndpoint.nodeCall("/cluster-backup/probe", Probe.class, Void.class);

    private static final Duration PROBE_LIMIT = Duration.ofSeconds(25);
    private static final Duration LIST_EVERY = Duration.ofHours(1);
    private static final Duration LIST_AGAIN = Duration.ofMinutes(1);

    private final NodeAccess node;
    private final BackupPlanRepository plans;
    private final ExecutorService probes = Threads.shrinking("understudy-backup-probe", 2, 2);
    private final LocalLogCopy localLog;
    private RcloneRepository remote;
    private BackupOptions remoteOptions = BackupOptions.NONE;
    private volatile RepositoryIndex index = RepositoryIndex.EMPTY;
    private volatile Inventory inventory = Inventory.EMPTY;
    private volatile Optional<Phrase> problem = Optional.empty();
    private Object listedFor = "";
    private long listedAt;

    /** The last backup before the listing; null if there was none. */
    private volatile RunSummary listedAfter;

    /** Whether an archive may have been replaced since the listing. */
    private volatile boolean stale;

    private volatile String lastRunSeen = "";

    /** On the wire: a plan, and the file that its repository should have. */
    record Probe(BackupPlan plan, String name) {}

    Repositories(NodeAccess node, BackupPlanRepository plans) {
        this.node = node;
        this.plans = plans;
        localLog = new LocalLogCopy(node.data().resolve("cluster-backup-log-copy"));
        node.server()
                .handle(
                        PROBE,
                        request -> {
                            use(
                                    request.body().plan(),
                                    repository -> {
                                        try (InputStream in =
                                                repository.open(request.body().name())) {
                                            if (in.read() < 0) {
                                                throw new NoSuchFileException(
                                                        request.body().name());
                                            }
                                        }
                                    });
                            return null;
                        });
    }

    /** Returns where small files wait for their upload. */
    Path scratch() {
        return node.data().resolve("cluster-backup-scratch");
    }

    String prefix() {
        return new ArchiveDirectory(node, plans.plan()).prefix();
    }

    /** Returns the off-site target, or else a directory that was chosen; empty without either. */
    synchronized Optional<Repository> open() throws IOException {
        BackupPlan plan = plans.plan();
        BackupOptions options = plan.options();
        if (!options.hasOffSite()) {
            return plan.hasOwnDirectory()
                    ? Optional.of(new DirectoryRepository(new ArchiveDirectory(node, plan).path()))
                    : Optional.empty();
        }
        if (!options.offSite().equals(remoteOptions.offSite())) {
            RcloneRepository changed = remote(options);
            changed.whenUpdated(
                    (before, after) -> {
                        plans.updateRcloneConfig(before, after);
                        reportPinnedKeys(options, before, after);
                    });
            closeRemote();
            remote = changed;
        } else if (!options.rcloneConfig().equals(remoteOptions.rcloneConfig())) {
            // A renewed token must not end the upload that has renewed it.
            remote.configure(configuration(options));
        }
        remoteOptions = options;
        return Optional.of(
                remote.limitedTo(Bandwidth.parse(options.storage().bandwidth()).orElseThrow()));
    }

    /** As {@link #open}; throws without one, or if a directory's share is gone. */
    Repository require() throws IOException {
        if (!plans.plan().options().hasOffSite()) {
            new ArchiveDirectory(node, plans.plan()).requireUnchanged();
        }
        return open().orElseThrow(
                        () ->
                                new BackupException(
                                        Phrase.of("backup.no-window"),
                                        Phrase.of("backup.choose-time")));
    }

    private RcloneRepository remote(BackupOptions options) throws BackupException {
        return new RcloneRepository(options.offSite(), configuration(options), scratch());
    }

    private String configuration(BackupOptions options) throws BackupException {
        return plans.decrypt(options.rcloneConfig())
                .orElseThrow(
                        () ->
                                new BackupException(
                                        Phrase.of("heard.backup-passphrase-lost"),
                                        Phrase.of("backup.check-off-site")));
    }

    private void reportPinnedKeys(BackupOptions options, String before, String after) {
        List<String> keys = SftpHostKeys.fingerprints(after);
        if (!keys.equals(SftpHostKeys.fingerprints(before))) {
            node.tell(
                    Optional.empty(),
                    "WARNING",
                    "OFF_SITE_KEYS_PINNED",
                    Map.of("target", options.offSite(), "keys", String.join(", ", keys)));
        }
    }

    private interface Use {
        void of(Repository repository) throws IOException;
    }

    private BackupPlan use(BackupPlan plan, Use use) throws IOException {
        if (!plan.options().hasOffSite()) {
            use.of(new DirectoryRepository(new ArchiveDirectory(node, plan).path()));
            return plan;
        }
        try (RcloneRepository repository = remote(plan.options())) {
            repository.whenUpdated(
                    (before, after) -> reportPinnedKeys(plan.options(), before, after));
            use.of(repository);
            return updated(plan, repository);
        }
    }

    private BackupPlan updated(BackupPlan plan, Repository repository) {
        return repository instanceof RcloneRepository rclone
                ? plan.withRcloneConfig(plans.encrypt(rclone.configuration()))
                : plan;
    }

    /**
     * Writes a file into the repository of a new plan, and has each reachable node read it. Returns
     * the plan with its rclone configuration as it is afterwards.
     */
    BackupPlan test(BackupPlan plan) throws IOException {
        Future<BackupPlan> test =
                probes.submit(() -> use(plan, repository -> test(plan, repository)));
        try {
            return test.get(PROBE_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : BackupException.of(e);
        } catch (TimeoutException e) {
            throw new PhrasedIOException("backup.no-answer-within", PROBE_LIMIT.toMillis());
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        } finally {
            test.cancel(true);
        }
    }

    private void test(BackupPlan plan, Repository repository) throws IOException {
        String name = "understudy-test-" + LogPiece.newId();
        Path file =
                Files.writeString(
                        Files.createDirectories(scratch(), PrivateFiles.NEW_DIRECTORY)
                                .resolve("test"),
                        name);
        repository.put(name, file, bytes -> {});
        if (plan.offSiteKeep() > 0
                && repository instanceof RcloneRepository remote
                && remote.keepsVersions()) {
            node.tell(
                    Optional.empty(),
                    "WARNING",
                    "OFF_SITE_KEEPS_VERSIONS",
                    Map.of("target", plan.target()));
        }
        try {
            for (Map.Entry<NodeName, Boolean> peer : new Peers(node).all().entrySet()) {
                if (peer.getValue()) {
                    ask(peer.getKey(), new Probe(updated(plan, repository), name));
                }
            }
        } finally {
            if (plan.offSiteKeep() > 0) {
                repository.delete(List.of(name));
            }
        }
    }

    private void ask(NodeName peer, Probe probe) throws PhrasedIOException {
        try {
            node.client().ask(peer, PROBE, probe, PROBE_LIMIT);
        } catch (IOException e) {
            throw new PhrasedIOException("backup.peer-cannot-read", peer, Trouble.describe(e));
        }
    }

    /**
     * Returns what opens the archives of a repository, and marks the damage that reading them
     * finds.
     */
    PackedArchives archives(Repository repository, LongConsumer progress) {
        return new PackedArchives(
                repository,
                scratch(),
                progress,
                pack -> {
                    try {
                        new Scrub(repository, prefix(), scratch(), progress).mark(pack);
                    } catch (IOException e) {
                        System.getLogger(Repositories.class.getName())
                                .log(
                                        System.Logger.Level.WARNING,
                                        "{0} cannot be marked as damaged: {1}",
                                        pack,
                                        e.getMessage());
                    }
                });
    }

    /** Returns a fault while an archive that the last backup has left cannot be restored. */
    List<Fault> faults() {
        Inventory known = inventory;
        BackupPlan plan = plans.plan();
        if (listedAfter == null || !listedAfter.equals(plan.lastSuccess()) || problem.isPresent()) {
            return List.of();
        }
        Set<Long> lost = lost(plan.history(prefix()), known);
        Optional<ArchiveName> last = ArchiveName.parse(listedAfter.archive());
        if (last.filter(
                        one ->
                                known.archivedAway().containsKey(one)
                                        && !known.damaged().containsKey(one))
                .isPresent()) {
            return List.of(
                    Fault.of(
                            "CLUSTER_BACKUP_ARCHIVED",
                            Severity.WARNING,
                            plan.target(),
                            known.archivedAway().get(last.get())));
        }
        return known.index().newest().stream()
                .filter(
                        one ->
                                lost.contains(ArchiveHistory.id(one))
                                        || last.equals(Optional.of(one)))
                .filter(known.damaged()::containsKey)
                .map(known.damaged()::get)
                .findFirst()
                .or(() -> lost.stream().max(Comparator.naturalOrder()).map(Repositories::describe))
                .map(
                        file ->
                                Fault.of(
                                        "CLUSTER_BACKUP_DAMAGED",
                                        Severity.WARNING,
                                        plan.target(),
                                        file))
                .stream()
                .toList();
    }

    /** Returns whether a new backup and its repair would end the fault. */
    boolean needsRepair() {
        return !faults().isEmpty()
                && ArchiveName.parse(listedAfter.archive())
                        .filter(
                                one ->
                                        inventory.archivedAway().containsKey(one)
                                                && !plans.plan().history(prefix()).isExpected(one))
                        .isEmpty();
    }

    /** Returns the expected archives that are missing or damaged before the site's expiry. */
    Set<Long> lost(ArchiveHistory history, Inventory found) {
        Set<Long> lost = new HashSet<>(history.stored());
        found.restorable().archives().keySet().forEach(one -> lost.remove(ArchiveHistory.id(one)));
        plans.plan()
                .options()
                .storage()
                .expiry()
                .or(
                        () ->
                                Optional.of(Duration.ofDays(history.expiryDays()))
                                        .filter(age -> !age.isZero()))
                .ifPresent(
                        age ->
                                lost.removeIf(
                                        id ->
                                                Instant.ofEpochMilli(id)
                                                        .plus(age.dividedBy(2))
                                                        .isBefore(node.wall().instant())));
        return lost;
    }

    /** Names an archive of which only the time is known. */
    static String describe(long id) {
        return "*-" + ArchiveName.STAMP.format(Instant.ofEpochMilli(id)) + "-*.backup";
    }

    /** Makes the next listing read every archive's list of packs again. */
    void forget() {
        stale = true;
    }

    /** Returns this cluster's part of the repository, as last listed. */
    Inventory inventory() {
        return inventory;
    }

    /** Returns what can be restored of it, with the log that was uploaded since. */
    RepositoryIndex index() {
        return index;
    }

    /** Returns why the last listing failed. */
    Optional<Phrase> problem() {
        return problem;
    }

    /** Lists this cluster's part of the repository. */
    Inventory list() throws IOException {
        try {
            BackupPlan before = plans.plan();
            Optional<RunSummary> last = before.lastRun();
            // The other node may have replaced a damaged archive by one of the same size.
            boolean again =
                    stale
                            || last.filter(
                                            run ->
                                                    !run.id().equals(lastRunSeen)
                                                            && !run.node()
                                                                    .equals(
                                                                            node.node()
                                                                                    .name()
                                                                                    .value()))
                                    .isPresent();
            Inventory all = (again ? Inventory.EMPTY : inventory).refreshed(require(), prefix());
            stale &= !again;
            lastRunSeen = last.map(RunSummary::id).orElse("");
            BackupOptions options = plans.plan().options();
            // Targets round the age of a file to days.
            Inventory found =
                    options.storage()
                            .expiry()
                            .filter(any -> options.hasOffSite())
                            .map(
                                    age ->
                                            all.withoutExpired(
                                                    node.wall().instant().minus(age.minusDays(1))))
                            .orElse(all);
            inventory = found;
            listedAfter = before.lastSuccess();
            problem = Optional.empty();
            return found;
        } catch (IOException e) {
            problem = Optional.of(BackupException.of(e).failure().whole());
            throw e;
        }
    }

    /**
     * Lists the repository if that is due. For the thread that uploads logs.
     *
     * @param occasion when this changes, others may have written
     */
    void refresh(Object occasion) {
        BackupPlan plan = plans.plan();
        localLog.expire(
                plan.options().pointInTime()
                        ? node.wall().instant().minus(LocalLogCopy.MAX_AGE)
                        : Instant.MAX);
        if (!plan.options().hasOffSite() && !plan.hasOwnDirectory()) {
            listedAfter = null;
            inventory = Inventory.EMPTY;
            index = RepositoryIndex.EMPTY;
            problem = Optional.empty();
            return;
        }
        Object now = List.of(plan, occasion);
        long age = node.nanos().getAsLong() - listedAt;
        if (!now.equals(listedFor)
                || age > (problem.isPresent() ? LIST_AGAIN : LIST_EVERY).toNanos()) {
            listedFor = now;
            listedAt = node.nanos().getAsLong();
            try {
                index = list().restorable();
            } catch (IOException e) {
                System.getLogger(Repositories.class.getName())
                        .log(System.Logger.Level.DEBUG, "the status shows it", e);
            }
        }
    }

    /** Notes an upload. For the thread that uploads logs. */
    void added(LogPiece piece, Path content) {
        index = index.with(piece);
        if (plans.plan().options().hasOffSite()) {
            localLog.add(piece, content);
        }
    }

    /** Returns the recent log that this node has uploaded. */
    Repository localLog() {
        return localLog.repository();
    }

    private synchronized void closeRemote() {
        if (remote != null) {
            remote.close();
        }
    }

    @Override
    public void close() {
        probes.shutdownNow();
        closeRemote();
    }
}
