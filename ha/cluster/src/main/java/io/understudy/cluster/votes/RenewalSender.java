package io.understudy.cluster.votes;

import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import io.understudy.os.threads.Threads;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Carries a guard's renewals from its UDP port to the other voters, on a thread of its own. */
public final class RenewalSender implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(RenewalSender.class.getName());
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final int voterPort;
    private final Source source;
    private final SignedDatagrams format;
    private final DatagramChannel socket;
    private final Selector selector;
    private final ByteBuffer buffer = ByteBuffer.allocate(SignedDatagrams.MOST);
    private volatile Map<NodeName, String> voters = Map.of();
    private volatile Moment wakeAt = now().plus(IDLE);

    /** The guard, as {@link io.understudy.core.lease.GuardRenewals} describes it. */
    public record Source(
            Supplier<Optional<Moment>> due,
            Supplier<Optional<LeaseRenewal>> next,
            Consumer<LeaseRenewal.Answer> answered) {}

    /**
     * Binds the guard's port and starts the thread.
     *
     * @throws IOException if the port cannot be bound; the message names address and port
     */
    public RenewalSender(NodeConfiguration node, Secret secret, Source source) throws IOException {
        this.voterPort = node.clusterPort();
        this.source = source;
        this.format = new SignedDatagrams(node, secret);
        this.socket = DatagramChannel.open();
        try {
            socket.bind(new InetSocketAddress(node.address(), node.guardPort()));
            socket.configureBlocking(false);
            selector = Selector.open();
            socket.register(selector, SelectionKey.OP_READ);
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "The UDP port %s:%d cannot be bound (%s). End the process that uses it, or choose another cluster.port on all members."
                            .formatted(node.address(), node.guardPort(), e.getMessage()),
                    e);
        }
        Threads.createUrgent("guard-renewals", this::run).start();
    }

    private static Moment now() {
        return new Moment(System.nanoTime());
    }

    /** Takes the other voters' addresses, and has the guard asked again by {@code due}. */
    public void ordered(Map<NodeName, String> others, Moment due) {
        voters = others;
        if (due.isBefore(wakeAt)) {
            selector.wakeup();
        }
    }

    private void run() {
        while (true) {
            try {
                receive();
                source.next().get().ifPresent(this::send);
                // An order that arrives while the guard is asked must wake the selector.
                wakeAt = now().plus(IDLE);
                wakeAt = source.due().get().orElse(wakeAt);
                selector.select(Math.max(1, wakeAt.since(now()).toMillis() + 1));
                selector.selectedKeys().clear();
            } catch (ClosedChannelException | ClosedSelectorException closed) {
                return;
            } catch (IOException | RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "A datagram about leases is left out", e);
            }
        }
    }

    private void send(LeaseRenewal renewal) {
        voters.forEach(
                (voter, address) -> {
                    try {
                        socket.send(
                                format.write(
                                        voter,
                                        SignedDatagrams.RENEWAL,
                                        out -> RenewalWire.write(out, renewal)),
                                new InetSocketAddress(address, voterPort));
                    } catch (IOException e) {
                        LOG.log(System.Logger.Level.DEBUG, "No renewal went to " + voter, e);
                    }
                });
    }

    /** Takes one datagram, so that a flood cannot keep renewals from being sent. */
    private void receive() throws IOException {
        SocketAddress from = socket.receive(buffer.clear());
        for (Map.Entry<NodeName, String> voter : voters.entrySet()) {
            if (new InetSocketAddress(voter.getValue(), voterPort).equals(from)) {
                Optional<DataInputStream> in = format.read(voter.getKey(), buffer);
                if (in.isPresent() && in.get().readByte() == SignedDatagrams.RENEWED) {
                    source.answered().accept(RenewalWire.readAnswer(in.get()));
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        socket.close();
    }
}
