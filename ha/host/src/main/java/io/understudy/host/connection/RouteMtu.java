package io.understudy.host.connection;

import com.sun.jna.LastErrorException;
import io.understudy.core.config.address.IpAddress;
import io.understudy.host.address.Sockets;
import io.understudy.host.connection.TcpConnection.Address;
import java.util.OptionalInt;

/** Asks the kernel for the MTU that it uses towards an address. Sends nothing. */
public final class RouteMtu {

    private static final int SOCK_DGRAM = 2;
    private static final int IPPROTO_IP = 0;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IP_MTU = 14;
    private static final int IPV6_MTU = 24;

    private Sockets sockets;

    /**
     * Returns the interface's MTU, or a smaller one that the route or path MTU discovery has set;
     * empty if there is no route.
     */
    public OptionalInt between(IpAddress from, IpAddress to) {
        Address own = Address.of(from);
        try {
            if (sockets == null) {
                sockets = Sockets.load();
            }
            int socket = sockets.socket(Tickler.family(own), SOCK_DGRAM | Sockets.CLOEXEC, 0);
            try {
                return OptionalInt.of(ask(socket, own, Address.of(to)));
            } finally {
                sockets.close(socket);
            }
        } catch (LastErrorException | LinkageError e) {
            System.getLogger(RouteMtu.class.getName())
                    .log(System.Logger.Level.DEBUG, "the route's MTU is unknown", e);
            return OptionalInt.empty();
        }
    }

    private int ask(int socket, Address own, Address peer) {
        byte[] from = Tickler.socketAddress(own);
        byte[] to = Tickler.socketAddress(peer);
        sockets.bind(socket, from, from.length);
        sockets.connect(socket, to, to.length);
        int[] mtu = new int[1];
        sockets.getsockopt(
                socket,
                own.isV6() ? IPPROTO_IPV6 : IPPROTO_IP,
                own.isV6() ? IPV6_MTU : IP_MTU,
                mtu,
                new int[] {Integer.BYTES});
        return mtu[0];
    }
}
