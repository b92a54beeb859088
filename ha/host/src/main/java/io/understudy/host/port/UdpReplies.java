package io.understudy.host.port;

import io.understudy.core.config.address.IpAddress;
import io.understudy.host.address.Sockets;
import io.understudy.host.port.NftTable.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;

/**
 * Gives UDP replies the virtual address that was asked. A server that listens on all addresses
 * would reply from the host's own, which clients ignore. This needs no connection tracking. The
 * table is {@code inet understudy_udp-NODE}, with a set for each address:
 *
 * <pre>
 * prerouting: ip daddr ADDRESS update &#64;clients { ip saddr . udp sport . udp dport }
 *             ip daddr != ADDRESS delete &#64;clients { ip saddr . udp sport . udp dport }
 * output:     ip daddr . udp dport . udp sport &#64;clients ip saddr set ADDRESS
 * </pre>
 *
 * Thread-safe.
 */
public final class UdpReplies {

    /** Before connection tracking, so that a firewall sees a reply as one. */
    private static final int PRIORITY = -400;

    /** A server may send to a client for so long after that client's last packet. */
    private static final Duration REMEMBERED = Duration.ofMinutes(3);

    private static final int MAX_CLIENTS = 1 << 18;

    private final String name;
    private Set<IpAddress> present = Set.of();

    /** Changes nothing yet. */
    public UdpReplies(String node) {
        name = "understudy_udp-" + node;
    }

    /**
     * Corrects the replies for these addresses. Those that stay keep their clients.
     *
     * @param repair whether to write the rules even if nothing has changed, as after a flush
     */
    public synchronized void set(Set<IpAddress> addresses, boolean repair) throws IOException {
        if (addresses.equals(present) && (!repair || addresses.isEmpty())) {
            return;
        }
        try (NftTable table = open()) {
            NetlinkBatch batch = table.begin();
            if (addresses.isEmpty()) {
                table.remove(batch);
            } else {
                table.create(batch);
                table.chain(batch, "in", NftTable.PREROUTING, PRIORITY);
                table.chain(batch, "out", NftTable.OUTPUT, PRIORITY);
                int id = 0;
                for (IpAddress address : addresses) {
                    add(table, batch, address, ++id);
                }
            }
            table.carryOut(batch);
        }
        present = Set.copyOf(addresses);
    }

    private static void add(NftTable table, NetlinkBatch batch, IpAddress address, int id) {
        Kind kind = address.isV6() ? Kind.IPV6 : Kind.IPV4;
        int source = address.isV6() ? 8 : 12;
        int destination = source + kind.bytes();
        String set = "clients_" + HexFormat.of().formatHex(address.bytes());
        // The command nft shows a key of several fields by this type.
        int type = kind.type() << 12 | Kind.SERVICE.type() << 6 | Kind.SERVICE.type();
        table.dynamicSet(batch, set, new Kind(type, kind.bytes() + 8), MAX_CLIENTS, id);

        beginRule(table, batch, "in", address);
        NftTable.read(batch, NftTable.NETWORK_HEADER, destination, kind.bytes());
        NftTable.equalTo(batch, address.bytes());
        readKey(batch, kind, source, 0, 2);
        NftTable.remember(batch, set, id, REMEMBERED.toMillis());
        batch.end();

        beginRule(table, batch, "in", address);
        NftTable.read(batch, NftTable.NETWORK_HEADER, destination, kind.bytes());
        NftTable.compare(batch, false, address.bytes());
        readKey(batch, kind, source, 0, 2);
        NftTable.forget(batch, set, id);
        batch.end();

        beginRule(table, batch, "out", address);
        readKey(batch, kind, destination, 2, 0);
        NftTable.lookup(batch, set, id, true);
        NftTable.writeAddress(batch, source, address.bytes());
        batch.end();
    }

    private static void beginRule(
            NftTable table, NetlinkBatch batch, String chain, IpAddress address) {
        table.rule(batch, chain);
        NftTable.matches(
                batch, NftTable.META_NFPROTO, address.isV6() ? NftTable.IPV6 : NftTable.IPV4);
        NftTable.matches(batch, NftTable.META_L4PROTO, NftTable.UDP);
    }

    /** Reads the client's address, its port and the server's port from these offsets. */
    private static void readKey(
            NetlinkBatch batch, Kind kind, int client, int clientPort, int serverPort) {
        int ports = NftTable.KEY_REGISTER + kind.bytes() / 4;
        NftTable.read(batch, NftTable.NETWORK_HEADER, client, kind.bytes());
        NftTable.read(batch, NftTable.TRANSPORT_HEADER, clientPort, 2, ports);
        NftTable.read(batch, NftTable.TRANSPORT_HEADER, serverPort, 2, ports + 1);
    }

    private NftTable open() throws IOException {
        try {
            return new NftTable(Sockets.load(), NftTable.INET, name);
        } catch (LinkageError e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Removes the table that a killed node has left. */
    static void clear(String node) throws IOException {
        try (NftTable table = new UdpReplies(node).open()) {
            table.remove();
        }
    }
}
