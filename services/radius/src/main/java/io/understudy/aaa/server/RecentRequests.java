package io.understudy.aaa.server;

import io.understudy.aaa.packet.Packet;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * The requests of the last seconds with their answers, so that a repeated one gets the same answer
 * and is worked on once (RFC 5080, section 2.2.2). For one thread; answers may come from others.
 */
final class RecentRequests {

    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(15);

    /**
     * A device without an answer by then gets a new try: the work on its first one was given up.
     */
    private static final long WORKED_ON_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int MOST = 200_000;

    private final Map<Key, Request> requests = new LinkedHashMap<>();
    private LongConsumer responseTimes = nanos -> {};

    private record Key(InetSocketAddress from, int identifier) {}

    /** A request that was seen. */
    final class Request {
        private final byte[] authenticator;
        private final long seen;
        private volatile byte[] answer;
        private volatile boolean exempt;
        private int resent;

        private Request(byte[] authenticator, long seen) {
            this.authenticator = authenticator;
            this.seen = seen;
        }

        /** Returns what was answered; null as long as nothing was. */
        byte[] answer() {
            return answer;
        }

        boolean awaitsAnswer() {
            return answer == null && !exempt;
        }

        /** Notes that a missing answer is reported elsewhere. */
        void exempt() {
            exempt = true;
        }

        /** Counts that the answer is sent again, and returns how often that has happened. */
        int countResend() {
            return ++resent;
        }

        void answered(byte[] bytes) {
            answer = bytes;
            responseTimes.accept(System.nanoTime() - seen);
        }
    }

    void reportResponseTimes(LongConsumer observer) {
        responseTimes = observer;
    }

    /** Returns the request if it was seen before; null if it is new, and then it is seen now. */
    Request repeated(Packet packet, InetSocketAddress from, long nanos) {
        Key key = new Key(from, packet.identifier());
        Request before = requests.get(key);
        if (before != null
                && nanos - before.seen < (before.answer == null ? WORKED_ON_NANOS : KEPT_NANOS)
                && Arrays.equals(before.authenticator, packet.authenticator())) {
            return before;
        }
        return null;
    }

    /** Remembers a new request; the device has given up what it asked under the same number. */
    Request begin(Packet packet, InetSocketAddress from, long nanos) {
        Key key = new Key(from, packet.identifier());
        requests.remove(key);
        Request request = new Request(packet.authenticator(), nanos);
        requests.put(key, request);
        forget(nanos);
        return request;
    }

    private void forget(long nanos) {
        Iterator<Request> oldest = requests.values().iterator();
        while (oldest.hasNext()
                && (nanos - oldest.next().seen >= KEPT_NANOS || requests.size() > MOST)) {
            oldest.remove();
        }
    }
}
