package io.understudy.aaa.server;

import io.understudy.aaa.packet.Packet;
import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One UDP port on several addresses, each with a socket of its own: devices take an answer only
 * from the address that they asked. Addresses come and go while it is open, as virtual ones do.
 */
final class Door implements Closeable {

    private static final System.Logger LOG = System.getLogger(Door.class.getName());

    /** An address that moves is away for 2.6 s, and many devices repeat after 3. */
    private static final long LOOK_MILLIS = 100;

    private static final int BUFFER = 4 << 20;

    private final int port;
    private final Supplier<Set<InetAddress>> addresses;
    private final Selector selector;
    private final Map<InetAddress, DatagramChannel> open = new HashMap<>();
    private final Set<InetAddress> refused = new HashSet<>();
    private final Thread thread;
    private Visitor visitor;
    private long looked;

    /** The receiver of the packets; called from one thread. */
    interface Visitor {
        /**
         * Takes a datagram.
         *
         * @param datagram good until the method returns
         */
        void receive(ByteBuffer datagram, InetSocketAddress from, DatagramChannel back);
    }

    /** Opens the port; packets wait in the kernel until {@link #start}. */
    Door(String name, int port, Supplier<Set<InetAddress>> addresses) throws IOException {
        this.port = port;
        this.addresses = addresses;
        this.selector = Selector.open();
        this.thread = Threads.create(name, this::run);
        look();
    }

    void start(Visitor receiver) {
        visitor = receiver;
        thread.start();
    }

    /** Returns on how many addresses it is open. */
    int width() {
        return open.size();
    }

    private void run() {
        ByteBuffer buffer = ByteBuffer.allocateDirect(Packet.LONGEST + 1);
        while (selector.isOpen()) {
            try {
                selector.select(key -> drain((DatagramChannel) key.channel(), buffer), LOOK_MILLIS);
                if (selector.isOpen() && isDue()) {
                    look();
                }
            } catch (ClosedSelectorException e) {
                return;
            } catch (IOException | RuntimeException | Error e) {
                // One packet or address must not end the service of all others.
                LOG.log(System.Logger.Level.ERROR, "port " + port + " goes on after an error", e);
            }
        }
    }

    private boolean isDue() {
        return System.nanoTime() - looked > TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS);
    }

    /** Takes up to a bufferful, so that other sockets and new addresses have their turn. */
    private void drain(DatagramChannel channel, ByteBuffer buffer) {
        try {
            for (int i = 0; i < 1000; i++) {
                buffer.clear();
                InetSocketAddress from = (InetSocketAddress) channel.receive(buffer);
                if (from == null) {
                    return;
                }
                visitor.receive(buffer.flip(), from, channel);
            }
        } catch (ClosedChannelException e) {
            // Its address has gone.
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a packet could not be received", e);
        }
    }

    /** Opens sockets on addresses that have come, and closes those of addresses that have gone. */
    private void look() throws IOException {
        looked = System.nanoTime();
        Set<InetAddress> present = addresses.get();
        for (InetAddress address : Set.copyOf(open.keySet())) {
            if (!present.contains(address)) {
                open.remove(address).close();
                LOG.log(System.Logger.Level.INFO, "no longer at {0}", name(address));
            }
        }
        refused.retainAll(present);
        for (InetAddress address : present) {
            if (!open.containsKey(address)) {
                open(address);
            }
        }
    }

    private void open(InetAddress address) throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER);
            channel.bind(new InetSocketAddress(address, port));
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ);
            open.put(address, channel);
            refused.remove(address);
            LOG.log(System.Logger.Level.INFO, "listening at {0}", name(address));
        } catch (IOException e) {
            channel.close();
            if (refused.add(address)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "cannot listen at {0} yet: {1}",
                        name(address),
                        e.getMessage());
            }
        }
    }

    private String name(InetAddress address) {
        return address.getHostAddress() + " port " + port;
    }

    @Override
    public void close() throws IOException {
        selector.close();
        Threads.join(thread, 5_000);
        for (DatagramChannel channel : open.values()) {
            channel.close();
        }
    }
}
