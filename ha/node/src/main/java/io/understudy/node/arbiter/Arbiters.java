package io.understudy.node.arbiter;

import io.understudy.cluster.casting.Arbitration;
import io.understudy.cluster.member.Peering;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.host.arbiter.GatewayMonitor;
import io.understudy.host.arbiter.Share;
import io.understudy.host.arbiter.TokenMonitor;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Opens the arbiter of a node, and answers the arbiter of the other node. */
public final class Arbiters {
    private final Path data;
    private final Peering peering;
    private volatile Optional<Share> share = Optional.empty();

    /** Registers the peer handlers; create one per node. */
    public Arbiters(Path data, Peering peering) {
        this.data = data;
        this.peering = peering;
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
                    case SHARE ->
                            new SharePolicy(
                                    share.orElseThrow(),
                                    settings.share().orElseThrow(),
                                    node.name(),
                                    peer,
                                    data);
                    case FENCE -> new FencePolicy(settings, peer, data);
                    case GATEWAY, OPERATOR -> term -> ArbiterAnswer.UNAVAILABLE;
                };
        return new MonitoredArbiter(
                policy,
                gateway,
                settings.kind() == Arbiter.GATEWAY
                        ? Optional.of(new TokenMonitor(node, gateway))
                        : Optional.empty(),
                settings.kind() == Arbiter.GATEWAY || settings.gateway().isPresent(),
                () ->
                        peering.heartbeat()
                                .observed(other)
                                .filter(facts -> facts.contact() == Contact.HEARD)
                                .isPresent());
    }
}
