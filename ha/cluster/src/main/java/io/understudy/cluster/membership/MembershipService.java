package io.understudy.cluster.membership;

import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.membership.MembershipPhase;
import io.understudy.core.membership.MembershipRecord;
import io.understudy.core.membership.MembershipRules;
import io.understudy.core.membership.MembershipStatus;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.time.Moment;
import io.understudy.os.threads.Loop;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs {@link MembershipRules} on a node: each step is written, then applied, then reported to the
 * other node. Sends nothing until the membership first changes. Thread-safe.
 */
public final class MembershipService implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(MembershipService.class.getName());
    private static final PeerEndpoint<MembershipStatus, MembershipStatus> STATUS =
            PeerEndpoint.call("/membership/status", MembershipStatus.class, MembershipStatus.class);
    private static final PeerEndpoint<Void, WitnessDisk> WITNESS =
            PeerEndpoint.call("/membership/witness", Void.class, WitnessDisk.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration CONFIRM_WITHIN = Duration.ofSeconds(3);

    /**
     * A replaced disk assumes leases of minutes; whether the real ones are backed is checked too.
     */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private final NodeConfiguration nodeFile;
    private final MembershipFile file;
    private final QuorumSwitch quorums;
    private final Peering peering;
    private final Loop loop = new Loop("understudy-membership");

    /** Empty while no record is in force. */
    private volatile Optional<MembershipStatus> ours = Optional.empty();

    private volatile Optional<MembershipStatus> theirs = Optional.empty();
    private volatile Optional<Phrase> witnessProblem = Optional.empty();
    private volatile Optional<Phrase> failure = Optional.empty();
    private volatile Moment confirmedAt = now();

    /** A step that may be on disk but is not in force yet; nothing else is decided before it is. */
    private Optional<MembershipRecord> pending = Optional.empty();

    private Moment readyAt = now();
    private boolean ticking;
    private boolean closed;

    /** A witness's answer: whether its data directory has voted before. */
    record WitnessDisk(boolean used) {}

    /** Takes the node file as it is written, without the record's override. */
    public MembershipService(NodeConfiguration nodeFile, QuorumSwitch quorums) {
        this.nodeFile = nodeFile;
        this.quorums = quorums;
        file = new MembershipFile(quorums.data());
        peering = quorums.peering();
        peering.server()
                .handle(
                        STATUS,
                        request -> {
                            MembershipStatus status = request.body();
                            requireFromPeer(request.from(), status.record());
                            received(status);
                            return ours.orElse(null);
                        });
    }

    /** Lets a witness answer the nodes that invite it. */
    public static void serveAsWitness(Peering peering) {
        peering.server().handle(WITNESS, request -> new WitnessDisk(peering.hasVoted()));
    }

    /**
     * Applies the stored membership, and starts the casting vote if it has one. Call it before
     * peering starts.
     */
    public synchronized void start() throws IOException {
        Optional<MembershipRecord> stored = file.read();
        if (stored.isPresent()) {
            apply(stored.get());
            startTicking();
        } else if (nodeFile.arbiter().isPresent()) {
            quorums.startCasting(nodeFile, 0);
        }
    }

    /** Returns the record in force; empty if the membership has never changed. */
    public Optional<MembershipRecord> record() {
        return ours.map(MembershipStatus::record);
    }

    /** Returns the phase in force. */
    public MembershipPhase phase() {
        return record().map(MembershipRecord::phase)
                .orElse(
                        nodeFile.arbiter().isPresent()
                                ? MembershipPhase.PAIR
                                : MembershipPhase.WITNESS);
    }

    /**
     * Returns what an unfinished change is waiting for; empty when both nodes have completed it.
     */
    public Optional<Phrase> waitingFor() {
        return failure.or(() -> record().flatMap(this::waitingFor));
    }

    private Optional<Phrase> waitingFor(MembershipRecord record) {
        Optional<Phrase> peer =
                Optional.of(
                        Phrase.of("heard.witness.waits-for-peer", record.peerOf(nodeFile.name())));
        if (theirs.filter(other -> other.record().equals(record)).isEmpty()) {
            return peer;
        }
        return switch (record.phase()) {
            case INVITED -> witnessProblem.or(() -> peer);
            case ADDING -> peer;
            case REMOVING -> Optional.of(Phrase.of("heard.witness.waits-for-leases"));
            case PAIR ->
                    peer.filter(
                            any ->
                                    quorums.casting()
                                            .state()
                                            .filter(state -> state.record().joined() > 0)
                                            .isEmpty());
            case WITNESS -> witnessProblem;
        };
    }

    long step() {
        return record().map(MembershipRecord::step).orElse(0L);
    }

    void requireFromPeer(NodeName from, MembershipRecord record) throws PeerRefusal {
        if (!Set.copyOf(record.nodes()).equals(Set.of(from, nodeFile.name()))
                || peering.heartbeat()
                        .role(from)
                        .equals(Optional.of(NodeConfiguration.Role.WITNESS))) {
            throw new PeerRefusal(Phrase.of("peer.membership-by-peer"));
        }
    }

    /** Makes an operator's step on the coordinator; false if another step came first. */
    synchronized boolean begin(MembershipRecord next) {
        if (closed || pending.isPresent() || next.step() != step() + 1) {
            return false;
        }
        pending = Optional.of(next);
        tick();
        return true;
    }

    /** Waits until a step is in force here; false after the timeout or an interrupt. */
    synchronized boolean awaitStep(long wanted, Duration timeout) {
        Moment deadline = now().plus(timeout);
        try {
            while (step() < wanted && now().isBefore(deadline)) {
                wait(INTERVAL.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return step() >= wanted;
    }

    private void received(MembershipStatus status) {
        if (record().equals(Optional.of(status.record()))) {
            confirmedAt = now();
        }
        if (!theirs.equals(Optional.of(status))) {
            theirs = Optional.of(status);
            loop.run(this::tick);
        }
    }

    private void startTicking() {
        if (!ticking) {
            ticking = true;
            loop.runEvery(INTERVAL, this::tick);
        }
    }

    private synchronized void tick() {
        if (closed) {
            return;
        }
        startTicking();
        try {
            if (pending.isEmpty()) {
                pending = decide();
            }
            if (pending.isPresent()) {
                enter(pending.get());
                pending = Optional.empty();
            }
            failure = Optional.empty();
        } catch (IOException | RuntimeException e) {
            if (failure.isEmpty()) {
                LOG.log(System.Logger.Level.ERROR, "The membership cannot be changed", e);
            }
            failure =
                    Optional.of(
                            Phrase.of(
                                    "heard.witness.failed", nodeFile.name(), Trouble.describe(e)));
            return;
        }
        ours.ifPresent(this::send);
    }

    private Optional<MembershipRecord> decide() throws IOException {
        if (ours.isEmpty()) {
            return theirs.map(MembershipStatus::record);
        }
        MembershipRecord record = record().orElseThrow();
        publish(record);
        return MembershipRules.next(
                record.coordinator().equals(nodeFile.name()),
                ours.orElseThrow(),
                theirs,
                now().isAfter(confirmedAt.plus(CONFIRM_WITHIN)));
    }

    private void enter(MembershipRecord next) throws IOException {
        MembershipPhase before = phase();
        next.applyTo(nodeFile).orThrow();
        if (next.generation() != record().map(MembershipRecord::generation).orElse(0L)) {
            quorums.retireCasting();
        }
        file.write(next);
        apply(next);
        LOG.log(
                System.Logger.Level.INFO,
                "Membership: {0} ({1})",
                next.phase(),
                next.witness().name());
        quorums.host().changed(before, next);
        notifyAll();
    }

    private void apply(MembershipRecord record) throws IOException {
        Duration leases =
                record.phase() == MembershipPhase.REMOVING
                        ? Collections.min(List.of(quorums.leases().longest(), LONGEST_WAIT))
                        : Duration.ZERO;
        quorums.apply(record, record.applyTo(nodeFile).orThrow());
        // Register calls that began under the previous quorum end within their limit.
        readyAt = now().plus(leases).plus(Peering.CALL_LIMIT);
        confirmedAt = now();
        witnessProblem = Optional.of(silent(record));
        publish(record);
    }

    private void publish(MembershipRecord record) throws IOException {
        boolean ready =
                switch (record.phase()) {
                    case INVITED ->
                            witnessProblem.isEmpty()
                                    && peering.heartbeat().facts(record.witness().name()).contact()
                                            == Contact.HEARD;
                    case REMOVING ->
                            quorums.leases().summary(record.peerOf(nodeFile.name())).backed();
                    case PAIR, ADDING, WITNESS -> false;
                };
        ours =
                Optional.of(
                        new MembershipStatus(
                                record, ready && now().isAfter(readyAt), quorums.togetherIn()));
    }

    private void send(MembershipStatus status) {
        MembershipRecord record = status.record();
        peering.client()
                .call(record.peerOf(nodeFile.name()), STATUS, status, Peering.CALL_LIMIT)
                .thenAccept(answer -> Optional.ofNullable(answer).ifPresent(this::received));
        if (record.phase() == MembershipPhase.INVITED
                || (record.phase() == MembershipPhase.WITNESS && witnessProblem.isPresent())) {
            peering.client()
                    .call(record.witness().name(), WITNESS, null, Peering.CALL_LIMIT)
                    .whenComplete((disk, error) -> loop.run(() -> witnessAnswered(record, disk)));
        }
    }

    /** An invited witness must be empty: the nodes may have discarded values that it kept. */
    private synchronized void witnessAnswered(MembershipRecord record, WitnessDisk disk) {
        if (record.step() != step()) {
            return;
        }
        boolean invited = record.phase() == MembershipPhase.INVITED;
        if (disk == null || (!invited && !disk.used())) {
            witnessProblem = Optional.of(silent(record));
        } else if (invited && disk.used()) {
            witnessProblem = Optional.of(Phrase.of("heard.witness.used", record.witness().name()));
        } else {
            witnessProblem = Optional.empty();
        }
    }

    private static Phrase silent(MembershipRecord record) {
        return Phrase.of(
                "heard.witness.silent", record.witness().name(), record.witness().address());
    }

    private static Moment now() {
        return new Moment(System.nanoTime());
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        loop.close();
    }
}
