package io.understudy.cli.compare;

import io.understudy.aaa.packet.HopKey;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Sends Access-Requests to one server, one at a time and at a limited rate. */
final class ServerConnection implements Closeable {

    private static final int ATTEMPTS = 3;
    private static final int MAX_UNANSWERED = 3;

    private final DatagramSocket socket = new DatagramSocket();
    private final InetSocketAddress server;
    private final byte[] secret;
    private final RadiusRequests encoder;
    private final Pacer pacer;
    private final Duration timeout;

    /** A server that does not answer its first request is given up at once. */
    private int unansweredLeft = 1;

    /**
     * @param perSecond packets at most, retransmissions included
     * @param timeout of each attempt
     */
    ServerConnection(InetSocketAddress server, byte[] secret, int perSecond, Duration timeout)
            throws IOException {
        this.server = server;
        this.secret = secret;
        this.encoder = new RadiusRequests(new SecureRandom(), secret);
        this.pacer = new Pacer(perSecond, System.nanoTime());
        this.timeout = timeout;
    }

    /** Returns the answer, or {@link Answer#NONE} if no attempt got one with the right secret. */
    Answer ask(LoginRequest login, byte[] nonce) throws IOException, InterruptedException {
        if (!socket.isConnected()) {
            socket.connect(server);
        }
        byte[] request = login.encode(encoder, nonce);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            TimeUnit.NANOSECONDS.sleep(pacer.reserve(System.nanoTime()));
            Answer answer = attempt(request);
            if (answer.result() != Answer.Result.NONE) {
                unansweredLeft = MAX_UNANSWERED;
                return answer;
            }
        }
        unansweredLeft--;
        return Answer.NONE;
    }

    /** Returns whether it is pointless to ask again. */
    boolean isSilent() {
        return unansweredLeft <= 0;
    }

    /** Returns the address from which requests leave, which the server must know as a client. */
    String source() {
        return socket.getLocalAddress().getHostAddress();
    }

    private Answer attempt(byte[] request) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            socket.send(new DatagramPacket(request, request.length));
            for (long left = timeout.toMillis();
                    left > 0;
                    left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())) {
                socket.setSoTimeout((int) left);
                DatagramPacket datagram =
                        new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST);
                socket.receive(datagram);
                Answer answer = decode(request, datagram);
                if (answer.result() != Answer.Result.NONE) {
                    return answer;
                }
            }
            return Answer.NONE;
        } catch (SocketTimeoutException | PortUnreachableException e) {
            return Answer.NONE;
        }
    }

    private Answer decode(byte[] request, DatagramPacket datagram) {
        try {
            Packet packet =
                    Packet.read(ByteBuffer.wrap(datagram.getData(), 0, datagram.getLength()));
            if (!encoder.isAnswered(request, packet)) {
                return Answer.NONE;
            }
            HopKey key = new HopKey(secret, Arrays.copyOfRange(request, 4, 20));
            return new Answer(
                    Answer.Result.of(packet),
                    packet.attributes().stream().map(key::decrypt).toList());
        } catch (MalformedPacketException e) {
            return Answer.NONE;
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
