package io.understudy.node.instance;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.service.Hook;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.PathFacts;
import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Settings;
import io.understudy.core.recovery.Step;
import io.understudy.core.recovery.StepOutcome;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.ClusterView;
import io.understudy.host.packages.Packages;
import io.understudy.host.process.StopMode;
import io.understudy.host.volume.VolumeState;
import io.understudy.host.volume.VolumeWatch;
import io.understudy.node.access.StandbyContents;
import io.understudy.node.address.AddressException;
import io.understudy.node.address.VirtualAddresses;
import io.understudy.node.clients.InstanceClients;
import io.understudy.node.hook.HookRunner;
import io.understudy.node.publish.InstancePublisher;
import io.understudy.node.publish.Publishers;
import io.understudy.node.service.BuiltInServices;
import io.understudy.node.service.PresenceDomain;
import io.understudy.node.service.ServiceBodies;
import io.understudy.node.service.ServiceRunner;
import io.understudy.node.service.UnitGate;
import io.understudy.storage.backlog.StandbyBacklog;
import io.understudy.storage.directory.ReplicatedFiles;
import io.understudy.storage.mirror.MirrorReplica;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.DatabaseAccess;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.replica.Replica;
import io.understudy.storage.replica.StaleEpochException;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.StopResult;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The databases and services of one instance on this node, and the steps on them. */
public final class InstanceParts implements AutoCloseable {

    /** Making replication synchronous stalls writers while it lasts: not for long. */
    private static final Duration JOIN_LIMIT = Duration.ofMillis(1500);

    private static final System.Logger LOG = System.getLogger(InstanceParts.class.getName());
    private static final Duration KILL_LIMIT = Duration.ofSeconds(5);

    /** An application that saves its state at a stop would wait for its failed database. */
    private static final Duration STOP_WITHOUT_DATABASE = Duration.ofSeconds(1);

    /** Clients wait while a running job ends. */
    private static final Duration JOB_STOP_LIMIT = Duration.ofSeconds(1);

    private final Instances made;
    private final Lock relaxing = new ReentrantLock();
    private volatile boolean servicesStopping;
    private volatile InstanceConfiguration configured;
    private volatile Settings settings;
    private volatile Optional<Member> partner;
    private final Map<String, DatabaseReplica> databases = new LinkedHashMap<>();
    private final Optional<MirrorReplica> mirror;

    /** The mirror and the databases. */
    private final Map<String, Replica> engines = new LinkedHashMap<>();

    private final InstanceHistory history = new InstanceHistory(engines, this::files);
    private volatile Map<String, Phrase> peerFaults = Map.of();
    private final HungPrimaries hung = new HungPrimaries();
    private final ServiceRunner services;
    private final ServiceRunner onBoth;
    private final ServiceBodies bodies;
    private volatile PresenceDomain domain = PresenceDomain.NONE;
    private volatile VolumeWatch volumes;
    private final StandbyCopies copies;
    private final ReplicatedFiles files;
    private final StandbyContents contents;
    private final StandbyBacklog backlog;
    private final VirtualAddresses addresses;
    private final InstanceClients clients;
    private final HookRunner hooks;
    private final InstancePublisher publisher;
    private volatile Optional<Epoch> coming = Optional.empty();
    private volatile long packagesRevision;

    /** A frozen database would not answer, and count as failed. */
    private volatile boolean frozen;

    /** From a thaw until the services have passed their probes. */
    private volatile boolean resuming;

    /**
     * Prepares everything; nothing is started.
     *
     * @param made of what the parts are made
     * @throws DatabaseException if an engine cannot be prepared on this host
     */
    public InstanceParts(
            Instances made,
            Settings settings,
            InstanceConfiguration configured,
            Consumer<ServiceFacts> changes,
            BiConsumer<String, StandbyResult> copies)
            throws DatabaseException {
        this.made = made;
        this.configured = configured;
        this.settings = settings;
        this.partner = made.partner(settings);
        for (DatabaseConfiguration database : configured.databases()) {
            databases.put(database.name(), made.engine(this, database));
        }
        this.mirror =
                configured.mirror().isPresent()
                        ? Optional.of(
                                made.mirror(
                                        this,
                                        () -> instance().mirror().orElseThrow(),
                                        () -> gate().stopForMove()))
                        : Optional.empty();
        mirror.ifPresent(one -> engines.put(MirrorConfiguration.NAME, one));
        engines.putAll(databases);
        this.bodies = made.bodies(configured.name(), this::databaseAccess);
        bodies.gate().configure(configured);

        this.clients = made.clients().add(this::instance, this::timers, this::services);
        Consumer<ServiceFacts> listeners = changes.andThen(clients::serviceChanged);
        this.services =
                made.services(configured.running(RunsOn.ACTIVE), settings, bodies, listeners);
        this.onBoth = made.services(configured.running(RunsOn.BOTH), settings, bodies, listeners);
        this.volumes = made.volumes(configured, settings.timers());
        this.copies = new StandbyCopies(engines, name -> made.upstream(this, name), copies);
        this.addresses = made.addresses(this::instance, settings.self());
        this.hooks = made.hooks(settings.self());
        this.publisher =
                new InstancePublisher(
                        configured,
                        new Publishers(made.node(), hooks, made.publishing()),
                        made.nanos());
        this.files = made.files().forInstance(configured.name(), () -> partner.map(Member::name));
        this.backlog =
                new StandbyBacklog(engines, () -> StandbyBacklog.rounds(files), made.nanos());
        this.contents =
                new StandbyContents(
                        made.data().resolve("content-checks").resolve(configured.name() + ".json"),
                        this::openContents);
        files.configure(configured.files());
        addresses.guardPorts(configured.ports());
    }

    /** Returns the instance as configured last; {@link #waiting} tells what runs as before. */
    public InstanceConfiguration instance() {
        return configured;
    }

    Timers timers() {
        return settings.timers();
    }

    /** Names the chat domain of the instance's group; before {@link #begin}, and at each change. */
    public void belongTo(PresenceDomain served) {
        domain = served;
        bodies.belongTo(served);
    }

    /** Returns the instance of another group whose database the presence service here uses. */
    public Optional<InstanceConfiguration> databaseOwner() {
        return domain.databaseFor(configured.name());
    }

    private List<DatabaseAccess> databaseAccess() {
        return databaseOwner()
                .map(owner -> List.of(DomainDatabase.access(made, owner)))
                .orElseGet(() -> databases.values().stream().map(DatabaseReplica::access).toList());
    }

    /** Starts what runs on both nodes, whoever serves; it goes on until {@link #close}. */
    public void begin() {
        if (hasOnBoth()) {
            onBoth.startAll(Epoch.NONE);
        }
    }

    /** Returns whether a service runs on both nodes, and so has to be told who serves. */
    public boolean hasOnBoth() {
        return configured.services().stream().anyMatch(s -> s.runs() == RunsOn.BOTH);
    }

    /** Returns whether the service of that name runs on both nodes. */
    public boolean runsOnBoth(String service) {
        return configured.services().stream()
                .anyMatch(s -> s.runs() == RunsOn.BOTH && s.name().equals(service));
    }

    /**
     * Tells those services who serves, at which addresses, and where the databases are.
     *
     * @param holderOf returns the node that holds an instance of another group
     */
    public void tell(
            Optional<NodeName> active,
            Function<InstanceConfiguration, Optional<NodeName>> holderOf) {
        if (!hasOnBoth()) {
            return;
        }
        bodies.state()
                .tell(
                        new StateVariables(made, configured, partner, databases.values(), domain)
                                .of(active, holderOf));
    }

    /** Returns the other node of the pair as configured last; empty: it stands alone. */
    Optional<Member> partner() {
        return partner;
    }

    /** Returns what was changed and holds only from another start on, with the command for it. */
    public List<ClusterView.Waiting> waiting() {
        String node = settings.self().value();
        List<ClusterView.Waiting> all = new ArrayList<>();
        Set<String> waiting = new LinkedHashSet<>(services.waiting());
        coming.ifPresent(any -> waiting.addAll(made.surveys().replaced(configured)));
        waiting.addAll(onBoth.waiting());
        for (String service : waiting) {
            String command =
                    "understudy service restart %s %s --node %s"
                            .formatted(settings.instance(), service, node);
            all.add(new ClusterView.Waiting(node, "SERVICE", service, command));
        }
        // The standby's copy was started anew for it, and is ready.
        String move = settings.alone() ? null : "understudy switchover " + settings.instance();
        for (String name : databases.keySet()) {
            if (!databases.get(name).listensAsConfigured()) {
                all.add(new ClusterView.Waiting(node, "DATABASE", name, move));
            }
        }
        return all;
    }

    /** Returns what the two nodes compare of their built-in services. */
    public BuiltInServices builtInServices() {
        return bodies.builtIn();
    }

    public UnitGate gate() {
        return bodies.gate();
    }

    /** Repairs what a package update may have changed on this host. */
    public void followPackages() throws IOException {
        long revision = Packages.revision();
        if (revision != packagesRevision) {
            gate().dropPurgedJobs();
            if (coming.isEmpty() && packagesRevision != 0 && !configured.units().isEmpty()) {
                // A package's scripts edit its files on the standby too.
                files.compareAgain();
            }
            packagesRevision = revision;
        }
    }

    /** Surveys a host now, and returns why it could not run the instance. */
    public Optional<Phrase> obstacleOn(NodeName node) {
        return made.surveys().obstacleOn(node, configured);
    }

    public VirtualAddresses addresses() {
        return addresses;
    }

    public InstanceClients clients() {
        return clients;
    }

    public InstancePublisher publisher() {
        return publisher;
    }

    public List<DatabaseFacts> databases() {
        if (frozen) {
            return engines.keySet().stream().map(DatabaseFacts::stopped).toList();
        }
        List<DatabaseFacts> all = engines.values().stream().map(Replica::observe).toList();
        all.forEach(hung::observed);
        return all.stream()
                .map(one -> one.noting(contents.difference(one.name()).or(one::notice)))
                .toList();
    }

    private Optional<Contents> openContents(String store) {
        return store.startsWith(DirectoryConfiguration.STORE_PREFIX)
                ? files.contents(store.substring(DirectoryConfiguration.STORE_PREFIX.length()))
                : Optional.ofNullable(engines.get(store)).map(Replica::contents);
    }

    public StandbyContents contents() {
        return contents;
    }

    public InstanceHistory history() {
        return history;
    }

    /** Returns why this node's standby databases could not serve, by name. Does not block. */
    public Map<String, Phrase> standbyFaults() {
        Map<String, Phrase> faults = new TreeMap<>();
        engines.forEach(
                (name, engine) ->
                        engine.standbyFault().ifPresent(fault -> faults.put(name, fault)));
        return faults;
    }

    /** Takes the other node's {@link #standbyFaults}. */
    public void setPeerFaults(Map<String, Phrase> faults) {
        peerFaults = faults;
    }

    private Optional<Phrase> standbyProblem(String store) {
        return contents.difference(store).or(() -> Optional.ofNullable(peerFaults.get(store)));
    }

    /** Returns the stores that differ or do not work on the standby, while this node serves. */
    public List<DatabaseFacts> differences() {
        return coming.isEmpty() || frozen || partner.isEmpty()
                ? List.of()
                : configured.replicatedStores().stream()
                        .flatMap(
                                store ->
                                        standbyProblem(store)
                                                .map(why -> DatabaseFacts.differing(store, why))
                                                .stream())
                        .toList();
    }

    public ReplicatedFiles files() {
        return files;
    }

    public List<ServiceFacts> services() {
        List<ServiceFacts> all = new ArrayList<>(services.facts());
        all.addAll(onBoth.facts());
        all.addAll(volumes.facts());
        all.addAll(addresses.facts(made.unreachable().get()));
        all.addAll(made.health().facts(coming.isPresent()));
        all.addAll(made.surveys().facts(configured, coming.isPresent()));
        return all;
    }

    /** Returns what watches its volumes; another one after a change of configuration. */
    public VolumeWatch volumes() {
        return volumes;
    }

    public ServiceRunner runner() {
        return services;
    }

    /** Returns the runner of the services on both nodes. */
    public ServiceRunner runnerOnBoth() {
        return onBoth;
    }

    /** Returns what runs a service: another one for those on both nodes. */
    public ServiceRunner runner(ServiceConfiguration service) {
        return service.runs() == RunsOn.BOTH ? onBoth : services;
    }

    public DatabaseReplica engine(String database) {
        return databases.get(database);
    }

    /** Returns the mirror and the databases, by name. */
    public Map<String, Replica> replicas() {
        return Collections.unmodifiableMap(engines);
    }

    public Optional<MirrorReplica> mirror() {
        return mirror;
    }

    /** Copies what is to be mirrored while the instance serves. Its next start does the rest. */
    public void prepareMirror(InstanceConfiguration wanted, Epoch epoch) {
        try {
            if (wanted.mirror().isPresent()) {
                (mirror.isPresent()
                                ? mirror.get()
                                : made.mirror(this, wanted.mirror()::get, () -> {}))
                        .stage(epoch, wanted.mirroredPaths());
            }
        } catch (DatabaseException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the mirror of {0} is filled at its next start: {1}",
                    configured.name(),
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Gives up a mirror that is no longer configured. */
    private void retireMirror(boolean serves) throws IOException, InterruptedException {
        if (mirror.isEmpty()) {
            made.pathMoves(configured.name()).retire(serves);
        }
    }

    /** Carries out a step; returns what came of it, with the reason where it did not succeed. */
    public Event.StepEnded carryOut(Effect.Execute step) throws Exception {
        if (step.step() == Step.CATCH_UP || step.step() == Step.AWAIT_APPLIED) {
            return awaitStandby(step);
        }
        try {
            prepare(step);
        } catch (IOException | AddressException e) {
            return failed(step, e);
        }
        StepOutcome outcome;
        try {
            outcome = outcome(step);
        } catch (NotPromotedException e) {
            return failed(step, e);
        } catch (ExecutionException e) {
            if (!usersNotTaken(step)) {
                throw e;
            }
            return new Event.StepEnded(
                    step.ticket(), StepOutcome.USERS_NOT_TAKEN, Optional.of(StepProblem.of(e)));
        }
        if (outcome != StepOutcome.DONE && usersNotTaken(step)) {
            outcome = StepOutcome.USERS_NOT_TAKEN;
        }
        if (outcome == StepOutcome.SERVICE_KILLED) {
            return new Event.StepEnded(step.ticket(), outcome, services.killedAtStop());
        }
        Optional<Phrase> why =
                outcome == StepOutcome.DONE
                        ? Optional.empty()
                        : Optional.of(StepProblem.of(step, outcome, services(), settings.timers()));
        return new Event.StepEnded(step.ticket(), outcome, why);
    }

    private Event.StepEnded awaitStandby(Effect.Execute step) throws InterruptedException {
        Duration limit = settings.timers().stopLimit();
        Optional<Phrase> problem =
                step.step() == Step.CATCH_UP ? backlog.check(limit) : backlog.awaitApplied(limit);
        return new Event.StepEnded(
                step.ticket(),
                problem.isPresent() ? StepOutcome.FAILED : StepOutcome.DONE,
                problem);
    }

    /** Does the part of a step that starts no database and no service, and so accepts no write. */
    private void prepare(Effect.Execute step)
            throws IOException, AddressException, InterruptedException {
        if (step.step() == Step.DATABASE_PRIMARY || step.step() == Step.DATABASE_CREATE) {
            retireMirror(true);
            files.prepareTakeover(step.step() == Step.DATABASE_CREATE);
            files.missingSince().ifPresent(since -> made.filesMissing().accept(configured, since));
        } else if (step.step() == Step.SERVICES_START) {
            retireMirror(true);
            prepareServices(step.epoch());
        }
    }

    private static Event.StepEnded failed(Effect.Execute step, Exception cause) {
        return new Event.StepEnded(
                step.ticket(), StepOutcome.FAILED, Optional.of(StepProblem.of(cause)));
    }

    private StepOutcome outcome(Effect.Execute step) throws Exception {
        return switch (step.step()) {
            case DATABASE_CREATE, DATABASE_PRIMARY -> primary(step);
            case SERVICES_START -> startServices(step.epoch());
            case SERVICES_STOP -> stopServicesAndLetRelax(step.epoch());
            case DATABASE_STOP -> stopDatabases(step.epoch());
            case KILL -> kill(step.epoch());
            case FREEZE -> freeze();
            case THAW -> thaw();
            case DATABASE_STANDBY -> follow(step.epoch());
            case REPLICATE_SYNC ->
                    replicate(
                            step.epoch(),
                            ReplicationMode.SYNCHRONOUS,
                            Timers.overLink(JOIN_LIMIT, timers().replicationTimeout()));
            case REPLICATE_ASYNC ->
                    replicate(
                            step.epoch(),
                            ReplicationMode.ASYNCHRONOUS,
                            settings.timers().stopLimit());
            case LAST_COPY_CHECK, LAST_COPY, CATCH_UP, AWAIT_APPLIED ->
                    throw new IllegalArgumentException(step.step() + " is carried out elsewhere");
        };
    }

    /**
     * Everything is as configured from now on, and nothing that stays is interrupted for it; what
     * only another start can change is told by {@link #waiting}. Does not wait.
     *
     * @return whether {@link #settle} is due
     */
    public boolean configure(InstanceConfiguration newer, Settings newSettings) {
        InstanceConfiguration before = configured;
        configured = newer;
        Timers timers = newSettings.timers();
        boolean otherTimers = !timers.equals(settings.timers());
        settings = newSettings;
        if (otherTimers || !newer.services().equals(before.services())) {
            VolumeWatch former = volumes;
            volumes = made.volumes(newer, timers);
            former.close();
        }
        addresses.guardPorts(newer.ports());
        publisher.configure(newer);
        gate().configure(newer);
        if (!newer.jobs().equals(before.jobs())) {
            packagesRevision = 0;
        }
        if (coming.isPresent()
                && !(newer.units().equals(before.units()) && newer.jobs().equals(before.jobs()))) {
            made.surveys().paths().starting(this::instance, gate());
        }
        newer.databases().forEach(d -> databases.get(d.name()).configure(d.settings()));
        services.configure(newer.running(RunsOn.ACTIVE), timers);
        onBoth.configure(newer.running(RunsOn.BOTH), timers);
        begin();
        boolean otherAddresses = !newer.addresses().equals(before.addresses());
        if (otherAddresses || newer.duringMove() != before.duringMove()) {
            addresses.changed();
        }
        Optional<Member> former = partner;
        partner = made.partner(newSettings);
        files.configure(newer.files());
        if (!partner.equals(former)) {
            files.partnerChanged();
        }
        return !partner.equals(former) || otherAddresses || !newer.copies().equals(before.copies());
    }

    /** Does what a change asks of databases and disks, and waits for it. */
    public void settle() {
        try {
            if (coming.isPresent()) {
                // Cold databases that are new here may be written to from now on.
                made.served().beginning(instance(), coming.get());
            }
            copies.configured(settings.timers().startLimit());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Tells the databases that a path to the other node is lost or carries again. */
    public void pathChanged(PathFacts path) {
        if (partner.isPresent()) {
            copies.pathChanged(path);
        }
    }

    /** Notes on disk that the first copy of each database is to be made here. */
    public void expectCreation() throws IOException {
        files.expectCreation();
        for (Replica engine : engines.values()) {
            engine.expectCreation();
        }
    }

    /** Leaves with each stopped copy how to start it by itself. */
    void leaveBehind(boolean wasActive)
            throws DatabaseException, IOException, InterruptedException {
        boolean served =
                wasActive || PendingChange.keepsHere(made.data(), configured.name().value());
        files.configure(List.of());
        for (Replica engine : engines.values()) {
            engine.leaveBehind(served);
        }
        retireMirror(served);
        gate().release(served);
    }

    /** While the instance is held for maintenance its services are watched and not restarted. */
    public void handsOff(boolean hold) {
        services.handsOff(hold);
        onBoth.handsOff(hold);
    }

    private void prepareServices(Epoch epoch)
            throws InterruptedException, IOException, AddressException {
        for (ServiceFacts volume : volumes.facts()) {
            if (volume.critical() && volume.condition() == ServiceCondition.FAILED) {
                throw new PhrasedIOException(
                        volume.problem().orElse(Phrase.of("host.has-failed", volume.name())));
            }
        }
        made.served().beginning(instance(), epoch);
        coming = Optional.of(epoch);
        // Also without directories: one that is added later is sent at once.
        files.serve(epoch);
        if (!resuming) {
            hooks.run(instance(), Hook.Moment.BEFORE_START, epoch);
        }
        // Before the services, which may listen at them.
        clients.starting();
        addresses.take();
        clients.arrived();
        publisher.started(epoch);
        made.surveys().paths().starting(this::instance, gate());
        gate().open();
    }

    private StepOutcome startServices(Epoch epoch) throws InterruptedException, ExecutionException {
        Hook.Moment hook = resuming ? Hook.Moment.AFTER_RESUME : Hook.Moment.AFTER_START;
        resuming = false;
        CompletionStage<Void> started = services.startAll(epoch);
        StepOutcome outcome = await(started, settings.timers().startLimit());
        // The time that systemd takes for a unit is under the unit's own limit.
        Duration granted = Duration.ZERO;
        while (outcome == StepOutcome.UNKNOWN && services.unitStartTime().compareTo(granted) > 0) {
            granted = granted.plusSeconds(1);
            outcome = await(started, Duration.ofSeconds(1));
        }
        databases.values().forEach(DatabaseReplica::settle);
        if (outcome == StepOutcome.DONE) {
            hooks.begin(instance(), hook, epoch);
        }
        return outcome;
    }

    /** A service that was never started waited for another one, which is the cause then. */
    private boolean usersNotTaken(Effect.Execute step) {
        List<String> users =
                configured.services().stream()
                        .filter(one -> one.kind() == ServiceKind.USERS)
                        .map(ServiceConfiguration::name)
                        .toList();
        return step.step() == Step.SERVICES_START
                && services.facts().stream()
                        .filter(one -> users.contains(one.name()))
                        .map(ServiceFacts::condition)
                        .anyMatch(
                                one ->
                                        one != ServiceCondition.RUNNING
                                                && one != ServiceCondition.STOPPED);
    }

    private StepOutcome stopServices(Epoch epoch) throws Exception {
        if (coming.isPresent()) {
            hooks.run(instance(), Hook.Moment.BEFORE_STOP, epoch);
        }
        if (diskProblem().isEmpty()) {
            // What the databases can do beforehand clients need not wait for.
            files.flush(settings.timers().stopLimit());
            for (Map.Entry<String, Replica> one : engines.entrySet()) {
                if (!hung.contains(one.getKey())) {
                    one.getValue().prepareStop(epoch, settings.timers().stopLimit());
                }
            }
        }
        boolean databaseLost = hung.any();
        clients.stopping(
                !databaseLost
                        && services().stream()
                                .noneMatch(
                                        one ->
                                                one.critical()
                                                        && one.condition()
                                                                == ServiceCondition.FAILED));
        gate().shut();
        // A unit cannot save its data to a volume that has failed.
        boolean volumesWork =
                volumes.facts().stream()
                        .noneMatch(one -> one.condition() == ServiceCondition.FAILED);
        Duration limit =
                settings.timers()
                        .stopLimit()
                        .plusSeconds(2)
                        .plus(volumesWork ? services.ownStopLimits() : Duration.ZERO);
        CompletionStage<Void> stopped = services.stopAll(StopMode.ORDERLY);
        if (databaseLost && await(stopped, STOP_WITHOUT_DATABASE) != StepOutcome.DONE) {
            stopped = services.stopAll(StopMode.KILL);
        }
        StepOutcome outcome = await(stopped, limit);
        closeGate(JOB_STOP_LIMIT);
        // Databases end their connections themselves, which only reaches clients from where they
        // are connected to. Without that they wait until they lose patience.
        if (databases.isEmpty()) {
            clients.left();
            addresses.drop();
            gone(epoch);
        }
        if (!configured.hasReplicatedData()) {
            files.stop();
        }
        return outcome == StepOutcome.DONE && services.killedAtStop().isPresent()
                ? StepOutcome.SERVICE_KILLED
                : outcome;
    }

    private StepOutcome primary(Effect.Execute step)
            throws InterruptedException, DatabaseException, IOException {
        // Answers come while the databases start.
        addresses.expect();
        ReplicationMode mode =
                settings.data() == Settings.Data.WAIT && !settings.alone()
                        ? ReplicationMode.SYNCHRONOUS
                        : ReplicationMode.ASYNCHRONOUS;
        boolean create = step.step() == Step.DATABASE_CREATE;
        files.serve(step.epoch());
        boolean anyWritable = false;
        for (Replica engine : engines.values()) {
            try {
                engine.primary(step.epoch(), mode, create, settings.timers().startLimit());
            } catch (StaleEpochException e) {
                return StepOutcome.FAILED;
            } catch (DatabaseException e) {
                throw !anyWritable && engine.abortPromotion(step.epoch())
                        ? new NotPromotedException(e)
                        : e;
            }
            anyWritable = true;
        }
        history.started();
        return StepOutcome.DONE;
    }

    /** No database has accepted a write, so the other node may take the instance back. */
    private static final class NotPromotedException extends DatabaseException {
        private static final long serialVersionUID = 1;

        NotPromotedException(DatabaseException cause) {
            super(Phrase.cause(cause), cause);
        }
    }

    private StepOutcome follow(Epoch epoch)
            throws DatabaseException, IOException, InterruptedException {
        contents.clear();
        gate().standBy();
        retireMirror(false);
        files.follow(epoch);
        copies.follow(epoch, made.lossEpoch(configured, epoch), settings.timers().startLimit());
        history.verified();
        return StepOutcome.DONE;
    }

    private StepOutcome replicate(Epoch epoch, ReplicationMode mode, Duration limit)
            throws DatabaseException, InterruptedException {
        for (Replica engine : engines.values()) {
            engine.replicate(epoch, mode, limit);
        }
        return StepOutcome.DONE;
    }

    private StepOutcome stopServicesAndLetRelax(Epoch epoch) throws Exception {
        servicesStopping = true;
        try {
            return stopServices(epoch);
        } finally {
            servicesStopping = false;
            // No later step may be overtaken by the change of mode.
            relaxing.lockInterruptibly();
            relaxing.unlock();
        }
    }

    /** See {@link Effect.Relax}. */
    public void relaxWhileStopping(Epoch epoch) {
        if (!relaxing.tryLock()) {
            return;
        }
        try {
            if (servicesStopping) {
                replicate(epoch, ReplicationMode.ASYNCHRONOUS, settings.timers().stopLimit());
            }
        } catch (DatabaseException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "commits still wait for the standby: {0}",
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            relaxing.unlock();
        }
    }

    private StepOutcome stopDatabases(Epoch epoch)
            throws DatabaseException, InterruptedException, AddressException {
        if (diskProblem().isPresent()) {
            // An orderly stop writes, and hangs or fails: whoever asked kills.
            return StepOutcome.UNKNOWN;
        }
        boolean filesCopied = settings.alone() || files.handOver(settings.timers().stopLimit());
        files.stop();
        boolean complete = true;
        boolean orderly = true;
        for (Map.Entry<String, Replica> one : engines.entrySet()) {
            StopMode mode = hung.contains(one.getKey()) ? StopMode.KILL : StopMode.ORDERLY;
            StopResult result = one.getValue().stop(epoch, mode, settings.timers().stopLimit());
            orderly &= result.orderly();
            complete &= !result.primary() || result.standbyHasAll();
        }
        clients.left();
        addresses.drop();
        gone(epoch);
        if (!filesCopied) {
            return StepOutcome.FILES_NOT_COPIED;
        }
        if (!orderly) {
            return StepOutcome.UNKNOWN;
        }
        return complete ? StepOutcome.DONE : StepOutcome.FAILED;
    }

    private Optional<Phrase> diskProblem() {
        return volumes.state(ServiceFacts.DATA_VOLUME).flatMap(VolumeState::problem);
    }

    private StepOutcome freeze() throws InterruptedException {
        frozen = true;
        clients.left();
        publisher.frozen();
        gate().frozen();
        boolean fit = services.freeze();
        if (!made.guard().orElseThrow().freeze(configured.name()) || !fit) {
            return StepOutcome.FAILED;
        }
        addresses.suspended();
        files.stop();
        return StepOutcome.DONE;
    }

    /** The addresses come first, as the processes may be listening on them. */
    private StepOutcome thaw() throws InterruptedException, AddressException {
        addresses.take();
        if (!made.guard().orElseThrow().thaw(configured.name())) {
            return StepOutcome.FAILED;
        }
        frozen = false;
        resuming = true;
        services.thawed();
        return StepOutcome.DONE;
    }

    private StepOutcome kill(Epoch epoch) throws Exception {
        made.guard().ifPresent(guard -> guard.discard(configured.name()));
        resuming = false;
        clients.left();
        addresses.drop();
        gate().shut();
        CompletionStage<Void> killed = services.stopAll(StopMode.KILL);
        files.stop();
        for (Replica engine : engines.values()) {
            engine.stop(epoch, StopMode.KILL, KILL_LIMIT);
        }
        frozen = false;
        StepOutcome outcome = await(killed, KILL_LIMIT);
        closeGate(Duration.ZERO);
        gone(epoch);
        return outcome;
    }

    /** An application that this node never started still runs as the host started it. */
    private void closeGate(Duration limit) throws IOException, InterruptedException {
        if (coming.isPresent()) {
            gate().close(limit);
        }
    }

    /** A kill is also for what may not have come at all. */
    private void gone(Epoch epoch) {
        publisher.stopped();
        made.surveys().paths().stopped(configured.name());
        if (coming.isPresent()) {
            coming = Optional.empty();
            hooks.begin(instance(), Hook.Moment.AFTER_STOP, epoch);
        }
    }

    private static StepOutcome await(CompletionStage<Void> stage, Duration limit)
            throws InterruptedException, ExecutionException {
        try {
            stage.toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return StepOutcome.DONE;
        } catch (TimeoutException e) {
            return StepOutcome.UNKNOWN;
        }
    }

    @Override
    public void close() {
        clients.close();
        made.surveys().paths().stopped(configured.name());
        addresses.guardPorts(List.of());
        services.close();
        onBoth.close();
        volumes.close();
        files.stop();
        backlog.close();
        engines.values().forEach(Replica::close);
    }
}
