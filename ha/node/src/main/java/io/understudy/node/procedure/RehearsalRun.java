package io.understudy.node.procedure;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.ledger.Reason;
import io.understudy.core.procedure.ClusterFacts;
import io.understudy.core.procedure.ClusterFacts.InstanceFacts;
import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.Rehearsal.RehearsalResult;
import io.understudy.core.procedure.Rehearsal.RehearsalVerdict;
import io.understudy.core.procedure.Rehearsal.RehearsedService;
import io.understudy.core.procedure.RehearsalSettings.RehearsalMode;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.MoveView;
import io.understudy.node.access.StandbyComparison;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** One rehearsal, run by the standby: move here, stay, move back, and compare the data. */
final class RehearsalRun {

    private static final long POLL_MILLIS = 250;
    private static final long PHASES_MILLIS = 15_000;
    private static final long CHECK_MILLIS = 3_000;
    private static final Duration ANSWER_GRACE = Duration.ofSeconds(30);
    private static final Duration STEP_LIMIT = Duration.ofMinutes(15);
    private static final Duration COLD_STEP_LIMIT = Duration.ofMinutes(75);

    private static final Duration CONFIRMATION_LIMIT = Duration.ofSeconds(5);
    private static final Set<String> UNREACHABLE =
            Set.of("PUBLISH_FAILED", "ADDRESS_NOT_ROUTED", "ADDRESS_UNHEARD");

    private final ProcedureContext context;
    private final Rehearsal rehearsal;
    private final InstanceConfiguration instance;
    private final Consumer<Phrase> progress;
    private final List<ProbeLoop> loops = new ArrayList<>();
    private final List<Phrase> problems = new ArrayList<>();
    private final Map<Long, MoveView> moves = new TreeMap<>();
    private Optional<Phrase> cancellation = Optional.empty();
    private long firstEpoch;
    private long lastPoll;
    private long unprotectedMillis;

    /** The rehearsal cannot go on as planned. */
    private static final class Abort extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient Phrase why;

        Abort(Phrase why) {
            super(why.toString());
            this.why = why;
        }
    }

    RehearsalRun(
            ProcedureContext context,
            Rehearsal rehearsal,
            InstanceConfiguration instance,
            Consumer<Phrase> progress) {
        this.context = context;
        this.rehearsal = rehearsal;
        this.instance = instance;
        this.progress = progress;
    }

    /** Runs it to its end, and returns it with its report. */
    Rehearsal run(ClientProbes probes, ServerCrash crash, StandbyComparison comparison)
            throws InterruptedException {
        Optional<Phrase> obstacle =
                probes.recoveries()
                        .loop(instance.name())
                        .flatMap(loop -> loop.parts().obstacleOn(context.self()));
        if (obstacle.isPresent()) {
            return rehearsal.ended(
                    RehearsalVerdict.FAILED,
                    new RehearsalResult(
                            context.now(), List.of(), List.of(), List.of(), 0, obstacle.get()));
        }
        firstEpoch = view().map(ClusterView.Instance::epoch).orElse(0L);
        try {
            probes.of(instance, this::view)
                    .forEach(
                            (name, probe) ->
                                    loops.add(new ProbeLoop(name, probe, context::millis)));
            lastPoll = context.millis();
            try {
                takeOver(crash);
            } catch (Abort e) {
                problems.add(e.why);
            }
            try {
                giveBack();
            } catch (Abort e) {
                problems.add(e.why);
            }
        } finally {
            loops.forEach(ProbeLoop::stop);
        }
        List<RehearsedService> services = new ArrayList<>();
        for (ProbeLoop loop : loops) {
            services.add(loop.finish(problems));
        }
        services.forEach(service -> problems.addAll(service.findings(rehearsal.settings())));
        List<String> compared =
                problems.isEmpty() && cancellation.isEmpty() ? compare(comparison) : List.of();
        RehearsalVerdict verdict =
                !problems.isEmpty()
                        ? RehearsalVerdict.FAILED
                        : cancellation.isPresent()
                                ? RehearsalVerdict.CANCELLED
                                : RehearsalVerdict.PASSED;
        cancellation.ifPresent(problems::add);
        return rehearsal.ended(
                verdict,
                new RehearsalResult(
                        context.now(),
                        services,
                        List.copyOf(moves.values()),
                        compared,
                        unprotectedMillis,
                        Phrase.join(problems).orElse(null)));
    }

    private void takeOver(ServerCrash crash) throws Abort, InterruptedException {
        RehearsalMode mode = rehearsal.settings().mode();
        if (mode == RehearsalMode.CHECK) {
            stay(rehearsal.active(), CHECK_MILLIS);
            return;
        }
        // The pair may have changed since the request.
        InstanceFacts now = poll();
        Optional<Phrase> unready = now.whyNotReady();
        if (unready.isPresent() || !rehearsal.active().equals(now.active())) {
            cancellation =
                    unready.or(
                            () ->
                                    Optional.of(
                                            Phrase.of(
                                                    "procedure.did-not-stay",
                                                    now.name(),
                                                    rehearsal.active())));
        }
        if (cancellation.isPresent()) {
            return;
        }
        if (mode == RehearsalMode.FAILOVER) {
            progress.accept(Phrase.of("rehearsal.crashing", rehearsal.active()));
            try {
                crash.crash(rehearsal.active());
            } catch (IOException e) {
                throw new Abort(Phrase.of("upgrade.member-error", rehearsal.active(), e));
            }
            await(
                    facts ->
                            rehearsal.standby().equals(facts.active())
                                    ? Optional.empty()
                                    : Optional.of(
                                            Phrase.of(
                                                    "procedure.moving",
                                                    facts.name(),
                                                    rehearsal.standby())),
                    answerLimit());
        } else {
            move(rehearsal.standby());
        }
        await(facts -> notRunning(), answerLimit());
        awaitAnswers();
        await(facts -> unconfirmedAddress(), CONFIRMATION_LIMIT);
        stay(rehearsal.standby(), rehearsal.settings().stayMillis());
    }

    private void stay(String node, long millis) throws Abort, InterruptedException {
        progress.accept(Phrase.of("rehearsal.staying", node));
        long end = context.millis() + millis;
        while (context.millis() < end && cancellation.isEmpty()) {
            String active = poll().active();
            requireReachable(node);
            if (active != null && !active.equals(node)) {
                Phrase left = Phrase.of("procedure.did-not-stay", rehearsal.instance(), node);
                String reason = view().map(ClusterView.Instance::reason).orElse("");
                if (reason.equals(Reason.AUTOMATIC_FALLBACK.name())) {
                    return;
                } else if (!reason.equals(Reason.ON_ADMIN_REQUEST.name())
                        && !reason.equals(Reason.NORMAL.name())) {
                    throw new Abort(left);
                }
                cancellation = Optional.of(left);
            }
        }
    }

    /** Returns a probed service that has not passed its own health check on this node yet. */
    private Optional<Phrase> notRunning() {
        return view().stream()
                .flatMap(one -> one.services().stream())
                .filter(
                        one ->
                                one.node().equals(rehearsal.standby())
                                        && !one.condition().equals("RUNNING")
                                        && !one.byHand())
                .filter(one -> loops.stream().anyMatch(loop -> loop.name().equals(one.name())))
                .findFirst()
                .map(
                        one ->
                                one.problem() != null
                                        ? one.problem().asSentence()
                                        : Phrase.of("rehearsal.no-answer", one.name()));
    }

    /** The probes run on this node, so they say nothing about the way to it. */
    private Optional<Phrase> unconfirmedAddress() {
        return view().stream()
                .flatMap(one -> one.addressStates().stream())
                .filter(ClusterView.Address::awaitsConfirmation)
                .findFirst()
                .map(one -> Phrase.of("rehearsal.unreachable", one.address(), one.node()));
    }

    private void requireReachable(String node) throws Abort {
        for (AlarmView alarm : context.status().view(instance.name()).alarms()) {
            if (UNREACHABLE.contains(alarm.code())
                    && node.equals(alarm.node())
                    && rehearsal.instance().equals(alarm.instance())) {
                throw new Abort(Phrase.of("rehearsal.unreachable", rehearsal.instance(), node));
            }
        }
    }

    private void giveBack() throws Abort, InterruptedException {
        if (rehearsal.settings().mode() != RehearsalMode.CHECK
                && !rehearsal.active().equals(poll().active())) {
            progress.accept(
                    Phrase.of(
                            "procedure.standby-not-ready",
                            rehearsal.instance(),
                            rehearsal.active()));
            await(
                    facts ->
                            (facts.movable() && facts.startingOn(rehearsal.active()).isEmpty())
                                            || rehearsal.active().equals(facts.active())
                                    ? Optional.empty()
                                    : facts.whyNotReady(),
                    stepLimit());
            loops.forEach(ProbeLoop::beginReturn);
            move(rehearsal.active());
        }
        awaitAnswers();
        await(InstanceFacts::whyNotReady, stepLimit());
        // A move's phases are published a few seconds after it.
        long epoch = view().map(ClusterView.Instance::epoch).orElse(firstEpoch);
        long end = context.millis() + PHASES_MILLIS;
        while (epoch > firstEpoch && !moves.containsKey(epoch) && context.millis() < end) {
            poll();
        }
    }

    private void move(String to) throws Abort, InterruptedException {
        Phrase moving = Phrase.of("procedure.moving", rehearsal.instance(), to);
        progress.accept(moving);
        MoveAttempt attempt = new MoveAttempt(context, poll(), to);
        Duration limit = stepLimit();
        long end = context.millis() + limit.toMillis();
        while (!to.equals(poll().active())) {
            Optional<Phrase> failure = attempt.failure();
            if (failure.isPresent() || context.millis() > end) {
                throw new Abort(
                        failure.orElse(
                                Phrase.of(
                                        "procedure.overdue",
                                        limit.toSeconds(),
                                        attempt.refusal().orElse(moving))));
            }
            if (attempt.isDue()) {
                attempt.submit(rehearsal.by(), "rehearsal " + rehearsal.id());
            }
        }
    }

    private void awaitAnswers() throws Abort, InterruptedException {
        long since = context.millis();
        await(
                facts ->
                        loops.stream()
                                .filter(loop -> !loop.answersSince(since))
                                .findFirst()
                                .map(loop -> Phrase.of("rehearsal.no-answer", loop.name())),
                answerLimit());
    }

    private void await(Function<InstanceFacts, Optional<Phrase>> missing, Duration limit)
            throws Abort, InterruptedException {
        long end = context.millis() + limit.toMillis();
        for (Optional<Phrase> why = missing.apply(poll());
                why.isPresent();
                why = missing.apply(poll())) {
            if (context.millis() > end) {
                throw new Abort(Phrase.of("procedure.overdue", limit.toSeconds(), why.get()));
            }
        }
    }

    private Duration answerLimit() {
        return ANSWER_GRACE.plusMillis(rehearsal.settings().maxOutageMillis());
    }

    private Duration stepLimit() {
        return view().filter(ClusterView.Instance::cold).isPresent() ? COLD_STEP_LIMIT : STEP_LIMIT;
    }

    /** Waits a moment, and takes note of moves, lost redundancy and a request to cancel. */
    private InstanceFacts poll() throws Abort, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        ClusterView view = context.status().view(instance.name());
        InstanceFacts facts =
                ClusterFacts.of(view)
                        .instance(rehearsal.instance())
                        .orElseThrow(
                                () ->
                                        new Abort(
                                                Phrase.of(
                                                        "there-no-instance",
                                                        rehearsal.instance())));
        long now = context.millis();
        unprotectedMillis += facts.movable() ? 0 : now - lastPoll;
        lastPoll = now;
        only(view)
                .map(ClusterView.Instance::lastMove)
                .filter(move -> move.epoch() > firstEpoch)
                .ifPresent(move -> moves.put(move.epoch(), move));
        cancellation =
                cancellation.or(
                        () ->
                                context.repository()
                                        .read()
                                        .find(rehearsal.id())
                                        .map(Rehearsal::cancelledBy)
                                        .map(by -> Phrase.of("procedure.requested", by)));
        return facts;
    }

    private Optional<ClusterView.Instance> view() {
        return only(context.status().view(instance.name()));
    }

    private static Optional<ClusterView.Instance> only(ClusterView view) {
        return view.groups().stream().flatMap(group -> group.instances().stream()).findFirst();
    }

    private List<String> compare(StandbyComparison comparison) throws InterruptedException {
        if (!instance.hasReplicatedData()) {
            return List.of();
        }
        progress.accept(Phrase.of("rehearsal.comparing"));
        Optional<Phrase> finding = comparison.compare(instance.name(), rehearsal.by());
        finding.ifPresent(problems::add);
        return finding.isPresent() ? List.of() : instance.replicatedStores();
    }
}
