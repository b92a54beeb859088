package io.understudy.part.health;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends a request to one port of the own service, with retries. The addresses are chosen anew for
 * each attempt, because a virtual address may arrive or leave during the probe.
 */
public final class PortProbe {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    private static final Duration LEAST_TIMEOUT = Duration.ofMillis(500);

    /** One request in the service's protocol. */
    public interface Request {
        /**
         * Returns when the service has answered.
         *
         * @throws IOException if it has not within {@code timeout}
         */
        void send(InetSocketAddress target, Duration timeout) throws IOException;
    }

    private PortProbe() {}

    /** Returns an address that gave no answer within {@code limit}; empty if all answered. */
    public static Optional<InetSocketAddress> findSilent(
            Supplier<List<InetAddress>> addresses, int port, Duration limit, Request request) {
        long deadline = System.nanoTime() + limit.toNanos();
        Optional<InetSocketAddress> silent = attempt(addresses.get(), port, deadline, request);
        try {
            // The last attempt begins after the deadline, which a pause of the JVM may have used
            // up.
            for (boolean last = false; silent.isPresent() && !last; ) {
                TimeUnit.NANOSECONDS.sleep(RETRY_PAUSE.toNanos());
                last = System.nanoTime() - deadline >= 0;
                silent = attempt(addresses.get(), port, deadline, request);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return silent.filter(target -> addresses.get().contains(target.getAddress()));
    }

    private static Optional<InetSocketAddress> attempt(
            List<InetAddress> addresses, int port, long deadline, Request request) {
        for (InetAddress address : addresses) {
            InetSocketAddress target = new InetSocketAddress(address, port);
            long left = Math.max(LEAST_TIMEOUT.toNanos(), deadline - System.nanoTime());
            try {
                request.send(target, Duration.ofNanos(left));
            } catch (IOException e) {
                return Optional.of(target);
            }
        }
        return Optional.empty();
    }

    /** Sends one request, and returns whether it was answered within half a second. */
    public static boolean answers(InetAddress address, int port, Request request) {
        return attempt(List.of(address), port, System.nanoTime(), request).isEmpty();
    }

    /** The request that only opens a TCP connection. */
    public static void connect(InetSocketAddress target, Duration timeout) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(target, (int) timeout.toMillis());
        }
    }

    /** Returns the result for an address that {@link #findSilent} named. */
    public static Health noAnswer(Health.Status status, InetSocketAddress target) {
        return Health.of(
                status,
                "heard.health-no-answer",
                target.getAddress().getHostAddress(),
                target.getPort());
    }
}
