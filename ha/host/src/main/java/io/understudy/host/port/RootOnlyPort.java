package io.understudy.host.port;

import io.understudy.host.address.Sockets;
import java.io.IOException;

/**
 * Lets only root connect to a TCP port at the loopback addresses in 127.128.0.0/9. The table is
 * {@code inet understudy_local-NODE}:
 *
 * <pre>
 * output: ip daddr 127.128.0.0/9 tcp dport PORT meta skuid != 0 reject with tcp reset
 * </pre>
 */
public final class RootOnlyPort {

    private static final String CHAIN = "out";
    private static final int BEFORE_OTHERS = -10;
    private static final int META_SKUID = 10;
    private static final int DESTINATION = 16;

    private RootOnlyPort() {}

    /** Writes the rule, or writes it again, as after a flush. */
    public static void restrict(String node, int port) throws IOException {
        try (NftTable table = open(node)) {
            NetlinkBatch batch = table.begin();
            table.create(batch);
            table.chain(batch, CHAIN, NftTable.OUTPUT, BEFORE_OTHERS);
            table.rule(batch, CHAIN);
            NftTable.matches(batch, NftTable.META_NFPROTO, NftTable.IPV4);
            NftTable.matches(batch, NftTable.META_L4PROTO, NftTable.TCP);
            NftTable.read(batch, NftTable.NETWORK_HEADER, DESTINATION, 2);
            NftTable.mask(batch, (byte) 0xff, (byte) 0x80);
            NftTable.equalTo(batch, (byte) 127, (byte) 0x80);
            NftTable.read(batch, NftTable.TRANSPORT_HEADER, 2, 2);
            NftTable.equalTo(batch, (byte) (port >> 8), (byte) port);
            NftTable.readMeta(batch, META_SKUID);
            NftTable.compare(batch, false, NftTable.native32(0));
            NftTable.reset(batch);
            batch.end();
            table.carryOut(batch);
        }
    }

    /** Removes the rule. */
    public static void clear(String node) throws IOException {
        try (NftTable table = open(node)) {
            table.remove();
        }
    }

    private static NftTable open(String node) throws IOException {
        try {
            return new NftTable(Sockets.load(), NftTable.INET, "understudy_local-" + node);
        } catch (LinkageError e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
