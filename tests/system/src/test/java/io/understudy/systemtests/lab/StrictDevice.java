package io.understudy.systemtests.lab;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A switch with the usual patience: it asks its first server three times, three seconds each, then
 * the next one, and asks a server that has been silent for that long no more. It heeds no ICMP.
 */
final class StrictDevice {

    private static final int TRIES = 3;
    private static final int PATIENCE_MILLIS = 3_000;
    private static final int PORT = 1812;
    private static final int LONGEST = 4096;

    private final List<InetAddress> servers;
    private final Set<InetAddress> givenUp = ConcurrentHashMap.newKeySet();

    StrictDevice(List<InetAddress> servers) {
        this.servers = List.copyOf(servers);
    }

    /**
     * Returns the answer to a request.
     *
     * @throws IOException if no server is left: such a device lets nobody in for minutes
     */
    byte[] ask(byte[] request) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            for (InetAddress server : servers) {
                for (int i = 0; i < TRIES && !givenUp.contains(server); i++) {
                    socket.send(new DatagramPacket(request, request.length, server, PORT));
                    byte[] answer = answer(socket, request[1]);
                    if (answer.length > 0) {
                        return answer;
                    }
                }
                givenUp.add(server);
            }
            throw new IOException("all of " + servers + " are given up");
        }
    }

    private static byte[] answer(DatagramSocket socket, byte identifier) throws IOException {
        DatagramPacket datagram = new DatagramPacket(new byte[LONGEST], LONGEST);
        try {
            do {
                socket.receive(datagram);
            } while (datagram.getData()[1] != identifier);
            return Arrays.copyOf(datagram.getData(), datagram.getLength());
        } catch (SocketTimeoutException e) {
            return new byte[0];
        }
    }

    /** Returns the servers that it asks no more. */
    Set<InetAddress> givenUp() {
        return Set.copyOf(givenUp);
    }
}
