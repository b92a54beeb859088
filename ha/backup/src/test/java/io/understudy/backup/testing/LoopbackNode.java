package io.understudy.backup.testing;

import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.register.Suffrage;
import io.understudy.core.capacity.ConnectionBudget;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeConfiguration.Role;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.testing.Configured;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.EventView;
import io.understudy.node.access.ColdData;
import io.understudy.node.access.LastCopy;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.ServedRecord;
import io.understudy.node.access.StandbyComparison;
import io.understudy.node.access.StandbyContents;
import io.understudy.node.alarm.AlarmChecks;
import io.understudy.node.face.ConfigurationView;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.node.task.TaskScheduler;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.testsupport.FreePorts;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;

/** One of two nodes on loopback, alpha and beta, that really speak to each other. */
public final class LoopbackNode implements NodeAccess, AutoCloseable {

    public static final NodeName ALPHA = NodeName.of("alpha");
    public static final NodeName BETA = NodeName.of("beta");

    private static final List<Member> MEMBERS =
            List.of(new Member(ALPHA, "127.84.3.1"), new Member(BETA, "127.84.3.2"));
    private static final Secret SECRET =
            Secret.of(
                    "a secret that only the tests of this module know"
                            .getBytes(StandardCharsets.US_ASCII));

    /** What the test says of the node; read by many threads. */
    public volatile List<GroupConfiguration> groups = List.of();

    public volatile Optional<NodeName> active = Optional.empty();
    public volatile String version = "1.2.3";
    public volatile Clock wall = Clock.systemDefaultZone();
    public volatile ConfigurationView configuration = new ConfigurationView("0.0", "");
    public final List<EventView> events = new CopyOnWriteArrayList<>();

    /** Each backup verification with its result. */
    public final List<String> verifications = new CopyOnWriteArrayList<>();

    /** By {@code instance/database}. */
    public final Map<String, BaseBackups> keepers = new ConcurrentHashMap<>();

    public volatile Duration skipped = Duration.ZERO;

    private final TaskScheduler tasks = new TaskScheduler("test", () -> wall.instant(), nanos());
    private final NodeConfiguration node;
    private final Path data;
    private final PeerServer server;
    private final PeerClient client;
    private final HostCheckRunner hostChecks;
    private final ReplicatedConfiguration backupState;

    /**
     * @param clusterPort the same for both, from {@link #freePort}
     */
    public LoopbackNode(NodeName name, int clusterPort, Path data) throws IOException {
        this.data = data;
        this.node =
                Configured.node(
                        name,
                        name.equals(ALPHA) ? Role.PRIMARY : Role.SECONDARY,
                        address(name),
                        Optional.empty(),
                        "campus",
                        MEMBERS,
                        clusterPort,
                        "secret",
                        0,
                        0,
                        data.toString());
        this.server = new PeerServer(node, SECRET, "");
        this.client = new PeerClient(node, SECRET, "");
        this.hostChecks = new HostCheckRunner(server, client, peer -> false);
        this.backupState =
                new ReplicatedConfiguration(
                        "backup-state",
                        node,
                        SECRET,
                        data.resolve("backup-state"),
                        server,
                        client,
                        Duration.ofSeconds(3),
                        wall,
                        alarm -> {},
                        Suffrage.granted());
        server.start();
    }

    /** Returns a port that is free on both nodes, with the three after it. */
    public static int freePort() {
        return FreePorts.block(4);
    }

    public static String address(NodeName name) {
        return MEMBERS.stream().filter(m -> m.name().equals(name)).findFirst().get().address();
    }

    @Override
    public NodeConfiguration node() {
        return node;
    }

    @Override
    public Path data() {
        return data;
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public String derive(String purpose) {
        return SECRET.deriveHex(purpose);
    }

    @Override
    public String deriveOfMembers(String purpose) {
        return SECRET.deriveHex(purpose);
    }

    @Override
    public List<GroupConfiguration> groups() {
        return groups;
    }

    @Override
    public ConfigurationView configuration() {
        return configuration;
    }

    @Override
    public ReplicatedConfiguration accounts() {
        throw new UnsupportedOperationException("copies need no accounts");
    }

    @Override
    public ReplicatedConfiguration backupState() {
        return backupState;
    }

    @Override
    public ReplicatedConfiguration consoleAuthority() {
        throw new UnsupportedOperationException("copies need no HTTPS");
    }

    @Override
    public ReplicatedConfiguration notices() {
        throw new UnsupportedOperationException("copies send no notices");
    }

    @Override
    public ReplicatedConfiguration services() {
        throw new UnsupportedOperationException("copies need no service settings");
    }

    @Override
    public Optional<ServiceFacts> serviceFacts(InstanceName instance, String service) {
        return Optional.empty();
    }

    @Override
    public CompletionStage<Void> restartService(InstanceName instance, String service) {
        throw new UnsupportedOperationException("copies restart no service");
    }

    @Override
    public ClusterView view() {
        throw new UnsupportedOperationException("copies need no view of everything");
    }

    @Override
    public Map<NodeName, Boolean> others() {
        throw new UnsupportedOperationException("copies ask their peer by its name");
    }

    @Override
    public TaskScheduler tasks() {
        return tasks;
    }

    @Override
    public AlarmChecks checks() {
        return (name, interval, check) -> {};
    }

    @Override
    public Optional<ConnectionBudget.Peak> connectionPeak(InstanceName instance, String database) {
        return Optional.empty();
    }

    @Override
    public void checkPeer(NodeName peer) {
        throw new UnsupportedOperationException("this node has no heartbeat");
    }

    @Override
    public long lastEvent() {
        return events.size();
    }

    @Override
    public void whenHappened(Runnable listener) {
        throw new UnsupportedOperationException("copies wait for no event");
    }

    @Override
    public List<EventView> events(long after, int limit) {
        return events.stream().filter(e -> e.number() > after).limit(limit).toList();
    }

    @Override
    public void whenConfigured(Runnable listener) {
        // No test changes the configuration.

    }

    @Override
    public boolean serves(InstanceName instance) {
        return active.equals(Optional.of(node.name()));
    }

    @Override
    public Optional<NodeName> active(InstanceName instance) {
        return active;
    }

    @Override
    public void useForMoves(LastCopy offered) {
        // Nothing moves here.
    }

    @Override
    public void useForRehearsals(StandbyComparison comparison) {
        // This node runs no rehearsals.
    }

    @Override
    public void useForSplits(ColdData offered) {
        // There are no splits here.
    }

    @Override
    public ServedRecord served() {
        return new ServedRecord(data.resolve("served"));
    }

    @Override
    public long epoch(InstanceName instance) {
        return 1;
    }

    @Override
    public Optional<BaseBackups> baseBackups(InstanceName instance, String database) {
        return Optional.ofNullable(keepers.get(instance + "/" + database));
    }

    @Override
    public Optional<StandbyContents> contents(InstanceName instance) {
        return Optional.empty();
    }

    @Override
    public CompletionStage<Void> restart(InstanceName instance, Callable<Void> whileStopped) {
        throw new UnsupportedOperationException("copies restart no instance");
    }

    @Override
    public List<String> addresses(NodeName member) {
        return List.of(address(member));
    }

    @Override
    public boolean isRemoved(NodeName member) {
        return false;
    }

    @Override
    public HostCheckRunner hostChecks() {
        return hostChecks;
    }

    @Override
    public PeerServer server() {
        return server;
    }

    @Override
    public PeerClient client() {
        return client;
    }

    @Override
    public void backupVerified(
            Optional<InstanceName> instance, String backup, Optional<Phrase> problem) {
        verifications.add(backup + ": " + problem.orElse(Phrase.plain("passed")));
    }

    @Override
    public void tell(
            Optional<InstanceName> instance, String severity, String code, Map<String, ?> details) {
        long number = events.size() + 1;
        String about = instance.map(InstanceName::value).orElse(null);
        events.add(
                new EventView(
                        number,
                        wall.instant().toString(),
                        node.name().value(),
                        about,
                        severity,
                        code,
                        Phrase.english(details),
                        code,
                        Phrase.among(details)));
    }

    @Override
    public Clock wall() {
        return wall;
    }

    @Override
    public LongSupplier nanos() {
        return () -> System.nanoTime() + skipped.toNanos();
    }

    @Override
    public void close() {
        backupState.close();
        hostChecks.close();
        client.close();
        server.close();
    }
}
