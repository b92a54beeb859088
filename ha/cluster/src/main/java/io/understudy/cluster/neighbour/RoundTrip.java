package io.understudy.cluster.neighbour;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures the round trip to a member by TCP handshakes. Its kernel answers them, so the load of
 * its host does not count, and neither does whether anything listens yet.
 */
public final class RoundTrip {

    private static final int ATTEMPTS = 3;
    private static final int LIMIT_MILLIS = 900;

    private RoundTrip() {}

    /** Returns the shortest of a few measurements; empty if the host does not answer. */
    public static Optional<Duration> to(String address, int port) {
        InetSocketAddress target = new InetSocketAddress(address, port);
        return Stream.generate(() -> once(target))
                .limit(ATTEMPTS)
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    private static Optional<Duration> once(InetSocketAddress target) {
        long began = System.nanoTime();
        try (Socket socket = new Socket()) {
            socket.connect(target, LIMIT_MILLIS);
        } catch (ConnectException refused) {
            // The refusal has made the same trip.
        } catch (IOException silent) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofNanos(System.nanoTime() - began));
    }
}
