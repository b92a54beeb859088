package io.understudy.core.casting;

import static io.understudy.core.casting.CastingRole.ALONE;
import static io.understudy.core.casting.CastingRole.OUT;
import static io.understudy.core.casting.CastingRole.TOGETHER;

import io.understudy.core.casting.Transition.Cause;
import io.understudy.core.lease.LeaseQuorum;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * One node's side of the casting vote. The caller passes in observations at least every {@link
 * #tick}, polls the other node's status, sends the steps of the token vote, and carries out
 * transitions and arbiter requests, at most one of each at a time. Not thread-safe.
 */
public final class CastingMember {

    /** The longest {@link #tick}. */
    public static final Duration TICK = Duration.ofMillis(50);

    /** Half of the shortest delay before a request: "ready" holds for the other half. */
    private static final Duration READY_WITHIN = Duration.ofMillis(500);

    /** A move needs the ledger, so the keeper follows only after this long. */
    private static final Duration KEEPER_FOLLOWS_AFTER = Duration.ofSeconds(1);

    /** A shorter loss of the gateway is not worth a failover. */
    private static final Duration UNREACHABLE_AFTER = Duration.ofSeconds(2);

    private static final Duration JUST_RETURNED = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofMillis(200);
    private static final Duration SLOW_RETRY = Duration.ofSeconds(2);
    private static final Duration JOIN_RETRY = Duration.ofSeconds(5);

    private final NodeName self;
    private final Arbiter configured;
    private final CastingRules rules;
    private final CastingVote vote;
    private final PeerTracker peer;
    private final TokenVote tokens;
    private final ArbiterFallback fallback = new ArbiterFallback();

    private CastingRecord record;
    private CastingFacts facts;
    private Optional<Transition> writing = Optional.empty();
    private Optional<Transition> queued = Optional.empty();
    private OptionalLong request = OptionalLong.empty();
    private Optional<Moment> dueSince = Optional.empty();
    private Moment nextRequest;
    private Moment nextWrite;
    private Moment nextJoin;
    private Moment idleSince;
    private Moment servedAt;
    private Moment reachableAt;
    private boolean needsNewTerm;
    private boolean awaitsJoin;
    private boolean failedWithoutGateway;
    private boolean diskFailed;
    private boolean stopping;

    /**
     * @param nodes both nodes, in the order of {@code cluster.members}
     * @param record as it is on disk
     * @param random supplies the numbers that pings carry
     */
    public CastingMember(
            NodeName self,
            List<NodeName> nodes,
            Arbiter configured,
            CastingRecord record,
            CastingFacts facts,
            LongSupplier random) {
        this(self, nodes, configured, record, facts, random, CastingRules.STANDARD);
    }

    CastingMember(
            NodeName self,
            List<NodeName> nodes,
            Arbiter configured,
            CastingRecord record,
            CastingFacts facts,
            LongSupplier random,
            CastingRules rules) {
        boolean first = nodes.get(0).equals(self);
        this.self = self;
        this.configured = configured;
        this.rules = rules;
        this.vote = new CastingVote(self, nodes.get(first ? 1 : 0), first, rules);
        this.peer = new PeerTracker(facts.now());
        this.tokens = new TokenVote(record, facts.now(), random, rules);
        this.record = record;
        this.facts = facts;
        this.nextRequest = facts.now();
        this.nextWrite = facts.now();
        this.nextJoin = facts.now();
        this.idleSince = facts.now();
        this.servedAt = facts.now();
        this.reachableAt = facts.now();
        // The previous process may have won this term and ended before it could record that.
        this.needsNewTerm = true;
        this.awaitsJoin = beganTerm();
    }

    /** Takes the present observations. All other methods act on the last ones. */
    public void observe(CastingFacts present) {
        facts = present;
        peer.observe(facts, schedule().longestTick(isKeeper()), isKeeper());
        tokens.observe(facts.now(), facts.gateway().device());
        fallback.observe(facts.now(), tokens.isArmed(), record, peerStatus());
        if (hasGateway() || peerStatus().filter(CastingStatus::gateway).isEmpty()) {
            reachableAt = facts.now();
        }
        if (facts.leases().serving()) {
            servedAt = facts.now();
        }
        if (facts.leases().serving() || peerStatus().filter(CastingStatus::serving).isEmpty()) {
            idleSince = facts.now();
        }
        dueSince =
                usesTokens() && isTurn()
                        ? dueSince.or(() -> Optional.of(facts.now()))
                        : Optional.empty();
    }

    /** The fallback to {@code operator} keeps the times that fit the gateway's short lease. */
    private ArbiterSchedule schedule() {
        return new ArbiterSchedule(usesTokens() ? configured : record.arbiter(), facts);
    }

    private boolean usesTokens() {
        return configured == Arbiter.GATEWAY;
    }

    /** Returns the longest time until the next observation. */
    public Duration tick() {
        return schedule().tick();
    }

    /** Returns the time between two polls of the other node. */
    public Duration pollInterval() {
        return schedule().pollInterval();
    }

    public CastingRecord record() {
        return record;
    }

    /** Returns which votes make a lease under the present record. */
    public LeaseQuorum leaseQuorum() {
        return switch (record.role()) {
            case TOGETHER -> LeaseQuorum.MAJORITY;
            case ALONE -> LeaseQuorum.OWN_VOTE;
            case OUT -> LeaseQuorum.RENEWALS_ONLY;
        };
    }

    /** Answers the other node's poll. */
    public CastingStatus polled() {
        peer.heard(facts.now());
        return status();
    }

    private CastingStatus status() {
        boolean taking = isTaking();
        boolean ready =
                record.role() == TOGETHER
                        && rules.isReady(taking || absence().compareTo(READY_WITHIN) >= 0);
        return new CastingStatus(
                record,
                usesTokens() ? fallback.arbiter() : configured,
                ready,
                facts.leases().serving(),
                facts.leases().backed(),
                hasGateway(),
                isWithdrawn() && !taking,
                needsNewTerm,
                usesTokens() ? new TokenStatus(facts.gateway().device().orElse(null)) : null);
    }

    private boolean isTaking() {
        return request.isPresent()
                || queued.isPresent()
                || tokens.isTaking()
                || writing.filter(t -> t.next().role() == ALONE).isPresent();
    }

    private boolean hasGateway() {
        return facts.gateway().isReached(facts.now());
    }

    /** Returns whether the gateway has stopped answering this node, but not the other one. */
    public boolean isUnreachable() {
        return facts.now().isAfter(reachableAt.plus(UNREACHABLE_AFTER));
    }

    /** Takes the answer to a poll that was sent at {@code requested}. */
    public void received(CastingStatus status, Moment requested) {
        peer.received(status, record, requested, facts.now());
        awaitsJoin &= status.record().joined() < record.joined();
        if (status.tokens() != null && status.record().equals(record)) {
            tokens.arm();
        }
    }

    /** Takes the device's reply to a ping from a token. */
    public void received(TokenReply reply) {
        tokens.received(reply);
    }

    /** Takes the other node's request to arm it. */
    public void received(TokenRequest theirs) {
        if (writing.isEmpty() && queued.isEmpty()) {
            tokens.requested(theirs);
        }
    }

    /** Notes that the device has asked by ARP who has this node's token. */
    public void tokenQueried() {
        tokens.queried();
    }

    /** Returns what the token vote sends now, in order. */
    public List<TokenStep> nextTokenSteps() {
        tokens.vote(record.arbiter() == Arbiter.GATEWAY && isDue());
        return tokens.nextSteps();
    }

    /** Returns whether the vote waits for a ping to the gateway, which should then be sent now. */
    public boolean awaitsPing() {
        return dueSince.filter(since -> !facts.gateway().isPingedSince(since)).isPresent();
    }

    /** Returns whether the token vote cannot be armed although the other node takes part. */
    public boolean failsToArm() {
        return usesTokens() && fallback.failsToArm(facts.now());
    }

    /** Returns whether to ask the launcher of a server that has stopped answering for the vote. */
    public boolean mayAskLauncher() {
        return record.role() == TOGETHER && peer.wasEverHeard() && !isWithdrawn();
    }

    /** Takes the record that the other node's launcher reports for its stopped server. */
    public void receivedFromLauncher(CastingRecord theirs, Moment requested) {
        if (record.role() == TOGETHER && theirs.term() == record.term()) {
            received(CastingStatus.stopped(theirs), requested);
        }
    }

    /** Returns the other node's status, if it is recent. */
    public Optional<CastingStatus> peerStatus() {
        return peer.status(facts.now());
    }

    /** Begins the next transition. The caller ends it by {@link #written} or {@link #failed}. */
    public Optional<Transition> nextTransition() {
        if (writing.isPresent() || facts.now().isBefore(nextWrite)) {
            return Optional.empty();
        }
        writing =
                winByTokens()
                        .or(() -> peerStatus().flatMap(this::decide))
                        .or(() -> queued)
                        .or(this::winWithoutRequest)
                        .or(this::startAlone)
                        .or(this::retestDisk);
        queued = Optional.empty();
        return writing;
    }

    private Optional<Transition> decide(CastingStatus theirs) {
        boolean voting = facts.leases().peerVotes() && !facts.mainLost();
        boolean idle = facts.now().isAfter(idleSince.plus(KEEPER_FOLLOWS_AFTER));
        return vote.decide(new CastingVote.Input(status(), theirs, facts.mainLost(), voting, idle));
    }

    private Optional<Transition> winWithoutRequest() {
        return record.arbiter() == Arbiter.OPERATOR && isDue() ? take(Cause.WON) : Optional.empty();
    }

    /** This comes first, because the status of a node that has just died is still recent. */
    private Optional<Transition> winByTokens() {
        boolean ordered =
                peerStatus().filter(theirs -> theirs.record().role() == ALONE).isPresent();
        return tokens.hasWon() && !ordered ? take(Cause.WON) : Optional.empty();
    }

    private Optional<Transition> startAlone() {
        boolean waited =
                facts.startAloneAfter()
                        .filter(limit -> absence().compareTo(limit) >= 0)
                        .isPresent();
        boolean able = record.role() == TOGETHER && !isWithdrawn() && hasGateway();
        return waited && able && !peer.wasEverHeard() ? take(Cause.ORDERED) : Optional.empty();
    }

    /** A node whose disk failed is not welcomed until it has written its record again. */
    private Optional<Transition> retestDisk() {
        return diskFailed && record.role() == OUT
                ? Optional.of(new Transition(record, Cause.GAVE))
                : Optional.empty();
    }

    private Optional<Transition> take(Cause cause) {
        return Optional.of(new Transition(record.alone(), cause));
    }

    /** Returns whether this node takes the vote, and its gateway has not only just returned. */
    public boolean presumesPeerLost(Transition transition) {
        return transition.next().role() == ALONE
                && facts.gateway()
                        .answers()
                        .filter(
                                answers ->
                                        facts.now().isBefore(answers.first().plus(JUST_RETURNED)))
                        .isEmpty();
    }

    /** Returns whether the ledger may lack a tenure of the other node after this transition. */
    public boolean mayLoseHistory(Transition transition) {
        return switch (transition.cause()) {
            case FOUNDED, ORDERED, SPLIT_FOUND, SPLIT_WON, SPLIT_LOST, SPLIT_SETTLED -> true;
            case GAVE, RECEIVED, WON, YIELDED, WELCOMED, JOINED ->
                    peerStatus().filter(theirs -> theirs.record().neverJoined()).isPresent();
        };
    }

    /** Ends the transition: its record is on disk. */
    public void written() {
        CastingRecord next = writing.orElseThrow().next();
        tokens.recordChanged(next, writing.orElseThrow().cause());
        // A new disk can join a running term, which the lost one may have won.
        needsNewTerm = record.term() == 0 && next.term() > 1;
        record = next;
        awaitsJoin = beganTerm();
        writing = Optional.empty();
        queued = Optional.empty();

        diskFailed = false;
        failedWithoutGateway = false;
        peer.recordChanged(facts.now(), record.role() == TOGETHER && isKeeper());
    }

    /** Ends the transition without effect. */
    public void failed() {
        Cause cause = writing.orElseThrow().cause();
        writing = Optional.empty();
        if (cause == Cause.JOINED) {
            // The keeper has no majority meanwhile, so withdraw and give the vote back.
            nextJoin = facts.now().plus(JOIN_RETRY);
        } else {
            diskFailed |= cause == Cause.GAVE;
            nextWrite = facts.now().plus(cause == Cause.WON ? RETRY : SLOW_RETRY);
        }
    }

    /**
     * Begins a request to the share or the fence device if one is due, and returns its term. The
     * caller ends it by {@link #answered}.
     */
    public OptionalLong nextRequest() {
        boolean busy = request.isPresent() || writing.isPresent() || queued.isPresent();
        boolean external = record.arbiter() == Arbiter.SHARE || record.arbiter() == Arbiter.FENCE;
        if (busy || !external || facts.now().isBefore(nextRequest) || !isDue()) {
            return OptionalLong.empty();
        }
        request = OptionalLong.of(record.term());
        return request;
    }

    /** Ends the request. An answer is ignored if the record has changed meanwhile. */
    public void answered(ArbiterAnswer answer) {
        long term = request.orElseThrow();
        request = OptionalLong.empty();
        if (record.role() != TOGETHER || record.term() != term) {
            return;
        }
        needsNewTerm = true;
        failedWithoutGateway = answer == ArbiterAnswer.UNAVAILABLE && !hasGateway();
        boolean urgent = record.arbiter() == Arbiter.SHARE && !schedule().isPastLease(absence());
        nextRequest = facts.now().plus(urgent ? RETRY : SLOW_RETRY);
        if (answer == ArbiterAnswer.GRANTED) {
            queued = take(Cause.WON);
        } else if (answer == ArbiterAnswer.DENIED) {
            queued = Optional.of(new Transition(record.given(), Cause.YIELDED));
        }
    }

    private boolean isDue() {
        return isTurn() && (usesTokens() ? !asksLast() : !yieldsToConnectedPeer());
    }

    private boolean isTurn() {
        boolean goesFirst = isKeeper() || peer.isWithdrawn(facts.now());
        return mayAsk()
                && !peer.hasResumedSince(facts.now().minus(schedule().afterPause(isKeeper())))
                && schedule().isDue(goesFirst, waited());
    }

    /** The token vote bypasses this host's firewall, and clients do not. */
    private boolean asksLast() {
        return peer.hadGateway()
                && !peer.isWithdrawn(facts.now())
                && dueSince.filter(
                                since ->
                                        facts.gateway().isPingedSince(since)
                                                || facts.now()
                                                        .isAfter(
                                                                since.plus(
                                                                        schedule().turnOfOther())))
                        .isEmpty();
    }

    /**
     * With a share, a node without its gateway asks last, so that a connected node wins. It asks
     * once only: if the share is down, the other node may be waiting for it too.
     */
    private boolean yieldsToConnectedPeer() {
        return record.arbiter() == Arbiter.SHARE
                && !hasGateway()
                && peer.hadGateway()
                && !peer.isWithdrawn(facts.now())
                && (failedWithoutGateway
                        || !schedule().isDueWithoutGateway(absence(), facts.now().since(servedAt)));
    }

    /** Nobody is fenced for a silence during which this node had lost its gateway. */
    private Duration waited() {
        return facts.gateway()
                .answers()
                .filter(answers -> record.arbiter() == Arbiter.FENCE)
                .map(AnswerStreak::first)
                .map(facts.now()::since)
                .filter(connected -> connected.compareTo(absence()) < 0)
                .orElseGet(this::absence);
    }

    /** Returns whether this node could take the vote without an operator if the other were lost. */
    public boolean mayAsk() {
        if (record.role() != TOGETHER || isWithdrawn()) {
            return false;
        }
        if (record.arbiter() == Arbiter.OPERATOR) {
            return rules.winsWithoutArbiter(isKeeper());
        }
        if (record.arbiter() != configured) {
            return false;
        }
        if (configured == Arbiter.FENCE) {
            return facts.gateway().answers().isPresent() && rules.mayAsk(peer.isUnbroken());
        }
        return configured == Arbiter.SHARE || tokens.isArmed();
    }

    /** Takes an operator's order to take the vote; empty if it is accepted and not yet written. */
    public Optional<OrderResult> order() {
        if (record.role() == ALONE) {
            return Optional.of(OrderResult.DONE);
        }
        boolean bothWait =
                record.role() == OUT
                        && peerStatus()
                                .map(CastingStatus::record)
                                .filter(
                                        theirs ->
                                                theirs.role() == OUT
                                                        && theirs.joined() < record.joined())
                                .isPresent();
        if (!bothWait && absence().compareTo(READY_WITHIN) < 0) {
            return Optional.of(OrderResult.PEER_ANSWERS);
        }
        if (record.joined() == 0) {
            return Optional.of(OrderResult.NEVER_PAIRED);
        }
        queued = take(Cause.ORDERED);
        return Optional.empty();
    }

    /** Notes that a register cannot be used here, which leaves both nodes without a majority. */
    public void registerFailed() {
        diskFailed |= record.role() == TOGETHER && peerStatus().isPresent();
    }

    /**
     * Returns whether the other node has the vote and this one cannot rejoin it, as when its disk
     * has failed. This node can then record nothing in the ledger.
     */
    public boolean isLeftBehind() {
        return record.role() != ALONE
                && isWithdrawn()
                && peerStatus()
                        .map(CastingStatus::record)
                        .filter(theirs -> theirs.role() == ALONE && theirs.term() >= record.term())
                        .isPresent();
    }

    /**
     * Returns whether a database here may follow the other node's. It may not while it could hold
     * the writes of an unsettled split. Until the other node has joined a term that this one began,
     * an operator's order can still cause one. A node that has been off since this one started has
     * nothing to follow, and must not keep the database from starting.
     */
    public boolean mayFollowPeer() {
        return record.role() != ALONE
                && record.split() != SplitResult.LOST
                && !(awaitsJoin && peer.wasEverHeard());
    }

    private boolean beganTerm() {
        return record.role() == TOGETHER && isKeeper();
    }

    /** Notes that this node is shutting down: it gives the vote if the other node answers. */
    public void stop() {
        stopping = true;
    }

    private boolean isWithdrawn() {
        return stopping || diskFailed || facts.now().isBefore(nextJoin);
    }

    private Duration absence() {
        return peer.absence(facts.now(), isKeeper());
    }

    private boolean isKeeper() {
        return record.keeper().equals(self);
    }
}
