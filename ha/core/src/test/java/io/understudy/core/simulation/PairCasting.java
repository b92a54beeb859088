package io.understudy.core.simulation;

import io.understudy.core.casting.Arbiter;
import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.casting.CastingMember;
import io.understudy.core.casting.CastingMutant;
import io.understudy.core.casting.CastingRecord;
import io.understudy.core.casting.CastingRole;
import io.understudy.core.casting.CastingStatus;
import io.understudy.core.casting.SplitResult;
import io.understudy.core.casting.Transition;
import io.understudy.core.casting.Transition.Cause;
import io.understudy.core.recovery.Event;
import io.understudy.core.time.Moment;
import java.time.Duration;

/** Runs the casting vote of a simulated node: its disk, its polls and the arbiters. */
final class PairCasting {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(180);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(600);

    private final PairNode node;

    /** The record on disk. */
    CastingRecord record = CastingRecord.initial(PairSimulation.NODES.get(0));

    CastingMember member;
    boolean diskFull;
    boolean diskHangs;
    boolean arbiterLost;
    private Moment nextPoll;
    private CastingRecord peerRecord;

    PairCasting(PairNode node) {
        this.node = node;
    }

    void start() {
        member =
                node.sim.mutant.member(
                        node.id,
                        PairSimulation.NODES,
                        node.sim.scenario.arbiter(),
                        record,
                        node.facts(),
                        node.world.random::nextLong);
        nextPoll = node.now();
        applyQuorum();
        node.every(member.tick(), () -> step(() -> {}));
    }

    boolean cannotWrite() {
        return diskFull || diskHangs;
    }

    private boolean breaks(CastingMutant rule) {
        return node.sim.mutant == rule;
    }

    void step(Runnable input) {
        member.observe(node.facts());
        input.run();
        if (member.isLeftBehind()) {
            node.member.revoke(
                    name ->
                            node.instances.stream()
                                    .anyMatch(
                                            i ->
                                                    i.name.equals(name)
                                                            && i.awaitsRecordOfFailover()));
            node.lookAtLeases();
        }
        member.nextTransition().ifPresent(this::begin);
        member.nextRequest().ifPresent(this::ask);
        member.nextTokenSteps().forEach(node.gateway::send);
        if (member.awaitsPing() && node.gateway.probe()) {
            node.after(node.world.between(0, 2), () -> step(() -> {}));
        }
        if (!node.now().isBefore(nextPoll)) {
            poll();
        }
    }

    private void poll() {
        Moment requested = node.now();
        CastingRecord ours = member.record();
        PairCasting peer = node.peer().casting;
        nextPoll = requested.plus(member.pollInterval());
        node.call(
                PairNode::reaches,
                () -> peer.polled(ours),
                status -> {
                    if (node.now().isBefore(requested.plus(POLL_TIMEOUT))) {
                        peerRecord = status.record();
                        step(() -> member.received(status, requested));
                    }
                });
        if (member.mayAskLauncher() && node.reachesLauncher() && !peer.cannotWrite()) {
            CastingRecord given = peer.record.given();
            peer.record = breaks(CastingMutant.OUT_FIRST) ? peer.record : given;
            node.after(
                    node.world.travel(),
                    () -> step(() -> member.receivedFromLauncher(given, requested)));
        }
    }

    private CastingStatus polled(CastingRecord theirs) {
        if (theirs.neverJoined()) {
            node.instances.forEach(instance -> instance.post(new Event.HistoryLost()));
        }
        nextPoll = theirs.equals(peerRecord) ? nextPoll : node.now();
        member.observe(node.facts());
        return member.polled();
    }

    /** Registers, record and effect are three steps, and the process may end between any two. */
    private void begin(Transition transition) {
        for (PairInstance instance : node.instances) {
            instance.post(new Event.CastingVote(member.presumesPeerLost(transition)));
            if (member.mayLoseHistory(transition)) {
                instance.post(new Event.HistoryLost());
            }
        }
        node.sim.faults.maybeInterfere();
        node.after(
                diskTime(),
                () -> {
                    if (diskHangs) {
                        node.after(POLL_INTERVAL, () -> begin(transition));
                        return;
                    }
                    if (diskFull || !prepare(transition)) {
                        step(member::failed);
                        return;
                    }
                    node.after(diskTime(), () -> persist(transition));
                });
    }

    Duration diskTime() {
        return node.world.between(1, node.diskMillis);
    }

    private boolean prepare(Transition transition) {
        PairNode peer = node.peer();
        CastingRecord theirs = peer.casting.member.record();
        boolean reached = peer.awake() && node.reaches() && peer.reaches();
        if (transition.cause() == Cause.JOINED) {
            if (!reached || theirs.term() != transition.next().term()) {
                return false;
            }
            if (!breaks(CastingMutant.COPY_LAST)) {
                node.instances.forEach(
                        instance -> instance.ledger.replace(record.split() == SplitResult.LOST));
            }
        } else if (transition.cause() == Cause.SPLIT_SETTLED) {
            if (!reached || theirs.split() != SplitResult.LOST) {
                return false;
            }
            node.instances.forEach(
                    instance -> instance.ledger.merge(Math.min(record.joined(), theirs.joined())));
        }
        return true;
    }

    private void persist(Transition transition) {
        record = transition.next();
        node.world.tell(node.name + " " + transition);
        node.sim.causes.add(transition.cause());
        node.sim.checkOneHolder();
        node.sim.faults.maybeInterfere();
        node.after(diskTime(), () -> step(this::written));
    }

    private void written() {
        member.written();
        if (record.role() == CastingRole.ALONE) {
            node.instances.forEach(instance -> instance.ledger.expire());
        }
        nextPoll = node.now();
        applyQuorum();
        node.instances.forEach(instance -> instance.post(new Event.Wake(true)));
    }

    private void applyQuorum() {
        node.member.use(member.leaseQuorum());
        if (record.split() == SplitResult.LOST && !breaks(CastingMutant.LOSER_STOPS)) {
            node.member.revoke(instance -> true);
        }
        if (record.role() == CastingRole.ALONE && breaks(CastingMutant.OWN_VOTE)) {
            node.member.proven(node.peer().id, node.now());
        }
        node.lookAtLeases();
    }

    /** A request takes effect even if its sender has died meanwhile. */
    private void ask(long term) {
        long born = node.boot;
        node.sim.faults.maybeInterfere();
        node.world.after(
                arbiterTime(),
                () -> {
                    ArbiterAnswer answer =
                            arbiterLost || node.unplugged || node.firewalled
                                    ? ArbiterAnswer.UNAVAILABLE
                                    : decide(term);
                    node.world.tell(node.name + " asks for " + term + ": " + answer);
                    if (born == node.boot) {
                        node.after(arbiterTime(), () -> step(() -> member.answered(answer)));
                    }
                });
    }

    private Duration arbiterTime() {
        return node.world.between(
                5, node.sim.scenario.arbiter() == Arbiter.FENCE ? 2_500 : 100 + node.diskMillis);
    }

    private ArbiterAnswer decide(long term) {
        return switch (node.sim.scenario) {
            case SHARE ->
                    node.sim.share.computeIfAbsent(term, free -> node) == node
                                    || breaks(CastingMutant.ONE_WINNER)
                            ? ArbiterAnswer.GRANTED
                            : ArbiterAnswer.DENIED;
            case FENCE -> {
                node.sim.faults.fence(node.peer());
                yield ArbiterAnswer.GRANTED;
            }
            case GATEWAY, SPLIT, OPERATOR ->
                    throw new Checks.Violation("there is no arbiter to ask");
        };
    }

    boolean mayFollowPeer() {
        return member.mayFollowPeer();
    }
}
