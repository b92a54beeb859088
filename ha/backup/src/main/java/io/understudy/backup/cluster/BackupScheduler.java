package io.understudy.backup.cluster;

import io.understudy.backup.archive.Passphrase;
import io.understudy.backup.archive.Store;
import io.understudy.backup.run.Run;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Starts the jobs that are due: backups, repeated uploads, drills and content checks. For one
 * thread at a time.
 */
final class BackupScheduler {
    private static final System.Logger LOG = System.getLogger(BackupScheduler.class.getName());

    /** After a start, the other nodes and the newest plan must be known first. */
    private static final Duration START_DELAY = Duration.ofMinutes(1);

    /** A due backup waits this long for an instance that is starting or moving. */
    private static final Duration AVAILABLE_WITHIN = Duration.ofMinutes(30);

    private static final Duration UPLOAD_AGAIN = Duration.ofMinutes(30);

    /**
     * Each backup for a log pushes an older archive out, so one that did not help is seldom
     * repeated.
     */
    private static final Duration BASE_AGAIN = Duration.ofHours(6);

    private final ClusterTask.Context context;
    private final NodeAccess node;
    private final ArchiveJobs jobs;
    private final RecoveryRequests requests;
    private final PeerStates states;
    private final ContentChecks checks;
    private final long started;
    private final Instant startedAt;
    private OptionalLong dueSince = OptionalLong.empty();
    private Set<String> basedChains = Set.of();
    private long basedAt;
    private String uploaded = "";
    private long uploadedAt;
    private ZonedDateTime drilled;
    private ZonedDateTime compared;
    private boolean drillCaughtUp;
    private boolean compareCaughtUp;

    BackupScheduler(
            ClusterTask.Context context,
            ArchiveJobs jobs,
            RecoveryRequests requests,
            PeerStates states,
            ContentChecks checks) {
        this.checks = checks;
        this.context = context;
        this.node = context.node();
        this.jobs = jobs;
        this.requests = requests;
        this.states = states;
        startedAt = node.wall().instant();
        started = nanos();
        drilled = now();
        compared = drilled;
    }

    private long nanos() {
        return node.nanos().getAsLong();
    }

    private ZonedDateTime now() {
        return ZonedDateTime.now(node.wall());
    }

    void tick(BackupPlan plan) {
        if (nanos() - started < START_DELAY.toNanos()) {
            return;
        }
        try {
            backUp(plan);
            uploadAgain(plan);
            drill(plan);
            compare(plan);
        } catch (RefusedException locked) {
            LOG.log(System.Logger.Level.DEBUG, "a scheduled job waits for another", locked);
        }
    }

    /** Of the nodes that reach each other, the first by name runs the schedule. */
    private boolean isScheduler() {
        return new Peers(node)
                .all().entrySet().stream()
                        .filter(Map.Entry::getValue)
                        .allMatch(peer -> node.node().name().compareTo(peer.getKey()) < 0);
    }

    private void backUp(BackupPlan plan) throws RefusedException {
        List<DatabaseLog.State> logs =
                new Stores(node)
                        .all().stream()
                                .flatMap(store -> states.log(store).stream())
                                .filter(log -> log.marker() != null)
                                .toList();
        boolean forLog =
                logs.stream()
                        .filter(DatabaseLog.State::needsBase)
                        .anyMatch(
                                log ->
                                        !basedChains.contains(log.marker().chain())
                                                || (nanos() - basedAt > BASE_AGAIN.toNanos()
                                                        && notUploaded(plan).isEmpty()));
        if (!(forLog || plan.isDue(now(), jobs.lastScheduled().orElse(startedAt)))
                || !isScheduler()
                || jobs.running(Locale.ROOT).isPresent()) {
            dueSince = OptionalLong.empty();
            return;
        }
        dueSince = OptionalLong.of(dueSince.orElse(nanos()));
        if (!context.source().isAvailable()
                && nanos() - dueSince.getAsLong() < AVAILABLE_WITHIN.toNanos()) {
            return;
        }
        Optional<Passphrase> passphrase = context.plans().passphrase();
        if (passphrase.isEmpty()) {
            jobs.failScheduled(
                    new Failure(
                            Phrase.of("heard.backup-passphrase-lost"),
                            Phrase.of("backup.fix-and-repeat")));
        } else {
            jobs.create(passphrase.get(), false, Run.SCHEDULE);
        }
        basedChains = logs.stream().map(log -> log.marker().chain()).collect(Collectors.toSet());
        basedAt = nanos();
    }

    /** Returns the last backup if it has failed after this node had written its archive. */
    private Optional<RunSummary> notUploaded(BackupPlan plan) {
        return Optional.ofNullable(plan.lastFailure())
                .filter(
                        run ->
                                plan.options().hasOffSite()
                                        && plan.state(node.wall().instant()) == BackupState.FAILED)
                .filter(
                        run ->
                                run.archive() != null
                                        && run.node().equals(node.node().name().value()))
                .filter(run -> context.catalog().isHere(run.archive()));
    }

    private void uploadAgain(BackupPlan plan) throws RefusedException {
        Optional<RunSummary> failed = notUploaded(plan);
        // A corrected target is tried at once.
        String attempt = failed.map(run -> run.archive() + plan.options()).orElse("");
        if (failed.isPresent()
                && (!attempt.equals(uploaded) || nanos() - uploadedAt > UPLOAD_AGAIN.toNanos())) {
            jobs.upload(failed.get());
            uploaded = attempt;
            uploadedAt = nanos();
        }
    }

    private boolean isDue(String schedule, ZonedDateTime since) {
        return Schedule.of(schedule).next(since).filter(next -> !next.isAfter(now())).isPresent();
    }

    private void drill(BackupPlan plan) throws RefusedException {
        Optional<Passphrase> passphrase = context.plans().passphrase();
        // Once after a start, or after taking the schedule over, a missed time is made up.
        RunSummary last = plan.lastDrill() != null ? plan.lastDrill() : plan.lastSuccess();
        ZonedDateTime since =
                drillCaughtUp || last == null ? drilled : last.started().atZone(drilled.getZone());
        boolean scheduler = isScheduler();
        if (scheduler
                && isDue(plan.options().drill(), since)
                && passphrase.isPresent()
                && plan.lastSuccess() != null) {
            if (jobs.running(Locale.ROOT).isPresent()) {
                return;
            }
            requests.drill(passphrase.get(), Run.SCHEDULE);
        }
        drillCaughtUp = scheduler;
        drilled = now();
    }

    private void compare(BackupPlan plan) throws RefusedException {
        List<Store> served =
                new Stores(node)
                        .here().stream()
                                .filter(
                                        instance ->
                                                node.serves(instance.name()) && !instance.alone())
                                .flatMap(
                                        instance ->
                                                instance.replicatedStores().stream()
                                                        .map(
                                                                name ->
                                                                        new Store(
                                                                                instance.name()
                                                                                        .value(),
                                                                                name)))
                                .toList();
        ZonedDateTime since =
                compareCaughtUp
                        ? compared
                        : checks.results().values().stream()
                                .map(checked -> checked.time().atZone(compared.getZone()))
                                .min(Comparator.naturalOrder())
                                .orElse(compared);
        if (isDue(plan.options().compare(), since) && !served.isEmpty()) {
            requests.compare(served, Run.SCHEDULE);
        }
        compareCaughtUp = !served.isEmpty();
        compared = now();
    }
}
