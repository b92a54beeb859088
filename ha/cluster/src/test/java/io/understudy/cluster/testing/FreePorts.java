package io.understudy.cluster.testing;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.Random;

/** Ports for the members of a test. */
public final class FreePorts {

    private static final int BLOCK = 4;

    private FreePorts() {}

    /**
     * Returns a port that is free on each of {@code addresses}, with the three after it: below
     * those that the kernel gives to outgoing connections, as members connect at once.
     */
    public static int onAll(Collection<String> addresses) {
        Random random = new Random(System.nanoTime() ^ ProcessHandle.current().pid());
        for (int attempt = 0; attempt < 100; attempt++) {
            int first = 20_000 + BLOCK * random.nextInt(3_000);
            if (addresses.stream().allMatch(address -> isFree(address, first))) {
                return first;
            }
        }
        throw new IllegalStateException("no free ports on " + addresses);
    }

    private static boolean isFree(String address, int first) {
        for (int port = first; port < first + BLOCK; port++) {
            // Not a listener: one whose close is still in progress would block the test's own bind.
            try (Socket stream = new Socket();
                    DatagramSocket datagrams = new DatagramSocket(null)) {
                InetSocketAddress place =
                        new InetSocketAddress(InetAddress.getByName(address), port);
                stream.setReuseAddress(true);
                stream.bind(place);
                datagrams.bind(place);
            } catch (IOException taken) {
                return false;
            }
        }
        return true;
    }
}
