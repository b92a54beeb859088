package io.understudy.backup.cluster;

import io.understudy.backup.api.ClusterBackups;
import io.understudy.backup.api.ClusterBackups.BackupScheduleChange;
import io.understudy.backup.archive.ArchiveKey;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.catalog.SetCatalog;
import io.understudy.backup.pack.SelfContainedCopy;
import io.understudy.backup.repository.RestoreTime;
import io.understudy.backup.run.JobPlatform;
import io.understudy.backup.run.Run;
import io.understudy.backup.set.SetId;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupActivity;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import io.understudy.core.view.ClusterBackupView.BackupRun;
import io.understudy.core.view.ClusterBackupView.BackupSchedule;
import io.understudy.core.view.ClusterBackupView.RestoredDatabaseView;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.StandbyContents;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.os.threads.Threads;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.PeriodicTask;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster backups of one node. */
public final class ClusterBackupService implements ClusterBackups, AutoCloseable {

    private static final Duration COMPARE_LIMIT = Duration.ofHours(2);

    private final NodeAccess node;
    private final BackupPlanRepository plans;
    private final Catalog catalog;
    private final ClusterTask.Context context;
    private final ArchiveJobs jobs;
    private final Repositories repositories;
    private final LogShipper logs;
    private final RestoredDatabases restored;
    private final ContentChecks checks;
    private final PeerStates states;
    private final RecoveryRequests requests;
    private final Function<Passphrase, ArchiveKey> keys;

    private final PeriodicTask holding;
    private final PeriodicTask upkeep;

    /** Databases, peers and disks that hang must not block the timer. */
    private final ExecutorService workers = Threads.shrinking("understudy-backup", 3, 8);

    /** The directory and its setup, as this node last tried to record them. */
    private volatile List<Object> remembered = List.of();

    public ClusterBackupService(
            NodeAccess node,
            Path nodeFile,
            Path secretFile,
            JobPlatform platform,
            SetCatalog sets,
            Function<Passphrase, ArchiveKey> keys) {
        this.node = node;
        this.keys = keys;
        plans = new BackupPlanRepository(node);
        repositories = new Repositories(node, plans);
        logs = new LogShipper(node, plans, repositories, keys);
        catalog = new Catalog(node, plans, repositories, sets);
        ArchiveSource source =
                new ArchiveSource(node, new StoreSource(node, logs), nodeFile, secretFile);
        context =
                new ClusterTask.Context(
                        node,
                        plans,
                        source,
                        catalog,
                        repositories,
                        logs,
                        new PeerCopies(node, this::context),
                        keys);
        jobs = new ArchiveJobs(context, platform);
        restored = new RestoredDatabases(node);
        checks = new ContentChecks(node);
        requests =
                new RecoveryRequests(
                        node, jobs, restored, checks, () -> activity(Locale.ROOT).restored());
        holding = new PeriodicTask(Duration.ZERO, workers, node.nanos());
        upkeep = new PeriodicTask(Duration.ofSeconds(30), workers, node.nanos());
        states = new PeerStates(node, this::ownState, () -> holding.startIfDue(this::hold));
        node.tasks().register(new BackupTasks(context, jobs, requests, states, checks)::list);
        logs.whenShipped(states::exchange);
    }

    private ClusterTask.Context context() {
        return context;
    }

    private PeerStates.State ownState() {
        Map<String, StandbyContents.Checked> results = new HashMap<>();
        checks.results().forEach((store, checked) -> results.put(store.toString(), checked));
        return new PeerStates.State(
                node.node().name().value(),
                logs.states(),
                results,
                jobs.recent(),
                restored.views());
    }

    private void hold() {
        logs.hold(states::log);
    }

    /** A standby that was rebuilt is compared again, so that it can count as in sync. */
    private void upkeep() {
        states.exchange();
        restored.expire();
        try {
            List<Store> repaired = new ArrayList<>();
            for (Map.Entry<Store, StandbyContents.Checked> one : checks.results().entrySet()) {
                if (one.getValue().differs()
                        && checks.isRepaired(one.getKey(), one.getValue().result().range())) {
                    repaired.add(one.getKey());
                }
            }
            if (!repaired.isEmpty()) {
                requests.compare(repaired, Run.SCHEDULE);
            }
        } catch (RefusedException running) {
            System.getLogger(ClusterBackupService.class.getName())
                    .log(System.Logger.Level.DEBUG, "a content check is running", running);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the current faults of backups, drills, saved logs and content checks. */
    public List<Fault> faults() throws IOException {
        PlanFaults planned =
                new PlanFaults(
                        plans.plan(), node.wall().instant(), jobs.running(Locale.ROOT).isPresent());
        return Stream.of(
                        planned.find(),
                        planned.backupRunning() ? List.<Fault>of() : repositories.faults(),
                        logs.faults(),
                        checks.faults(),
                        damagedPages())
                .flatMap(List::stream)
                .toList();
    }

    private List<Fault> damagedPages() throws IOException {
        List<Fault> faults = new ArrayList<>();
        for (Store store : new Stores(node).all()) {
            Optional<BaseBackups> backups = node.baseBackups(store.instanceName(), store.name());
            if (backups.isPresent()) {
                backups.get()
                        .damage()
                        .ifPresent(
                                where ->
                                        faults.add(
                                                Fault.of(
                                                                "DATABASE_PAGE_DAMAGED",
                                                                Severity.ALARM,
                                                                store,
                                                                node.node().name(),
                                                                where,
                                                                store.instance())
                                                        .inInstance(store.instance())
                                                        .onNode(node.node().name().value())
                                                        .about(store.name())));
            }
        }
        return faults;
    }

    /** Returns what runs the steps of the jobs. */
    public ArchiveJobs jobs() {
        return jobs;
    }

    /** Does the periodic work. To be called by one thread at a time. */
    public void tick() {
        plans.flush();
        jobs.abortStalled();
        BackupPlan plan = plans.plan();
        rememberDirectory(plan);
        holding.startIfDue(this::hold);
        upkeep.startIfDue(this::upkeep);
        logs.ship();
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

    private ZonedDateTime now() {
        return ZonedDateTime.now(node.wall());
    }

    @Override
    public ClusterBackupView status(Locale locale) {
        Coverage coverage = new Coverage(node, plans.plan(), states, locale);
        return coverage.plan()
                .view(
                        now(),
                        jobs.running(locale).orElse(null),
                        coverage.stores(),
                        coverage.problems(
                                repositories
                                        .problem()
                                        .or(
                                                () ->
                                                        repositories.faults().stream()
                                                                .findFirst()
                                                                .map(
                                                                        fault ->
                                                                                new Failure(
                                                                                                fault
                                                                                                        .what(),
                                                                                                fault
                                                                                                        .next())
                                                                                        .whole()))),
                        locale);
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
        return jobs.create(chosen, local, by).view(Locale.ROOT);
    }

    @Override
    public BackupRun verify(String archive, String passphrase, String by)
            throws RefusedException, InvalidConfigurationException {
        return jobs.verify(catalog.findAnywhere(archive), passphrase(passphrase), by)
                .view(Locale.ROOT);
    }

    @Override
    public BackupRun restore(
            String database, String time, String archive, String passphrase, String by)
            throws RefusedException, InvalidConfigurationException {
        Optional<Instant> until;
        try {
            until = time == null ? Optional.empty() : RestoreTime.parse(time, now());
        } catch (BackupException e) {
            throw new RefusedException(ErrorCode.MALFORMED_REQUEST, e.phrase(), e.next());
        }
        Store store = requests.database(database);
        boolean fromSet =
                archive == null
                        ? until.isEmpty() && passphrase == null && hasOnlySets(store)
                        : SetId.isValid(archive);
        if (fromSet && until.isPresent()) {
            throw new RefusedException(
                    ErrorCode.MALFORMED_REQUEST, Phrase.of("backup.set-has-no-log"));
        }
        RestoreTask.Order order =
                new RestoreTask.Order(
                        store,
                        until.orElse(null),
                        archive,
                        fromSet ? "" : passphrase(passphrase).reveal(),
                        by);
        return requests.restore(order).view(Locale.ROOT);
    }

    private boolean hasOnlySets(Store store) throws RefusedException {
        return plans.plan().lastSuccess() == null
                && Catalog.attempt(() -> new Stores(node).instanceOf(store))
                        .copies()
                        .flatMap(plan -> plan.database(store.name()))
                        .isPresent();
    }

    @Override
    public BackupRun replaceLive(String id, String by) throws RefusedException {
        return requests.replace(findRestored(id), by).view(Locale.ROOT);
    }

    @Override
    public RestoredDatabaseView discard(String id) throws RefusedException {
        RestoredDatabaseView found = findRestored(id);
        requests.discard(found);
        return found;
    }

    private RestoredDatabaseView findRestored(String id) throws RefusedException {
        return activity(Locale.ROOT).restored().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> RecoveryRequests.unknown(id));
    }

    @Override
    public BackupRun drill(String passphrase, String by)
            throws RefusedException, InvalidConfigurationException {
        return requests.drill(passphrase(passphrase), by).view(Locale.ROOT);
    }

    @Override
    public BackupRun compare(String instance, String by) throws RefusedException {
        return requests.compare(instance, by).view(Locale.ROOT);
    }

    /** Runs the content check of an instance. Returns its finding; empty if all is equal. */
    public Optional<Phrase> compareAndWait(InstanceName instance, String by)
            throws InterruptedException {
        try {
            String id = requests.compare(instance.value(), by).id();
            for (long second = 0; second < COMPARE_LIMIT.toSeconds(); second++) {
                TimeUnit.SECONDS.sleep(1);
                states.exchange();
                Optional<RunSummary> run =
                        states.all().stream()
                                .flatMap(state -> state.runs().stream())
                                .filter(one -> one.id().equals(id))
                                .findFirst();
                if (run.isPresent() && run.get().ended() != null) {
                    return Optional.ofNullable(run.get().error());
                }
            }
            return Optional.of(Phrase.of("rehearsal.compare-late", COMPARE_LIMIT.toHours()));
        } catch (RefusedException e) {
            return Optional.of(e.message());
        }
    }

    @Override
    public BackupActivity activity(Locale locale) {
        states.exchange();
        List<PeerStates.State> all = states.all();
        return new BackupActivity(
                all.stream()
                        .flatMap(state -> state.runs().stream())
                        .sorted(Comparator.comparing(RunSummary::started).reversed())
                        .map(run -> run.view(locale))
                        .toList(),
                all.stream().flatMap(state -> state.restored().stream()).toList());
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
                .map(run -> run.view(locale))
                .or(
                        () ->
                                activity(locale).runs().stream()
                                        .filter(run -> run.id().equals(id))
                                        .findFirst())
                .orElseThrow(() -> unknown(id));
    }

    @Override
    public CompletionStage<BackupRun> completion(String id) throws RefusedException {
        Optional<CompletionStage<RunSummary>> own = jobs.completion(id);
        return own.isPresent()
                ? own.get().thenApply(run -> run.view(Locale.ROOT))
                : CompletableFuture.completedFuture(run(id, Locale.ROOT));
    }

    private static RefusedException unknown(String id) {
        return new RefusedException(
                ErrorCode.UNKNOWN_OPERATION,
                Phrase.of("backup.no-run", id),
                Phrase.of("backup.see-list"));
    }

    @Override
    public Download download(String name) throws RefusedException {
        BackupArchive archive = catalog.findAnywhere(name);
        return Catalog.attempt(
                () ->
                        archive.addedBytes() == null
                                ? new Download(archive, archive.bytes(), catalog.open(archive))
                                : selfContained(archive));
    }

    /**
     * Converts twice. The first pass finds damage and the length, without which a client cannot
     * tell a response that breaks off from a complete one.
     */
    private Download selfContained(BackupArchive archive) throws IOException {
        if (archive.damagedFile() != null) {
            throw BackupException.packUnusable(archive.damagedFile());
        }
        Passphrase passphrase =
                plans.passphrase()
                        .orElseThrow(() -> new PhrasedIOException("heard.backup-passphrase-lost"));
        try {
            long length;
            try (InputStream trial = convert(archive, passphrase)) {
                length = trial.transferTo(OutputStream.nullOutputStream());
            }
            return new Download(archive, length, convert(archive, passphrase));
        } catch (BackupException e) {
            throw e.isWrongPassphrase()
                    ? new BackupException(
                            Phrase.of("backup.earlier-passphrase", archive.name()),
                            Phrase.of("backup.copy-with-packs"))
                    : e;
        }
    }

    private InputStream convert(BackupArchive archive, Passphrase passphrase) throws IOException {
        return new SelfContainedCopy(
                catalog.read(archive, passphrase, bytes -> {}), keys.apply(passphrase));
    }

    @Override
    public BackupArchive delete(String name) throws RefusedException {
        BackupArchive archive = catalog.find(name);
        return Catalog.attempt(() -> catalog.delete(archive));
    }

    @Override
    public BackupSchedule schedule() {
        return plans.plan().scheduleView(now(), plans.hasGeneratedPassphrase());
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
                        plans.encrypt(passphrase.map(Passphrase::reveal).orElse(null)),
                        change.offSite(),
                        plans.encrypt(
                                change.rcloneConfig() == null
                                        ? null
                                        : change.rcloneConfig().replace("\uFEFF", "")),
                        change.offSiteKeep(),
                        change.pointInTime(),
                        excluded(change.exclude()),
                        change.drill(),
                        change.compare(),
                        change.storage());
        Instant now = node.wall().instant();
        BackupPlan wanted = plans.plan().with(encrypted, null, now);
        requireNone(wanted.problems());
        boolean generated = passphrase.isEmpty() && plans.hasGeneratedPassphrase();
        // Archives that outlive the nodes need a passphrase that does too.
        if (generated && (wanted.hasOwnDirectory() || wanted.options().hasOffSite())) {
            requireNone(List.of(BackupPlan.noPassphrase()));
        }
        requireNone(unknownHolds(wanted));
        BackupPlan.Setup setup = change.directory() == null ? null : setUp(wanted);
        boolean moved =
                change.offSite() != null
                        || change.rcloneConfig() != null
                        || change.directory() != null
                        || change.pointInTime() != null;
        if (moved && (wanted.options().hasOffSite() || wanted.options().pointInTime())) {
            String tested = test(wanted).options().rcloneConfig();
            encrypted =
                    new BackupScheduleChange(
                            encrypted.schedule(),
                            encrypted.directory(),
                            encrypted.keep(),
                            encrypted.passphrase(),
                            encrypted.offSite(),
                            tested,
                            encrypted.offSiteKeep(),
                            encrypted.pointInTime(),
                            encrypted.exclude(),
                            encrypted.drill(),
                            encrypted.compare(),
                            encrypted.storage());
        }
        plans.change(encrypted, setup, now, by);
        rememberDirectory(plans.plan());
        return wanted.scheduleView(now(), generated);
    }

    private List<Problem> unknownHolds(BackupPlan wanted) {
        List<String> added = new ArrayList<>(wanted.options().storage().view().hold());
        added.removeAll(plans.plan().options().storage().view().hold());
        if (!added.isEmpty()) {
            BackupArchives all = catalog.list();
            Stream.concat(all.archives().stream(), all.offSite().stream())
                    .forEach(one -> added.removeIf(one.name()::equals));
        }
        return added.stream()
                .map(
                        name ->
                                new Problem(
                                        "hold",
                                        Phrase.of("backup.no-archive", String.valueOf(name)),
                                        Phrase.of("backup.see-list")))
                .toList();
    }

    /** Returns the full names of the stores that a user has typed; null for null. */
    private List<String> excluded(List<String> typed) throws InvalidConfigurationException {
        if (typed == null) {
            return null;
        }
        List<Store> all = new Stores(node).all();
        List<String> known = plans.plan().options().exclude();
        requireNone(
                typed.stream()
                        .filter(
                                name ->
                                        name == null
                                                || !known.contains(name)
                                                        && all.stream()
                                                                .noneMatch(
                                                                        store ->
                                                                                store.isNamed(
                                                                                        name)))
                        .map(
                                name ->
                                        new Problem(
                                                "exclude",
                                                Phrase.of("is", String.valueOf(name)),
                                                Phrase.of(
                                                        "backup.name-store",
                                                        all.stream()
                                                                .map(Store::toString)
                                                                .collect(
                                                                        Collectors.joining(", ")))))
                        .toList());
        return all.stream()
                .filter(store -> typed.stream().anyMatch(store::isNamed))
                .map(Store::toString)
                .toList();
    }

    private BackupPlan test(BackupPlan plan) throws InvalidConfigurationException {
        try {
            return repositories.test(plan);
        } catch (IOException | RejectedExecutionException e) {
            boolean offSite = plan.options().hasOffSite();
            throw new InvalidConfigurationException(
                    List.of(
                            new Problem(
                                    offSite ? "offSite" : "directory",
                                    Phrase.of("backup.not-usable", BackupException.of(e).phrase()),
                                    Phrase.of(
                                            offSite
                                                    ? "backup.check-target"
                                                    : "backup.name-shared-place"))));
        }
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
        workers.shutdownNow();
        logs.close();
        restored.close();
        repositories.close();
        catalog.close();
    }
}
