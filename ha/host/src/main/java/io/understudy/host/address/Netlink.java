package io.understudy.host.address;

import com.sun.jna.LastErrorException;
import io.understudy.core.config.address.VirtualAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The kernel's addresses by rtnetlink(7). One request at a time; microseconds each. Used by one
 * thread at a time.
 */
final class Netlink implements Kernel, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Netlink.class.getName());

    private static final int ROUTE = 0;
    private static final short SET_LINK = 19;
    private static final short NEW_ADDRESS = 20;
    private static final short DELETE_ADDRESS = 21;
    private static final short GET_ADDRESS = 22;
    private static final short ERROR = 2;
    private static final short REQUEST = 1;
    private static final short ACKNOWLEDGE = 4;
    private static final short REPLACE = 0x100;
    private static final short CREATE = 0x400;
    private static final short DUMP = 0x300;
    private static final short ADDRESS = 1;
    private static final short LOCAL = 2;
    private static final short CACHE_INFO = 6;
    private static final short FLAGS = 8;

    /** The lease has settled whose it is; waiting for duplicate detection would cost a second. */
    private static final int NO_DUPLICATE_DETECTION = 2;

    /** Only the host's own addresses make a route to the subnet. */
    private static final int NO_PREFIX_ROUTE = 0x200;

    /** Settings of an interface: IFLA_AF_SPEC, AF_INET, IFLA_INET_CONF (linux/if_link.h). */
    private static final short[] INET_SETTINGS = {26, 2, 1};

    private static final short PROMOTE_SECONDARIES = 20;

    private static final int NO_SUCH_ADDRESS = 99;
    private static final int NO_SUCH_DEVICE = 19;
    private static final long ANSWER_LIMIT_MILLIS = 1_000;

    /** The kernel packs no more into one answer. */
    private static final int BUFFER = 32_768;

    private static final int LIFETIME_SECONDS = 1;

    private final Sockets sockets;
    private final int socket;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER).order(ByteOrder.nativeOrder());
    private int sequence;

    /**
     * Opens the socket.
     *
     * @throws IOException if the kernel refuses it
     */
    Netlink(Sockets sockets) throws IOException {
        this.sockets = sockets;
        try {
            socket = sockets.socket(Sockets.AF_NETLINK, Sockets.SOCK_RAW | Sockets.CLOEXEC, ROUTE);
            sockets.receiveLimit(socket, ANSWER_LIMIT_MILLIS);
        } catch (LastErrorException e) {
            throw sockets.failure("no netlink socket", e);
        }
    }

    @Override
    public void install(VirtualAddress address, int seconds) throws IOException {
        begin(NEW_ADDRESS, (short) (REPLACE | CREATE));
        address(address.address().bytes(), address.address().bits(), card(address));
        attribute(CACHE_INFO, 16);
        // Preferred for 0 s: never the source address of what this host itself begins.
        buffer.putInt(address.address().isV6() ? 0 : seconds).putInt(seconds).putInt(0).putInt(0);
        attribute(FLAGS, 4);
        // Newer routing daemons do not announce an address that is marked to have no route.
        boolean hostRoute = address.prefix() == address.address().bits();
        buffer.putInt(NO_DUPLICATE_DETECTION | (hostRoute ? 0 : NO_PREFIX_ROUTE));
        int error = exchange();
        if (error != 0) {
            throw new IOException(address + " cannot be installed: " + sockets.strerror(error));
        }
    }

    @Override
    public void remove(VirtualAddress address) throws IOException {
        remove(address, address.address().bits());
    }

    private void remove(VirtualAddress address, int prefix) throws IOException {
        begin(DELETE_ADDRESS, (short) 0);
        address(address.address().bytes(), prefix, card(address));
        int error = exchange();
        if (error != 0 && error != NO_SUCH_ADDRESS && error != NO_SUCH_DEVICE) {
            throw new IOException(address + " cannot be removed: " + sockets.strerror(error));
        }
    }

    @Override
    public void settle(List<VirtualAddress> addresses) throws IOException {
        List<Installed> all = all();
        for (VirtualAddress address : addresses) {
            int card = card(address);
            for (Installed twin : Installed.doubles(address, card, all)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} was configured by hand, as /{1}; that is taken away, as the address"
                                + " moves with its instance",
                        address,
                        twin.prefix());
                removeAlone(address, twin);
                // An IPv6 address is on an interface once only.
                install(address, LIFETIME_SECONDS);
            }
            if (Installed.precedesOwn(address, card, all)) {
                remove(address);
                install(address, LIFETIME_SECONDS);
            }
        }
    }

    /** Takes a double away, and no address of the host that belongs to it. */
    private void removeAlone(VirtualAddress address, Installed twin) throws IOException {
        boolean mayOwn = twin.bytes().length == 4 && !twin.secondary();
        Path setting = Path.of("/proc/sys/net/ipv4/conf", address.device(), "promote_secondaries");
        boolean change = mayOwn && Files.readString(setting).strip().equals("0");
        if (change) {
            promoteSecondaries(twin.card(), 1);
        }
        try {
            remove(address, twin.prefix());
        } finally {
            if (change) {
                promoteSecondaries(twin.card(), 0);
            }
        }
    }

    /** By netlink, as the files of /proc/sys may be read-only for a service. */
    private void promoteSecondaries(int card, int value) throws IOException {
        begin(SET_LINK, (short) 0);
        buffer.putInt(0).putInt(card).putInt(0).putInt(0);
        int length = 4 + 4 * INET_SETTINGS.length;
        for (short nested : INET_SETTINGS) {
            attribute(nested, length);
            length -= 4;
        }
        attribute(PROMOTE_SECONDARIES, 4);
        buffer.putInt(value);
        int error = exchange();
        if (error != 0) {
            throw new IOException(
                    "promote_secondaries cannot be changed: " + sockets.strerror(error));
        }
    }

    private List<Installed> all() throws IOException {
        begin(GET_ADDRESS, DUMP);
        buffer.putInt(0).putInt(0);
        buffer.putInt(0, buffer.position());
        AddressDump dump = new AddressDump(sequence);
        byte[] bytes = buffer.array();
        try {
            sockets.send(socket, bytes, buffer.position(), 0);
            while (!dump.read(buffer, sockets.recv(socket, bytes, bytes.length, 0))) {
                continue;
            }
            return dump.found();
        } catch (LastErrorException e) {
            throw sockets.failure("the kernel does not answer", e);
        }
    }

    /** Java's own way reads all addresses of the host each time: too dear for hundreds. */
    private int card(VirtualAddress address) throws IOException {
        int card = sockets.if_nametoindex(address.device());
        if (card == 0) {
            throw new IOException("there is no interface " + address.device() + " on this host");
        }
        return card;
    }

    private void begin(short type, short flags) {
        sequence++;
        buffer.clear();
        buffer.putInt(0).putShort(type).putShort((short) (REQUEST | flags));
        buffer.putInt(sequence).putInt(0);
    }

    private void address(byte[] bytes, int prefix, int card) {
        buffer.put((byte) (bytes.length == 16 ? 10 : 2)).put((byte) prefix);
        buffer.put((byte) 0).put((byte) 0).putInt(card);
        attribute(LOCAL, bytes.length);
        buffer.put(bytes);
        attribute(ADDRESS, bytes.length);
        buffer.put(bytes);
    }

    private void attribute(short type, int length) {
        buffer.putShort((short) (length + 4)).putShort(type);
    }

    /** Returns the error number of the answer to this very request; 0 for none. */
    private int exchange() throws IOException {
        buffer.putInt(0, buffer.position());
        buffer.putShort(6, (short) (buffer.getShort(6) | ACKNOWLEDGE));
        byte[] bytes = buffer.array();
        try {
            sockets.send(socket, bytes, buffer.position(), 0);
            while (true) {
                int length = sockets.recv(socket, bytes, bytes.length, 0);
                boolean answer =
                        length >= 20 && buffer.getShort(4) == ERROR && buffer.getInt(8) == sequence;
                if (answer) {
                    return -buffer.getInt(16);
                }
            }
        } catch (LastErrorException e) {
            throw sockets.failure("the kernel does not answer", e);
        }
    }

    @Override
    public void close() {
        sockets.close(socket);
    }
}
