package io.understudy.cluster.votes;

import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.lease.LeaseAnswer;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.node.NodeName;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lists and answers as signed datagrams on {@code cluster.port}, beside a connection that is
 * behind. TCP repeats a lost segment after 200 ms, then after 400, and holds up all that follows:
 * where a fifth of the frames is lost that would cost a lease of a second. A datagram that is
 * recorded and played again is a late list or answer, which the rules allow for.
 */
final class ListDatagrams implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ListDatagrams.class.getName());

    private final NodeName self;
    private final Map<NodeName, InetSocketAddress> addresses = new ConcurrentHashMap<>();
    private final Map<InetAddress, NodeName> members = new ConcurrentHashMap<>();
    private final SignedDatagrams format;
    private final DatagramChannel socket;

    /** Takes what has arrived. */
    interface Receiver {

        /** Returns the answer to a list; empty: it gets none. */
        Optional<LeaseAnswer> list(LeaseList list);

        void answer(LeaseAnswer answer);

        /** Returns the answer to a renewal from the guard of {@code node}; empty: it gets none. */
        Optional<LeaseRenewal.Answer> renewal(NodeName node, LeaseRenewal renewal);
    }

    /**
     * Binds the port.
     *
     * @throws IOException if it cannot be bound; the message names address and port
     */
    ListDatagrams(NodeConfiguration node, Secret secret) throws IOException {
        self = node.name();
        addMembers(node);
        format = new SignedDatagrams(node, secret);
        socket = DatagramChannel.open();
        try {
            socket.bind(addresses.get(self));
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "The UDP port %s:%d for leases cannot be bound (%s). End the process that uses it, or choose another cluster.port on all members."
                            .formatted(node.address(), node.clusterPort(), e.getMessage()),
                    e);
        }
    }

    /** Begins to listen, on a thread of its own. */
    void listen(Receiver receiver) {
        Threads.createUrgent("understudy-leases-" + self + "-datagrams", () -> receive(receiver))
                .start();
    }

    /** Returns a member's IP address; empty if its name did not resolve. */
    Optional<String> address(NodeName member) {
        return Optional.ofNullable(addresses.get(member))
                .map(InetSocketAddress::getAddress)
                .map(InetAddress::getHostAddress);
    }

    void addMembers(NodeConfiguration node) {
        for (NodeConfiguration.Member member : node.members()) {
            InetSocketAddress address = new InetSocketAddress(member.address(), node.clusterPort());
            addresses.put(member.name(), address);
            if (!address.isUnresolved()) {
                members.put(address.getAddress(), member.name());
            }
        }
    }

    /** Sends a list to a voter; it may be lost, and one that is too large is not sent. */
    void send(NodeName voter, LeaseList list) {
        try {
            socket.send(
                    format.write(
                            voter,
                            SignedDatagrams.LIST,
                            out -> VoteWire.write(out, list, Optional.empty())),
                    addresses.get(voter));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "No datagram about leases went to " + voter, e);
        }
    }

    private void receive(Receiver receiver) {
        ByteBuffer buffer = ByteBuffer.allocate(SignedDatagrams.MOST);
        while (true) {
            try {
                InetSocketAddress source = (InetSocketAddress) socket.receive(buffer.clear());
                NodeName from = members.get(source.getAddress());
                Optional<DataInputStream> in =
                        from == null ? Optional.empty() : format.read(from, buffer);
                if (in.isPresent()) {
                    take(in.get(), from, source, receiver);
                }
            } catch (ClosedChannelException closed) {
                return;
            } catch (IOException | RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "A datagram about leases is left out", e);
            }
        }
    }

    private void take(DataInputStream in, NodeName from, SocketAddress source, Receiver receiver)
            throws IOException {
        byte kind = in.readByte();
        if (kind == SignedDatagrams.LIST) {
            Optional<LeaseAnswer> answer =
                    receiver.list(VoteWire.readList(in, from, Optional.empty()));
            if (answer.isPresent()) {
                socket.send(
                        format.write(
                                from,
                                SignedDatagrams.ANSWER,
                                out -> VoteWire.write(out, answer.get())),
                        source);
            }
        } else if (kind == SignedDatagrams.RENEWAL) {
            Optional<LeaseRenewal.Answer> answer =
                    receiver.renewal(from, RenewalWire.readRenewal(in));
            if (answer.isPresent()) {
                socket.send(
                        format.write(
                                from,
                                SignedDatagrams.RENEWED,
                                out -> RenewalWire.write(out, answer.get())),
                        source);
            }
        } else if (kind == SignedDatagrams.ANSWER) {
            receiver.answer(VoteWire.readAnswer(in, from));
        }
    }

    @Override
    public void close() {
        ResourceStack.closeQuietly(socket);
    }
}
