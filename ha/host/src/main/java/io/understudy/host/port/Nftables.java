package io.understudy.host.port;

import static io.understudy.host.port.NftTable.ACCEPT;
import static io.understudy.host.port.NftTable.DROP;
import static io.understudy.host.port.NftTable.INET;
import static io.understudy.host.port.NftTable.INPUT;
import static io.understudy.host.port.NftTable.IPV4;
import static io.understudy.host.port.NftTable.IPV6;
import static io.understudy.host.port.NftTable.META_IIF;
import static io.understudy.host.port.NftTable.META_L4PROTO;
import static io.understudy.host.port.NftTable.META_NFPROTO;
import static io.understudy.host.port.NftTable.NETWORK_HEADER;
import static io.understudy.host.port.NftTable.PREROUTING;
import static io.understudy.host.port.NftTable.TCP;
import static io.understudy.host.port.NftTable.TRANSPORT_HEADER;
import static io.understudy.host.port.NftTable.UDP;

import io.understudy.core.config.address.IpAddress;
import io.understudy.host.address.Sockets;
import io.understudy.host.port.NftTable.Element;
import io.understudy.host.port.NftTable.Kind;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Two tables of nf_tables. Shown by {@code nft list table inet understudy-NODE}:
 *
 * <pre>
 * set guarded { type inet_service }
 * set open    { type inet_service; flags timeout }
 * chain all { type filter hook input priority -10; policy accept;
 *     iif lo accept
 *     tcp dport @guarded tcp dport != @open reject with tcp reset
 *     udp dport @guarded udp dport != @open drop }
 * </pre>
 *
 * and for some seconds after an address has left, by {@code nft list table inet
 * understudy_left-NODE}:
 *
 * <pre>
 * set left4 { type ipv4_addr; flags timeout }
 * set left6 { type ipv6_addr; flags timeout }
 * chain all { type filter hook prerouting priority -10; policy accept;
 *     ip daddr @held4 tcp flags syn drop
 *     ip6 daddr @held6 tcp flags syn drop
 *     meta l4proto tcp ip daddr @left4 reject with tcp reset
 *     meta l4proto tcp ip6 daddr @left6 reject with tcp reset }
 * </pre>
 */
final class Nftables implements PortKernel {

    private static final String GUARDED = "guarded";

    private static final String OPEN = "open";
    private static final String CHAIN = "all";
    private static final int BEFORE_OTHERS = -10;

    private final NftTable ports;
    private final NftTable left;

    /**
     * Opens the line to the kernel.
     *
     * @param node of letters, digits and dashes
     * @throws IOException if the kernel refuses it
     */
    Nftables(Sockets sockets, String node) throws IOException {
        ports = new NftTable(sockets, INET, "understudy-" + node);
        try {
            // With an underscore, which no node's name has: never another node's first table.
            left = new NftTable(sockets, INET, "understudy_left-" + node);
        } catch (IOException e) {
            ports.close();
            throw e;
        }
    }

    @Override
    public void guard(Set<Integer> guarded) throws IOException {
        NetlinkBatch batch = ports.begin();
        ports.remove(batch);
        ports.create(batch);
        ports.set(batch, GUARDED, Kind.SERVICE, false, 1);
        ports.set(batch, OPEN, Kind.SERVICE, true, 2);
        ports.fill(batch, GUARDED, guarded.stream().map(port -> element(port, 0)).toList());
        ports.chain(batch, CHAIN, INPUT, BEFORE_OTHERS);
        ports.rule(batch, CHAIN);
        NftTable.matches(batch, META_IIF, NftTable.native32(NftTable.LOOPBACK));
        NftTable.verdict(batch, ACCEPT);
        batch.end();
        ports.rule(batch, CHAIN);
        closed(batch, TCP);
        NftTable.reset(batch);
        batch.end();
        ports.rule(batch, CHAIN);
        closed(batch, UDP);
        NftTable.verdict(batch, DROP);
        batch.end();
        ports.carryOut(batch);
    }

    /** A port of that protocol that is guarded and not open. */
    private static void closed(NetlinkBatch batch, byte protocol) {
        NftTable.matches(batch, META_L4PROTO, protocol);
        NftTable.read(batch, TRANSPORT_HEADER, 2, 2);
        NftTable.lookup(batch, GUARDED, 1, true);
        NftTable.lookup(batch, OPEN, 2, false);
    }

    private static Element element(int port, long millis) {
        return new Element(new byte[] {(byte) (port >> 8), (byte) port}, millis);
    }

    @Override
    public void open(Map<Integer, Long> millis) throws IOException {
        NetlinkBatch batch = ports.begin();
        // The kernel does not lengthen the time of one that is there.
        ports.empty(batch, OPEN);
        ports.fill(
                batch,
                OPEN,
                millis.entrySet().stream().map(e -> element(e.getKey(), e.getValue())).toList());
        ports.carryOut(batch);
    }

    @Override
    public void refuse(Map<IpAddress, Long> millis, Set<IpAddress> alsoNew) throws IOException {
        NetlinkBatch batch = left.begin();
        left.remove(batch);
        if (!millis.isEmpty()) {
            left.create(batch);
            left.chain(batch, CHAIN, PREROUTING, BEFORE_OTHERS);

            Map<IpAddress, Long> held = new HashMap<>(millis);
            held.keySet().removeAll(alsoNew);
            for (Kind kind : List.of(Kind.IPV4, Kind.IPV6)) {
                sentTo(batch, "held", kind, 10, held);
                NftTable.tcpFlags(batch, NftTable.SYN);
                NftTable.verdict(batch, DROP);
                batch.end();
                sentTo(batch, "left", kind, 20, millis);
                NftTable.matches(batch, META_L4PROTO, TCP);
                NftTable.reset(batch);
                batch.end();
            }
        }
        left.carryOut(batch);
    }

    /** Begins a rule for the packets to these addresses, which it puts into a set. */
    private void sentTo(
            NetlinkBatch batch, String name, Kind kind, int firstId, Map<IpAddress, Long> millis) {
        int version = kind.equals(Kind.IPV6) ? 6 : 4;
        String set = name + version;
        int id = firstId + version;
        List<Element> elements =
                millis.entrySet().stream()
                        .map(e -> new Element(e.getKey().bytes(), e.getValue()))
                        .filter(e -> e.key().length == kind.bytes())
                        .toList();
        left.set(batch, set, kind, true, id);
        left.fill(batch, set, elements);
        left.rule(batch, CHAIN);
        NftTable.matches(batch, META_NFPROTO, version == 6 ? IPV6 : IPV4);
        // The destination's offset in the header: RFC 8200, RFC 791.
        NftTable.read(batch, NETWORK_HEADER, version == 6 ? 24 : 16, kind.bytes());
        NftTable.lookup(batch, set, id, true);
    }

    @Override
    public void clear() throws IOException {
        ports.remove();
        left.remove();
    }

    @Override
    public void close() {
        ports.close();
        left.close();
    }
}
