package io.understudy.host.port;

import io.understudy.core.config.address.IpAddress;
import io.understudy.host.address.Sockets;
import io.understudy.host.port.NftTable.Element;
import io.understudy.host.port.NftTable.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Leaves new TCP connections to an address unanswered, so that the client's kernel tries again.
 * Every hold expires in the kernel. Loopback is exempt. Thread-safe. The table is {@code inet
 * understudy_hold-NODE}, with the same for IPv6:
 *
 * <pre>
 * prerouting:  tcp flags syn ip daddr @all_ports4 drop
 * postrouting: tcp flags rst,ack tcp sequence 0 ip saddr @closed_ports4 drop
 * </pre>
 */
public final class ConnectionHold implements AutoCloseable {
    /** Before NAT on the way in; its opposite is after NAT on the way out. */
    private static final int PRIORITY = -440;

    /** Which connections wait. */
    public enum Scope {
        ALL_PORTS,
        CLOSED_PORTS
    }

    private final String name;
    private NftTable table;
    private boolean closed;

    /** Changes nothing yet. */
    public ConnectionHold(String node) {
        name = "understudy_hold-" + node;
    }

    /** Holds connections for so long from now; zero ends the hold. Also repairs a flushed table. */
    public synchronized void set(Scope scope, List<IpAddress> addresses, Duration time)
            throws IOException {
        if (closed) {
            return;
        }
        open();
        boolean incoming = scope == Scope.ALL_PORTS;
        String chain = scope.name().toLowerCase(Locale.ROOT);
        NetlinkBatch batch = table.begin();
        table.create(batch);
        table.chain(
                batch,
                chain,
                incoming ? NftTable.PREROUTING : NftTable.POSTROUTING,
                incoming ? PRIORITY : -PRIORITY);
        table.rule(batch, chain);
        NftTable.matches(
                batch,
                incoming ? NftTable.META_IIF : NftTable.META_OIF,
                NftTable.native32(NftTable.LOOPBACK));
        NftTable.verdict(batch, NftTable.ACCEPT);
        batch.end();
        for (int version : List.of(4, 6)) {
            String set = chain + version;
            Kind kind = version == 6 ? Kind.IPV6 : Kind.IPV4;
            List<byte[]> keys =
                    addresses.stream()
                            .map(IpAddress::bytes)
                            .filter(key -> key.length == kind.bytes())
                            .toList();
            table.set(batch, set, kind, true, version);
            table.takeOut(batch, set, keys);
            if (!time.isZero()) {
                table.fill(
                        batch,
                        set,
                        keys.stream().map(key -> new Element(key, time.toMillis())).toList());
            }
            table.rule(batch, chain);
            match(batch, incoming, kind);
            NftTable.lookup(batch, set, version, true);
            NftTable.verdict(batch, NftTable.DROP);
            batch.end();
        }
        table.carryOut(batch);
    }

    /** Matches a SYN or its refusal, and reads the server's address. */
    private static void match(NetlinkBatch batch, boolean incoming, Kind kind) {
        boolean v6 = kind.equals(Kind.IPV6);
        NftTable.matches(batch, NftTable.META_NFPROTO, v6 ? NftTable.IPV6 : NftTable.IPV4);
        NftTable.tcpFlags(batch, incoming ? NftTable.SYN : NftTable.RST | NftTable.ACK);
        if (!incoming) {
            NftTable.read(batch, NftTable.TRANSPORT_HEADER, 4, 4);
            NftTable.equalTo(batch, new byte[4]);
        }
        int source = v6 ? 8 : 12;
        NftTable.read(
                batch,
                NftTable.NETWORK_HEADER,
                incoming ? source + kind.bytes() : source,
                kind.bytes());
    }

    private void open() throws IOException {
        try {
            if (table == null) {
                table = new NftTable(Sockets.load(), NftTable.INET, name);
            }
        } catch (LinkageError e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Removes the table that a killed node has left. */
    static void clear(String node) throws IOException {
        try (ConnectionHold left = new ConnectionHold(node)) {
            left.open();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        try (NftTable used = table) {
            table = null;
            if (used != null) {
                used.remove();
            }
        } catch (IOException e) {
            System.getLogger(ConnectionHold.class.getName())
                    .log(System.Logger.Level.DEBUG, "the table stays; its holds expire", e);
        }
    }
}
