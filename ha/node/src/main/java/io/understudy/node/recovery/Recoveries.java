package io.understudy.node.recovery;

import io.understudy.cluster.casting.CastingService;
import io.understudy.cluster.heartbeat.HeartbeatListener;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.report.Report;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PathFacts;
import io.understudy.core.peer.PathState;
import io.understudy.core.peer.Pause;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.record.Recorded;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.OperatorAction;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Refusal;
import io.understudy.core.recovery.Settings;
import io.understudy.core.recovery.Situation;
import io.understudy.core.recovery.TakeoverRehearsal;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.time.Moment;
import io.understudy.core.view.ClusterView;
import io.understudy.host.child.GuardLink;
import io.understudy.host.thread.Coalesced;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.access.LastCopy;
import io.understudy.node.history.DecisionRecorder;
import io.understudy.node.history.Happenings;
import io.understudy.node.history.Moves;
import io.understudy.node.instance.InstanceParts;
import io.understudy.node.instance.Instances;
import io.understudy.node.instance.LeftCopies;
import io.understudy.node.report.NodeReport;
import io.understudy.node.report.PeerProblem;
import io.understudy.node.report.ReadReports;
import io.understudy.node.service.PresenceDomain;
import io.understudy.node.split.HistoryCheck;
import io.understudy.os.threads.Threads;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.replica.Replica;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** All instances of this node: their loops, fed with what is observed here and told by peers. */
public final class Recoveries implements AutoCloseable, HeartbeatListener {

    private static final System.Logger LOG = System.getLogger(Recoveries.class.getName());
    private static final Duration ABSENCES_EVERY = Duration.ofMillis(200);
    private static final Duration FIGURES_EVERY = Duration.ofSeconds(1);

    private static final int MOST_SECONDS_APART = 10;
    private static final Duration REPORTS_APART = Duration.ofMillis(100);
    private static final Duration NUDGES_APART = Duration.ofMillis(20);

    /** What the instances stand in. */
    public record Surroundings(
            NodeConfiguration node,
            LeaseVotes leases,
            CastingService casting,
            Peering peering,
            GuardLink guard,
            DecisionThread decisions,
            ExecutorService steps,
            ExecutorService workers,
            ScheduledExecutorService timer,
            LongSupplier nanos,
            LongSupplier suspendedNanos,
            DecisionRecorder recorder,
            Moves moves,
            Operations operations,
            Happenings happenings,
            Instances instances,
            Maintenance maintenance,
            LeftCopies copies,
            Runnable whenStopped) {}

    private final Surroundings around;
    private final Map<InstanceName, InstanceLoop> loops = new ConcurrentHashMap<>();
    private final Observations observations;
    private final Set<InstanceName> stopping = ConcurrentHashMap.newKeySet();
    private final Set<InstanceLoop> preparingMirror = new HashSet<>();
    private final Set<InstanceName> servedAtRemoval = ConcurrentHashMap.newKeySet();
    private final Map<InstanceName, Runnable> restarts = new ConcurrentHashMap<>();
    private final ReportMaker reporter;
    private final ReadReports read = new ReadReports();

    private final Coalesced report;
    private final Coalesced nudge;
    private final Map<NodeName, Coalesced> attention = new ConcurrentHashMap<>();
    private final Moment begun;
    private final ClaimPace pace;
    private final LastCopySteps lastCopies;
    private final HistoryCheck historyCheck;
    private volatile boolean stoppingAll;
    private int sinceFigures;
    private List<GroupConfiguration> configured = List.of();

    public Recoveries(Surroundings around) {
        this.around = around;
        this.lastCopies = new LastCopySteps(around.operations());
        this.historyCheck =
                new HistoryCheck(
                        around.peering(),
                        around.nanos(),
                        name -> loop(name).map(InstanceLoop::parts));
        this.pace = new ClaimPace(around.nanos());
        this.begun = new Moment(around.nanos().getAsLong());
        this.reporter =
                new ReportMaker(
                        around.node(),
                        around.peering().reports(),
                        this,
                        around.workers(),
                        around.nanos());
        this.report = coalesced(REPORTS_APART, reporter::publish);
        this.nudge = coalesced(NUDGES_APART, around.peering().heartbeat()::nudge);
        this.observations =
                new Observations(
                        loops,
                        around.timer(),
                        around.workers(),
                        around.nanos(),
                        report::ask,
                        this::reportedHolder);
        around.leases().whenFreed(name -> loop(name).ifPresent(l -> l.post(new Event.Wake(true))));
        around.guard().leases().ifPresent(guard -> guard.whenFrozen(this::frozen));
        around.peering().heartbeat().listen(around.happenings());
        around.peering().heartbeat().listen(this);
        around.peering().reports().listen(this::reported);
        CommonBeat.every(around.timer(), Observations.EVERY, observations::all);
        CommonBeat.every(around.timer(), FIGURES_EVERY, this::tellFigures);
        Absences absences = new Absences(loops, around.leases(), around.peering().proof());
        CommonBeat.every(around.timer(), ABSENCES_EVERY, absences::tell);
        around.workers().execute(() -> TakeoverRehearsal.run().forEach(Recorded::effects));
    }

    private void frozen(InstanceName instance, Epoch epoch) {
        loop(instance).ifPresent(loop -> loop.post(new Event.GuardFroze(epoch)));
    }

    private void tellFigures() {
        if (++sinceFigures
                >= Math.min(Observations.secondsApart(loops.size()), MOST_SECONDS_APART)) {
            sinceFigures = 0;
            report.ask();
        }
    }

    public Map<InstanceName, InstanceLoop> loops() {
        return loops;
    }

    public Optional<InstanceLoop> loop(InstanceName instance) {
        return Optional.ofNullable(loops.get(instance));
    }

    Observations.Observed observed(InstanceName instance) {
        return observations.of(instance);
    }

    /** Returns the services of an instance as they were observed last. Never blocks. */
    public List<ServiceFacts> services(InstanceName instance) {
        return observed(instance).services();
    }

    public Optional<DatabaseReplica> engine(InstanceName instance, String database) {
        return loop(instance).map(loop -> loop.parts().engine(database));
    }

    /** Returns this node's copy of a database or of the mirror. */
    public Optional<Replica> replica(InstanceName instance, String name) {
        return loop(instance).map(loop -> loop.parts().replicas().get(name));
    }

    /** Returns the directory of all instances' replicated databases. */
    public Path databaseDirectory() {
        return around.copies().databases();
    }

    public boolean stopping() {
        return stoppingAll;
    }

    /** Makes the loops as the groups say; called at the start and at each change. */
    public synchronized void configure(List<GroupConfiguration> groups) {
        configured = groups;
        Set<InstanceName> wanted = new HashSet<>();
        NodeName self = around.node().name();
        Optional<Duration> leastLease =
                around.peering().node().arbiter().map(ArbiterSettings::leastLease);
        for (GroupConfiguration group : groups) {
            PresenceDomain domain = PresenceDomain.of(groups, group);
            for (InstanceConfiguration instance : group.instances()) {
                if (instance.concerns(self)) {
                    wanted.add(instance.name());
                    Settings settings = Instances.settings(self, group, instance, leastLease);
                    boolean guarded = around.guard().leases().isPresent();
                    place(
                            guarded ? settings.guarded(instance.freezes()) : settings,
                            domain,
                            instance);
                }
            }
        }
        for (InstanceName name : loops.keySet()) {
            if (!wanted.contains(name)) {
                if (stopping.add(name) && loops.get(name).active()) {
                    servedAtRemoval.add(name);
                }
                loops.get(name).post(new Event.Stop(false));
            }
        }
    }

    /** Applies the timers of a changed membership. */
    public synchronized void reconfigure() {
        configure(configured);
    }

    private void place(Settings settings, PresenceDomain domain, InstanceConfiguration instance) {
        InstanceName name = instance.name();
        if (stopping.contains(name)) {
            // Wanted again before it was down: it is made anew when it is.
            return;
        }
        InstanceLoop present = loops.get(name);
        if (present != null) {
            present.parts().belongTo(domain);
            change(present, settings, instance);
            return;
        }
        try {
            InstanceParts parts =
                    new InstanceParts(
                            around.instances(),
                            settings,
                            instance,
                            facts -> {
                                around.happenings().service(name, facts);
                                observe(name);
                            },
                            (database, result) ->
                                    around.happenings().copied(name, database, result));
            parts.belongTo(domain);
            InstanceLoop loop = new InstanceLoop(settings, parts, around, this);
            loops.put(name, loop);
            around.maintenance().bind(name, loop);
            loop.begin();
            parts.begin();
            meet(loop, settings);
        } catch (DatabaseException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "instance {0} cannot be prepared here: {1}",
                    name,
                    e.getMessage());
        }
    }

    private void change(InstanceLoop loop, Settings settings, InstanceConfiguration instance) {
        InstanceParts made = loop.parts();
        if (!made.instance().mirrorsLike(instance)) {
            loop.settings(settings);
            restartForMirror(loop, instance);
            return;
        }
        boolean changed = !made.instance().equals(instance);
        boolean unsettled = made.configure(instance, settings);
        boolean another = !loop.settings().peer().equals(settings.peer());
        loop.settings(settings);
        if (changed) {
            // The change may have mended what failed: the instance does not wait for its next try.
            loop.post(new Event.TryAgain());
        }
        if (another) {
            meet(loop, settings);
        } else if (changed && !settings.alone() && loop.situation().contact() == Contact.HEARD) {
            // The peer may have reported a new service before this node knew of it.
            around.peering().reports().of(settings.peer()).ifPresent(this::reported);
        }
        if (unsettled) {
            around.workers().execute(made::settle);
        }
        report.ask();
    }

    /** Directories can enter or leave a mirror only while nothing uses them. */
    private void restartForMirror(InstanceLoop loop, InstanceConfiguration wanted) {
        if (preparingMirror.add(loop)) {
            Threads.start(
                    "understudy-mirror-prepare",
                    () -> {
                        if (loop.active()) {
                            loop.parts().prepareMirror(wanted, loop.situation().epoch());
                        }
                        synchronized (this) {
                            preparingMirror.remove(loop);
                            if (loop.equals(loops.get(wanted.name()))) {
                                var unused = restart(wanted.name(), () -> null);
                            }
                        }
                    });
        }
    }

    /** Tells what is known of the other node, if there is one. */
    private void meet(InstanceLoop loop, Settings settings) {
        if (settings.alone()) {
            loop.post(new Event.Wake(true));
            return;
        }
        loop.post(contact(around.peering().heartbeat().facts(settings.peer()), false));
        around.peering().reports().of(settings.peer()).ifPresent(this::reported);
    }

    private Coalesced coalesced(Duration apart, Runnable work) {
        return new Coalesced(around.timer(), around.workers(), apart, around.nanos(), work);
    }

    @Override
    public void contactChanged(PeerFacts facts) {
        postToAll(facts, false);
        if (facts.contact() == Contact.HEARD) {
            // A peer's report is forgotten with its silence, and it tells only what is new.
            around.peering().reports().of(facts.name()).ifPresent(this::reported);
        } else {
            eachWith(
                    facts.name(),
                    loop -> loop.parts().builtInServices().setPeerServices(List.of()));
        }
    }

    /** It may have a new disk, and an operator may let that vote without the ledger. */
    @Override
    public void restarted(NodeName peer) {
        eachWith(peer, loop -> loop.post(new Event.HistoryLost()));
    }

    @Override
    public void byMainChanged(PeerFacts facts) {
        postToAll(facts, false);
    }

    @Override
    public void pathChanged(PeerFacts facts, PathFacts path) {
        if (path.state() == PathState.DOUBTED || path.state() == PathState.LOST) {
            postToAll(facts, true);
        }
        if (path.state() != PathState.DOUBTED) {
            // Each on a thread of its own: a copy that is busy keeps no other from moving.
            eachWith(
                    facts.name(),
                    loop -> around.workers().execute(() -> loop.parts().pathChanged(path)));
        }
    }

    @Override
    public void paused(Pause pause) {
        eachWith(pause.member(), loop -> loop.peerPaused(pause));
    }

    @Override
    public void nudged(NodeName peer) {
        attention
                .computeIfAbsent(
                        peer,
                        p ->
                                coalesced(
                                        NUDGES_APART,
                                        () -> eachWith(p, loop -> loop.post(new Event.Wake(true)))))
                .ask();
    }

    private void postToAll(PeerFacts facts, boolean shifting) {
        eachWith(facts.name(), loop -> loop.post(contact(facts, shifting)));
    }

    private static Event contact(PeerFacts facts, boolean shifting) {
        return new Event.PeerContact(facts.contact(), facts.mainLost(), shifting);
    }

    private void eachWith(NodeName peer, Consumer<InstanceLoop> action) {
        loops.values().stream().filter(l -> l.settings().peer().equals(peer)).forEach(action);
    }

    /**
     * Returns whether this node is ready to take over everything that it stands by for and {@code
     * peer} holds, and there is something.
     */
    public boolean wouldReplace(NodeName peer) {
        boolean any = false;
        for (InstanceLoop loop : loops.values()) {
            boolean holds =
                    loop.settings().peer().equals(peer) && loop.situation().lease().isHeldBy(peer);
            if (holds && !loop.wouldReplaceHolder()) {
                return false;
            }
            any |= holds;
        }
        return any;
    }

    /** Returns the epochs in which this node serves, on record, what {@code peer} might hold. */
    public Map<InstanceName, Epoch> tenuresBeside(NodeName peer) {
        Map<InstanceName, Epoch> tenures = new HashMap<>();
        eachWith(
                peer,
                loop -> {
                    Situation s = loop.situation();
                    if (s.phase() == Phase.ACTIVATING || s.phase() == Phase.ACTIVE) {
                        tenures.put(loop.settings().instance(), s.epoch());
                    }
                });
        return tenures;
    }

    private void reported(Report report) {
        if (report.node().equals(around.node().name())) {
            return;
        }
        Optional<NodeReport> content = read.of(report);
        if (content.isEmpty()) {
            return;
        }
        eachWith(
                report.node(),
                loop -> {
                    NodeReport.OfInstance of =
                            content.get().instances().get(loop.settings().instance().value());
                    if (of != null) {
                        loop.given(of);
                        loop.parts().runner().setPeerServices(of.failed(), of.services());
                        loop.parts().setPeerFaults(of.standbyFaults());
                        loop.parts().builtInServices().setPeerServices(of.services());
                        loop.reported(
                                new Event.PeerReport(
                                        of.phase(),
                                        of.able(),
                                        of.databasePrimary(),
                                        of.failed(),
                                        onBoth(loop, of),
                                        of.frozen(),
                                        of.overloaded() || of.cannotPublish()));
                    }
                });
    }

    private static Map<String, ServiceCondition> onBoth(
            InstanceLoop loop, NodeReport.OfInstance peer) {
        Map<String, ServiceCondition> conditions = new HashMap<>();
        for (ClusterView.Service service : peer.services()) {
            if (loop.parts().runsOnBoth(service.name())) {
                conditions.put(service.name(), ServiceCondition.valueOf(service.condition()));
            }
        }
        return conditions;
    }

    /** Returns when this process was there for its peers, at the latest: proof came before. */
    Moment begun() {
        return begun;
    }

    /** Registers what makes the last copy of a planned move. */
    public void useForMoves(LastCopy lastCopy) {
        lastCopies.use(lastCopy);
    }

    LastCopySteps lastCopies() {
        return lastCopies;
    }

    public HistoryCheck historyCheck() {
        return historyCheck;
    }

    ClaimPace pace() {
        return pace;
    }

    /** Lets the peers read the lease now. */
    void nudge() {
        nudge.ask();
    }

    /** Looks at an instance at once. */
    void observe(InstanceName instance) {
        observations.soon(instance);
    }

    /** The failure that the other node of an instance reports. */
    Optional<Phrase> trouble(String instance) {
        return loop(InstanceName.of(instance))
                .map(loop -> loop.settings().peer())
                .flatMap(
                        peer ->
                                around.peering()
                                        .reports()
                                        .of(peer)
                                        .flatMap(read::of)
                                        .map(r -> r.instances().get(instance))
                                        .flatMap(of -> PeerProblem.of(peer.value(), of)));
    }

    /** Something that peers or faces see has changed. */
    public void changed() {
        report.ask();
    }

    /** The instance is down on this node. */
    void stopped(InstanceName instance) {
        report.ask();
        if (stopping.contains(instance)) {
            InstanceLoop loop = loops.remove(instance);
            around.maintenance().unbind(instance);
            observations.forget(instance);
            loop.close();
            around.workers().execute(() -> leave(instance, loop.parts()));
        }
        if (stoppingAll && allStopped()) {
            around.whenStopped().run();
        }
    }

    /** This node is none of the instance's any more: what it kept is set aside, to be of use. */
    private void leave(InstanceName instance, InstanceParts made) {
        made.close();
        Runnable restart = restarts.remove(instance);
        if (restart != null) {
            restart.run();
        }
        if (restart == null || !isConfigured(instance)) {
            around.copies().setAside(instance, made, servedAtRemoval.remove(instance));
        }
        synchronized (this) {
            stopping.remove(instance);
            configure(configured);
        }
    }

    /**
     * Returns whether this node has let go of an instance. An unreadable configuration proves
     * nothing.
     */
    public synchronized boolean isGone(InstanceName name) {
        return !configured.isEmpty() && !isConfigured(name) && !stopping.contains(name);
    }

    private synchronized boolean isConfigured(InstanceName name) {
        return configured.stream()
                .flatMap(group -> group.instances().stream())
                .anyMatch(one -> one.name().equals(name) && one.concerns(around.node().name()));
    }

    /**
     * See {@code NodeAccess.restart}. The instance is parked meanwhile, as at a stop of the node.
     */
    public synchronized CompletionStage<Void> restart(
            InstanceName instance, Callable<Void> whileStopped) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        if (stoppingAll || !loops.containsKey(instance) || !stopping.add(instance)) {
            done.completeExceptionally(
                    new PhrasedIOException("node-stopping", around.node().name()));
            return done;
        }
        restarts.put(
                instance,
                () -> {
                    try {
                        done.complete(whileStopped.call());
                    } catch (Exception e) {
                        done.completeExceptionally(e);
                    }
                });
        loops.get(instance).post(new Event.Stop(false));
        return done;
    }

    private boolean allStopped() {
        return loops.values().stream().allMatch(l -> l.situation().phase() == Phase.STOPPED);
    }

    /**
     * Stops every instance here, parked or handed over; {@code whenStopped} runs at the end. With a
     * hand-over, instances that need a last copy move first, and a failed copy cancels the stop.
     *
     * @return the ids of the operations that move these instances
     */
    public List<String> stop(boolean handOver, String by) {
        return stop(handOver, by, Settings::lastCopy);
    }

    /**
     * As {@link #stop}, for a stop that can be put off: instances with replicated data also move
     * first, and a standby that cannot take over in time cancels the stop.
     */
    public List<String> stopIfSafe(boolean handOver, String by) {
        return stop(handOver, by, settings -> settings.lastCopy() || settings.catchUp());
    }

    /**
     * Stops for a shutdown of the host, which cannot be cancelled. An instance is handed over if
     * its group fails over automatically, and is parked if that is not possible.
     */
    public void stopForShutdown(String by) {
        stopNow(Settings::automaticFailover, by);
    }

    private List<String> stop(boolean handOver, String by, Predicate<Settings> movesFirst) {
        List<String> ids = new ArrayList<>();
        List<CompletableFuture<Optional<Refusal>>> moves = new ArrayList<>();
        loops.forEach(
                (name, loop) -> {
                    if (handOver
                            && !stoppingAll
                            && movesFirst.test(loop.settings())
                            && loop.active()) {
                        OperatorAction action = OperatorAction.SWITCHOVER;
                        String id = around.operations().begin(action.name(), name.value(), by);
                        ids.add(id);
                        moves.add(around.operations().outcome(id));
                        around.happenings().asked(name, action.name(), by, "");
                        loop.post(new Event.Operator(id, action, false, true));
                    }
                });
        if (moves.isEmpty()) {
            stopNow(settings -> handOver, by);
        } else {
            HandOver.mayStopAfter(moves)
                    .thenAcceptAsync(
                            mayStop -> {
                                if (mayStop && !stoppingAll) {
                                    stopNow(settings -> true, by);
                                } else if (!stoppingAll) {
                                    around.happenings().alarm("NODE_STOP_CANCELLED", Map.of());
                                }
                            },
                            around.workers());
        }
        return ids;
    }

    private void stopNow(Predicate<Settings> handOver, String by) {
        stoppingAll = true;
        around.happenings().stopping(by);
        if (loops.isEmpty()) {
            around.whenStopped().run();
        }
        loops.values().forEach(loop -> loop.post(new Event.Stop(handOver.test(loop.settings()))));
    }

    /** Returns whether nothing of any instance is left to stop. */
    public boolean down() {
        return loops.isEmpty() || allStopped();
    }

    /** Returns what this node tells of an instance. */
    public Optional<NodeReport.OfInstance> report(InstanceName instance) {
        return loop(instance).map(reporter::of);
    }

    /** Returns whether the checks of this node's services and databases still come back. */
    boolean isObserving() {
        return observations.isCurrent();
    }

    /** Returns whether what a node reports, this one included, is out of date. */
    public boolean isReportStale(NodeName node) {
        if (node.equals(around.node().name())) {
            return !isObserving();
        }
        // The report of a peer that has just come back is fetched in a moment.
        Moment now = new Moment(around.nanos().getAsLong());
        return now.isAfter(around.peering().heartbeat().facts(node).since().plus(FIGURES_EVERY))
                && read.isStale(node, now);
    }

    /** Returns the latest lease holder that the nodes of another group have reported. */
    private Optional<NodeName> reportedHolder(InstanceConfiguration instance) {
        return Stream.of(instance.home(), instance.backup())
                .flatMap(node -> around.peering().reports().of(node).flatMap(read::of).stream())
                .map(content -> content.instances().get(instance.name().value()))
                .filter(of -> of != null && of.holder() != null)
                .max(Comparator.comparingLong(NodeReport.OfInstance::leaseEpoch))
                .map(of -> NodeName.of(of.holder()));
    }

    /** Returns the reader of peers' reports. */
    public ReadReports read() {
        return read;
    }

    @Override
    public void close() {
        loops.values().forEach(InstanceLoop::close);
        loops.values().forEach(loop -> loop.parts().close());
    }
}
