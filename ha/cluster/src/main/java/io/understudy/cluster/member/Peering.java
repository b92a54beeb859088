package io.understudy.cluster.member;

import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.events.EventLog;
import io.understudy.cluster.heartbeat.Heartbeat;
import io.understudy.cluster.heartbeat.HeartbeatListener;
import io.understudy.cluster.heartbeat.ProofOfDeath;
import io.understudy.cluster.hold.Holds;
import io.understudy.cluster.ledger.QuorumLedger;
import io.understudy.cluster.neighbour.Neighbours;
import io.understudy.cluster.neighbour.TestPackets;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.register.Quorum;
import io.understudy.cluster.register.RegisterSet;
import io.understudy.cluster.register.RegisterVoter;
import io.understudy.cluster.register.Suffrage;
import io.understudy.cluster.report.Reports;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.timing.Timers;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A member's part in the cluster beside the leases: peer port, ledger, configuration, events,
 * heartbeat, reports. The same on nodes and witness. Add handlers and listeners between making and
 * {@link #start}; close it after everything that serves, for the peer port is what proves to the
 * others that this process lives.
 */
public final class Peering implements AutoCloseable {

    /** How long a call to a majority may take. */
    public static final Duration CALL_LIMIT = Duration.ofSeconds(1);

    /** Longer than clients wait for a failover or a planned move. */
    private static final Duration GATHER_EVENTS = Duration.ofSeconds(1);

    private static final System.Logger LOG = System.getLogger(Peering.class.getName());
    private static final Duration PROOF_LIMIT = Duration.ofMillis(200);

    /** Whose names and stored passwords other users of the host need not see. */
    private static final String PEOPLE = "people";

    private final ResourceStack parts = new ResourceStack();
    private final PeerServer server;
    private final PeerClient client;
    private final QuorumLedger ledger;
    private final ReplicatedConfiguration configuration;
    private final Holds holds;
    private final Removals removals;
    private final ReplicatedConfiguration consoleAuthority;
    private final ReplicatedConfiguration people;
    private final ReplicatedConfiguration notices;
    private final ReplicatedConfiguration services;
    private final EventLog events;
    private final ReplicatedConfiguration backupState;
    private final ReplicatedConfiguration procedures;
    private final ReleaseSwitch releases;
    private final ProofOfDeath proof;
    private final Heartbeat heartbeat;
    private final Reports reports;
    private final Suffrage suffrage;
    private final boolean replaced;
    private final Clock clock;
    private final Secret secret;
    private final Enroller enroller;
    private final MemberDisk disk;
    private final List<ReplicatedConfiguration> documents;
    private final RegisterSet registers;
    private final AddressChanges addresses;
    private final List<Runnable> moveListeners = new CopyOnWriteArrayList<>();

    /**
     * Binds the ports and opens the files; nothing is answered or sent until {@link #start}.
     *
     * @param node this member
     * @param data its data directory, used by no other process
     * @param secret what the members share
     * @param version this member's version
     * @param timers heartbeat's interval, silence and when to ask for proof
     * @param alarm gets a sentence for the operator when a file is damaged or a disk full; must not
     *     block
     * @throws IOException if a port cannot be bound or a directory not used; the message names it
     */
    public Peering(
            NodeConfiguration node,
            Path data,
            Secret secret,
            String version,
            Timers timers,
            Consumer<String> alarm)
            throws IOException {
        try {
            this.secret = secret;
            clock = Clock.systemDefaultZone();
            server = parts.add(new PeerServer(node, secret, version));
            client = parts.add(new PeerClient(node, secret, version));
            // Before anything else of the directory: whether it has voted is told by what is there.
            disk = MemberDisk.open(data);
            PrivateData.restrict(data, node.role());
            replaced = disk.recovering();
            suffrage = Enroller.suffrage(node, disk);
            if (node.arbiter().isPresent()) {
                suffrage.use(Quorum.NONE);
            }
            RegisterVoter voter =
                    parts.add(
                            new RegisterVoter(
                                    QuorumLedger.SPACE, data.resolve("ledger"), alarm, suffrage));
            if (node.isVoter()) {
                voter.serve(server);
            }
            ledger = parts.add(new QuorumLedger(node, voter, client, CALL_LIMIT));
            configuration = document(ReplicatedConfiguration.SPACE, node, data, clock, alarm);
            ReplicatedConfiguration held = document("holds", node, data, clock, alarm);
            holds = new Holds(held, clock);
            ReplicatedConfiguration removed = document(Removals.SPACE, node, data, clock, alarm);
            removals = new Removals(removed, clock);
            server.refuse(removals::refusal);
            consoleAuthority = document("console-authority", node, data, clock, alarm);
            backupState = document("backup-state", node, data, clock, alarm);
            people = document(PEOPLE, node, data, clock, alarm);
            notices = document("notices", node, data, clock, alarm);
            services = document("services", node, data, clock, alarm);
            procedures = document("procedures", node, data, clock, alarm);
            releases = new ReleaseSwitch(node.name(), server, client);
            events =
                    parts.add(
                            new EventLog(
                                    node,
                                    data.resolve("events"),
                                    server,
                                    client,
                                    new EventLog.Pace(CALL_LIMIT, GATHER_EVENTS),
                                    clock,
                                    alarm,
                                    suffrage));
            proof = parts.add(new ProofOfDeath(node, client, PROOF_LIMIT, System::nanoTime));
            heartbeat =
                    parts.add(
                            new Heartbeat(node, secret, version, timers, proof, System::nanoTime));
            heartbeat.listen(proof);
            addresses = new AddressChanges(heartbeat);
            client.routeBy(heartbeat::observed);
            documents =
                    List.of(
                            backupState,
                            configuration,
                            held,
                            removed,
                            consoleAuthority,
                            people,
                            notices,
                            procedures,
                            services);
            registers =
                    new RegisterSet(
                            Stream.concat(
                                            Stream.of(voter, events.voter()),
                                            documents.stream().map(ReplicatedConfiguration::voter))
                                    .toList());
            heartbeat.listen(whenHeard());
            reports =
                    parts.add(
                            new Reports(node.name(), server, client, heartbeat, System::nanoTime));
            Claims claims = new Claims(node.name(), version, events);
            server.whenRefused(claims);
            heartbeat.listen(claims);
            Admission.serve(server, heartbeat, claims::taken);
            Neighbours.serve(server);
            TestPackets.serve(server, node.peerPort());
            HostWords.serve(server, data, clock);
            enroller =
                    parts.add(
                            new Enroller(
                                    node,
                                    disk,
                                    suffrage,
                                    registers.voters(),
                                    client,
                                    CALL_LIMIT,
                                    alarm));
            enroller.serve(server, claims::otherDisk);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Opens a document that all members share.
     *
     * @param space names its registers, its addresses and its directory
     */
    private ReplicatedConfiguration document(
            String space, NodeConfiguration node, Path data, Clock clock, Consumer<String> alarm)
            throws IOException {
        Path directory = data.resolve(space);
        return parts.add(
                new ReplicatedConfiguration(
                        space,
                        node,
                        secret,
                        directory,
                        server,
                        client,
                        CALL_LIMIT,
                        clock,
                        alarm,
                        suffrage));
    }

    /** What a peer told while it was not heard has to be looked for. */
    private HeartbeatListener whenHeard() {
        return new HeartbeatListener() {
            @Override
            public void contactChanged(PeerFacts facts) {
                if (facts.contact() == Contact.HEARD) {
                    refresh();
                }
            }
        };
    }

    /** Looks now for documents and events that this member has not learned. Does not block. */
    public void refresh() {
        documents.forEach(ReplicatedConfiguration::lookSoon);
        events.lookSoon();
    }

    /** Returns all registers of this member. */
    public RegisterSet registers() {
        return registers;
    }

    /** Begins to answer and to beat. */
    public void start() {
        server.start();
        heartbeat.start();
        enroller.start();
    }

    /** Returns whether this member's voters vote, and if not, why. */
    public Suffrage suffrage() {
        return suffrage;
    }

    /** Returns whether the data directory replaces one that is lost, and has not learned yet. */
    public boolean replacesDisk() {
        return replaced;
    }

    /** Returns this member's configuration, with the members in force. */
    public NodeConfiguration node() {
        return client.node();
    }

    /** Talks to the members of a cluster whose witness was added or removed. */
    public synchronized void useMembers(NodeConfiguration members) throws IOException {
        NodeConfiguration changed = addresses.applyTo(members);
        proof.addMembers(changed);
        heartbeat.useMembers(changed.members());
        server.useMembers(changed);
        client.useMembers(changed, !hasVoted());
    }

    /** Accepts a member at a new address without a restart, once the node file has that address. */
    public void followAddresses(NodeFileAddresses file) {
        server.allowMoves(caller -> file.contains(caller) && move(caller));
    }

    /** Adds a listener that is called after {@link #node} has got a member's new address. */
    public void whenMemberMoved(Runnable listener) {
        moveListeners.add(listener);
    }

    private boolean move(NodeConfiguration.Member caller) {
        synchronized (this) {
            if (node().members().contains(caller)) {
                // Another of its connections was first.
                return true;
            }
            if (!addresses.accept(caller)) {
                return false;
            }
            NodeConfiguration changed = addresses.applyTo(node());
            try {
                heartbeat.useMembers(changed.members());
            } catch (IOException e) {
                throw new UncheckedIOException("a node file has numeric addresses only", e);
            }
            proof.addMembers(changed);
            client.useMembers(changed, false);
        }
        LOG.log(System.Logger.Level.INFO, "{0} is at {1} now", caller.name(), caller.address());
        moveListeners.forEach(Runnable::run);
        return true;
    }

    /** Returns whether this member's data directory has ever had a vote. */
    public boolean hasVoted() {
        return disk.votes();
    }

    /** Lets a new member use the name of a former one. */
    public void forgetDisk(NodeName member) throws IOException {
        disk.forget(member);
    }

    /** Returns the wall clock. */
    public Clock clock() {
        return clock;
    }

    /** Returns where further handlers are told. */
    public PeerServer server() {
        return server;
    }

    /** Returns what calls the other members. */
    public PeerClient client() {
        return client;
    }

    /** Returns the ledger. */
    public QuorumLedger ledger() {
        return ledger;
    }

    /** Returns the replicated configuration. */
    public ReplicatedConfiguration configuration() {
        return configuration;
    }

    /** Returns which instances are held for maintenance. */
    public Holds holds() {
        return holds;
    }

    /** Returns which members an operator has removed. */
    public Removals removals() {
        return removals;
    }

    /** Returns the document that holds the authority of the nodes' HTTPS certificates. */
    public ReplicatedConfiguration consoleAuthority() {
        return consoleAuthority;
    }

    /** Returns the schedule and the latest results of cluster backups. */
    public ReplicatedConfiguration backupState() {
        return backupState;
    }

    /** Returns who may ask something of the nodes. */
    public ReplicatedConfiguration people() {
        return people;
    }

    /** Returns who outside the cluster is told what is the matter with it. */
    public ReplicatedConfiguration notices() {
        return notices;
    }

    /** Returns the settings, keys and certificates of the built-in services. */
    public ReplicatedConfiguration services() {
        return services;
    }

    /** Returns the state of upgrades, and the schedules and reports of rehearsals. */
    public ReplicatedConfiguration procedures() {
        return procedures;
    }

    /** Returns what restarts members on another build. */
    public ReleaseSwitch releases() {
        return releases;
    }

    /** Returns the event log. */
    public EventLog events() {
        return events;
    }

    /** Returns the heartbeat. */
    public Heartbeat heartbeat() {
        return heartbeat;
    }

    /** Returns what asks for proof of a peer's death. */
    public ProofOfDeath proof() {
        return proof;
    }

    /** Returns the reports. */
    public Reports reports() {
        return reports;
    }

    /** Ends everything in the reverse order, the peer port last. */
    @Override
    public void close() {
        parts.close();
    }
}
