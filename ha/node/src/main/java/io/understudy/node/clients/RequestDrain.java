package io.understudy.node.clients;

import io.understudy.host.connection.ConnectionTable;
import io.understudy.host.connection.TcpConnection;
import io.understudy.host.connection.TcpConnection.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Waits until the requests that are running at some addresses have been answered. */
record RequestDrain(ConnectionTable table, Set<Address> addresses, LongSupplier nanos) {
    static final Duration LIMIT = Duration.ofSeconds(2);

    /** The kernel does not show whether a forwarded connection is idle. */
    private static final long FORWARDED_MILLIS = 500;

    private static final long POLL_MILLIS = 5;

    void await() throws IOException, InterruptedException {
        long began = nanos.getAsLong();
        Set<TcpConnection> running = running(0);
        while (!running.isEmpty() && nanos.getAsLong() - began < LIMIT.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            running.retainAll(running(TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - began)));
        }
    }

    private Set<TcpConnection> running(long elapsedMillis) throws IOException {
        Set<TcpConnection> running = new HashSet<>();
        table.activity(
                (connection, activity) -> {
                    if (activity.hasRequestOlderThan(elapsedMillis)) {
                        running.add(connection);
                    }
                });
        if (elapsedMillis < FORWARDED_MILLIS) {
            table.forwarded(running::add);
        }
        running.removeIf(one -> !addresses.contains(one.local()));
        return running;
    }
}
