package io.understudy.cluster.votes;

import io.understudy.cluster.heartbeat.HeartbeatListener;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerChannel;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.lease.LeaseAnswer;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.lease.LeaseMember;
import io.understudy.core.lease.LeaseOutcome;
import io.understudy.core.lease.LeaseQuorum;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.lease.LeaseSummary;
import io.understudy.core.lease.LeaseVoter;
import io.understudy.core.lease.Leases;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.time.Moment;
import io.understudy.os.threads.Threads;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * This member's part in the leases: answers the lists of others, and sends its own. Lists have
 * connections and threads of their own, so that no ledger call on a slow disk holds them up; one
 * lock guards the {@link LeaseMember}, and no disk is touched under it. Safe for several threads.
 */
public final class LeaseVotes implements HeartbeatListener, AutoCloseable {

    /** The one path of the peer protocol: a channel of lists and answers. */
    static final PeerEndpoint<Void, PeerChannel> LISTS =
            PeerEndpoint.memberChannel("/leases/lists");

    private static final System.Logger LOG = System.getLogger(LeaseVotes.class.getName());

    /** A list is sent at least so often, so that no handshake lies between a loss and a claim. */
    private static final Duration AT_LEAST = Duration.ofSeconds(10);

    /** A connection on which no list comes for so long is given up. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private static final Duration AFTER_ERROR = Duration.ofMillis(100);

    private final NodeName self;
    private volatile List<NodeName> voters;
    private final Peering peering;
    private final LongSupplier nanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final LeaseMember member;
    private final Leases leases;
    private final Optional<LongestLease> longest;
    private final ListDatagrams datagrams;
    private final Map<NodeName, ListLine> lines = new ConcurrentHashMap<>();

    /** The life of each member that was let in at the peer port: only its datagrams count. */
    private final Map<NodeName, Long> admitted = new ConcurrentHashMap<>();

    private volatile Consumer<InstanceName> freed = instance -> {};
    private Moment wakeAt;
    private boolean sending;
    private boolean closed;

    /**
     * Opens it beside a member's other parts in the cluster, before they are started.
     *
     * @throws IOException if the data directory cannot be written or the port not be bound
     */
    public static LeaseVotes of(NodeConfiguration node, Path data, Secret secret, Peering peering)
            throws IOException {
        Duration up = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
        Moment started = new Moment(System.nanoTime()).minus(up);
        return new LeaseVotes(node, data, secret, peering, System::nanoTime, started);
    }

    /**
     * @param started when this process started, on the clock of {@code nanos}
     */
    LeaseVotes(
            NodeConfiguration node,
            Path data,
            Secret secret,
            Peering peering,
            LongSupplier nanos,
            Moment started)
            throws IOException {
        this.self = node.name();
        this.voters = node.voters();
        this.peering = peering;
        this.nanos = nanos;
        this.wakeAt = started;
        VoteDisk disk = new VoteDisk(data, peering.clock().millis(), peering.replacesDisk());
        List<NodeName> members =
                node.members().stream().map(NodeConfiguration.Member::name).toList();
        // A witness that is being added may have voted already, so a starting voter hears it too.
        Set<NodeName> asked = Set.copyOf(node.arbiter().isPresent() ? members : voters);
        this.member = new LeaseMember(self, members, asked, disk.life(), started, disk.longest());
        this.leases = new Leases(member);
        if (node.arbiter().isPresent()) {
            member.use(LeaseQuorum.RENEWALS_ONLY);
        }
        this.datagrams = new ListDatagrams(node, secret);
        this.longest = member.voter().map(voter -> new LongestLease(disk, voter, lock, this::now));
        if (node.isVoter()) {
            peering.server().handleChannel(LISTS, this::answer);
        }
        peering.heartbeat().listen(this);
        peering.whenMemberMoved(() -> datagrams.addMembers(peering.node()));
    }

    private Moment now() {
        return new Moment(nanos.getAsLong());
    }

    /**
     * Begins to send lists. The first one frees the votes of this member's earlier life: whatever
     * that life has left running must have been ended.
     */
    public synchronized void start() {
        sending = true;
        connect();
        datagrams.listen(new Datagrams());
        Threads.createUrgent("understudy-leases-" + self, this::send).start();
    }

    private void connect() {
        for (NodeName voter : voters) {
            if (!voter.equals(self) && !lines.containsKey(voter)) {
                Supplier<PeerChannel> dial = () -> peering.client().channel(voter, LISTS);
                lines.put(voter, new ListLine(self, voter, dial, this::answered));
            }
        }
        for (NodeName former : lines.keySet()) {
            if (!voters.contains(former)) {
                lines.remove(former).close();
            }
        }
    }

    /** As {@link LeaseMember#useVoters}; the peering must know them as members. */
    public synchronized void useVoters(List<NodeName> next) {
        datagrams.addMembers(peering.node());
        voters = List.copyOf(next);
        if (sending) {
            connect();
        }
        change(() -> member.useVoters(Set.copyOf(next)));
    }

    /** Returns the longest lease that this voter may have given, with the guard's renewals. */
    public Duration longest() {
        return locked(
                () -> {
                    LeaseVoter voter = member.voter().orElseThrow();
                    return Collections.max(List.of(voter.longest(), voter.reservedFor(now())));
                });
    }

    /** As {@link LeaseMember#delegate}. */
    public Optional<LeaseRenewal.Entry> delegate(InstanceName instance, Moment until) {
        return locked(() -> member.delegate(instance, until, now()));
    }

    /** Returns the IP addresses of the other voters. */
    public Map<NodeName, String> otherVoters() {
        Map<NodeName, String> others = new HashMap<>();
        for (NodeName voter : voters) {
            if (!voter.equals(self)) {
                datagrams.address(voter).ifPresent(address -> others.put(voter, address));
            }
        }
        return others;
    }

    /** As {@link Leases#read}; the stage completes on any thread, and must not be held up. */
    public CompletionStage<Optional<Lease>> read(InstanceName instance) {
        return asked(() -> leases.read(instance, now()));
    }

    /** As {@link Leases#hold}; the stage completes on any thread, and must not be held up. */
    public CompletionStage<LeaseOutcome> hold(InstanceName instance, Epoch epoch, Duration length) {
        longest.ifPresent(own -> own.allow(length));
        return asked(() -> leases.hold(instance, epoch, length, now()));
    }

    /** As {@link Leases#release}. */
    public void release(InstanceName instance) {
        change(() -> leases.release(instance));
    }

    /** As {@link LeaseMember#use}. */
    public void use(LeaseQuorum quorum) {
        change(() -> member.use(quorum));
    }

    /** As {@link LeaseMember#revoke}. */
    public void revoke(Predicate<InstanceName> chosen) {
        change(() -> member.revoke(chosen));
    }

    /** As {@link LeaseMember#summary}. */
    public LeaseSummary summary(NodeName peer) {
        return locked(() -> member.summary(peer, now()));
    }

    /** Names what is told of instances whose votes have just become free early; must not block. */
    public void whenFreed(Consumer<InstanceName> listener) {
        freed = listener;
    }

    /** Returns which voters give their votes to this member's lists. */
    public VoterState state() {
        Map<Boolean, List<NodeName>> all =
                voters.stream().collect(Collectors.partitioningBy(this::votes));
        return new VoterState(
                all.get(true), all.get(false), locked(member::quorum) == LeaseQuorum.OWN_VOTE);
    }

    private boolean votes(NodeName voter) {
        boolean heard =
                voter.equals(self) || peering.heartbeat().facts(voter).byMain() == Contact.HEARD;
        return heard && locked(() -> member.isAnsweredBy(voter));
    }

    private <T> T locked(Supplier<T> call) {
        lock.lock();
        try {
            return call.get();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the thread of the lists, unless it is about to wake: instances ask by the hundred. */
    private <T> CompletionStage<T> asked(Supplier<CompletionStage<T>> call) {
        return locked(
                () -> {
                    CompletionStage<T> answer = call.get();
                    Moment soon = now().plus(LeaseMember.TOGETHER);
                    if (wakeAt.isAfter(soon) && !answer.toCompletableFuture().isDone()) {
                        wakeAt = soon;
                        changed.signal();
                    }
                    return answer;
                });
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    private void send() {
        try {
            while (true) {
                try {
                    Optional<LeaseList> list = next();
                    if (list.isEmpty()) {
                        return;
                    }
                    lines.forEach(
                            (voter, line) -> {
                                if (line.send(list.get())) {
                                    datagrams.send(voter, list.get());
                                }
                            });
                } catch (RuntimeException e) {
                    // Every lease of this node hangs on this thread: it must outlive one list.
                    LOG.log(System.Logger.Level.ERROR, "Lists go on after an error", e);
                    pause();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void pause() throws InterruptedException {
        lock.lock();
        try {
            changed.awaitNanos(AFTER_ERROR.toNanos());
        } finally {
            lock.unlock();
        }
    }

    /** Waits until a list is due, and makes it; empty: this member has ended. */
    private Optional<LeaseList> next() throws InterruptedException {
        lock.lock();
        try {
            Moment latest = now().plus(AT_LEAST);
            while (!closed) {
                Moment now = now();
                leases.look(now);
                Moment list = member.due(now).filter(latest::isAfter).orElse(latest);
                if (!list.isAfter(now)) {
                    return Optional.of(member.list(now, now()));
                }
                wakeAt = leases.due(now).filter(list::isAfter).orElse(list);
                changed.awaitNanos(wakeAt.since(now).toNanos());
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    /** Answers another member's lists, on a thread that only that member has. */
    private void answer(PeerChannel channel) throws IOException {
        Thread.currentThread().setPriority(Thread.MAX_PRIORITY);
        try {
            answerAll(channel);
        } finally {
            Thread.currentThread().setPriority(Thread.NORM_PRIORITY);
        }
    }

    private void answerAll(PeerChannel channel) throws IOException {
        channel.limitSilence(SILENCE);
        DataInputStream in = new DataInputStream(channel.in());
        DataOutputStream out = new DataOutputStream(channel.out());
        Optional<LeaseList> before = Optional.empty();
        while (true) {
            LeaseList list = VoteWire.readList(in, channel.peer(), before);
            before = Optional.of(list);
            if (isRemoved(list.node())) {
                return;
            }
            admitted.put(list.node(), list.number().life());
            longest.orElseThrow().allow(list.longest()).join();
            VoteWire.write(out, take(list));
        }
    }

    private final class Datagrams implements ListDatagrams.Receiver {

        @Override
        public Optional<LeaseAnswer> list(LeaseList list) {
            boolean known = admitted.getOrDefault(list.node(), 0L) == list.number().life();
            return known && !isRemoved(list.node()) ? Optional.of(take(list)) : Optional.empty();
        }

        @Override
        public void answer(LeaseAnswer answer) {
            answered(answer);
        }

        @Override
        public Optional<LeaseRenewal.Answer> renewal(NodeName node, LeaseRenewal renewal) {
            return isRemoved(node)
                    ? Optional.empty()
                    : locked(() -> member.voter().map(voter -> voter.renew(node, renewal, now())));
        }
    }

    private boolean isRemoved(NodeName other) {
        // The lists of a witness without a vote could still carry a proof of death.
        boolean outsidePair = voters.size() == 2 && !voters.contains(other);
        return outsidePair || peering.removals().of(other).isPresent();
    }

    private LeaseAnswer take(LeaseList list) {
        return locked(
                () -> {
                    LeaseVoter voter = member.voter().orElseThrow();
                    Set<InstanceName> released = voter.releasedBy(list);
                    LeaseAnswer answer = member.take(list, now());
                    if (!released.isEmpty()) {
                        // A claim that rests after a refusal need not wait any longer.
                        changed.signal();
                        released.forEach(freed);
                    }
                    return answer;
                });
    }

    private void answered(LeaseAnswer answer) {
        change(() -> member.answered(answer, now()));
    }

    @Override
    public void contactChanged(PeerFacts facts) {
        // A firewall can feign refused ports, and without a third voter nobody could refute that.
        boolean proven = voters.size() > 2 || peering.proof().isConfirmedByGuard(facts);
        if (facts.contact() == Contact.GONE && proven) {
            change(() -> member.proven(facts.name(), facts.since()));
        } else {
            byMainChanged(facts);
        }
    }

    @Override
    public void byMainChanged(PeerFacts facts) {
        if (facts.byMain() == Contact.HEARD) {
            restarted(facts.name());
        }
    }

    @Override
    public void restarted(NodeName peer) {
        change(() -> member.lives(peer));
    }

    /** Ends the threads; what is held runs out by itself. */
    @Override
    public void close() {
        change(() -> closed = true);
        lines.values().forEach(ListLine::close);
        datagrams.close();
        longest.ifPresent(LongestLease::close);
    }
}
