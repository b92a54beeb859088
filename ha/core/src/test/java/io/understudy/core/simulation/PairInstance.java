package io.understudy.core.simulation;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.recovery.Decision;
import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Recovery;
import io.understudy.core.recovery.Replication;
import io.understudy.core.recovery.Settings;
import io.understudy.core.recovery.Situation;
import io.understudy.core.recovery.Step;
import io.understudy.core.recovery.StepOutcome;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** One instance on one simulated node: the recovery core, its database and a writing client. */
final class PairInstance implements SimGuard.Guarded {

    final InstanceName name;
    PairLedger ledger;
    final SimGuard guard;
    boolean serving;

    /** How often the services were started here; a thaw is no start. */
    int starts;

    private final PairNode node;
    private final int index;
    private final Recovery recovery;
    private final PairSimulation.History history;
    private final BitSet rows = new BitSet();
    private Situation situation;
    private DatabaseRole role = DatabaseRole.STOPPED;
    private ReplicationMode mode = ReplicationMode.ASYNCHRONOUS;
    private Epoch databaseEpoch = Epoch.NONE;
    private DatabaseFacts observed;
    private ServiceCondition volume;
    private boolean exists;
    private long wakeAt;
    private long step;
    private boolean claimedInSplit;

    PairInstance(PairNode node, Settings settings, PairSimulation.History history) {
        this.node = node;
        this.index = node.instances.size();
        this.name = settings.instance();
        this.recovery = node.sim.recoveryMutant.recovery(settings);
        this.guard = new SimGuard(node, name, this);
        this.guard.freezeLimit =
                settings.freezes() ? settings.timers().freezeLimit() : Duration.ZERO;
        this.history = history;
        this.ledger = new PairLedger(this, node);
    }

    PairInstance peer() {
        return node.peer().instances.get(index);
    }

    void start() {
        situation = Situation.begin(node.now());
        observed = null;
        volume = ServiceCondition.RUNNING;
        wakeAt = Long.MAX_VALUE;
        post(new Event.Start());
        node.every(Duration.ofMillis(500), this::observeVolume);
        if (hasData()) {
            node.every(Duration.ofMillis(200), this::writeAndObserve);
        }
    }

    void endProcesses() {
        serving = false;
        role = DatabaseRole.STOPPED;
    }

    @Override
    public boolean hasProcesses() {
        return serving || role == DatabaseRole.PRIMARY;
    }

    @Override
    public void killProcesses() {
        endProcesses();
    }

    @Override
    public void send(LeaseRenewal renewal, Consumer<LeaseRenewal.Answer> answered) {
        node.renew(renewal, answered);
    }

    /** Rows that only this disk had are gone, as the status warns while a node is alone. */
    void loseDisk() {
        rows.clear();
        exists = false;
        databaseEpoch = Epoch.NONE;
        ledger = new PairLedger(this, node);
        history.acknowledged.and(peer().rows);
        history.epoch = Epoch.NONE;
    }

    void setAside() {
        history.setAside.or(rows);
    }

    @Override
    public void post(Event event) {
        node.after(Duration.ZERO, () -> decide(event));
    }

    void hearPeer() {
        Situation theirs = peer().situation;
        Event.PeerReport report =
                new Event.PeerReport(
                        theirs.phase(),
                        theirs.able(),
                        peer().role == DatabaseRole.PRIMARY && !theirs.frozen(),
                        theirs.failed(),
                        Map.of(),
                        theirs.frozen(),
                        false);
        if (!situation.peer().equals(Optional.of(report))) {
            post(report);
            post(new Event.Wake(true));
        }
    }

    private void decide(Event event) {
        if (!(event instanceof Event.GuardRenewed)) {
            guard.renewalFor(situation).ifPresent(this::decide);
        }
        Decision decision = recovery.decide(situation, event, node.now());
        if (decision.situation().phase() != situation.phase()) {
            node.world.tell(
                    node.name
                            + " "
                            + name
                            + " "
                            + decision.situation().phase()
                            + " "
                            + decision.situation().epoch());
        }
        situation = decision.situation();
        decision.effects().forEach(this::carryOut);
        long at = node.trueTimeOf(decision.wakeAt().nanos()) + 1_000;
        if (at < wakeAt) {
            wakeAt = at;
            node.world.at(
                    at,
                    node.inProcess(
                            () -> {
                                if (wakeAt == at) {
                                    wakeAt = Long.MAX_VALUE;
                                    decide(new Event.Wake(false));
                                }
                            }));
        }
    }

    private void carryOut(Effect effect) {
        if (effect instanceof Effect.ReadLease) {
            node.leases
                    .read(name, node.now())
                    .thenAccept(lease -> post(new Event.LeaseRead(lease)));
            node.lookAtLeases();
        } else if (effect instanceof Effect.HoldLease hold) {
            node.allow(hold.length());
            node.leases
                    .hold(name, hold.epoch(), hold.length(), node.now())
                    .thenAccept(outcome -> post(new Event.LeaseAnswered(outcome)));
            node.lookAtLeases();
        } else if (effect instanceof Effect.ReleaseLease) {
            node.leases.release(name);
            node.lookAtLeases();
        } else if (effect instanceof Effect.DelegateRenewal delegation) {
            guard.delegate(node.member, delegation);
        } else if (effect instanceof Effect.Guard lease) {
            guard.lease(lease);
            node.sim.checkOneHolder();
        } else if (effect instanceof Effect.ReadLedger) {
            ledger.read();
        } else if (effect instanceof Effect.ClaimLedger claim) {
            claimedInSplit = node.sim.maySplit();
            ledger.claim(claim.epoch());
        } else if (effect instanceof Effect.WriteLedger write) {
            ledger.write(write.entry());
        } else if (effect instanceof Effect.Execute execute) {
            long begun = ++step;
            if (execute.step() == Step.FREEZE) {
                guard.freeze();
            }
            node.after(
                    node.world.between(execute.step() == Step.FREEZE ? 20 : 10, 100),
                    () -> {
                        if (step == begun) {
                            boolean done =
                                    (!execute.step().needsLease() || hasLease())
                                            && execute(execute);
                            decide(
                                    new Event.StepEnded(
                                            execute.ticket(),
                                            done ? StepOutcome.DONE : StepOutcome.FAILED,
                                            Optional.of(Phrase.plain("simulated"))));
                        }
                    });
        }
    }

    private boolean execute(Effect.Execute execute) {
        switch (execute.step()) {
            case DATABASE_CREATE, DATABASE_PRIMARY -> {
                return promote(execute);
            }
            case DATABASE_STANDBY -> {
                return follow(execute.epoch());
            }
            case SERVICES_START -> serve(execute.epoch());
            case SERVICES_STOP -> serving = false;
            case KILL -> {
                endProcesses();
                guard.discard();
            }
            case FREEZE -> {
                return guard.isFrozen();
            }
            case THAW -> {
                return thaw();
            }
            case DATABASE_STOP -> {
                boolean complete = role != DatabaseRole.PRIMARY || replicate();
                role = DatabaseRole.STOPPED;
                return complete;
            }
            case REPLICATE_SYNC -> {
                mode = ReplicationMode.SYNCHRONOUS;
                return replicate();
            }
            case REPLICATE_ASYNC -> mode = ReplicationMode.ASYNCHRONOUS;
            case CATCH_UP -> {
                return replicate();
            }
            case AWAIT_APPLIED -> {
                return node.reaches() && node.peer().reaches();
            }
            case LAST_COPY, LAST_COPY_CHECK -> throw new IllegalStateException("no cold database");
        }
        return true;
    }

    private boolean thaw() {
        // The winner of a split may resume before it has heard of the split.
        if (history.holder != node && !node.sim.maySplit() && !claimedInSplit) {
            throw new Checks.Violation(
                    node.name + " thaws " + name + " after the other node has served");
        }
        return guard.thaw();
    }

    private boolean promote(Effect.Execute execute) {
        exists |= execute.step() == Step.DATABASE_CREATE;
        if (!exists || execute.epoch().isBefore(databaseEpoch)) {
            return false;
        }
        databaseEpoch = execute.epoch();
        role = DatabaseRole.PRIMARY;
        mode = ReplicationMode.ASYNCHRONOUS;
        if (!node.sim.maySplit()) {
            checkComplete();
        }
        return true;
    }

    private boolean follow(Epoch epoch) {
        if (!node.casting.mayFollowPeer()
                || !peer().isReachablePrimary()
                || epoch.isBefore(databaseEpoch)) {
            return false;
        }
        exists = true;
        databaseEpoch = epoch;
        role = DatabaseRole.STANDBY;
        rows.clear();
        rows.or(peer().rows);
        return true;
    }

    private void serve(Epoch epoch) {
        boolean reused = epoch.equals(history.epoch) && history.holder != node;
        if (!node.sim.maySplit() && (reused || epoch.isBefore(history.epoch))) {
            throw new Checks.Violation(
                    node.name
                            + " serves "
                            + name
                            + " in epoch "
                            + epoch
                            + " after "
                            + history.epoch);
        }
        history.epoch = Epoch.later(history.epoch, epoch);
        history.holder = node;
        starts += serving ? 0 : 1;
        serving = true;
    }

    private boolean isReachablePrimary() {
        return role == DatabaseRole.PRIMARY
                && mayServe()
                && node.reaches()
                && node.peer().reaches();
    }

    /** Sends all rows to the standby, and returns whether it streams. */
    private boolean replicate() {
        boolean streams =
                isReachablePrimary()
                        && peer().role == DatabaseRole.STANDBY
                        && peer().databaseEpoch.equals(databaseEpoch);
        if (streams) {
            peer().rows.or(rows);
        }
        return streams;
    }

    private void writeAndObserve() {
        if (serving && mayServe() && role == DatabaseRole.PRIMARY) {
            rows.set(++history.writes);
            history.acknowledged.set(
                    history.writes, replicate() || mode == ReplicationMode.ASYNCHRONOUS);
        }
        boolean streams = replicate();
        Optional<String> problem =
                role == DatabaseRole.STANDBY && !peer().replicate()
                        ? Optional.of("not streaming")
                        : Optional.empty();
        DatabaseFacts facts =
                new DatabaseFacts(
                        "demo",
                        situation.frozen() ? DatabaseRole.STOPPED : role,
                        streams,
                        streams,
                        mode,
                        OptionalLong.empty(),
                        OptionalInt.empty(),
                        Optional.empty(),
                        "",
                        problem.map(Phrase::plain),
                        Optional.empty());
        if (!facts.equals(observed)) {
            observed = facts;
            decide(new Event.Databases(List.of(facts)));
        }
    }

    private void observeVolume() {
        ServiceCondition now =
                node.casting.cannotWrite() ? ServiceCondition.FAILED : ServiceCondition.RUNNING;
        if (now != volume) {
            volume = now;
            decide(
                    new Event.Services(
                            List.of(
                                    new ServiceFacts(
                                            ServiceFacts.DATA_VOLUME,
                                            true,
                                            now,
                                            0,
                                            Optional.empty(),
                                            Optional.empty()))));
        }
    }

    void checkComplete() {
        BitSet missing = (BitSet) history.acknowledged.clone();
        missing.andNot(rows);
        missing.andNot(history.setAside);
        if (!missing.isEmpty()) {
            throw new Checks.Violation(
                    node.name
                            + " lacks "
                            + missing.cardinality()
                            + " acknowledged rows of "
                            + name);
        }
    }

    /** Returns whether the guard lets the processes run. */
    boolean mayServe() {
        return hasLease() && !guard.isFrozen();
    }

    boolean hasLease() {
        return node.running && guard.hasLease();
    }

    boolean awaitsRecordOfFailover() {
        return recovery.awaitsRecordOfFailover(situation);
    }

    boolean couldServe() {
        return ledger.peek().filter(entry -> !entry.mayServe(node.id, hasData())).isEmpty();
    }

    /** The database of a standby whose server process hangs goes on streaming. */
    boolean acknowledgesWrites() {
        return serving
                && mayServe()
                && (!hasData() || mode == ReplicationMode.ASYNCHRONOUS || replicate());
    }

    boolean isRedundant() {
        return serving
                && mayServe()
                && (!hasData() || (situation.replication() == Replication.TOGETHER && replicate()));
    }

    private boolean hasData() {
        return recovery.settings().data().present();
    }

    @Override
    public String toString() {
        return "%s %s epoch %s, database %s of %s, %s, %s"
                .formatted(
                        name,
                        situation.phase(),
                        situation.epoch(),
                        role,
                        databaseEpoch,
                        recovery.obstacles(situation, node.now()),
                        situation.ledger());
    }
}
