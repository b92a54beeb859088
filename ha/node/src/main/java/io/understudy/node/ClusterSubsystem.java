package io.understudy.node;

import io.understudy.cluster.casting.CastingService;
import io.understudy.cluster.heartbeat.Heartbeat;
import io.understudy.cluster.member.Peering;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.votes.LeaseVotes;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.timing.Timers;
import io.understudy.node.configuration.Configurations;
import io.understudy.node.hostcheck.HostCheckRunner;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The peer connections, lease votes and replicated configuration of a node. */
record ClusterSubsystem(
        Secret secret,
        Peering peering,
        LeaseVotes leases,
        CastingService casting,
        Configurations configurations,
        HostCheckRunner hostChecks) {

    /** A peer that fell silent less than this ago may only be stalled. */
    private static final Duration STALL = Duration.ofSeconds(8);

    /** Creates the subsystem. It does not talk to other members until {@link #start}. */
    static ClusterSubsystem create(NodeContext context, Consumer<String> alarm) throws IOException {
        NodeConfiguration node = context.node();
        ResourceStack resources = context.resources();
        Secret secret = Secret.load(context.secretFile());
        Peering peering =
                resources.add(
                        new Peering(
                                node,
                                context.data(),
                                secret,
                                ProductVersion.current(),
                                Timers.FAST,
                                alarm));
        Configurations configurations =
                new Configurations(
                        peering::node,
                        peering.configuration(),
                        peering.ledger(),
                        () -> witnesses(peering.heartbeat()));
        LeaseVotes leases = resources.add(LeaseVotes.of(node, context.data(), secret, peering));
        CastingService casting = resources.add(new CastingService(context.data(), peering, leases));
        HostCheckRunner hostChecks =
                resources.add(
                        new HostCheckRunner(
                                peering.server(),
                                peering.client(),
                                peer ->
                                        wasJustHeard(
                                                peering.heartbeat().facts(peer),
                                                context.nanos().getAsLong())));
        return new ClusterSubsystem(secret, peering, leases, casting, configurations, hostChecks);
    }

    private static boolean wasJustHeard(PeerFacts peer, long nanos) {
        return peer.contact() == Contact.HEARD || nanos - peer.since().nanos() < STALL.toNanos();
    }

    /** Joins the cluster. The other subsystems must have registered their peer handlers. */
    void start() {
        peering.start();
        leases.start();
    }

    PeerServer server() {
        return peering.server();
    }

    PeerClient client() {
        return peering.client();
    }

    /** Roles are learned from the members, so a witness that was never reached is not included. */
    private static Set<NodeName> witnesses(Heartbeat heartbeat) {
        return heartbeat.facts().stream()
                .map(PeerFacts::name)
                .filter(
                        peer ->
                                heartbeat
                                        .role(peer)
                                        .equals(Optional.of(NodeConfiguration.Role.WITNESS)))
                .collect(Collectors.toSet());
    }
}
