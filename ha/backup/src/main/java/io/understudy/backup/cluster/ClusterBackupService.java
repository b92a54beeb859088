package io.understudy.backup.cluster;

import io.understudy.backup.api.ClusterBackups;
import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.run.JobPlatform;
import io.understudy.backup.run.Run;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** The cluster backups of one node: answers requests, and starts what the schedule says is due. */
public final class ClusterBackupService implements ClusterBackups, AutoCloseable {

    /** After a start, the other nodes and the newest plan must be known first. */
    private static final Duration START_DELAY = Duration.ofMinutes(1);

    /** A due backup waits this long for an instance that is starting or moving. */
    private static final Duration AVAILABLE_WITHIN = Duration.ofMinutes(30);

    private final NodeAccess node;
    private final BackupPlanRepository plans;
    private final ArchiveSource source;
    private final ArchiveCatalog catalog;
    private final ArchiveJobs jobs;
    private final long started;
    private final Instant startedAt;
    private OptionalLong dueSince = OptionalLong.empty();

    /** The directory and its setup, as this node last tried to record them. */
    private volatile List<Object> remembered = List.of();

    public ClusterBackupService(
            NodeAccess node,
            Path nodeFile,
            Path secretFile,
            JobPlatform platform,
            Function<Passphrase, ArchiveKey> keys) {
        this.node = node;
        plans = new BackupPlanRepository(node);
        source = new ArchiveSource(node, nodeFile, secretFile);
        catalog = new ArchiveCatalog(node, plans);
        jobs =
                new ArchiveJobs(
                        new ArchiveTask.Context(node, plans, source, catalog, keys), platform);
        startedAt = node.wall().instant();
        started = node.nanos().getAsLong();
    }

    /** Returns what runs the steps of the jobs. */
    public ArchiveJobs jobs() {
        return jobs;
    }

    /** Does the periodic work. To be called by one thread at a time. */
    public void tick() {
        plans.flush();
        jobs.abortStalled();
        long nanos = node.nanos().getAsLong();
        BackupPlan plan = plans.plan();
        rememberDirectory(plan);
        if (nanos - started < START_DELAY.toNanos()
                || !plan.isDue(now(), jobs.lastScheduled().orElse(startedAt))
                || !isScheduler()
                || jobs.running(Locale.ROOT).isPresent()) {
            dueSince = OptionalLong.empty();
            return;
        }
        dueSince = OptionalLong.of(dueSince.orElse(nanos));
        if (!source.isAvailable() && nanos - dueSince.getAsLong() < AVAILABLE_WITHIN.toNanos()) {
            return;
        }
        Optional<Passphrase> passphrase = plans.passphrase();
        if (passphrase.isEmpty()) {
            jobs.failScheduled(
                    new Failure(
                            Phrase.of("heard.backup-passphrase-lost"),
                            Phrase.of("backup.fix-and-repeat")));
            return;
        }
        try {
            jobs.create(passphrase.get(), plan, Run.SCHEDULE);
        } catch (RefusedException locked) {
            System.getLogger(ClusterBackupService.class.getName())
                    .log(
                            System.Logger.Level.DEBUG,
                            "the scheduled backup waits for another",
                            locked);
        }
    }

    /** Each node does this at once, because it may write its first archive only months later. */
    private void rememberDirectory(BackupPlan plan) {
        List<Object> chosen = List.of(plan.directory(), Optional.ofNullable(plan.setup()));
        if (chosen.equals(remembered)) {
            return;
        }
        remembered = chosen;
        try {
            catalog.bounded(
                    () -> {
                        new ArchiveDirectory(node, plan).remember();
                        return null;
                    });
        } catch (IOException e) {
            System.getLogger(ClusterBackupService.class.getName())
                    .log(System.Logger.Level.WARNING, "cluster backups: {0}", e.getMessage());
        }
    }

    /** Of the nodes that reach each other, the first by name runs the schedule. */
    private boolean isScheduler() {
        return new Peers(node)
                .all().entrySet().stream()
                        .filter(Map.Entry::getValue)
                        .allMatch(peer -> node.node().name().compareTo(peer.getKey()) < 0);
    }

    private ZonedDateTime now() {
        return ZonedDateTime.now(node.wall());
    }

    @Override
    public ClusterBackupView status(Locale locale) {
        return plans.plan().view(now(), jobs.running(locale).orElse(null), locale);
    }

    @Override
    public BackupArchives archives() {
        return catalog.list();
    }

    @Override
    public BackupRun create(String passphrase, boolean local, String by)
            throws RefusedException, InvalidConfigurationException {
        Passphrase chosen = passphrase(passphrase);
        requireNone(chosen.problem().stream().toList());
        BackupPlan plan = local ? plans.plan().local() : plans.plan();
        return jobs.create(chosen, plan, by).view(Locale.ROOT);
    }

    @Override
    public BackupRun verify(String archive, String passphrase, String by)
            throws RefusedException, InvalidConfigurationException {
        return jobs.verify(catalog.find(archive), passphrase(passphrase), by).view(Locale.ROOT);
    }

    private Passphrase passphrase(String given) throws InvalidConfigurationException {
        return Optional.ofNullable(given)
                .map(Passphrase::of)
                .or(plans::passphrase)
                .orElseThrow(
                        () ->
                                new InvalidConfigurationException(
                                        List.of(BackupPlan.noPassphrase())));
    }

    private static void requireNone(List<Problem> problems) throws InvalidConfigurationException {
        if (!problems.isEmpty()) {
            throw new InvalidConfigurationException(problems);
        }
    }

    @Override
    public BackupRun run(String id, Locale locale) throws RefusedException {
        BackupPlan plan = plans.plan();
        return Stream.concat(
                        jobs.find(id).stream(), Stream.of(plan.lastSuccess(), plan.lastFailure()))
                .filter(run -> run != null && run.id().equals(id))
                .findFirst()
                .orElseThrow(() -> unknown(id))
                .view(locale);
    }

    @Override
    public CompletionStage<BackupRun> completion(String id) throws RefusedException {
        return jobs.completion(id)
                .orElseThrow(() -> unknown(id))
                .thenApply(run -> run.view(Locale.ROOT));
    }

    private static RefusedException unknown(String id) {
        return new RefusedException(
                ErrorCode.UNKNOWN_OPERATION,
                Phrase.of("backup.no-run", id),
                Phrase.of("backup.see-list"));
    }

    @Override
    public Download download(String name) throws RefusedException {
        BackupArchive archive = catalog.find(name);
        return new Download(archive, ArchiveCatalog.attempt(() -> catalog.open(archive)));
    }

    @Override
    public BackupArchive delete(String name) throws RefusedException {
        BackupArchive archive = catalog.find(name);
        return ArchiveCatalog.attempt(() -> catalog.delete(archive));
    }

    @Override
    public BackupSchedule schedule() {
        return plans.plan().scheduleView(now());
    }

    @Override
    public BackupSchedule changeSchedule(BackupScheduleChange change, String by)
            throws RefusedException, InvalidConfigurationException {
        Optional<Passphrase> passphrase =
                Optional.ofNullable(change.passphrase()).map(Passphrase::of);
        requireNone(passphrase.flatMap(Passphrase::problem).stream().toList());
        BackupScheduleChange encrypted =
                new BackupScheduleChange(
                        change.schedule(),
                        change.directory(),
                        change.keep(),
                        passphrase.map(plans::encrypt).orElse(null));
        Instant now = node.wall().instant();
        BackupPlan wanted = plans.plan().with(encrypted, null, now);
        requireNone(wanted.problems());
        plans.change(encrypted, change.directory() == null ? null : setUp(wanted), now, by);
        rememberDirectory(plans.plan());
        return wanted.scheduleView(now());
    }

    private BackupPlan.Setup setUp(BackupPlan plan) throws InvalidConfigurationException {
        try {
            return catalog.bounded(new ArchiveDirectory(node, plan)::setUp);
        } catch (IOException e) {
            throw new InvalidConfigurationException(
                    List.of(
                            new Problem(
                                    "directory",
                                    Phrase.of(
                                            "backup.not-writable", BackupException.of(e).phrase()),
                                    Phrase.of("backup.name-directory"))));
        }
    }

    @Override
    public void close() {
        jobs.interruptAll();
        catalog.close();
    }
}
