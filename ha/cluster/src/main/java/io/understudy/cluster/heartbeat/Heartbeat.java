package io.understudy.cluster.heartbeat;

import io.understudy.cluster.heartbeat.PeerTrack.Worth;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.BlackHole;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.Path;
import io.understudy.core.peer.PathFacts;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Tells every peer each interval that this member lives, and hears from them. One thread does it
 * all; another per question asks for proof of death. Rules:
 *
 * <ol>
 *   <li>A beat is contact only if it names this process: a recording of an earlier one is not.
 *   <li>A peer that is heard and does not hear us, by its own beats, is silent all the same.
 *   <li>Silence counts only while this process ran: after a pause of its own (its loop was late by
 *       more than two intervals) it starts from now.
 *   <li>A silent peer's host is asked for proof until the peer is heard or proven gone.
 *   <li>A peer that is gone is heard again when its next process beats.
 *   <li>Where there is a direct link to a peer, every beat goes by both networks, and the peer is
 *       heard if either brings one: the direct link only adds to what is known.
 * </ol>
 */
public final class Heartbeat implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Heartbeat.class.getName());
    private static final long LOOK_MILLIS = 10;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** A beat that is due so soon goes when one comes in: members fall into step, and wake once. */
    private static final int SOON = 4;

    private static final int LATER = 20;
    private static final long PAUSE_TOLD_EVERY = 60_000_000_000L;
    private static final int MAXIMUM_VERSION = 64;

    private final NodeConfiguration node;
    private final String version;
    private final Timers timers;
    private final DeathProof proof;
    private final LongSupplier nanoTime;
    private final long boot;
    private final Datagrams datagrams;
    private final Beats beats;
    private final MtuProbes probes;
    private final PeerPauses pauses;
    private final Map<NodeName, PeerTrack> tracks = new ConcurrentSkipListMap<>();

    /** Includes former members, about which a caller with an older list may still ask. */
    private final Map<NodeName, PeerTrack> known = new ConcurrentHashMap<>();

    private final Map<NodeName, ProofSchedule> proofs = new TreeMap<>();
    private final Map<NodeName, PeerFacts> told = new TreeMap<>();
    private final List<HeartbeatListener> listeners = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> errands = new ConcurrentLinkedQueue<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(Beat.MAXIMUM_BYTES);
    private final AtomicLong refusedBeats = new AtomicLong();
    private final Thread thread;
    private List<NodeConfiguration.Member> members;
    private long pauseToldAt;
    private volatile boolean closed;

    /**
     * Binds the heartbeat's port; nothing is sent until {@link #start}.
     *
     * @param node this member
     * @param secret what the members share
     * @param version this member's version, e.g. 0.1.0
     * @param timers interval, silence and when to ask for proof
     * @param proof asks for proof of death
     * @param nanoTime the monotonic clock
     * @throws IOException if the port cannot be bound; the message names address and port
     */
    public Heartbeat(
            NodeConfiguration node,
            Secret secret,
            String version,
            Timers timers,
            DeathProof proof,
            LongSupplier nanoTime)
            throws IOException {
        if (version.length() > MAXIMUM_VERSION) {
            throw new IllegalArgumentException("version '" + version + "' is too long");
        }
        this.node = node;
        this.version = version;
        this.timers = timers;
        this.proof = proof;
        this.pauses = new PeerPauses(timers.heartbeatInterval());
        this.nanoTime = nanoTime;
        this.boot = new SecureRandom().nextLong() | 1;
        long now = nanoTime.getAsLong();
        this.datagrams = new Datagrams(node, now);
        this.beats =
                new Beats(node, secret, version, boot, datagrams, nanoTime, this::portUnreachable);
        this.probes = new MtuProbes(node, secret, boot, datagrams, tracks.values());
        for (NodeConfiguration.Member member : node.members()) {
            if (!member.name().equals(node.name())) {
                watch(newTrack(member));
            }
        }
        this.members = node.members();
        this.thread = Threads.create("understudy-heartbeat-" + node.name(), this::run);
        thread.setPriority(Thread.MAX_PRIORITY);
    }

    private PeerTrack newTrack(NodeConfiguration.Member member) throws IOException {
        PeerTrack track =
                new PeerTrack(
                        member.name(),
                        InetAddress.getByName(member.address()),
                        boot,
                        timers.heartbeatSilence(),
                        nanoTime.getAsLong());
        known.put(member.name(), track);
        return track;
    }

    private void watch(PeerTrack track) {
        told.put(track.name(), track.facts());
        proofs.put(track.name(), new ProofSchedule(timers.proofAfter()));
        tracks.put(track.name(), track);
    }

    /** Beats with these members from now on. Any thread. */
    public synchronized void useMembers(List<NodeConfiguration.Member> next) throws IOException {
        for (NodeConfiguration.Member member : members) {
            if (!next.contains(member)) {
                errands.add(
                        () -> {
                            tracks.remove(member.name());
                            datagrams.disconnect(member.name());
                        });
            }
        }
        for (NodeConfiguration.Member member : next) {
            if (!members.contains(member)) {
                InetAddress address = InetAddress.getByName(member.address());
                PeerTrack track = newTrack(member);
                errands.add(
                        () -> {
                            watch(track);
                            datagrams.connect(member.name(), address);
                        });
            }
        }
        members = List.copyOf(next);
        datagrams.selector().wakeup();
    }

    /** Begins to send and to listen. */
    public void start() {
        thread.start();
    }

    /** Adds a listener; it hears what happens from now on. */
    public void listen(HeartbeatListener listener) {
        listeners.add(listener);
    }

    /** Sends a beat to every peer at once and asks for their attention. Any thread. */
    public void nudge() {
        beats.nudge();
        errands.add(this::beatAll);
        datagrams.selector().wakeup();
    }

    /** Sends a beat to every peer at once, asking for nothing. Any thread. */
    public void hurry() {
        errands.add(this::beatAll);
        datagrams.selector().wakeup();
    }

    /**
     * Checks a suspected peer at once: sends it a beat, and asks its host for proof of death if its
     * own beat is overdue. The suspicion alone changes nothing. Any thread.
     */
    public void check(NodeName peer) {
        errands.add(() -> checkNow(known.get(peer)));
        datagrams.selector().wakeup();
    }

    private void checkNow(PeerTrack track) {
        beatNow(track);
        // A firewall that rejects only TCP must not make a peer that still beats look dead.
        boolean overdue =
                track.silentFor(nanoTime.getAsLong()) > 2 * timers.heartbeatInterval().toNanos();
        if (overdue && track.contact() != Contact.GONE) {
            proofs.get(track.name()).hurry();
        }
    }

    /** Tells the peers with every beat which version this member's report has. Any thread. */
    public void report(long reportVersion) {
        beats.report(reportVersion);
    }

    /**
     * Looks for an MTU black hole on a path from now on, if the peer does so too. Any thread.
     *
     * @param mtu the largest packet that this host sends there unfragmented
     */
    public void probeMtu(NodeName peer, Path path, int mtu) {
        errands.add(() -> probes.use(known.get(peer), path, mtu));
    }

    /** Returns the MTU black holes of a path, one for each direction that has one. Any thread. */
    public List<BlackHole> blackHoles(NodeName peer, Path path) {
        MtuTrack track = known.get(peer).path(path).mtu();
        return track == null ? List.of() : track.found();
    }

    /** Returns what is observed of every peer, by name. Any thread. */
    public List<PeerFacts> facts() {
        return tracks.values().stream().map(PeerTrack::facts).toList();
    }

    /** Returns what is observed of a peer. Any thread. */
    public PeerFacts facts(NodeName peer) {
        return known.get(peer).facts();
    }

    /** Returns what is observed of a member; empty for this one and for strangers. Any thread. */
    public Optional<PeerFacts> observed(NodeName member) {
        return Optional.ofNullable(tracks.get(member)).map(PeerTrack::facts);
    }

    /** Returns a peer's version, if it was ever heard. Any thread. */
    public Optional<String> version(NodeName peer) {
        return known.get(peer).last().map(Beat::version);
    }

    /** Returns a peer's role, if it was ever heard. Any thread. */
    public Optional<NodeConfiguration.Role> role(NodeName peer) {
        return known.get(peer).last().map(Beat::role);
    }

    /** Returns how many datagrams were refused: not authentic, not for this member, or replayed. */
    public long refusedBeats() {
        return refusedBeats.get();
    }

    /** Returns the number of this process, random and never 0. */
    public long boot() {
        return boot;
    }

    private void run() {
        long lastLook = nanoTime.getAsLong();
        long nextBeat = lastLook;
        long interval = timers.heartbeatInterval().toNanos();
        while (!closed) {
            try {
                long wait = waitMillis(nextBeat);
                datagrams.selector().select(wait);
                long now = nanoTime.getAsLong();
                if (now - lastLook > 2 * interval + wait * NANOS_PER_MILLI) {
                    paused(now - lastLook, now);
                    tracks.values().forEach(track -> track.restartSilence(now));
                }
                lastLook = now;
                datagrams.lookAfterDirect(now);
                receive();
                runErrands();
                long late = now - nextBeat;
                if (late >= -interval / SOON) {
                    beatAll();
                    // Who answers a beat waits for the next one a little longer than its sender.
                    nextBeat = now + interval + (late < 0 ? interval / LATER : 0);
                    probes.sendDue(now);
                }
                // Not a later reading: a pause since then must be noticed before silence is.
                look(now);
            } catch (ClosedSelectorException e) {
                LOG.log(System.Logger.Level.DEBUG, "the heartbeat was closed", e);
            } catch (IOException | RuntimeException e) {
                // The one thread must outlive whatever one datagram or listener does to it.
                LOG.log(System.Logger.Level.ERROR, "The heartbeat met an error and goes on", e);
            }
        }
    }

    /**
     * Until the next beat where every peer is heard or gone; else often, as silence is measured.
     */
    private long waitMillis(long nextBeat) {
        long shortest =
                Math.min(timers.proofAfter().toNanos(), timers.heartbeatSilence().toNanos());
        for (PeerTrack track : tracks.values()) {
            boolean silent =
                    track.contact() != Contact.GONE && track.silentFor(nextBeat) > shortest;
            if (silent || proofs.get(track.name()).hurried()) {
                return LOOK_MILLIS;
            }
        }
        return Math.max(1, (nextBeat - nanoTime.getAsLong()) / NANOS_PER_MILLI + 1);
    }

    /** Says it once in a while: a busy host pauses often. */
    private void paused(long nanos, long now) {
        boolean again = pauseToldAt != 0 && now - pauseToldAt < PAUSE_TOLD_EVERY;
        if (!again) {
            pauseToldAt = now;
        }
        LOG.log(
                again ? System.Logger.Level.DEBUG : System.Logger.Level.INFO,
                "This member paused for {0} ms; silence of its peers counts from now.",
                nanos / 1_000_000);
    }

    private void runErrands() {
        Runnable errand;
        while ((errand = errands.poll()) != null) {
            errand.run();
        }
    }

    private void receive() throws IOException {
        datagrams.unreachable().forEach(this::portUnreachable);
        datagrams.receive(buffer, this::received);
    }

    private void received(Path path, InetAddress from) {
        if (probes.take(buffer, path, from, nanoTime.getAsLong())) {
            return;
        }
        Beat beat = beats.decode(buffer);
        PeerTrack track = beat == null ? null : tracks.get(beat.from());
        if (track == null || !beat.to().equals(node.name()) || beat.path() != path) {
            refusedBeats.incrementAndGet();
        } else if (track.claimed(beat, from, nanoTime.getAsLong())) {
            refusedBeats.incrementAndGet();
            tell(l -> l.nameClaimed(track.name(), from.getHostAddress()));
        } else if (!track.isAt(path, from)) {
            refusedBeats.incrementAndGet();
        } else {
            take(beat, track, nanoTime.getAsLong());
        }
    }

    private void take(Beat beat, PeerTrack track, long now) {
        Worth worth = track.judge(beat);
        switch (worth) {
            case STALE -> refusedBeats.incrementAndGet();
            // Answered at once, so that its sender learns of this process and is heard next time.
            case HELLO -> beats.beat(track, beat.boot());
            case CONTACT, NEW_PROCESS -> contact(beat, track, worth == Worth.NEW_PROCESS, now);
        }
    }

    private void contact(Beat beat, PeerTrack track, boolean newProcess, long now) {
        Beat before = newProcess ? null : track.last().orElse(null);
        boolean first = track.last().isEmpty();
        beats.answered(beat, track, now);
        track.heard(beat, now);
        NodeName peer = track.name();
        if (newProcess && !first) {
            tell(l -> l.restarted(peer));
        }
        if (newProcess && !version.equals(beat.version())) {
            tell(l -> l.versionDiffers(peer, beat.version()));
        }
        tellContact(track);
        pauses.heard(peer, beat.boot(), beat.counter(), tracks.size(), now)
                .ifPresent(pause -> tell(l -> l.paused(pause)));
        if (before == null || before.report() != beat.report()) {
            tell(l -> l.reportChanged(peer, beat.boot(), beat.report()));
        }
        if (before != null && before.nudges() != beat.nudges()) {
            tell(l -> l.nudged(peer));
        }
        boolean otherLink = before == null || !before.direct().equals(beat.direct());
        if (otherLink && node.directAddress().isPresent() && beat.path() == Path.MAIN) {
            track.direct(datagrams.direct(peer, beat.direct()), now);
        }
    }

    private void tellContact(PeerTrack track) {
        PeerFacts after = track.facts();
        PeerFacts before = told.put(track.name(), after);
        if (before.contact() != after.contact()) {
            tell(l -> l.contactChanged(after));
        } else if (before.byMain() != after.byMain()) {
            tell(l -> l.byMainChanged(after));
        }
    }

    /** One listener's error keeps nothing from the others. */
    private void tell(Consumer<HeartbeatListener> what) {
        for (HeartbeatListener listener : listeners) {
            try {
                what.accept(listener);
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "A listener of the heartbeat failed", e);
            }
        }
    }

    private void look(long now) {
        for (PeerTrack track : tracks.values()) {
            List<PathFacts> changed = track.look(now);
            tellContact(track);
            for (PathFacts path : changed) {
                PeerFacts facts = track.facts();
                tell(l -> l.pathChanged(facts, path));
            }
            ProofSchedule schedule = proofs.get(track.name());
            if (track.contact() == Contact.GONE) {
                if (schedule.lookAgain(now)) {
                    proof.lookAgain(track.name());
                }
            } else if (schedule.begin(track.silentFor(now), now)) {
                proof.ask(track.name())
                        .whenComplete((asked, error) -> proven(track, schedule, asked));
            }
        }
    }

    private void proven(PeerTrack track, ProofSchedule schedule, Optional<Moment> asked) {
        errands.add(
                () -> {
                    schedule.end();
                    long now = nanoTime.getAsLong();
                    if (asked != null && asked.isPresent()) {
                        track.gone(asked.get(), now);
                        tellContact(track);
                    }
                });
        datagrams.selector().wakeup();
    }

    /** The peer's kernel says that nobody listens: no proof, but a reason to ask for it now. */
    private void portUnreachable(NodeName peer) {
        proofs.get(peer).hurry();
    }

    private void beatAll() {
        datagrams.connectNew();
        tracks.values().forEach(this::beatNow);
    }

    private void beatNow(PeerTrack track) {
        beats.beat(track, track.boot());
        track.publish(nanoTime.getAsLong());
    }

    /** Ends the thread and frees the port. */
    @Override
    public void close() {
        closed = true;
        datagrams.selector().wakeup();
        Threads.join(thread, 2_000);
        datagrams.close();
    }
}
