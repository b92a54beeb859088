package io.understudy.node.arbiter;

import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.host.arbiter.AddressProbe;
import io.understudy.host.arbiter.GatewayMonitor;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Grants the casting vote unless the other node still answers for a virtual address. */
final class GatewayPolicy implements ArbiterPolicy {
    private final GatewayMonitor gateway;
    private final ArbiterPeer peer;
    private final Supplier<List<VirtualAddress>> addresses;
    private volatile Set<String> peerMacs = Set.of();

    GatewayPolicy(
            GatewayMonitor gateway, ArbiterPeer peer, Supplier<List<VirtualAddress>> addresses) {
        this.gateway = gateway;
        this.peer = peer;
        this.addresses = addresses;
    }

    @Override
    public ArbiterAnswer ask(long term) throws IOException {
        if (AddressProbe.peerAnswers(addresses.get(), peerMacs, gateway.mac())) {
            return ArbiterAnswer.PEER_SERVES;
        }
        return gateway.answers().isPresent() ? ArbiterAnswer.GRANTED : ArbiterAnswer.UNAVAILABLE;
    }

    @Override
    public void check() {
        peer.macs().ifPresent(macs -> peerMacs = macs);
    }
}
