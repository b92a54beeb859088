package io.understudy.host.connection;

import io.understudy.core.config.address.IpAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** The two ends of a TCP connection. */
public record TcpConnection(Address local, int localPort, Address remote, int remotePort) {
    private static final int BYTES = 36;

    /**
     * An IPv6 address, or an IPv4 address in its mapped form, as a dual-stack socket reports it.
     */
    public record Address(long high, long low) {
        private static final long MAPPED = 0xFFFFL;

        public static Address of(IpAddress address) {
            return read(ByteBuffer.wrap(address.bytes()), 0, address.isV6());
        }

        static Address read(ByteBuffer bigEndian, int at, boolean v6) {
            return v6
                    ? new Address(bigEndian.getLong(at), bigEndian.getLong(at + 8))
                    : new Address(0, (MAPPED << 32) | Integer.toUnsignedLong(bigEndian.getInt(at)));
        }

        boolean isV6() {
            return high != 0 || low >>> 32 != MAPPED;
        }

        byte[] bytes() {
            return isV6()
                    ? ByteBuffer.allocate(16).putLong(high).putLong(low).array()
                    : ByteBuffer.allocate(4).putInt((int) low).array();
        }
    }

    /** Returns the form in which nodes exchange connections. */
    public static String encode(List<TcpConnection> connections) {
        ByteBuffer out = ByteBuffer.allocate(BYTES * connections.size());
        for (TcpConnection one : connections) {
            out.putLong(one.local.high()).putLong(one.local.low()).putChar((char) one.localPort);
            out.putLong(one.remote.high()).putLong(one.remote.low()).putChar((char) one.remotePort);
        }
        return Base64.getEncoder().encodeToString(out.array());
    }

    public static List<TcpConnection> decode(String text) {
        ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(text));
        List<TcpConnection> connections = new ArrayList<>();
        while (in.hasRemaining()) {
            connections.add(
                    new TcpConnection(
                            new Address(in.getLong(), in.getLong()),
                            in.getChar(),
                            new Address(in.getLong(), in.getLong()),
                            in.getChar()));
        }
        return connections;
    }
}
