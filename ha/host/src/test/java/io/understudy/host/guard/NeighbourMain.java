package io.understudy.host.guard;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * A host that asks an address again and again, at a port where only the kernel answers. Reads lines
 * {@code ADDRESS MILLIS}; asks for so long, or until a question stays without an answer; prints
 * {@code answered}, or when it asked the last one that was answered (0: none).
 */
final class NeighbourMain {

    /** Less than the second after which a kernel repeats a question. */
    private static final int PATIENCE_MILLIS = 500;

    private NeighbourMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] words = line.split(" ");
            System.out.println(ask(new InetSocketAddress(words[0], 9), Long.parseLong(words[1])));
        }
    }

    private static String ask(InetSocketAddress to, long millis)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        long answered = 0;
        do {
            long asked = System.nanoTime();
            try (Socket socket = new Socket()) {
                socket.connect(to, PATIENCE_MILLIS);
            } catch (ConnectException refused) {
                answered = asked;
            } catch (SocketTimeoutException | NoRouteToHostException silent) {
                return Long.toString(answered);
            }
            Thread.sleep(1);
        } while (end - System.nanoTime() > 0);
        return "answered";
    }
}
