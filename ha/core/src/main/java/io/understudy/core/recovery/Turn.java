package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One decision in the making: the copy that is being changed, the time, and the effects so far. */
final class Turn {

    /** A step that did not succeed is repeated after this long. */
    private static final Duration AGAIN = Duration.ofMillis(300);

    /** No wake-up sooner than this: a rule that is due for ever must not spin. */
    private static final Duration SOONEST = Duration.ofMillis(1);

    final Settings settings;
    final Rules rules;
    final Situation s;
    final Moment now;
    private final List<Effect> effects = new ArrayList<>();
    private Moment wakeAt;

    Turn(Settings settings, Rules rules, Situation copy, Moment now) {
        this.settings = settings;
        this.rules = rules;
        this.s = copy;
        this.now = now;
        this.wakeAt = now.plus(Duration.ofSeconds(1));
    }

    Timers timers() {
        return settings.timers();
    }

    NodeName self() {
        return settings.self();
    }

    NodeName peer() {
        return settings.peer();
    }

    void add(Effect effect) {
        effects.add(effect);
    }

    void tell(EventCode code, Map<String, ?> details) {
        effects.add(new Effect.Tell(code, Map.copyOf(details)));
    }

    void tell(EventCode code) {
        tell(code, Map.of("node", self().value(), "epoch", s.lease.epoch().toString()));
    }

    /** Tells like {@link #tell(EventCode)}, with the reason of a planned move. */
    void tellOfTenure(EventCode code) {
        tell(code, planned(Map.of("node", self().value(), "epoch", s.lease.epoch().toString())));
    }

    /** Returns these details with the reason of this tenure if it began by a planned move. */
    Map<String, String> planned(Map<String, String> details) {
        Map<String, String> all = new HashMap<>(details);
        s.ledger
                .entry()
                .map(e -> e.reason().name())
                .filter(EventCode::isPlanned)
                .ifPresent(reason -> all.put("reason", reason));
        return all;
    }

    /** Asks for a wake-up not later than {@code moment}. */
    void wakeBy(Moment moment) {
        wakeAt = Moment.earlier(wakeAt, moment);
    }

    boolean reached(Moment due) {
        if (now.isBefore(due)) {
            wakeBy(due);
            return false;
        }
        return true;
    }

    /**
     * Returns the next moment of a beat that all instances of this node share, at most {@code
     * period} ahead: what they ask of voters or ledger then travels together.
     */
    Moment nextBeat(Duration period) {
        return sinceBeat(period).plus(period);
    }

    /** Returns the last moment of such a beat, which may be now. */
    Moment sinceBeat(Duration period) {
        long nanos = period.toNanos();
        return new Moment(Math.floorDiv(now.nanos(), nanos) * nanos);
    }

    // Questions to voters and ledger; each keeps the rule of one outstanding call.

    boolean leaseIdle() {
        return s.lease.call().isEmpty();
    }

    void readLease() {
        s.lease.beginCall(
                new LeaseState.Call(now, Epoch.NONE, Duration.ZERO),
                nextBeat(LeaseState.READ_EVERY));
        add(new Effect.ReadLease());
    }

    void holdLease() {
        s.lease.beginCall(
                new LeaseState.Call(now, s.lease.epoch(), timers().right()),
                nextBeat(timers().renewal()));
        add(new Effect.HoldLease(s.lease.epoch(), timers().lease()));
    }

    boolean ledgerIdle() {
        return s.ledger.call().isEmpty();
    }

    void readLedger() {
        s.ledger.beginRead(now);
        add(new Effect.ReadLedger());
    }

    void claimLedger(Epoch epoch) {
        s.ledger.beginClaim(now, epoch);
        add(new Effect.ClaimLedger(epoch));
    }

    void writeLedger(LedgerEntry wanted) {
        add(new Effect.WriteLedger(s.ledger.beginWrite(now, wanted, self())));
    }

    boolean stepIdle() {
        return s.running.isEmpty() && s.again.isEmpty();
    }

    void execute(Step step) {
        execute(step, s.lease.epoch());
    }

    /** Repeats a step that did not succeed: soon, but not in a tight loop. */
    void executeAgain(Step step) {
        s.again = Optional.of(step);
        s.againDue = now.plus(AGAIN);
        wakeBy(s.againDue);
    }

    /** Begins the step that is to be repeated, once it is due. */
    void repeat() {
        if (s.again.isPresent() && s.running.isEmpty() && reached(s.againDue)) {
            execute(s.again.get());
        }
    }

    void execute(Step step, Epoch epoch) {
        if (step == Step.KILL) {
            s.freeze.forbidResuming();
        }
        s.again = Optional.empty();
        s.tickets++;
        s.running = Optional.of(new Situation.Running(s.tickets, step, epoch));
        add(new Effect.Execute(s.tickets, step, epoch));
    }

    void conclude(Optional<Refusal> refusal) {
        s.request.ifPresent(r -> add(new Effect.Conclude(r.id(), refusal)));
        s.request = Optional.empty();
    }

    Decision decision() {
        Moment soonest = now.plus(SOONEST);
        return new Decision(s, effects, wakeAt.isBefore(soonest) ? soonest : wakeAt);
    }
}
