package io.understudy.aaa.device;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * A device that knows several servers, as a switch does: it asks the first one, again after a
 * second, and then the next. It stays with the one that answered last.
 */
public final class AccessSwitch implements Closeable {

    private static final int TRIES = 2;
    private static final int PATIENCE_MILLIS = 1000;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<InetAddress> servers;
    private final int loginPort;
    private final int accountingPort;
    private final RadiusRequests requests;
    private final DatagramSocket socket;
    private int current;

    /**
     * @param servers the first is asked first
     * @param random for what must differ from request to request
     */
    public AccessSwitch(
            List<InetAddress> servers,
            int loginPort,
            int accountingPort,
            String secret,
            Random random)
            throws IOException {
        this.servers = List.copyOf(servers);
        this.loginPort = loginPort;
        this.accountingPort = accountingPort;
        this.requests = new RadiusRequests(random, secret);
        this.socket = new DatagramSocket();
        socket.setSoTimeout(PATIENCE_MILLIS);
    }

    /**
     * Logs a user in by PAP.
     *
     * @return whether the user was let in
     * @throws IOException if no server answers in time
     */
    public boolean logIn(String user, String password) throws IOException {
        byte[] authenticator = requests.authenticator();
        byte[] request =
                requests.login(
                        true,
                        authenticator,
                        RadiusRequests.text(Attribute.USER_NAME, user),
                        requests.password(password, authenticator),
                        of("NAS-Port-Type", "Ethernet"),
                        of("NAS-Port-Id", port(user)),
                        of("Calling-Station-Id", station(user)));
        return ask(request, loginPort).code() == Packet.ACCESS_ACCEPT;
    }

    /**
     * Tells of a session; returns when a server has it.
     *
     * @param kind {@code Start}, {@code Interim-Update} or {@code Stop}
     * @throws IOException if no server answers in time
     */
    public void account(String kind, String session, String user, long seconds) throws IOException {
        byte[] request =
                requests.accounting(
                        of("Acct-Status-Type", kind),
                        of("Acct-Session-Id", session),
                        of("User-Name", user),
                        of("NAS-Port-Id", port(user)),
                        of("Calling-Station-Id", station(user)),
                        of("Acct-Input-Octets", Long.toString(seconds * 40_000)),
                        of("Acct-Output-Octets", Long.toString(seconds * 250_000)),
                        of("Acct-Session-Time", Long.toString(seconds)));
        ask(request, accountingPort);
    }

    /** Each user's machine has a plug of its own. */
    private static String port(String user) {
        return "Gi1/0/" + (Math.floorMod(user.hashCode(), 48) + 1);
    }

    private static String station(String user) {
        String digits = String.format("%08x", user.hashCode());
        return "02-00-" + digits.replaceAll("(..)(?!$)", "$1-");
    }

    private static Attribute of(String name, String value) {
        return Dictionary.named(name).orElseThrow().with(value, 0);
    }

    private Packet ask(byte[] request, int port) throws IOException {
        long began = System.nanoTime();
        while (System.nanoTime() - began < LIMIT.toNanos()) {
            for (int i = 0; i < TRIES; i++) {
                InetAddress server = servers.get(current);
                socket.send(new DatagramPacket(request, request.length, server, port));
                Packet answer = answer(request);
                if (answer != null) {
                    return answer;
                }
            }
            current = (current + 1) % servers.size();
        }
        throw new IOException("no server has answered within " + LIMIT.toSeconds() + " s");
    }

    /** Returns the answer to a request; null if it does not come. Late ones to others are left. */
    private Packet answer(byte[] request) throws IOException {
        DatagramPacket datagram = new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST);
        try {
            Packet answer;
            do {
                socket.receive(datagram);
                answer = Packet.read(ByteBuffer.wrap(datagram.getData(), 0, datagram.getLength()));
            } while (!requests.isAnswered(request, answer));
            return answer;
        } catch (SocketTimeoutException | PortUnreachableException e) {
            return null;
        } catch (MalformedPacketException e) {
            throw new IOException("a server answers with no RADIUS packet", e);
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
