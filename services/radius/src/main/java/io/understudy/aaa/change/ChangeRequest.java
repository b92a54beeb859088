package io.understudy.aaa.change;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/** One order on its way to a device: sent again until there is an answer, or patience ends. */
final class ChangeRequest {

    private static final int TRIES = 4;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int ERROR_CAUSE = 101;
    private static final int NO_SUCH_SESSION = 503;

    private final RadiusRequests requests;
    private final boolean end;
    private final byte[] bytes;

    /**
     * @param end whether the session is to end, or to change
     * @param attributes which session it is, and what is to change
     */
    ChangeRequest(RadiusRequests requests, boolean end, boolean signed, Attribute... attributes) {
        this.requests = requests;
        this.end = end;
        this.bytes =
                requests.order(
                        end ? Packet.DISCONNECT_REQUEST : Packet.CHANGE_REQUEST,
                        signed,
                        attributes);
    }

    /**
     * Asks the device.
     *
     * @param from the address to which the device sends its own requests: it trusts no other
     * @param name what people call the device
     */
    ChangeAnswer ask(InetSocketAddress from, InetSocketAddress device, String name) {
        try (DatagramSocket socket = new DatagramSocket(from)) {
            socket.connect(device);
            for (int i = 0; i < TRIES; i++) {
                socket.send(new DatagramPacket(bytes, bytes.length));
                Packet answer = answer(socket);
                if (answer != null) {
                    return read(answer, name);
                }
            }
        } catch (IOException e) {
            return ChangeAnswer.of(
                    ChangeOutcome.SILENT, name + " cannot be reached: " + e.getMessage());
        }
        return ChangeAnswer.of(
                ChangeOutcome.SILENT,
                name
                        + " does not answer at "
                        + device.getAddress().getHostAddress()
                        + " port "
                        + device.getPort()
                        + ": it must accept CoA and Disconnect requests (RFC 5176) from"
                        + " this server, with the same secret, and its clock must be right"
                        + " within 5 minutes");
    }

    /** Returns the device's answer; null if none comes within a second. */
    private Packet answer(DatagramSocket socket) throws IOException {
        DatagramPacket datagram = new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST);
        long end = System.nanoTime() + PATIENCE_NANOS;
        long left = PATIENCE_NANOS;
        while (left > 0) {
            try {
                socket.setSoTimeout((int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(left)));
                socket.receive(datagram);
                Packet answer =
                        Packet.read(ByteBuffer.wrap(datagram.getData(), 0, datagram.getLength()));
                if (requests.isAnswered(bytes, answer)) {
                    return answer;
                }
            } catch (SocketTimeoutException e) {
                return null;
            } catch (PortUnreachableException | MalformedPacketException e) {
                // As if it had not come: the device may be about to listen.
            }
            left = end - System.nanoTime();
        }
        return null;
    }

    private ChangeAnswer read(Packet answer, String name) {
        if (answer.code() == (end ? Packet.DISCONNECT_ACK : Packet.CHANGE_ACK)) {
            return ChangeAnswer.of(
                    ChangeOutcome.DONE,
                    name + (end ? " has ended the session" : " has changed the session"));
        }
        int cause =
                answer.first(ERROR_CAUSE)
                        .filter(a -> a.value().length == 4)
                        .map(a -> ByteBuffer.wrap(a.value()).getInt())
                        .orElse(0);
        if (cause == NO_SUCH_SESSION) {
            return new ChangeAnswer(
                    ChangeOutcome.GONE, cause, name + " has no such session any more");
        }
        return new ChangeAnswer(
                ChangeOutcome.REFUSED, cause, name + " refuses: " + ChangeAnswer.meaning(cause));
    }

    /**
     * Reads a line like {@code Filter-Id = guests}.
     *
     * @throws IllegalArgumentException if it is none, with what is wrong
     */
    static Attribute attribute(String line) {
        String[] parts = line.split("=", 2);

        if (parts.length < 2) {
            throw new IllegalArgumentException("'" + line + "' is not a line like 'Filter-Id = x'");
        }
        String name = parts[0].strip().split(":", 2)[0];
        if (Dictionary.named(name).isEmpty()) {
            // This text is part of the REST contract.
            throw new IllegalArgumentException("'" + name + "' is not known here");
        }
        return Dictionary.parse(parts[0], parts[1].strip());
    }
}
