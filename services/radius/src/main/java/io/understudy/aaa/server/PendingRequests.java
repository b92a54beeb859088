package io.understudy.aaa.server;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Finds the requests that were accepted for processing and never answered. Thread-safe. */
final class PendingRequests {

    /** Longer than the directory may take. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_PENDING = 20_000;

    private final Deque<Pending> pending = new ArrayDeque<>();

    private record Pending(RecentRequests.Request request, InetAddress from, long since) {}

    synchronized void add(RadiusCall call, long now) {
        if (call.request().awaitsAnswer() && pending.size() < MAX_PENDING) {
            pending.add(new Pending(call.request(), call.from().getAddress(), now));
        }
    }

    /** Removes the overdue requests, and returns the sender of each. */
    synchronized List<InetAddress> removeOverdue(long now) {
        pending.removeIf(one -> !one.request().awaitsAnswer());
        List<InetAddress> senders = new ArrayList<>();
        while (!pending.isEmpty() && now - pending.peek().since() > TIMEOUT_NANOS) {
            senders.add(pending.remove().from());
        }
        return senders;
    }
}
