package io.understudy.node;

import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.capacity.ConnectionBudget;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.EventView;
import io.understudy.node.access.ColdData;
import io.understudy.node.access.LastCopy;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.access.ServedRecord;
import io.understudy.node.access.StandbyComparison;
import io.understudy.node.access.StandbyContents;
import io.understudy.node.alarm.AlarmChecks;
import io.understudy.node.availability.AvailabilityHistory;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.face.ConfigurationView;
import io.understudy.node.history.Happenings;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.node.recovery.InstanceLoop;
import io.understudy.node.recovery.Recoveries;
import io.understudy.node.split.LoserData;
import io.understudy.node.status.ClusterViews;
import io.understudy.node.task.TaskScheduler;
import io.understudy.storage.mirror.MirrorReplica;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.text.Phrase;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The running node as other features may use it. */
record SharedNode(
        Path data,
        Secret secret,
        Peering peering,
        ServedRecord served,
        LoserData loserData,
        Configurations configurations,
        Happenings happenings,
        AvailabilityHistory availability,
        Recoveries recoveries,
        ClusterViews views,
        AlarmChecks checks,
        HostCheckRunner hostChecks,
        TaskScheduler tasks,
        Clock wall,
        LongSupplier nanos,
        Consumer<StandbyComparison> rehearsals)
        implements NodeAccess {

    @Override
    public NodeConfiguration node() {
        return peering.node();
    }

    @Override
    public void useForMoves(LastCopy lastCopy) {
        recoveries.useForMoves(lastCopy);
    }

    @Override
    public void useForSplits(ColdData coldData) {
        loserData.use(coldData);
    }

    @Override
    public void useForRehearsals(StandbyComparison comparison) {
        rehearsals.accept(comparison);
    }

    @Override
    public String version() {
        return ProductVersion.current();
    }

    @Override
    public String derive(String purpose) {
        return secret.ofNodes().deriveHex(purpose);
    }

    @Override
    public String deriveOfMembers(String purpose) {
        return secret.deriveHex(purpose);
    }

    @Override
    public List<GroupConfiguration> groups() {
        return configurations.groups();
    }

    @Override
    public ConfigurationView configuration() {
        return configurations.view();
    }

    @Override
    public ReplicatedConfiguration accounts() {
        return peering.people();
    }

    @Override
    public ReplicatedConfiguration backupState() {
        return peering.backupState();
    }

    @Override
    public ReplicatedConfiguration consoleAuthority() {
        return peering.consoleAuthority();
    }

    @Override
    public ReplicatedConfiguration notices() {
        return peering.notices();
    }

    @Override
    public ReplicatedConfiguration services() {
        return peering.services();
    }

    @Override
    public Optional<ServiceFacts> serviceFacts(InstanceName instance, String service) {
        return recoveries.loop(instance).stream()
                .flatMap(loop -> loop.parts().services().stream())
                .filter(facts -> facts.name().equals(service))
                .findFirst();
    }

    @Override
    public CompletionStage<Void> restartService(InstanceName instance, String service) {
        return recoveries
                .loop(instance)
                .map(loop -> loop.parts().runnerOnBoth().restartByHand(service))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    @Override
    public ClusterView view() {
        return views.view();
    }

    @Override
    public Map<NodeName, Boolean> others() {
        Map<NodeName, Boolean> others = new TreeMap<>();
        for (PeerFacts peer : peering.heartbeat().facts()) {
            boolean witness =
                    peering.heartbeat()
                            .role(peer.name())
                            .equals(Optional.of(NodeConfiguration.Role.WITNESS));
            if (!witness) {
                others.put(peer.name(), peer.contact() == Contact.HEARD);
            }
        }
        return others;
    }

    @Override
    public Optional<ConnectionBudget.Peak> connectionPeak(InstanceName instance, String database) {
        return availability.hosts().connectionPeak(instance, database);
    }

    @Override
    public void checkPeer(NodeName peer) {
        peering.heartbeat().check(peer);
    }

    @Override
    public long lastEvent() {
        return happenings.lastEvent();
    }

    @Override
    public void whenHappened(Runnable listener) {
        peering.events().listen(event -> listener.run());
    }

    @Override
    public List<EventView> events(long after, int limit) {
        return happenings.events(after, limit);
    }

    @Override
    public void whenConfigured(Runnable listener) {
        peering.configuration().listen(document -> listener.run());
    }

    @Override
    public boolean serves(InstanceName instance) {
        return recoveries.loop(instance).map(InstanceLoop::active).orElse(false);
    }

    @Override
    public Optional<NodeName> active(InstanceName instance) {
        return configurations.instance(instance).flatMap(views::active);
    }

    @Override
    public long epoch(InstanceName instance) {
        return recoveries.loop(instance).map(l -> l.situation().epoch().value()).orElse(0L);
    }

    @Override
    public Optional<BaseBackups> baseBackups(InstanceName instance, String database) {
        return recoveries.engine(instance, database).map(DatabaseReplica::backups);
    }

    @Override
    public Optional<StandbyContents> contents(InstanceName instance) {
        return recoveries.loop(instance).map(loop -> loop.parts().contents());
    }

    @Override
    public CompletionStage<Void> restart(InstanceName instance, Callable<Void> whileStopped) {
        return recoveries.restart(instance, whileStopped);
    }

    @Override
    public List<String> addresses(NodeName member) {
        String main =
                node().members().stream()
                        .filter(m -> m.name().equals(member))
                        .map(NodeConfiguration.Member::address)
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(member + " is no member"));
        return peering.heartbeat()
                .observed(member)
                .map(facts -> facts.addresses(main))
                .orElse(List.of(main));
    }

    @Override
    public boolean isRemoved(NodeName member) {
        return peering.removals().of(member).isPresent();
    }

    @Override
    public PeerServer server() {
        return peering.server();
    }

    @Override
    public PeerClient client() {
        return peering.client();
    }

    @Override
    public void tell(
            Optional<InstanceName> instance, String severity, String code, Map<String, ?> details) {
        happenings.append(instance, code, severity, details);
    }

    @Override
    public void backupVerified(
            Optional<InstanceName> instance, String backup, Optional<Phrase> problem) {
        availability.verified(instance, backup, problem);
    }

    @Override
    public Optional<MirrorReplica> mirror(InstanceName instance) {
        return recoveries.loop(instance).flatMap(loop -> loop.parts().mirror());
    }
}
