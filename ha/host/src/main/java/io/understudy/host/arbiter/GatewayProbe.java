package io.understudy.host.arbiter;

import io.understudy.host.address.NeighbourProbe;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Asks a gateway for a sign of life: by ICMP echo or, without privileges, a TCP connection attempt,
 * and by ARP or neighbour solicitation where possible. Not thread safe.
 */
final class GatewayProbe implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofMillis(200);
    private static final long LEAST_WAIT_NANOS = 5_000_000;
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

    /**
     * Asks once and waits for at most about {@link #INTERVAL}.
     *
     * @param pinged run as soon as the echo has been answered
     */
    boolean answers(Runnable pinged) {
        long end = System.nanoTime() + INTERVAL.toNanos();
        boolean requested = request();
        boolean echoed = ping();
        if (echoed) {
            pinged.run();
        }
        if (requested) {
            mac = awaitMac(Duration.ofNanos(Math.max(end - System.nanoTime(), LEAST_WAIT_NANOS)));
        }
        return echoed || (requested && mac.isPresent());
    }

    private boolean request() {
        try {
            if (neighbours.isPresent()) {
                neighbours.get().discardAnswers();
                // Unicast while it answers; a broadcast after each miss finds a replaced router.
                neighbours
                        .get()
                        .request(gateway.link().orElseThrow().source(), gateway.address(), mac);
            }
            return neighbours.isPresent();
        } catch (IOException linkDown) {
            return false;
        }
    }

    private boolean ping() {
        try {
            return scopedAddress().isReachable((int) INTERVAL.toMillis());
        } catch (IOException blocked) {
            return false;
        }
    }

    private Optional<String> awaitMac(Duration limit) {
        try {
            return neighbours.orElseThrow().answer(List.of(gateway.address()), any -> true, limit);
        } catch (IOException linkDown) {
            return Optional.empty();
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
