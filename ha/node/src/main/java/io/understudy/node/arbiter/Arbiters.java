package io.understudy.node.arbiter;

import io.understudy.cluster.casting.Arbitration;
import io.understudy.cluster.member.Peering;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.host.arbiter.GatewayMonitor;
import io.understudy.host.arbiter.SeparateSubnets;
import io.understudy.host.arbiter.Share;
import io.understudy.node.address.HostInterfaces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Opens the arbiter of a node, and answers the arbiter of the other node. */
public final class Arbiters {
    /** Switches limit the rate of ARP requests, so not every address is probed. */
    private static final int MOST_PROBED = 8;

    private final Path data;
    private final Peering peering;
    private final Supplier<List<GroupConfiguration>> groups;
    private volatile Optional<Share> share = Optional.empty();

    /** Registers the peer handlers; create one per node. */
    public Arbiters(Path data, Peering peering, Supplier<List<GroupConfiguration>> groups) {
        this.data = data;
        this.peering = peering;
        this.groups = groups;
        ArbiterCalls.serve(peering.server(), () -> share);
    }

    /** Starts monitoring the arbiter of a pair. One that does not work is reported as a problem. */
    public Arbitration open(NodeConfiguration node, long generation) {
        ArbiterSettings settings = node.arbiter().orElseThrow();
        NodeName other = node.otherVoter().name();
        ArbiterPeer peer = new ArbiterCalls(peering.client(), other);
        GatewayMonitor gateway =
                new GatewayMonitor(
                        settings.gateway(), node.address(), List.of(node.otherVoter().address()));
        share = Share.of(node, generation);
        ArbiterPolicy policy =
                switch (settings.kind()) {
                    case GATEWAY ->
                            new GatewayPolicy(gateway, peer, () -> addressesElsewhere(node.name()));
                    case SHARE ->
                            new SharePolicy(
                                    share.orElseThrow(),
                                    settings.share().orElseThrow(),
                                    node.name(),
                                    peer,
                                    data);
                    case FENCE -> new FencePolicy(settings, peer, data);
                    case OPERATOR -> term -> ArbiterAnswer.UNAVAILABLE;
                };
        return new MonitoredArbiter(
                policy,
                gateway,
                settings.kind() == Arbiter.GATEWAY || settings.gateway().isPresent(),
                () ->
                        peering.heartbeat()
                                .observed(other)
                                .filter(facts -> facts.contact() == Contact.HEARD)
                                .isPresent());
    }

    /** Returns a fault if the arbiter in force is unsafe on the nodes' network. */
    public List<Fault> faults() throws IOException {
        return SeparateSubnets.find(peering.node()).stream()
                .map(
                        nodes ->
                                Fault.of(
                                        "GATEWAY_ACROSS_SUBNETS",
                                        Severity.WARNING,
                                        nodes.own(),
                                        nodes.peer()))
                .toList();
    }

    /** Returns one virtual address per interface of each instance that is not on this host. */
    private List<VirtualAddress> addressesElsewhere(NodeName self) {
        Set<IpAddress> own = HostInterfaces.ownAddresses();
        return groups.get().stream()
                .flatMap(group -> group.instances().stream())
                .flatMap(instance -> onePerInterface(self, instance).stream())
                .filter(address -> !own.contains(address.address()))
                .limit(MOST_PROBED)
                .toList();
    }

    private static Collection<VirtualAddress> onePerInterface(
            NodeName self, InstanceConfiguration instance) {
        Map<String, VirtualAddress> first = new LinkedHashMap<>();
        for (ConfiguredAddress address : instance.virtualAddresses()) {
            HostInterfaces.place(self, address)
                    .filter(placed -> !instance.publish().routes(placed.address()))
                    .ifPresent(placed -> first.putIfAbsent(placed.device(), placed));
        }
        return first.values();
    }
}
