package io.understudy.cluster.casting;

import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerChannel;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.register.Quorum;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.casting.CastingFacts;
import io.understudy.core.casting.CastingMember;
import io.understudy.core.casting.CastingRecord;
import io.understudy.core.casting.CastingRole;
import io.understudy.core.casting.CastingStatus;
import io.understudy.core.casting.GatewayFacts;
import io.understudy.core.casting.GatewayListener;
import io.understudy.core.casting.OrderResult;
import io.understudy.core.casting.SplitResult;
import io.understudy.core.casting.TokenReply;
import io.understudy.core.casting.TokenRequest;
import io.understudy.core.casting.TokenStatus;
import io.understudy.core.casting.TokenStep;
import io.understudy.core.casting.Transition;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.lease.LeaseQuorum;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.recovery.Event;
import io.understudy.core.time.Moment;
import io.understudy.os.threads.Loop;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs a {@link CastingMember}. Disk writes and arbiter requests have their own threads and never
 * hold this object's lock, so a node whose disk or share hangs still reports its status.
 */
final class CastingLoop implements GatewayListener {

    static final PeerEndpoint<CastingRecord, CastingStatus> STATUS =
            PeerEndpoint.call("/casting/status", CastingRecord.class, CastingStatus.class);

    static final PeerEndpoint<TokenRequest, Void> ARM =
            PeerEndpoint.call("/casting/arm", TokenRequest.class, Void.class);

    private static final System.Logger LOG = System.getLogger(CastingLoop.class.getName());
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(600);
    private static final Duration HOLD_INTERVAL = Duration.ofSeconds(5);
    private static final Duration ORDER_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration GIVE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration STORE_LIMIT = Duration.ofSeconds(3);

    /** Until a heartbeat is overdue, the instances need not be asked whether they could start. */
    private static final Duration QUIET = Duration.ofMillis(150);

    private final NodeConfiguration node;
    private final NodeName peer;
    private final Peering peering;
    private final LeaseVotes leases;
    private final CastingHost host;
    private final CastingFile file;
    private final RegisterTransfer transfer;
    private final Consumer<Transition> listener;
    private final CastingMember member;
    private final Loop timer = new Loop("understudy-casting");
    private final Loop disk = new Loop("understudy-casting-disk");
    private final Loop arbiter = new Loop("understudy-casting-arbiter");

    private CastingFile.Content content;
    private Instant lastTogether;
    private Optional<Phrase> failure = Optional.empty();

    /** Unlike the member's, this status outlives a change of the own record. */
    private Optional<CastingStatus> lastAnswer = Optional.empty();

    private volatile Optional<Moment> storingSince = Optional.empty();
    private volatile Optional<Phrase> diskError = Optional.empty();
    private volatile boolean unreachable;
    private Moment nextPoll = now();
    private Optional<String> device = Optional.empty();
    private boolean polling;
    private boolean arming;
    private boolean askingLauncher;
    private boolean closed;

    CastingLoop(
            NodeConfiguration node,
            CastingHost host,
            CastingFile file,
            RegisterTransfer transfer,
            Consumer<Transition> listener)
            throws IOException {
        this.node = node;
        this.peer = transfer.peer();
        this.peering = transfer.peering();
        this.leases = transfer.leases();
        this.host = host;
        this.file = file;
        this.transfer = transfer;
        this.listener = listener;
        this.content =
                file.read()
                        .orElse(
                                new CastingFile.Content(
                                        CastingRecord.initial(node.voters().get(0)),
                                        peering.clock().instant(),
                                        null));
        this.lastTogether = content.lastTogether();
        this.member =
                new CastingMember(
                        node.name(),
                        node.voters(),
                        host.settings().kind(),
                        content.record(),
                        facts(),
                        new SecureRandom()::nextLong);
    }

    synchronized void start() {
        applyQuorum();
        host.arbitration().listen(this);
        timer.run(this::tick);
        arbiter.runEvery(HOLD_INTERVAL, this::hold);
    }

    private synchronized void tick() {
        timer.runAfter(member.tick(), this::tick);
        step(() -> {});
    }

    @Override
    public void pinged() {
        step(() -> {});
    }

    @Override
    public void replied(TokenReply reply) {
        step(() -> member.received(reply));
    }

    @Override
    public void queried() {
        step(member::tokenQueried);
    }

    /** Takes the other node's request to ping from its token. */
    void arm(TokenRequest request) {
        step(() -> member.received(request));
    }

    private static Moment now() {
        return new Moment(System.nanoTime());
    }

    private CastingFacts facts() {
        PeerFacts beats = peering.heartbeat().facts(peer);
        Optional<Moment> lastBeat =
                beats.contact() == Contact.HEARD ? Optional.of(beats.lastBeat()) : Optional.empty();
        GatewayFacts gateway = host.arbitration().gateway();
        device = gateway.device();
        Moment now = now();
        boolean quiet = lastBeat.filter(beat -> now.isBefore(beat.plus(QUIET))).isEmpty();
        return new CastingFacts(
                now,
                gateway,
                lastBeat,
                beats.mainLost(),
                leases.summary(peer),
                host.lease().get(),
                quiet && host.couldServe().getAsBoolean(),
                host.settings().fenceTimeInForce(),
                host.settings().startAloneAfter());
    }

    /** Passes an input to the member, and begins whatever is due afterwards. */
    private synchronized void step(Runnable input) {
        if (closed) {
            return;
        }
        member.observe(facts());
        input.run();
        if (peering.suffrage().takeFailure()) {
            member.registerFailed();
        }
        if (member.isLeftBehind()) {
            // The record would never be written. Ending the lease needs no disk.
            leases.revoke(host.failingOver());
        }
        if (peering.suffrage().barred().isEmpty()) {
            member.nextTransition().ifPresent(this::begin);
            member.nextRequest().ifPresent(term -> arbiter.run(() -> ask(term)));
            member.nextTokenSteps().forEach(this::send);
            if (member.awaitsPing()) {
                host.arbitration().ping();
            }
            poll();
        }
        unreachable = member.isUnreachable();
        notifyAll();
    }

    /** As {@link CastingMember#isUnreachable}, without the lock. */
    boolean isUnreachable() {
        return unreachable;
    }

    /** Frames leave under the lock, which keeps them in order. */
    private void send(TokenStep step) {
        if (step.kind() != TokenStep.Kind.ASK_PEER) {
            host.arbitration().send(device.orElseThrow(), step);
        } else if (!arming) {
            arming = true;
            TokenRequest request =
                    new TokenRequest(member.record().term(), device.orElseThrow(), step.number());
            peering.client()
                    .call(peer, ARM, request, POLL_TIMEOUT)
                    .whenComplete((none, error) -> timer.run(() -> step(() -> arming = false)));
        }
    }

    private void begin(Transition transition) {
        host.instances().accept(new Event.CastingVote(member.presumesPeerLost(transition)));
        if (member.mayLoseHistory(transition)) {
            host.instances().accept(new Event.HistoryLost());
        }
        disk.run(() -> write(transition));
    }

    /** Polls without waiting for the interval. Does not block. */
    void hurry() {
        timer.run(() -> step(() -> nextPoll = now()));
    }

    private void poll() {
        Moment requested = now();
        if (polling || requested.isBefore(nextPoll)) {
            return;
        }
        polling = true;
        nextPoll = requested.plus(member.pollInterval());
        peering.client()
                .call(peer, STATUS, member.record(), POLL_TIMEOUT)
                .whenComplete(
                        (status, error) ->
                                timer.run(() -> step(() -> received(status, requested))));
    }

    private void received(CastingStatus status, Moment requested) {
        polling = false;
        lastAnswer = Optional.ofNullable(status);
        if (status == null) {
            askLauncher();
            return;
        }
        member.received(status, requested);
        if (status.record().role() == CastingRole.TOGETHER
                && status.record().equals(member.record())) {
            lastTogether = peering.clock().instant();
        }
    }

    private void askLauncher() {
        if (askingLauncher || !member.mayAskLauncher()) {
            return;
        }
        askingLauncher = true;
        Moment requested = now();
        peering.client()
                .callAt(peer, node.guardPort(), CastingFile.GIVE, POLL_TIMEOUT)
                .whenComplete(
                        (record, error) ->
                                timer.run(() -> step(() -> launcherAnswered(record, requested))));
    }

    private void launcherAnswered(CastingRecord record, Moment requested) {
        askingLauncher = false;
        if (record != null) {
            member.receivedFromLauncher(record, requested);
        }
    }

    /** Answers a poll. Its record may be stale, so it only prompts a poll in return. */
    synchronized CastingStatus polled(CastingRecord theirs) throws PeerRefusal {
        Optional<Phrase> refusal =
                closed
                        ? Optional.of(Phrase.of("peer.member-stopping", node.name()))
                        : peering.suffrage().barred().map(Phrase::plain);
        if (refusal.isPresent()) {
            throw new PeerRefusal(refusal.get());
        }
        if (theirs.neverJoined()) {
            // It can join this node's term without a transition here, but not without a poll.
            host.instances().accept(new Event.HistoryLost());
        }
        if (lastAnswer.filter(known -> known.record().equals(theirs)).isEmpty()) {
            hurry();
        }
        member.observe(facts());
        return member.polled();
    }

    void sendRegisters(PeerChannel channel) throws IOException {
        transfer.send(channel, content());
    }

    private synchronized CastingFile.Content content() {
        return new CastingFile.Content(content.record(), content.since(), lastTogether);
    }

    private void write(Transition transition) {
        try {
            CastingFile.Content before = content();
            transfer.prepare(before, transition);
            Instant time = peering.clock().instant();
            boolean together = transition.next().role() == CastingRole.TOGETHER;
            CastingFile.Content next =
                    new CastingFile.Content(
                            transition.next(), time, together ? time : before.lastTogether());
            store(next);
            step(() -> written(next));
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "The casting vote cannot make " + transition, e);
            step(
                    () -> {
                        failure =
                                Optional.of(
                                        Phrase.of(
                                                "casting-change-failed",
                                                node.name(),
                                                Trouble.describe(e)));
                        member.failed();
                    });
            return;
        }
        LOG.log(
                System.Logger.Level.INFO,
                "Casting vote: {0} in term {1} ({2})",
                transition.next().role(),
                transition.next().term(),
                transition.cause());
        peering.refresh();
        arbiter.run(this::hold);
        listener.accept(transition);
    }

    private void store(CastingFile.Content next) throws IOException {
        storingSince = Optional.of(now());
        try {
            file.write(next);
            diskError = Optional.empty();
        } catch (IOException e) {
            diskError = Optional.of(Trouble.describe(e));
            throw e;
        } finally {
            storingSince = Optional.empty();
        }
    }

    private Optional<Phrase> diskProblem() {
        return storingSince
                .filter(since -> now().isAfter(since.plus(STORE_LIMIT)))
                .map(since -> Phrase.of("heard.disk-hangs"))
                .or(() -> diskError)
                .map(why -> Phrase.of("heard.casting-disk", node.name(), file.directory(), why));
    }

    private void written(CastingFile.Content next) {
        content = next;
        lastTogether = next.lastTogether();
        failure = Optional.empty();
        nextPoll = now();
        member.written();
        applyQuorum();
    }

    private void applyQuorum() {
        peering.suffrage().use(Quorum.of(member.record(), node.name(), node.voters()));
        leases.use(member.leaseQuorum());
        if (member.record().split() == SplitResult.LOST) {
            leases.revoke(instance -> true);
        }
    }

    private void ask(long term) {
        ArbiterAnswer answer = answerTo(term);
        LOG.log(System.Logger.Level.INFO, "The arbiter''s answer for term {0}: {1}", term, answer);
        step(() -> member.answered(answer));
    }

    private ArbiterAnswer answerTo(long term) {
        try {
            return host.arbitration().ask(term);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "The arbiter cannot be asked", e);
            return ArbiterAnswer.UNAVAILABLE;
        }
    }

    private void hold() {
        CastingState state = state();
        if (state.record().role() == CastingRole.ALONE && state.peer().isEmpty()) {
            host.arbitration().hold(state.record().term());
        }
    }

    synchronized CastingState state() {
        return new CastingState(
                content.record(),
                content.since(),
                Optional.ofNullable(lastTogether),
                host.settings(),
                lastAnswer,
                diskProblem()
                        .or(() -> failure)
                        .or(host.arbitration()::problem)
                        .or(this::armingProblem),
                member.mayAsk());
    }

    private Optional<Phrase> armingProblem() {
        if (!member.failsToArm()) {
            return Optional.empty();
        }
        String ours = device.orElse("-");
        String theirs = lastAnswer.map(CastingStatus::tokens).map(TokenStatus::device).orElse(ours);
        return Optional.of(
                ours.equals(theirs)
                        ? Phrase.of("heard.arbiter.not-armed", peer)
                        : Phrase.of("heard.arbiter.devices-differ", ours, peer, theirs));
    }

    synchronized OrderResult order() {
        member.observe(facts());
        return member.order()
                .orElseGet(
                        () ->
                                waitFor(record -> record.role() == CastingRole.ALONE, ORDER_TIMEOUT)
                                        ? OrderResult.DONE
                                        : OrderResult.FAILED);
    }

    /** Waits until {@link CastingMember#mayFollowPeer}; false after the timeout. */
    boolean mayFollowPeer(Duration timeout) {
        return waitFor(any -> member.mayFollowPeer(), timeout);
    }

    /** Waits until the own record meets a condition; false after the timeout or an interrupt. */
    synchronized boolean waitFor(Predicate<CastingRecord> condition, Duration timeout) {
        Moment deadline = now().plus(timeout);
        try {
            while (!condition.test(member.record()) && now().isBefore(deadline)) {
                wait(CastingMember.TICK.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return condition.test(member.record());
    }

    /** Gives the vote if the other node answers, and waits until that node has it. */
    synchronized void give() {
        member.stop();
        hurry();
        waitFor(
                own ->
                        own.role() == CastingRole.ALONE
                                || lastAnswer
                                        .filter(
                                                theirs ->
                                                        theirs.record().role() != CastingRole.ALONE)
                                        .isEmpty(),
                GIVE_TIMEOUT);
    }

    /** Stops without giving the vote. */
    void close() throws IOException {
        synchronized (this) {
            closed = true;
        }
        timer.close();
        arbiter.close();
        disk.endWith(() -> {}, GIVE_TIMEOUT);
        // Once the lock is free the launcher may give the vote, so this process must not vote.
        peering.suffrage().use(Quorum.NONE);
        leases.use(LeaseQuorum.RENEWALS_ONLY);
        host.arbitration().close();
        file.close();
    }
}
