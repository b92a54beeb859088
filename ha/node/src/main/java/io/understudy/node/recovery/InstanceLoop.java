package io.understudy.node.recovery;

import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.explain.PauseAdvice;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Lease;
import io.understudy.core.lease.RenewalOrder;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Pause;
import io.understudy.core.recovery.Decision;
import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Evidence;
import io.understudy.core.recovery.Obstacle;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Recovery;
import io.understudy.core.recovery.Settings;
import io.understudy.core.recovery.Situation;
import io.understudy.core.recovery.Step;
import io.understudy.core.recovery.StepOutcome;
import io.understudy.core.time.Moment;
import io.understudy.node.instance.InstanceParts;
import io.understudy.node.instance.StepProblem;
import io.understudy.node.report.NodeReport;
import io.understudy.node.report.PeerProblem;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Replica;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One instance on this node: keeps its situation, lets the core decide on the decision thread, and
 * begins the effects in their order. All methods may be called from any thread.
 */
public final class InstanceLoop implements AutoCloseable {

    private static final Duration FAILED_READS_APART = Duration.ofMillis(25);

    /** A peer that returns as its lease ends has a head start, and may be replaced after that. */
    private static final Duration TAKEOVER_AFTER_PAUSE = Duration.ofSeconds(3);

    private final InstanceName instance;
    private final Recoveries.Surroundings around;
    private final Recoveries all;
    private final InstanceParts parts;
    private final Lane lane;
    private final MoveTiming timing;

    private volatile Recovery recovery;
    private ScheduledFuture<?> wake;
    private volatile Situation situation;
    private volatile Optional<Phrase> trouble = Optional.empty();
    private boolean closed;
    private volatile boolean toldFree;

    /** When this node last began a tenure that the peer had not handed over. */
    private Optional<Moment> tookOver = Optional.empty();

    /** The host's total time of suspends that the situation has taken into account. */
    private volatile long suspended;

    /**
     * @param all the loops of this node, this one included
     */
    InstanceLoop(
            Settings settings,
            InstanceParts parts,
            Recoveries.Surroundings around,
            Recoveries all) {
        this.instance = settings.instance();
        this.around = around;
        this.all = all;
        this.parts = parts;
        this.recovery = new Recovery(settings);
        this.situation = Situation.begin(all.begun());
        this.suspended = around.suspendedNanos().getAsLong();
        this.timing = new MoveTiming(this, around.peering().heartbeat());
        this.lane =
                new Lane(
                        around.steps(),
                        around.workers(),
                        this::carryOut,
                        this::leaseHolds,
                        this::post);
    }

    private Event.StepEnded carryOut(Effect.Execute step) throws Exception {
        if (step.step() == Step.DATABASE_STANDBY && !around.casting().mayFollowPeer()) {
            return new Event.StepEnded(
                    step.ticket(), StepOutcome.FAILED, Optional.of(Phrase.of("host.not-rejoined")));
        }
        Optional<Phrase> setBack = compareHistories(step);
        if (setBack.isPresent()) {
            return new Event.StepEnded(step.ticket(), StepOutcome.FAILED, setBack);
        }
        if (step.step() == Step.DATABASE_STANDBY && situation.rebuildRequested()) {
            parts.replicas().values().forEach(Replica::requestRebuild);
            parts.files().requestRebuild();
        }
        return LastCopySteps.covers(step.step())
                ? all.lastCopies().carryOut(instance, step)
                : parts.carryOut(step);
    }

    /** Returns why a step must not run. */
    private Optional<Phrase> compareHistories(Effect.Execute step)
            throws IOException, DatabaseException, InterruptedException {
        if (settings().alone() || parts.replicas().isEmpty()) {
            return Optional.empty();
        }
        if (step.step() == Step.DATABASE_STANDBY) {
            all.historyCheck().beforeFollowing(parts, settings().peer(), step.epoch());
        }
        return step.step() == Step.DATABASE_PRIMARY && !situation.lossAccepted()
                ? all.historyCheck().beforeLeading(parts, settings().peer())
                : Optional.empty();
    }

    void begin() {
        for (DatabaseConfiguration database : parts.instance().databases()) {
            parts.engine(database.name())
                    .events()
                    .listen(
                            event ->
                                    around.decisions()
                                            .carryOut(
                                                    () ->
                                                            around.happenings()
                                                                    .database(instance, event)));
        }
        around.guard().noLease(instance, situation.epoch());
        tellFreezeLimit(settings());
        post(new Event.Start());
    }

    public Situation situation() {
        return situation;
    }

    /** Returns why something failed here last; it may have been mended since. */
    Optional<Phrase> trouble() {
        return trouble;
    }

    public Settings settings() {
        return recovery.settings();
    }

    public InstanceParts parts() {
        return parts;
    }

    MoveTiming timing() {
        return timing;
    }

    public Set<Obstacle> obstacles() {
        return recovery.obstacles(situation, now());
    }

    boolean wouldReplaceHolder() {
        return recovery.wouldReplaceHolder(situation, now());
    }

    /** As {@link Recovery#awaitsRecordOfFailover}. */
    public boolean awaitsRecordOfFailover() {
        return recovery.awaitsRecordOfFailover(situation);
    }

    /** Returns what this node knows of the instance now, laid open for people. */
    public Evidence evidence() {
        return Evidence.of(recovery.settings(), situation, now());
    }

    /** Returns whether this node may and does serve now. */
    public boolean active() {
        Moment now = nowWithSuspend();
        Situation s = situation;
        return s.phase() == Phase.ACTIVE && s.validUntil().isAfter(now);
    }

    public void settings(Settings settings) {
        around.decisions().run(() -> recovery = new Recovery(settings));
        tellFreezeLimit(settings);
    }

    private void tellFreezeLimit(Settings settings) {
        Duration limit = settings.freezes() ? settings.timers().freezeLimit() : Duration.ZERO;
        around.guard().leases().ifPresent(guard -> guard.freezeLimit(instance, limit));
    }

    public void post(Event event) {
        around.decisions().run(() -> decide(event));
    }

    /** Takes what the peer told, unless it is what is known: peers tell of all when one changes. */
    void reported(Event.PeerReport report) {
        around.decisions()
                .run(
                        () -> {
                            if (!situation.peer().equals(Optional.of(report))) {
                                decide(report);
                            }
                        });
    }

    /** Takes how the other node gives the instance away, if it does. */
    void given(NodeReport.OfInstance peers) {
        timing.given(peers.givingMillis(), peers.givingDecidedMillis(), now());
    }

    private Moment now() {
        return new Moment(around.nanos().getAsLong());
    }

    /** Adds a suspend that no decision has seen yet. To be read before the situation. */
    private Moment nowWithSuspend() {
        long seen = suspended;
        return now().plus(Duration.ofNanos(around.suspendedNanos().getAsLong() - seen));
    }

    private boolean leaseHolds() {
        Moment now = nowWithSuspend();
        return situation.held() && situation.validUntil().isAfter(now);
    }

    private void decide(Event event) {
        if (closed) {
            return;
        }
        long total = around.suspendedNanos().getAsLong();
        if (total > suspended) {
            decide(new Event.HostResumed(Duration.ofNanos(total - suspended)), now());
            suspended = total;
        }
        Moment now = now();
        if (situation.held() && !now.isBefore(situation.validUntil())) {
            // The guard may have renewed the lease while this process stood still.
            around.guard()
                    .leases()
                    .flatMap(guard -> guard.renewedPast(instance, situation.validUntil()))
                    .ifPresent(until -> decide(new Event.GuardRenewed(until), now));
        }
        decide(event, now);
    }

    private void decide(Event event, Moment now) {
        Situation before = situation;
        Decision decision = recovery.decide(before, event, now);
        // First, so that who sees that something failed also finds out why.
        trouble = PeerProblem.newest(decision.effects()).or(() -> trouble);
        situation = decision.situation();
        around.recorder().record(recovery.settings(), before, event, now, decision);
        for (Effect effect : decision.effects()) {
            begin(effect);
        }
        timing.look(recovery, before, event, situation, now)
                .ifPresent(
                        move -> around.decisions().carryOut(() -> around.moves().completed(move)));
        if (wake != null) {
            wake.cancel(false);
        }
        wake =
                around.decisions()
                        .after(decision.wakeAt().since(now()), () -> decide(new Event.Wake(false)));
        if (situation.phase() == Phase.ACTIVE && before.phase() != Phase.ACTIVE) {
            all.observe(instance);
        }
        if (before.phase() == Phase.CLAIMING
                && situation.phase() == Phase.ACTIVATING
                && before.ledger().filter(this::isPeersOwn).isPresent()) {
            tookOver = Optional.of(now);
        }
        if (ReportMaker.isNews(before, situation)) {
            all.changed();
        }
    }

    private boolean isPeersOwn(LedgerEntry entry) {
        return entry.assigned().equals(settings().peer()) && !entry.parked();
    }

    /** Tells of a failover that this pause of the peer has caused, if there was one. */
    void peerPaused(Pause pause) {
        around.decisions()
                .run(() -> around.decisions().after(TAKEOVER_AFTER_PAUSE, () -> blame(pause)));
    }

    private void blame(Pause pause) {
        if (tookOver.filter(pause.since()::isBefore).isEmpty()) {
            return;
        }
        PauseAdvice.of(pause, settings().timers())
                .ifPresent(
                        advice -> {
                            tookOver = Optional.empty();
                            around.decisions()
                                    .carryOut(() -> around.happenings().paused(instance, advice));
                        });
    }

    /** Lease and guard are told at once; all else follows in its order on another thread. */
    private void begin(Effect effect) {
        LeaseVotes leases = around.leases();
        if (effect instanceof Effect.ReadLease) {
            leases.read(instance).thenAccept(this::read);
        } else if (effect instanceof Effect.HoldLease h) {
            toldFree = false;
            leases.hold(instance, h.epoch(), h.length())
                    .thenAccept(outcome -> post(new Event.LeaseAnswered(outcome)));
        } else if (effect instanceof Effect.ReleaseLease) {
            leases.release(instance);
        } else if (effect instanceof Effect.Guard g) {
            g.validUntil()
                    .ifPresentOrElse(
                            until -> around.guard().lease(instance, g.epoch(), until),
                            () -> around.guard().noLease(instance, g.epoch()));
        } else if (effect instanceof Effect.DelegateRenewal d) {
            delegate(d);
        } else {
            around.decisions().carryOut(() -> beginLater(effect));
        }
    }

    private void delegate(Effect.DelegateRenewal effect) {
        Map<NodeName, String> others = around.leases().otherVoters();
        if (!others.isEmpty()) {
            around.leases()
                    .delegate(instance, effect.until())
                    .map(
                            entry ->
                                    new RenewalOrder(
                                            instance,
                                            entry,
                                            effect.right(),
                                            effect.deadline(),
                                            effect.until()))
                    .ifPresent(
                            order -> around.guard().leases().orElseThrow().delegate(order, others));
        }
    }

    /**
     * A lease that has become free is told at the node's pace, as a claim may follow. One that
     * stays free is not: parked instances would hold up a failover.
     */
    private void read(Optional<Lease> lease) {
        Event event = new Event.LeaseRead(lease);
        boolean free = lease.filter(Lease::isFree).isPresent();
        Duration wait = free && !toldFree ? all.pace().next() : Duration.ZERO;
        toldFree = free;
        if (wait.isZero()) {
            post(event);
        } else {
            around.decisions().run(() -> around.decisions().after(wait, () -> decide(event)));
        }
    }

    private void beginLater(Effect effect) {
        Ledger ledger = around.peering().ledger();
        if (effect instanceof Effect.ReadLedger) {
            answer(paced(ledger.read(instance)), Event.LedgerRead::new);
        } else if (effect instanceof Effect.ClaimLedger c) {
            answer(
                    ledger.claim(instance, c.epoch()).thenCompose(this::beforeFirstEntry),
                    Event.LedgerClaimed::new);
        } else if (effect instanceof Effect.WriteLedger w) {
            answer(ledger.write(w.entry()), written -> new Event.LedgerWritten(w.entry(), written));
        } else {
            beginLocal(effect);
        }
    }

    /**
     * The ledger's first entry says that this node has the databases, before they are made: its
     * disk has to know that they are still to come, in case the node dies in between.
     */
    private CompletionStage<Ledger.Claim> beforeFirstEntry(Ledger.Claim claim) {
        if (!claim.granted() || !claim.newest().map(LedgerEntry::neverRan).orElse(true)) {
            return CompletableFuture.completedFuture(claim);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        parts().expectCreation();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    return claim;
                },
                around.workers());
    }

    /** A standby repeats a failed read at once, and without a majority each one fails at once. */
    private <T> CompletionStage<T> paced(CompletionStage<T> read) {
        Moment earliest = now().plus(FAILED_READS_APART);
        return read.exceptionallyCompose(
                error -> {
                    CompletableFuture<T> later = new CompletableFuture<>();
                    around.timer()
                            .schedule(
                                    () -> later.completeExceptionally(error),
                                    earliest.since(now()).toNanos(),
                                    TimeUnit.NANOSECONDS);
                    return later;
                });
    }

    private <T> void answer(CompletionStage<T> asked, Function<T, Event> known) {
        asked.whenComplete(
                (answer, e) ->
                        post(
                                e == null
                                        ? known.apply(answer)
                                        : new Event.LedgerUnknown(StepProblem.of(e))));
    }

    private void beginLocal(Effect effect) {
        if (effect instanceof Effect.Execute e) {
            if (e.step() == Step.KILL) {
                // The kill waits for the running step, which may wait for a frozen database.
                around.guard().leases().ifPresent(guard -> guard.discard(instance));
            }
            lane.execute(e);
        } else if (effect instanceof Effect.Relax relax) {
            around.workers().execute(() -> parts.relaxWhileStopping(relax.epoch()));
        } else if (effect instanceof Effect.Nudge) {
            all.nudge();
        } else if (effect instanceof Effect.Tell t) {
            around.operations().told(instance.value(), t);
            around.happenings().tell(instance, t);
        } else if (effect instanceof Effect.Conclude c) {
            around.operations().conclude(c, all::trouble);
        } else if (effect instanceof Effect.Stopped) {
            all.stopped(instance);
        }
    }

    /** Ends decisions; what runs is closed by the owner of the parts. */
    @Override
    public void close() {
        around.decisions()
                .run(
                        () -> {
                            closed = true;
                            if (wake != null) {
                                wake.cancel(false);
                            }
                        });
    }
}
