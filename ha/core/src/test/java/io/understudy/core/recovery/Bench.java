package io.understudy.core.recovery;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.ledger.Ledger;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.testing.Configured;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * One node's recovery core in a world that answers at once: voters, disks, steps. What the peer and
 * the parts do is set by the test; time is virtual.
 */
final class Bench {

    static final NodeName ALPHA = NodeName.of("alpha");
    static final NodeName BETA = NodeName.of("beta");
    static final InstanceName DEMO = InstanceName.of("demo");
    private static final Duration OBSERVE = Duration.ofMillis(200);

    final NodeName self;
    Recovery recovery;
    Situation situation;
    Moment now = new Moment(1_000_000_000_000L);
    private Moment wakeAt = now;
    private Moment observeAt = now;

    // The world.
    private Optional<NodeName> holder = Optional.empty();
    private Epoch epoch = Epoch.NONE;
    private Moment votesEnd = now;
    private boolean peerRenews;

    Optional<LedgerEntry> ledger = Optional.empty();
    Optional<Event.PeerReport> peer = Optional.of(new Event.PeerReport(Phase.STANDBY, true, false));
    boolean standbyAttached = true;
    boolean databaseRuns;
    boolean databaseAnswers = true;
    boolean votersAnswer = true;

    /** The peer's claim reaches the voters just before this node's next one. */
    boolean peerIsFirst;

    boolean ledgerAnswers = true;
    Ledger.Written written = Ledger.Written.STORED;
    ServiceCondition dataVolume = ServiceCondition.RUNNING;
    ServiceCondition service = ServiceCondition.STOPPED;

    /** False: the instance has addresses and a database only. */
    boolean watchesService = true;

    /** Further services, as observed here. */
    List<ServiceFacts> onBoth = List.of();

    final Set<Step> failing = EnumSet.noneOf(Step.class);
    StepOutcome failure = StepOutcome.FAILED;

    /** A step that does not end before {@link #endSlowStep}. */
    Optional<Step> slow = Optional.empty();

    private Optional<Effect.Execute> unfinished = Optional.empty();

    // What came of it.
    final List<Effect> effects = new ArrayList<>();
    final List<LedgerEntry> entries = new ArrayList<>();

    Bench(NodeName self, Timers timers, boolean failover, boolean fallback) {
        this.self = self;
        this.recovery = new Recovery(settings(self, timers, failover, fallback));
        this.situation = Situation.begin(now);
    }

    static Settings settings(NodeName self, Timers timers, boolean failover, boolean fallback) {
        return Configured.settings(
                self, DEMO, ALPHA, BETA, timers, failover, fallback, Settings.Data.CONTINUE);
    }

    /** A node that serves, its peer standing by in sync. */
    static Bench serving(NodeName self, Timers timers, boolean fallback, Reason turn) {
        Bench bench = new Bench(self, timers, true, fallback);
        bench.ledger = Optional.of(entry(self, turn, Set.of()));
        bench.start();
        bench.advance(Duration.ofSeconds(5));
        return bench;
    }

    static LedgerEntry entry(NodeName assigned, Reason reason, Set<NodeName> failed) {
        return new LedgerEntry(
                DEMO,
                new Epoch(2),
                1,
                assigned,
                Set.of(ALPHA, BETA),
                assigned,
                reason,
                false,
                failed);
    }

    NodeName other() {
        return self.equals(ALPHA) ? BETA : ALPHA;
    }

    void start() {
        post(new Event.Start());
        post(new Event.PeerContact(Contact.HEARD));
    }

    void advance(Duration time) {
        Moment end = now.plus(time);
        while (now.isBefore(end)) {
            now = Moment.earlier(end, Moment.earlier(wakeAt, observeAt));
            if (!now.isBefore(observeAt)) {
                observeAt = now.plus(OBSERVE);
                observe();
            }
            post(new Event.Wake(false));
        }
    }

    private void observe() {
        peer.ifPresent(this::post);
        DatabaseRole role =
                databaseRuns
                        ? situation.held() ? DatabaseRole.PRIMARY : DatabaseRole.STANDBY
                        : DatabaseRole.STOPPED;
        boolean attached = databaseRuns && standbyAttached && databaseAnswers;
        post(
                new Event.Databases(
                        List.of(
                                new DatabaseFacts(
                                        "demo",
                                        role,
                                        attached,
                                        attached,
                                        ReplicationMode.SYNCHRONOUS,
                                        OptionalLong.empty(),
                                        OptionalInt.empty(),
                                        Optional.empty(),
                                        "",
                                        databaseAnswers
                                                ? Optional.empty()
                                                : Optional.of(Phrase.plain("does not answer")),
                                        Optional.empty()))));
        List<ServiceFacts> services =
                new ArrayList<>(
                        List.of(
                                new ServiceFacts(
                                        "web",
                                        watchesService,
                                        service,
                                        0,
                                        Optional.empty(),
                                        Optional.empty()),
                                new ServiceFacts(
                                        ServiceFacts.DATA_VOLUME,
                                        true,
                                        dataVolume,
                                        0,
                                        Optional.empty(),
                                        Optional.empty())));
        services.addAll(onBoth);
        post(new Event.Services(services));
    }

    void post(Event event) {
        if (event instanceof Event.PeerContact c
                && c.contact() == Contact.GONE
                && lease().isHeldBy(other())) {
            // A proof of death frees the votes.
            peerRenewsLast(Duration.ZERO);
        }
        Decision decision = recovery.decide(situation, event, now);
        situation = decision.situation();
        wakeAt = decision.wakeAt();
        effects.addAll(decision.effects());
        decision.effects().forEach(this::carryOut);
    }

    private void carryOut(Effect effect) {
        if (effect instanceof Effect.ReadLease) {
            post(new Event.LeaseRead(Optional.of(lease()).filter(l -> votersAnswer)));
        } else if (effect instanceof Effect.HoldLease hold) {
            post(new Event.LeaseAnswered(vote(hold)));
        } else if (effect instanceof Effect.ReleaseLease) {
            if (lease().isHeldBy(self)) {
                released(epoch);
            }
        } else if (effect instanceof Effect.WriteLedger && !ledgerAnswers) {
            post(new Event.LedgerUnknown(Phrase.plain("no majority")));
        } else if (effect instanceof Effect.ReadLedger) {
            post(new Event.LedgerRead(ledger));
        } else if (effect instanceof Effect.ClaimLedger c) {
            post(new Event.LedgerClaimed(new Ledger.Claim(true, ledger, c.epoch())));
        } else if (effect instanceof Effect.WriteLedger w) {
            if (written == Ledger.Written.STORED) {
                ledger = Optional.of(w.entry());
            }
            entries.add(w.entry());
            post(new Event.LedgerWritten(w.entry(), written));
        } else if (effect instanceof Effect.Execute e) {
            execute(e);
        }
    }

    private LeaseOutcome vote(Effect.HoldLease hold) {
        if (!votersAnswer) {
            return LeaseOutcome.UNANSWERED;
        }
        if (peerIsFirst) {
            peerIsFirst = false;
            peerHolds(hold.epoch());
        }
        if (!lease().isFree()) {
            return LeaseOutcome.REFUSED;
        }
        holder = Optional.of(self);
        epoch = hold.epoch();
        return LeaseOutcome.GIVEN;
    }

    void endSlowStep() {
        slow = Optional.empty();
        execute(unfinished.orElseThrow());
    }

    private void execute(Effect.Execute e) {
        if (slow.equals(Optional.of(e.step()))) {
            unfinished = Optional.of(e);
            return;
        }
        boolean fails = failing.contains(e.step());
        switch (e.step()) {
            case DATABASE_CREATE, DATABASE_PRIMARY, DATABASE_STANDBY -> databaseRuns = !fails;
            case SERVICES_START ->
                    service = fails ? ServiceCondition.FAILED : ServiceCondition.RUNNING;
            case SERVICES_STOP -> service = ServiceCondition.STOPPED;
            case DATABASE_STOP -> databaseRuns = false;
            case KILL -> {
                service = ServiceCondition.STOPPED;
                databaseRuns = false;
            }
            case REPLICATE_SYNC,
                    REPLICATE_ASYNC,
                    LAST_COPY_CHECK,
                    LAST_COPY,
                    CATCH_UP,
                    AWAIT_APPLIED -> {
                // Nothing starts or stops.
            }
        }
        post(
                new Event.StepEnded(
                        e.ticket(),
                        fails ? failure : StepOutcome.DONE,
                        fails
                                ? Optional.of(Phrase.plain("broken by the test"))
                                : Optional.empty()));
    }

    /** The lease as the voters show it to this node. */
    Lease lease() {
        boolean own = holder.equals(Optional.of(self));
        Moment end = peerRenews ? now.plus(recovery.settings().timers().lease()) : votesEnd;
        return new Lease(holder, epoch, !own && end.isAfter(now) ? end.since(now) : Duration.ZERO);
    }

    /** The peer holds the lease in the epoch of {@link #entry}, and keeps renewing it. */
    void peerHolds() {
        peerHolds(new Epoch(2));
    }

    void peerHolds(Epoch tenure) {
        holder = Optional.of(other());
        epoch = tenure;
        peerRenews = true;
    }

    /** The peer that holds the lease renews it once more, for {@code length}. */
    void peerRenewsLast(Duration length) {
        peerRenews = false;
        votesEnd = now.plus(length);
    }

    /** The lease of {@code tenure} is given back. */
    void released(Epoch tenure) {
        holder = Optional.empty();
        epoch = tenure;
        peerRenews = false;
        votesEnd = now;
    }

    /** The voters have just started, and give no vote for {@code time}. */
    void votersWait(Duration time) {
        released(Epoch.NONE);
        votesEnd = now.plus(time);
    }

    /** The claims and renewals so far. */
    List<Effect.HoldLease> holds() {
        return effects.stream()
                .filter(Effect.HoldLease.class::isInstance)
                .map(Effect.HoldLease.class::cast)
                .toList();
    }

    /** An operator asks; returns the answer, if there is one already. */
    Optional<Effect.Conclude> ask(OperatorAction action) {
        int before = effects.size();
        post(new Event.Operator(action.name(), action, false));
        return effects.subList(before, effects.size()).stream()
                .filter(Effect.Conclude.class::isInstance)
                .map(Effect.Conclude.class::cast)
                .findFirst();
    }

    /** The turn that was recorded last. */
    LedgerEntry turn() {
        return ledger.orElseThrow();
    }

    boolean did(Step step) {
        return effects.stream().anyMatch(e -> e instanceof Effect.Execute x && x.step() == step);
    }

    long told(EventCode code) {
        return effects.stream().filter(e -> e instanceof Effect.Tell t && t.code() == code).count();
    }
}
