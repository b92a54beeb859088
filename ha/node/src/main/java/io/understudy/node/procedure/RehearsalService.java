package io.understudy.node.procedure;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.procedure.ClusterFacts;
import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.Rehearsal.RehearsalResult;
import io.understudy.core.procedure.Rehearsal.RehearsalVerdict;
import io.understudy.core.procedure.RehearsalSchedule;
import io.understudy.core.procedure.RehearsalSettings;
import io.understudy.core.time.Schedule;
import io.understudy.core.view.ClusterView;
import io.understudy.node.access.StandbyComparison;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Rehearsals;
import io.understudy.node.procedure.ProcedureRepository.State;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Starts rehearsals on request and by schedule. A request only records one; the instance's standby
 * finds the record and runs it.
 */
public final class RehearsalService implements Rehearsals, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(RehearsalService.class.getName());
    private static final String SCHEDULER = "schedule";
    private static final long OFFLINE_MILLIS = 60_000;

    private final ProcedureContext context;
    private final ClientProbes probes;
    private final ServerCrash crash;
    private volatile StandbyComparison comparison =
            (instance, by) -> Optional.of(ErrorCode.NOT_READY.title());

    /** The last rehearsal that this node has begun. */
    private volatile Optional<Execution> execution = Optional.empty();

    private long runnerSeenAt;

    private record Execution(
            String id,
            Thread thread,
            CompletableFuture<Rehearsal> report,
            AtomicReference<Phrase> activity) {}

    public RehearsalService(ProcedureContext context, ClientProbes probes, ServerCrash crash) {
        this.context = context;
        this.probes = probes;
        this.crash = crash;
        runnerSeenAt = context.millis();
    }

    /** Names what compares the nodes' data. */
    public void compareBy(StandbyComparison next) {
        comparison = next;
    }

    @Override
    public List<Rehearsal> reports() {
        return context.repository().read().rehearsals();
    }

    @Override
    public List<RehearsalSchedule> schedules() {
        return context.repository().read().schedules();
    }

    @Override
    public Rehearsal start(
            InstanceName instance, RehearsalSettings settings, boolean dryRun, String by)
            throws RefusedException {
        Rehearsal rehearsal = prepare(instance, settings, by);
        if (!dryRun) {
            State stored =
                    context.repository()
                            .update(
                                    state ->
                                            state.busy().isPresent()
                                                    ? state
                                                    : state.with(rehearsal));
            if (stored.find(rehearsal.id()).isEmpty()) {
                throw refusal(stored.busy().orElse(Phrase.of("procedure.changed")));
            }
        }
        return rehearsal;
    }

    private Rehearsal prepare(InstanceName name, RehearsalSettings settings, String by)
            throws RefusedException {
        ClusterView view = context.status().view();
        ClusterFacts cluster = ClusterFacts.of(view);
        for (GroupConfiguration group : context.configurations().groups()) {
            for (InstanceConfiguration instance : group.instances()) {
                Optional<ClusterFacts.InstanceFacts> facts = cluster.instance(name.value());
                if (instance.name().equals(name) && facts.isPresent()) {
                    Optional<Phrase> obstacle =
                            context.repository()
                                    .read()
                                    .busy()
                                    .or(
                                            () ->
                                                    Phrase.join(
                                                            settings.obstacles(
                                                                    cluster, group, instance)));
                    if (obstacle.isPresent()) {
                        throw refusal(obstacle.get());
                    }
                    Map<String, String> versions = new TreeMap<>();
                    view.members()
                            .forEach(
                                    member ->
                                            versions.put(
                                                    member.name(),
                                                    Objects.toString(member.version(), "")));
                    String active = facts.get().active();
                    return new Rehearsal(
                            context.newId(),
                            name.value(),
                            settings,
                            RehearsalVerdict.RUNNING,
                            by,
                            context.now(),
                            active,
                            facts.get().peerOf(active),
                            versions,
                            null,
                            null,
                            null);
                }
            }
        }
        throw new RefusedException(
                ErrorCode.UNKNOWN_INSTANCE, Phrase.of("there-no-instance", name));
    }

    @Override
    public Rehearsal cancel(String id, String by) throws RefusedException {
        return change(id, rehearsal -> rehearsal.cancelled(by))
                .filter(Rehearsal::running)
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.WRONG_STATE,
                                        Phrase.of("rehearsal.not-running", id),
                                        Phrase.of("rehearsal.see-list")));
    }

    /** Changes a rehearsal unless it has ended. */
    private Optional<Rehearsal> change(String id, UnaryOperator<Rehearsal> change)
            throws RefusedException {
        return context.repository()
                .update(
                        state ->
                                state.find(id)
                                        .filter(Rehearsal::running)
                                        .map(change)
                                        .map(state::with)
                                        .orElse(state))
                .find(id);
    }

    @Override
    public RehearsalSchedule schedule(
            InstanceName instance,
            Schedule when,
            ZoneId zone,
            Duration window,
            RehearsalSettings settings)
            throws RefusedException {
        RehearsalSchedule schedule =
                new RehearsalSchedule(
                        instance.value(),
                        when.toString(),
                        zone.getId(),
                        window.toMillis(),
                        settings,
                        context.now());
        UnaryOperator<State> change =
                state ->
                        state.withSchedule(
                                instance.value(),
                                Optional.of(schedule).filter(one -> !when.isOff()));
        State stored = context.repository().update(change);
        if (!change.apply(stored).equals(stored)) {
            throw refusal(Phrase.of("procedure.changed"));
        }
        return schedule;
    }

    /** Runs and ends rehearsals. For one thread at a time. */
    public void tick() {
        State state = context.repository().read();
        try {
            if (state.running().isPresent()) {
                supervise(state.running().get());
            } else {
                runnerSeenAt = context.millis();
            }

        } catch (RefusedException noMajority) {
            LOG.log(System.Logger.Level.DEBUG, "a rehearsal waits for a majority", noMajority);
        }
    }

    private void supervise(Rehearsal rehearsal) throws RefusedException {
        String runner = rehearsal.standby();
        Optional<Execution> own = execution.filter(one -> one.id().equals(rehearsal.id()));
        Rehearsal interrupted =
                rehearsal.ended(
                        RehearsalVerdict.CANCELLED,
                        RehearsalResult.without(
                                context.now(), Phrase.of("rehearsal.interrupted", runner)));
        if (!runner.equals(context.self().value())) {
            if (context.facts().isOnline(runner)) {
                runnerSeenAt = context.millis();
            } else if (context.millis() - runnerSeenAt > OFFLINE_MILLIS) {
                end(interrupted);
            }
        } else if (own.isPresent() && own.get().thread().isAlive()) {
            // Not recorded by the run itself: a move may leave the pair without a majority briefly.
            change(rehearsal.id(), one -> one.doing(own.get().activity().get()));
        } else if (own.isPresent()) {
            end(own.get().report().getNow(interrupted));
        } else if (rehearsal.activity() != null) {
            end(interrupted);
        } else {
            begin(rehearsal);
        }
    }

    private void begin(Rehearsal rehearsal) throws RefusedException {
        AtomicReference<Phrase> activity = new AtomicReference<>(Phrase.of("rehearsal.probing"));
        if (change(rehearsal.id(), one -> one.doing(activity.get()))
                .filter(Rehearsal::running)
                .isPresent()) {
            CompletableFuture<Rehearsal> report = new CompletableFuture<>();
            Thread thread =
                    Threads.start(
                            "understudy-rehearsal",
                            () -> execute(rehearsal, activity::set, report));
            execution = Optional.of(new Execution(rehearsal.id(), thread, report, activity));
        }
    }

    private void execute(
            Rehearsal rehearsal, Consumer<Phrase> progress, CompletableFuture<Rehearsal> report) {
        InstanceName name = InstanceName.of(rehearsal.instance());
        context.events()
                .append(
                        Optional.of(name),
                        "REHEARSAL_STARTED",
                        "INFO",
                        Map.of("id", rehearsal.id(), "by", rehearsal.by()));
        try {
            InstanceConfiguration instance = context.configurations().instance(name).orElseThrow();
            report.complete(
                    new RehearsalRun(context, rehearsal, instance, progress)
                            .run(probes, crash, comparison));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "rehearsal " + rehearsal.id() + " has failed", e);
            report.complete(
                    rehearsal.ended(
                            RehearsalVerdict.FAILED,
                            RehearsalResult.without(context.now(), Phrase.cause(e))));
        }
    }

    private void end(Rehearsal report) throws RefusedException {
        Optional<Rehearsal> stored =
                change(report.id(), running -> running.ended(report.verdict(), report.result()));
        if (stored.filter(one -> report.result().equals(one.result())).isPresent()) {
            announce(report, report.verdict() == RehearsalVerdict.FAILED);
        }
    }

    /** An unhealthy pair has until the end of the window to recover. */
    void startOrSkip(RehearsalSchedule schedule, Instant due) throws RefusedException {
        boolean late = context.wall().instant().isAfter(due.plusMillis(schedule.windowMillis()));
        Rehearsal next;
        try {
            next = prepare(InstanceName.of(schedule.instance()), schedule.settings(), SCHEDULER);
            if (late) {
                next = skipped(schedule, Phrase.of("rehearsal.missed"));
            }
        } catch (RefusedException e) {
            if (!late) {
                throw e;
            }
            next = skipped(schedule, e.message());
        }
        Rehearsal added = next;
        State stored =
                context.repository()
                        .update(
                                state ->
                                        state.schedules().contains(schedule)
                                                        && (late || state.busy().isEmpty())
                                                ? state.withSchedule(
                                                                schedule.instance(),
                                                                Optional.of(
                                                                        schedule.handledUntil(due)))
                                                        .with(added)
                                                : state);
        if (stored.schedules().contains(schedule)) {
            throw refusal(stored.busy().orElse(Phrase.of("procedure.changed")));
        }
        if (late && stored.find(added.id()).isPresent()) {
            announce(
                    added,
                    stored.rehearsals().stream()
                            .filter(one -> one.instance().equals(added.instance()))
                            .skip(1)
                            .limit(1)
                            .anyMatch(before -> before.verdict() == RehearsalVerdict.SKIPPED));
        }
    }

    private Rehearsal skipped(RehearsalSchedule schedule, Phrase why) {
        return new Rehearsal(
                context.newId(),
                schedule.instance(),
                schedule.settings(),
                RehearsalVerdict.SKIPPED,
                SCHEDULER,
                context.now(),
                null,
                null,
                Map.of(),
                null,
                null,
                RehearsalResult.without(context.now(), why));
    }

    private void announce(Rehearsal report, boolean alert) {
        context.events()
                .append(
                        Optional.of(InstanceName.of(report.instance())),
                        "REHEARSAL_" + report.verdict(),
                        alert ? "WARNING" : "INFO",
                        Map.of(
                                "id",
                                report.id(),
                                "why",
                                Objects.requireNonNullElse(
                                        report.result().problem(), Phrase.plain(""))));
    }

    private static RefusedException refusal(Phrase why) {
        return new RefusedException(
                ErrorCode.WRONG_STATE, why, Phrase.of("procedure.refused.next"));
    }

    @Override
    public void close() {
        execution.ifPresent(one -> one.thread().interrupt());
    }
}
