package io.understudy.aaa.server;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Sends PAP logins of random users to a port on loopback, from one thread. Each of 16 addresses
 * keeps four requests in flight. Every answer must be a valid Access-Accept.
 */
final class PapLoad implements Closeable {

    private static final int DEVICES = 16;
    private static final int WINDOW = 4;
    private static final long ANSWER_LIMIT_MILLIS = 10_000;

    private final Random random = new Random();
    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(Packet.LONGEST);
    private final List<Device> devices = new ArrayList<>();
    private final boolean withStation;
    private long sent;
    private long accepted;

    /**
     * @param withStation whether requests have the user's MAC address, as those of switches do
     */
    PapLoad(int port, boolean withStation) throws IOException {
        this.withStation = withStation;
        for (int i = 1; i <= DEVICES; i++) {
            devices.add(new Device(new byte[] {127, 0, 1, (byte) i}, port));
        }
    }

    /** Returns whether the server accepts the first user within a second. */
    static boolean accepts(int port) throws IOException {
        byte[] request =
                login(new RadiusRequests(new Random(), BenchmarkServers.SECRET), 0, List.of());
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout(1000);
            socket.send(
                    new DatagramPacket(
                            request, request.length, InetAddress.getLoopbackAddress(), port));
            byte[] answer = new byte[Packet.LONGEST];
            socket.receive(new DatagramPacket(answer, answer.length));
            return answer[0] == Packet.ACCESS_ACCEPT;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    private static byte[] login(RadiusRequests requests, int user, List<Attribute> further) {
        byte[] authenticator = requests.authenticator();
        List<Attribute> attributes = new ArrayList<>(further);
        attributes.add(RadiusRequests.text(Attribute.USER_NAME, BenchmarkServers.user(user)));
        attributes.add(requests.password(BenchmarkServers.password(user), authenticator));
        return requests.login(true, authenticator, attributes.toArray(Attribute[]::new));
    }

    /**
     * Sends a number of logins, and waits for their answers.
     *
     * @param maySend is given the number of requests so far; while it is false, none is added
     */
    void run(long logins, LongPredicate maySend) throws IOException, InterruptedException {
        while (accepted < logins) {
            if (maySend.test(sent)) {
                for (Device device : devices) {
                    device.fillWindow(logins);
                }
            }
            if (accepted < sent) {
                receive();
            } else {
                TimeUnit.MILLISECONDS.sleep(1);
            }
        }
    }

    private void receive() throws IOException {
        if (selector.select(ANSWER_LIMIT_MILLIS) == 0) {
            throw new IOException((sent - accepted) + " logins got no answer");
        }
        for (SelectionKey key : selector.selectedKeys()) {
            ((Device) key.attachment()).receive();
        }
        selector.selectedKeys().clear();
    }

    private final class Device {

        private final DatagramChannel channel = DatagramChannel.open();
        private final RadiusRequests requests = new RadiusRequests(random, BenchmarkServers.SECRET);
        private final byte[][] unanswered = new byte[256][];
        private final Attribute address;
        private int inFlight;
        private int nextIdentifier = -1;

        Device(byte[] source, int port) throws IOException {
            address = Attribute.of(Attribute.NAS_IP_ADDRESS, source);
            channel.bind(new InetSocketAddress(InetAddress.getByAddress(source), 0));
            channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
        }

        /** An identifier is not used again before its answer has come. */
        void fillWindow(long logins) throws IOException {
            while (inFlight < WINDOW
                    && sent < logins
                    && (nextIdentifier < 0 || unanswered[nextIdentifier] == null)) {
                int user = random.nextInt(BenchmarkServers.USERS);
                byte[] request =
                        login(
                                requests,
                                user,
                                withStation ? List.of(address, station(user)) : List.of(address));
                unanswered[request[1] & 0xff] = request;
                nextIdentifier = (request[1] + 1) & 0xff;
                channel.write(ByteBuffer.wrap(request));
                inFlight++;
                sent++;
            }
        }

        void receive() throws IOException {
            while (inFlight > 0 && channel.read(buffer.clear()) > 0) {
                try {
                    count(Packet.read(buffer.flip()));
                } catch (MalformedPacketException e) {
                    throw new IOException("an answer is malformed", e);
                }
            }
        }

        private void count(Packet answer) throws IOException {
            byte[] request = unanswered[answer.identifier()];
            if (request == null
                    || !requests.isAnswered(request, answer)
                    || answer.code() != Packet.ACCESS_ACCEPT) {
                throw new IOException("an answer is not a valid Access-Accept: " + answer.code());
            }
            unanswered[answer.identifier()] = null;
            inFlight--;
            accepted++;
        }
    }

    private static Attribute station(int user) {
        byte[] mac = ByteBuffer.allocate(6).put((byte) 2).putInt(2, user).array();
        return RadiusRequests.text(
                Attribute.CALLING_STATION_ID,
                HexFormat.ofDelimiter("-").withUpperCase().formatHex(mac));
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (Device device : devices) {
            device.channel.close();
        }
    }
}
