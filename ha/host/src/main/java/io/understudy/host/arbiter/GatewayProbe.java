package io.understudy.host.arbiter;

import io.understudy.host.address.NeighbourProbe;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Asks a gateway for a sign of life: by ARP or neighbour solicitation where possible, otherwise by
 * ICMP echo or, without privileges, a TCP connection attempt. Not thread safe.
 */
final class GatewayProbe implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofMillis(200);
    private static final System.Logger LOG = System.getLogger(GatewayProbe.class.getName());

    private final Gateway gateway;
    private final Optional<NeighbourProbe> neighbours;
    private Optional<String> mac = Optional.empty();

    GatewayProbe(Gateway gateway) {
        this.gateway = gateway;
        neighbours = gateway.link().flatMap(GatewayProbe::open);
    }

    private static Optional<NeighbourProbe> open(Gateway.Link link) {
        try {
            return Optional.of(NeighbourProbe.open(link.device(), link.source().isV6()));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "probing the gateway by echo", e);
            return Optional.empty();
        }
    }

    /** Asks once and waits for at most {@link #INTERVAL}. */
    boolean answers() {
        try {
            if (neighbours.isEmpty()) {
                return scopedAddress().isReachable((int) INTERVAL.toMillis());
            }
            NeighbourProbe probe = neighbours.get();
            probe.discardAnswers();
            // Unicast while it answers; a broadcast after each miss finds a replaced router.
            probe.request(gateway.link().orElseThrow().source(), gateway.address(), mac);
            mac = probe.answer(List.of(gateway.address()), any -> true, INTERVAL);
            return mac.isPresent();
        } catch (IOException linkDown) {
            return false;
        }
    }

    private InetAddress scopedAddress() throws IOException {
        InetAddress plain = InetAddress.getByAddress(gateway.address().bytes());
        return gateway.address().isV6() && plain.isLinkLocalAddress() && gateway.link().isPresent()
                ? InetAddress.getByName(gateway.address() + "%" + gateway.link().get().device())
                : plain;
    }

    /** Returns the MAC address in the last answer. */
    Optional<String> mac() {
        return mac;
    }

    /** Returns what to report if the gateway does not answer. */
    Phrase silence() {
        return Phrase.of(
                neighbours.isPresent()
                        ? "heard.arbiter.gateway-silent"
                        : "heard.arbiter.gateway-no-echo",
                gateway.address());
    }

    @Override
    public void close() {
        neighbours.ifPresent(NeighbourProbe::close);
    }
}
