package io.understudy.web.node;

import io.understudy.access.account.AccountServices;
import io.understudy.access.api.AccessServices;
import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.alarm.AlarmHistory;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.change.GroupDiff;
import io.understudy.core.config.change.OrdinaryChange;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.explain.Protections;
import io.understudy.core.hold.Hold;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.metric.Sample;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.ClearedAlarm;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.DecisionsView;
import io.understudy.core.view.EventView;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.FileSyncView;
import io.understudy.core.view.Headline;
import io.understudy.core.view.InfoView;
import io.understudy.core.view.MoveView;
import io.understudy.core.view.OperationView;
import io.understudy.core.view.PromotableView;
import io.understudy.core.view.SetAsideView;
import io.understudy.core.view.TasksView;
import io.understudy.core.view.WitnessView;
import io.understudy.node.alarm.AlarmRegistry;
import io.understudy.node.availability.AvailabilityHistory;
import io.understudy.node.configuration.ConfigurationHistory;
import io.understudy.node.face.Actions;
import io.understudy.node.face.Alarms;
import io.understudy.node.face.ApplyView;
import io.understudy.node.face.ConfigurationDiff;
import io.understudy.node.face.ConfigurationRevision;
import io.understudy.node.face.ConfigurationView;
import io.understudy.node.face.Emergency;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Events;
import io.understudy.node.face.FormerConfiguration;
import io.understudy.node.face.GroupTree;
import io.understudy.node.face.Groups;
import io.understudy.node.face.HoldOrder;
import io.understudy.node.face.HoldRequests;
import io.understudy.node.face.ImageView;
import io.understudy.node.face.Infos;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.Membership;
import io.understudy.node.face.Node;
import io.understudy.node.face.OperatorCommand;
import io.understudy.node.face.PastMoves;
import io.understudy.node.face.Readiness;
import io.understudy.node.face.Reasons;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.RemovalView;
import io.understudy.node.face.ServiceLogView;
import io.understudy.node.face.ServiceRequest;
import io.understudy.node.face.Services;
import io.understudy.node.face.ShapeView;
import io.understudy.node.face.Status;
import io.understudy.node.face.Witnesses;
import io.understudy.text.Phrase;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A node that serves instance {@code nms}, stands by for {@code log}, and remembers commands. */
public final class RememberingNode
        implements Witnesses,
                Status,
                Infos,
                Reasons,
                Events,
                PastMoves,
                Groups,
                Membership,
                Actions,
                Services,
                HoldRequests,
                Emergency {

    private static final ConfigurationView FIRST = new ConfigurationView("2.1", "group: campus\n");

    /** Everybody who has an account or a token here. */
    public final MemoryRoster everybody = new MemoryRoster();

    /** The records of changes here. */
    public final MemoryAudit audit = new MemoryAudit();

    /** By which people come in. */
    public volatile AccountServices doors = everybody.doors();

    /** Their hosts. */
    public final FakeHosts hosts = new FakeHosts();

    public final FakeApplications applications = new FakeApplications();

    /** What was submitted, in order. */
    public final List<OperatorCommand> commands = new CopyOnWriteArrayList<>();

    /** Who stopped the node, how: {@code handOver by}. */
    public final List<String> stops = new CopyOnWriteArrayList<>();

    public final List<String> shapes = new CopyOnWriteArrayList<>();

    /** Who asked for what emergency measure: {@code reset by}, {@code readmit INSTANCE by}. */
    public final List<String> emergencies = new CopyOnWriteArrayList<>();

    /** The moves of every instance. */
    public final List<MoveView> moves = new CopyOnWriteArrayList<>();

    /** What happened so far. */
    public final List<EventView> events = new CopyOnWriteArrayList<>();

    /** Thrown by {@link #view()} if set. */
    public volatile RuntimeException failure;

    /** Thrown by {@link #submit} and {@link #readmit} if set. */
    public volatile RefusedException refusal;

    /** Instances for which this node's console is for viewing. */
    public final Set<InstanceName> viewed = ConcurrentHashMap.newKeySet();

    /** The members that {@link #view()} shows. */
    public volatile List<ClusterView.Member> members = List.of();

    /** The groups that {@link #view()} shows. */
    public volatile List<ClusterView.Group> groups = List.of();

    /** The casting vote that {@link #view()} shows; null with a witness. */
    public volatile CastingView casting;

    /** The configuration in force. */
    public volatile ConfigurationView inForce = FIRST;

    /** The versions before it, oldest first. */
    public final List<ConfigurationView> earlier = new CopyOnWriteArrayList<>();

    /** Notices for an operator about a file that is applied. */
    public volatile List<Sentence> notices = List.of();

    /** How every operation stands. */
    public volatile String operationState = "RUNNING";

    /** What the health checks find. */
    public volatile List<Fault> faults = List.of();

    private volatile AlarmRegistry alarms = newAlarms();

    private AlarmRegistry newAlarms() {
        Clock wall = Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC);
        return new AlarmRegistry(() -> faults, AlarmHistory.EMPTY, wall, System::nanoTime);
    }

    /** Forgets everything. */
    public void reset() {
        faults = List.of();
        alarms = newAlarms();
        commands.clear();
        stops.clear();
        setAside.clear();
        emergencies.clear();
        events.clear();
        failure = null;
        refusal = null;
        operationState = "RUNNING";
        inForce = FIRST;
        earlier.clear();
        notices = List.of();
        members = List.of();
        groups = List.of();
        casting = null;
        hosts.reset();
    }

    @Override
    public ExplanationView explain(InstanceName instance) {
        Sentence sentence = new Sentence("why.normal", Map.of(), "Nothing is in the way.");
        PromotableView promotable =
                new PromotableView(
                        instance.value(),
                        "beta",
                        false,
                        true,
                        List.of(),
                        700L,
                        4000L,
                        true,
                        null,
                        null);
        return new ExplanationView(
                instance.value(),
                "alpha",
                "2026-01-01T00:00:00Z",
                new Headline(
                        "normal",
                        "GOOD",
                        instance.value(),
                        sentence,
                        12L,
                        sentence,
                        sentence,
                        null),
                List.of(),
                List.of(new NodePart("beta", true, "STANDBY", promotable, List.of(), List.of())),
                List.of());
    }

    @Override
    public DecisionsView decisions(InstanceName instance, Instant from, Instant to) {
        return new DecisionsView(
                instance.value(),
                List.of(
                        new DecisionsView.OfNode(
                                "alpha",
                                true,
                                true,
                                List.of(Map.of("time", from.toString(), "to", to.toString())))));
    }

    /** Adds an event of alpha about nms with the next number. */
    public void happens(String code) {
        happens("2026-01-01T00:00:00Z", "alpha", "nms", "INFO", code);
    }

    /** Adds an event with the next number. */
    public void happens(
            String time, String reporter, String instance, String severity, String code) {
        events.add(
                new EventView(
                        events.size() + 1L,
                        time,
                        reporter,
                        instance,
                        severity,
                        code,
                        Map.of("by", "ops"),
                        "Something happened."));
    }

    @Override
    public ClusterView view() {
        if (failure != null) {
            throw failure;
        }
        ClusterView view =
                new ClusterView(
                        "campus",
                        "alpha",
                        "1",
                        "2026-01-01T00:00:00Z",
                        inForce.version(),
                        casting == null || casting.peerConfigured() != null,
                        null,
                        members,
                        groups,
                        null,
                        casting,
                        Protections.of("alpha", casting, List.of(), false),
                        List.of());
        return faults.isEmpty() && alarms.history().incidents().isEmpty()
                ? view
                : alarms.addTo(view, List.of());
    }

    @Override
    public ClusterView view(InstanceName instance) {
        return view().only(one -> one.name().equals(instance.value()));
    }

    @Override
    public InfoView haInfo() {
        return new InfoView("HA_INFO", "alpha", "2026-01-01T00:00:00Z", false, List.of());
    }

    @Override
    public InfoView serverInfo() {
        return new InfoView(
                "SERVER_INFO",
                "alpha",
                "2026-01-01T00:00:00Z",
                false,
                List.of(
                        new InfoView.Section(
                                "server-sessions",
                                0,
                                List.of(
                                        new InfoView.Field("sessions", null),
                                        new InfoView.Field("trap-destinations", null)))));
    }

    @Override
    public List<MoveView> moves(InstanceName instance) {
        return moves.stream().filter(m -> m.instance().equals(instance.value())).toList();
    }

    private List<Sample> samples() {
        return List.of();
    }

    @Override
    public OperationView submit(OperatorCommand command) throws RefusedException {
        if (refusal != null) {
            throw refusal;
        }
        commands.add(command);
        return operation(Integer.toString(commands.size()), Locale.ENGLISH).orElseThrow();
    }

    @Override
    public Optional<OperationView> operation(String id, Locale locale) {
        int number = Integer.parseInt(id);
        if (number > commands.size()) {
            return Optional.empty();
        }
        OperatorCommand command = commands.get(number - 1);
        return Optional.of(
                OperationView.of(
                        id,
                        command.kind().name(),
                        command.instance().value(),
                        operationState,
                        null,
                        List.of(new OperationView.Phase("asked", 0)),
                        Phrase.plain("Begun."),
                        null,
                        locale));
    }

    @Override
    public List<EventView> events(long after, int limit) {
        return events.stream().filter(event -> event.number() > after).limit(limit).toList();
    }

    @Override
    public long lastEvent() {
        return events.size();
    }

    @Override
    public List<FormerConfiguration> formerConfigurations() {
        return List.of(
                new FormerConfiguration(
                        "2.0", "Li", "beta", "2026-03-01T08:00:00Z", "group: before\n"));
    }

    private ConfigurationHistory versions() {
        List<Document> kept =
                Stream.concat(earlier.stream(), Stream.of(inForce))
                        .map(RememberingNode::stored)
                        .toList();
        return new ConfigurationHistory(() -> kept, List::of);
    }

    private static Document stored(ConfigurationView view) {
        String[] parts = view.version().split("\\.", -1);
        return new Document(
                new ConfigurationVersion(Long.parseLong(parts[0]), Long.parseLong(parts[1])),
                view.version(),
                view.document(),
                "Li",
                NodeName.of("beta"),
                "2026-03-01T08:00:00Z");
    }

    @Override
    public List<ConfigurationRevision> revisions() {
        return versions().list();
    }

    @Override
    public ConfigurationDiff diff(Optional<String> from, String to) throws RefusedException {
        return versions().diff(from, to);
    }

    @Override
    public ApplyView applyServiceChange(
            String document, String by, boolean dryRun, Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException {
        return apply(document, by, dryRun, expectedVersion);
    }

    @Override
    public ApplyView rollBack(
            String version, String by, boolean dryRun, Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException {
        return apply(versions().document(version), by, dryRun, expectedVersion);
    }

    @Override
    public ConfigurationView configuration() {
        return inForce;
    }

    @Override
    public Object written(String document) throws InvalidConfigurationException {
        Checked<YamlDocument> read = YamlDocument.parse(document);
        if (!read.isGood()) {
            throw new InvalidConfigurationException(read.problems());
        }
        return read.orThrow().tree();
    }

    @Override
    public GroupTree tree(String name) throws RefusedException {
        return groups(inForce.document()).stream()
                .filter(group -> group.name().equals(name))
                .map(group -> new GroupTree(inForce.version(), GroupFile.toTree(group)))
                .findFirst()
                .orElseThrow(
                        () -> new RefusedException(ErrorCode.UNKNOWN_GROUP, Phrase.plain("None.")));
    }

    @Override
    public ApplyView apply(
            String document, String by, boolean dryRun, Optional<String> expectedVersion)
            throws InvalidConfigurationException, RefusedException {
        String version = inForce.version();
        if (expectedVersion.isPresent() && !expectedVersion.get().equals(version)) {
            throw new RefusedException(
                    ErrorCode.CONFIGURATION_CHANGED,
                    Phrase.plain(
                            "Version "
                                    + version
                                    + " is in force, not "
                                    + expectedVersion.get()
                                    + "."));
        }
        if (document.contains("nodes: [alpha]") || document.contains("nodes: [beta]")) {
            String field = document.contains("[beta]") ? "nodes (line 2)" : "nodes";
            throw new InvalidConfigurationException(
                    List.of(
                            new Problem(
                                    field,
                                    Phrase.plain("one node is no pair"),
                                    Phrase.plain("Name two nodes."))));
        }
        if (document.startsWith("{") || document.startsWith("- group:")) {
            return change(document, dryRun);
        }
        if (!dryRun) {
            earlier.add(inForce);
            inForce = new ConfigurationView("2.2", document);
        }
        return new ApplyView(inForce.version(), !dryRun, List.of("+ group campus"), notices);
    }

    private static List<GroupConfiguration> groups(String document) {
        return YamlDocument.groups(document, ValidationContext.unknown()).value().orElse(List.of());
    }

    /** A group that a page has made is read and compared as by any node. */
    private ApplyView change(String document, boolean dryRun) throws InvalidConfigurationException {
        Checked<List<GroupConfiguration>> wanted =
                YamlDocument.groups(document, ValidationContext.unknown());
        if (!wanted.isGood()) {
            throw new InvalidConfigurationException(wanted.problems());
        }
        List<GroupConfiguration> before = groups(inForce.document());
        List<GroupConfiguration> after = GroupFile.merge(before, wanted.orThrow());
        List<String> lines = GroupDiff.between(before, after).stream().map(c -> c.line()).toList();
        if (!dryRun) {
            List<?> trees = after.stream().map(GroupFile::toTree).toList();
            earlier.add(inForce);
            inForce = new ConfigurationView("2.2", YamlDocument.write(trees));
        }
        return new ApplyView(
                inForce.version(),
                !dryRun,
                lines,
                notices,
                false,
                !OrdinaryChange.of(before, after));
    }

    @Override
    public ShapeView unpair(String group, Optional<NodeName> keep, String by)
            throws RefusedException {
        return shape("unpair " + group + " " + keep.map(NodeName::value).orElse("-"), by);
    }

    @Override
    public ShapeView pair(String group, NodeName joining, boolean home, String by)
            throws RefusedException {
        return shape("pair " + group + " " + joining + " " + home, by);
    }

    @Override
    public RemovalView remove(NodeName member, boolean force, String by) throws RefusedException {
        return new RemovalView(
                member.value(), true, true, List.of(shape("remove " + member + " " + force, by)));
    }

    @Override
    public RemovalView admit(NodeName member, String by) throws RefusedException {
        shape("admit " + member, by);
        return new RemovalView(member.value(), false, true, List.of());
    }

    @Override
    public WitnessView witness() {
        return new WitnessView("WITNESS", null);
    }

    @Override
    public WitnessView addWitness(NodeName name, String address) {
        shapes.add(name + "@" + address);
        return witness();
    }

    @Override
    public WitnessView removeWitness(NodeName name, Map<String, String> keys) {
        shapes.add(name + " " + new TreeMap<>(keys));
        return witness();
    }

    private ShapeView shape(String what, String by) throws RefusedException {
        if (refusal != null) {
            throw refusal;
        }
        shapes.add(what + " " + by);
        return new ShapeView("campus", List.of("alpha"), "2.2", List.of());
    }

    @Override
    public boolean active(InstanceName instance) {
        return instance.value().equals("nms");
    }

    @Override
    public boolean standby(InstanceName instance) {
        return instance.value().equals("log");
    }

    @Override
    public boolean knows(InstanceName instance) {
        return active(instance) || standby(instance) || instance.value().equals("radius");
    }

    @Override
    public void requireChangeable(InstanceName instance) throws RefusedException {
        if (viewed.contains(instance)) {
            throw new RefusedException(
                    ErrorCode.STANDBY_VIEWS, Phrase.plain("beta (10.77.0.2) serves it."));
        }
    }

    @Override
    public Optional<Timers> timers(InstanceName instance) {
        return knows(instance) ? Optional.of(Timers.CLASSIC) : Optional.empty();
    }

    @Override
    public Optional<Duration> leastLease() {
        return Optional.empty();
    }

    @Override
    public Readiness readiness() {
        Readiness.Check fine = new Readiness.Check("lease-store", true, "Answers.");
        return new Readiness(List.of(fine), List.of(fine), List.of(fine));
    }

    @Override
    public NodeName service(ServiceRequest command) throws RefusedException {
        if (refusal != null) {
            throw refusal;
        }
        emergencies.add(command.toString());
        return command.node().orElse(NodeName.of("alpha"));
    }

    @Override
    public ServiceLogView serviceLog(
            InstanceName instance, String service, Optional<NodeName> on, int lines, long from) {
        return new ServiceLogView(
                instance.value(),
                service,
                on.map(NodeName::value).orElse("alpha"),
                lines + " lines from " + from + "\n",
                42);
    }

    @Override
    public ImageView image(InstanceName instance, String service) {
        return pullImage(instance, service, Optional.empty());
    }

    @Override
    public ImageView pullImage(InstanceName instance, String service, Optional<String> image) {
        return new ImageView(
                instance.value(),
                service,
                List.of(),
                new ImageView.ImagePull(
                        image.orElse("example/web:1"), ImageView.PullState.RUNNING, null, null));
    }

    @Override
    public void readmit(InstanceName instance, String by) throws RefusedException {
        if (refusal != null) {
            throw refusal;
        }
        emergencies.add("readmit " + instance + " " + by);
    }

    @Override
    public OperationView failOverAlone(OperatorCommand command) throws RefusedException {
        emergencies.add("peer-is-off " + command.instance() + " " + command.by());
        return submit(command);
    }

    @Override
    public void stopNode(boolean handOver, String by) {
        stops.add(handOver + " " + by);
    }

    @Override
    public void stopForShutdown(String by) {
        stops.add("shutdown " + by);
    }

    public final List<SetAsideView.SetAsideCopy> setAside = new CopyOnWriteArrayList<>();

    @Override
    public SetAsideView setAsideCopies(InstanceName instance) {
        return new SetAsideView(List.copyOf(setAside), List.of());
    }

    @Override
    public SetAsideView.SetAsideCopy dropSetAside(InstanceName instance, String id) {
        setAside.removeIf(copy -> copy.id().equals(id));
        return new SetAsideView.SetAsideCopy(id, "alpha", instance.value(), NOON.toString(), 0, "");
    }

    @Override
    public FileSyncView syncFiles(InstanceName instance) {
        return new FileSyncView("alpha", 1, Map.of("/var/www", 1L));
    }

    /** The holds in force, by instance. */
    public final Map<InstanceName, Hold> holds = new ConcurrentHashMap<>();

    /** The time here. */
    public static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

    @Override
    public Hold hold(HoldOrder c) throws RefusedException {
        InstanceName instance = c.instance();
        if (holds.containsKey(instance) && !c.replace()) {
            throw new RefusedException(
                    ErrorCode.HELD, Phrase.plain("Held by " + holds.get(instance).by() + "."));
        }
        Instant until = c.until().orElseGet(() -> NOON.plus(c.lasts().orElseThrow()));
        Hold hold = new Hold(instance, c.by(), c.reason(), NOON, until);
        holds.put(instance, hold);
        return hold;
    }

    @Override
    public Hold release(InstanceName instance, String by) throws RefusedException {
        Hold hold = holds.remove(instance);
        if (hold == null) {
            throw new RefusedException(ErrorCode.ALREADY_THERE, Phrase.plain("It is not held."));
        }
        return hold;
    }

    public final FakeSplits splits = new FakeSplits();

    /** The time of {@link #availability}; null for the real one. */
    public volatile Instant historyTime;

    /** The real history, of the node alpha. */
    public final AvailabilityHistory availability =
            new AvailabilityHistory(
                    NodeName.of("alpha"),
                    () -> historyTime == null ? Instant.now() : historyTime,
                    Set::of);

    public volatile TasksView tasks = new TasksView(List.of(), List.of());
    public final FakeProcedures procedures = new FakeProcedures();

    /** Returns the node of which this is every part. */
    public Node node() {
        return new Node(
                this,
                new Alarms() {
                    @Override
                    public void setState(
                            AlarmView alarm,
                            AlarmView.AlarmState state,
                            Instant until,
                            String by,
                            String comment) {
                        alarms.setState(alarm, state, until, by, comment);
                    }

                    @Override
                    public List<ClearedAlarm> cleared() {
                        return alarms.cleared();
                    }
                },
                this,
                this::samples,
                this,
                this,
                this,
                availability,
                this,
                this,
                this,
                this,
                this,
                this,
                this,
                hosts,
                hosts,
                splits,
                instance -> {
                    throw new RefusedException(
                            ErrorCode.NOT_FOUND,
                            Phrase.of("publish.nothing", instance),
                            Phrase.of("publish.nothing.next"));
                },
                procedures,
                procedures,
                () -> tasks,
                applications);
    }

    /** Returns the accounts, sessions and audit log of this node. */
    public AccessServices accessServices() {
        return new AccessServices(
                doors.accounts(),
                doors.sessions(),
                doors.secondFactors(),
                doors.signInSettings(),
                audit);
    }
}
