package io.understudy.host.connection;

/**
 * The recent traffic of a connection, as the server's kernel sees it.
 *
 * @param queued whether data is unread or unacknowledged, or the handshake is incomplete
 */
public record SocketActivity(
        boolean queued,
        long sinceReceivedMillis,
        long sinceSentMillis,
        long roundTripMillis,
        long segmentsIn,
        long segmentsOut) {
    /**
     * A client may pause this long between the steps of a request, such as after a TLS handshake.
     */
    private static final long PAUSE_MILLIS = 100;

    /** After this long, the client's last message probably needs no answer. */
    private static final long UNANSWERED_MILLIS = 3_000;

    /** With more segments it is a session, which may never pause. */
    private static final long SEGMENTS_OF_A_REQUEST = 10;

    /** Estimates whether a request that began more than {@code millis} ago is still running. */
    public boolean hasRequestOlderThan(long millis) {
        if (segmentsIn > SEGMENTS_OF_A_REQUEST && segmentsOut > SEGMENTS_OF_A_REQUEST) {
            return sinceSentMillis > millis && awaitsAnswer();
        }
        return queued
                || awaitsRequest()
                || awaitsAnswer()
                || Math.min(sinceReceivedMillis, sinceSentMillis)
                        < PAUSE_MILLIS + 2 * roundTripMillis;
    }

    /** A busy client may be slow to send on a new connection, above all on one that was held. */
    private boolean awaitsRequest() {
        return segmentsIn == 0 && segmentsOut == 0 && sinceReceivedMillis < UNANSWERED_MILLIS;
    }

    private boolean awaitsAnswer() {
        return segmentsIn > 0
                && sinceReceivedMillis < UNANSWERED_MILLIS
                && (segmentsOut == 0 || sinceReceivedMillis < sinceSentMillis);
    }
}
