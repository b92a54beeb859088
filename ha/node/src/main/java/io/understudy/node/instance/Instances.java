package io.understudy.node.instance;

import io.understudy.cluster.member.Peering;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseConfiguration.Protection;
import io.understudy.core.config.database.DatabaseConfiguration.WithoutStandby;
import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.group.QuorumLoss;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Settings;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.timing.Timers;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardedLeases;
import io.understudy.host.volume.VolumeWatch;
import io.understudy.host.volume.Volumes;
import io.understudy.node.access.ServedRecord;
import io.understudy.node.address.VirtualAddresses;
import io.understudy.node.clients.ClientConnections;
import io.understudy.node.hook.HookRunner;
import io.understudy.node.service.JdbcProber;
import io.understudy.node.service.ServiceBodies;
import io.understudy.node.service.ServiceRunner;
import io.understudy.node.service.Ticks;
import io.understudy.node.survey.SurveyMonitor;
import io.understudy.storage.ReplicatingEngine;
import io.understudy.storage.directory.FileReplication;
import io.understudy.storage.mirror.MirrorPlace;
import io.understudy.storage.mirror.MirrorReplica;
import io.understudy.storage.mirror.PathMoves;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.replica.DatabaseAccess;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.replica.SeedSource;
import io.understudy.storage.replica.Seeds;
import io.understudy.storage.replica.Upstream;
import io.understudy.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The makings of the parts of instances, and how each is.
 *
 * @param passwordFor a purpose, the same on all members
 * @param publishing runs the calls to name servers, routing daemons and publish hooks
 * @param addressesCame told when those of an instance have come here
 * @param unreachable why clients cannot reach this node, if they can reach the other one
 */
public record Instances(
        NodeConfiguration node,
        Path data,
        Children children,
        Peering peering,
        Function<String, String> passwordFor,
        Ticks ticks,
        ExecutorService workers,
        LongSupplier nanos,
        Volumes volumes,
        JdbcProber jdbc,
        Runnable addressesCame,
        Supplier<Optional<Phrase>> unreachable,
        HookRunner.Listener hooks,
        ServedRecord served,
        FileReplication files,
        BiConsumer<InstanceConfiguration, Instant> filesMissing,
        HostHealth health,
        Executor publishing,
        SurveyMonitor surveys,
        ClientConnections clients) {

    private static final Duration LEDGER_LIMIT = Duration.ofSeconds(2);

    /** Returns by which settings this node decides about an instance. */
    public static Settings settings(
            NodeName self,
            GroupConfiguration group,
            InstanceConfiguration instance,
            Optional<Duration> leastLease) {
        return new Settings(
                self,
                instance.name(),
                instance.home(),
                instance.backup(),
                group.timers().inForce(group.instances().size(), leastLease),
                group.failover() == GroupConfiguration.Mode.AUTOMATIC,
                group.fallback() == GroupConfiguration.Mode.AUTOMATIC,
                data(instance),
                group.onQuorumLoss() == QuorumLoss.CONTINUE && leastLease.isEmpty(),
                instance.copies().filter(plan -> !plan.moved().isEmpty()).isPresent(),
                data(instance).present());
    }

    Optional<GuardedLeases> guard() {
        return children.guard().leases();
    }

    /** Several databases move together, so the most careful of their settings counts for all. */
    private static Settings.Data data(InstanceConfiguration instance) {
        List<DatabaseConfiguration> databases = instance.databases();
        if (!instance.hasReplicatedData()) {
            return Settings.Data.NONE;
        }
        boolean all = databases.stream().allMatch(d -> d.protection() == Protection.SYNCHRONOUS);
        if (!all) {
            return Settings.Data.ASYNCHRONOUS;
        }
        boolean wait = databases.stream().anyMatch(d -> d.withoutStandby() == WithoutStandby.WAIT);
        return wait ? Settings.Data.WAIT : Settings.Data.CONTINUE;
    }

    /** Returns how its data is kept by the ledger's word. */
    public static String protection(InstanceConfiguration i, Optional<LedgerEntry> ledger) {
        if (!i.hasReplicatedData()) {
            return "NONE";
        }
        if (i.alone()) {
            return "ALONE";
        }
        boolean both =
                ledger.filter(e -> e.inSync().containsAll(Set.of(i.home(), i.backup())))
                        .isPresent();
        return both ? "SYNCHRONOUS" : "UNPROTECTED";
    }

    /** Returns whether the ledger lets a node serve; what never ran has no data anywhere. */
    public static boolean mayServe(
            InstanceConfiguration i, NodeName node, Optional<LedgerEntry> ledger) {
        boolean data = i.hasReplicatedData();
        return ledger.map(entry -> entry.mayServe(node, data)).orElse(!data);
    }

    /** Returns what its databases do without the standby, the most careful; null without any. */
    public static String withoutStandby(InstanceConfiguration instance) {
        return instance.databases().stream()
                .map(DatabaseConfiguration::withoutStandby)
                .reduce((a, b) -> a == WithoutStandby.WAIT ? a : b)
                .map(Enum::name)
                .orElse(null);
    }

    ServiceBodies bodies(InstanceName instance, Supplier<List<DatabaseAccess>> databases) {
        return new ServiceBodies(instance, node, data, children, jdbc, databases);
    }

    ServiceRunner services(
            InstanceConfiguration instance,
            Settings settings,
            ServiceBodies bodies,
            Consumer<ServiceFacts> changes) {
        return new ServiceRunner(
                instance, settings.timers(), bodies, ticks, workers, nanos, changes);
    }

    VolumeWatch volumes(InstanceConfiguration instance, Timers timers) {
        return new VolumeWatch(instance, timers, data, volumes, nanos);
    }

    VirtualAddresses addresses(Supplier<InstanceConfiguration> instance, NodeName self) {
        return new VirtualAddresses(
                instance.get().name(), self, children.guard(), nanos, addressesCame, instance);
    }

    public HookRunner hooks(NodeName self) {
        return new HookRunner(self, data, children, workers, hooks);
    }

    /** Returns the other node of an instance's pair; empty for one that stands alone. */
    Optional<Member> partner(Settings settings) {
        return settings.alone() ? Optional.empty() : member(settings.peer());
    }

    DatabaseReplica engine(InstanceParts parts, DatabaseConfiguration database)
            throws DatabaseException {
        InstanceName instance = parts.instance().name();
        Member self = member(node.name()).orElseThrow();
        List<String> own = ownAddresses();
        DatabasePlace place =
                new DatabasePlace(
                        instance,
                        database,
                        self,
                        parts::partner,
                        data,
                        () -> DatabasePlace.listening(parts.instance().hasClientAddress(), own),
                        () -> parts.partner().map(this::addresses).orElse(List.of()),
                        passwordFor,
                        () -> parts.timers().replicationTimeout());
        SeedSource seeds =
                Seeds.of(
                        peering.client(),
                        () -> parts.partner().orElseThrow().name(),
                        instance,
                        database.name());
        return StorageEngines.of(database)
                .replica(
                        place,
                        new ReplicatingEngine.Context(node, children, seeds, workers, nanos));
    }

    private List<String> ownAddresses() {
        return Stream.concat(Stream.of(address(node.name())), node.directAddress().stream())
                .toList();
    }

    MirrorReplica mirror(
            InstanceParts parts,
            Supplier<MirrorConfiguration> configuration,
            PathMoves.Quiesce quiesce)
            throws DatabaseException {
        InstanceName instance = parts.instance().name();
        return new MirrorReplica(
                new MirrorPlace(instance, node.name(), data),
                new MirrorReplica.Context(
                        children,
                        passwordFor.apply("mirror " + instance),
                        ownAddresses(),
                        configuration,
                        () -> parts.timers().replicationTimeout(),
                        quiesce,
                        files.wall()));
    }

    /** Returns what moves an instance's directories into its mirror and out of it. */
    public PathMoves pathMoves(InstanceName instance) {
        return new PathMoves(new MirrorPlace(instance, node.name(), data), children, files.wall());
    }

    /** Where the other node is reached now, the best first. */
    private List<String> addresses(Member peer) {
        return peering.heartbeat()
                .observed(peer.name())
                .map(facts -> facts.addresses(peer.address()))
                .orElse(List.of(peer.address()));
    }

    /** Returns where a database of that name is on the other node. */
    Upstream upstream(InstanceParts parts, String database) {
        Member peer = parts.partner().orElseThrow();
        int port =
                parts.instance().databases().stream()
                        .filter(d -> d.name().equals(database))
                        .findFirst()
                        .map(DatabaseConfiguration::port)
                        .orElseGet(() -> parts.instance().mirror().orElseThrow().port());
        return new Upstream(peer.name(), addresses(peer), port);
    }

    /**
     * Asks the ledger for the last epoch that began with an accepted loss. The recovery's own view
     * of the ledger may be older than {@code tenure} when a node has just started.
     *
     * @return empty if no majority answers, there is no database, or every failover may lose
     *     commits
     */
    Optional<Epoch> lossEpoch(InstanceConfiguration instance, Epoch tenure)
            throws InterruptedException {
        if (instance.replicas().isEmpty() || data(instance) == Settings.Data.ASYNCHRONOUS) {
            return Optional.empty();
        }
        long deadline = nanos.getAsLong() + LEDGER_LIMIT.toNanos();
        while (true) {
            try {
                return peering.ledger()
                        .read(instance.name())
                        .toCompletableFuture()
                        .get(deadline - nanos.getAsLong(), TimeUnit.NANOSECONDS)
                        .map(entry -> entry.lossEpochAt(tenure));
            } catch (ExecutionException | TimeoutException unknown) {
                // Right after a move, the majority may be missing for a moment.
                if (nanos.getAsLong() - deadline >= 0) {
                    return Optional.empty();
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    /** Returns a member's address; empty text if the node file does not have that member. */
    String address(NodeName name) {
        return member(name).map(Member::address).orElse("");
    }

    Optional<Member> member(NodeName name) {
        return peering.node().members().stream().filter(m -> m.name().equals(name)).findFirst();
    }
}
