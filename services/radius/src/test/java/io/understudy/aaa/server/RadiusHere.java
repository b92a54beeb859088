package io.understudy.aaa.server;

import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.part.health.Health;
import io.understudy.part.health.ServiceFault;
import io.understudy.testsupport.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A server on this host's loopback, and a device that asks it. */
final class RadiusHere implements Closeable {

    static final String SECRET = "shared-by-both";

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final Path directory;
    private final int limit;
    private final String more;
    private final DatagramSocket device = new DatagramSocket(0, LOOPBACK);
    private final int loginPort = FreePorts.next();
    private final int accountingPort = FreePorts.next();
    private RadiusServer server;

    RadiusHere(Path directory, String policy) throws IOException {
        this(directory, policy, 5_000);
    }

    RadiusHere(Path directory, String policy, int limit) throws IOException {
        this(directory, policy, limit, "");
    }

    /**
     * @param more lines of its settings
     */
    RadiusHere(Path directory, String policy, int limit, String more) throws IOException {
        this.directory = directory;
        this.limit = limit;
        this.more = more;
        Files.writeString(directory.resolve("policy.yaml"), policy);
        start();
    }

    private void start() throws IOException {
        Path file = directory.resolve("radius.properties");
        Files.writeString(
                file,
                """
                node.name=alpha
                radius.addresses=127.0.0.1, ::1
                radius.auth-port=%d
                radius.acct-port=%d
                radius.limit-per-device=%d
                %s
                data.directory=data
                %s
                """
                        .formatted(
                                loginPort,
                                accountingPort,
                                limit,
                                more.contains("database.addresses")
                                        ? ""
                                        : "radius.policy-file=policy.yaml",
                                more));
        server = new RadiusServer(RadiusSettings.read(file, Map.of(), "host"), Clock.systemUTC());
    }

    void restart() throws IOException {
        server.close();
        start();
    }

    Health health() {
        return server.checkHealth();
    }

    List<ServiceFault> faults() {
        return server.faults();
    }

    int loginPort() {
        return loginPort;
    }

    int accountingPort() {
        return accountingPort;
    }

    Path data() {
        return directory.resolve("data");
    }

    /**
     * Returns the answer to a login, which is asked again as a device does; empty if none comes.
     */
    Optional<Packet> ask(byte[] request) throws IOException, MalformedPacketException {
        for (int i = 0; i < 15; i++) {
            Optional<Packet> answer = once(request);
            if (answer.isPresent()) {
                return answer;
            }
        }
        return Optional.empty();
    }

    /** Returns what comes after one try: mostly nothing is expected then. */
    Optional<Packet> once(byte[] request) throws IOException, MalformedPacketException {
        send(request);
        Optional<Packet> answer = answer();
        while (answer.isPresent() && answer.get().identifier() != (request[1] & 0xff)) {
            answer = answer();
        }
        return answer;
    }

    void send(byte[] request) throws IOException {
        device.send(new DatagramPacket(request, request.length, LOOPBACK, loginPort));
    }

    Optional<Packet> answer() throws IOException, MalformedPacketException {
        DatagramPacket answer = new DatagramPacket(new byte[5000], 5000);
        device.setSoTimeout(700);
        try {
            device.receive(answer);
        } catch (SocketTimeoutException e) {
            return Optional.empty();
        }
        return Optional.of(
                Packet.read(ByteBuffer.wrap(Arrays.copyOf(answer.getData(), answer.getLength()))));
    }

    @Override
    public void close() throws IOException {
        device.close();
        server.close();
    }
}
