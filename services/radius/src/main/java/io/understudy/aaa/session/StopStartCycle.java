package io.understudy.aaa.session;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Matches the records of a device that sends a Stop and a Start in place of each interim update, as
 * pfSense's portal can. The session ID stays, and the byte counters start again. Each cycle gets a
 * row, so that records can still come twice or out of order.
 */
final class StopStartCycle {
    private static final String CAUSE = "NAS-Request";
    private static final Duration RETRANSMISSION = Duration.ofSeconds(30);
    private static final Duration GAP = Duration.ofSeconds(5);
    private static final long SHORTEST_SECONDS = 10;

    private final SessionEvent event;
    private final List<Session> rows;

    /** The rows that a Stop has ended without any update before it. */
    private final List<Session> ended;

    /**
     * @param rows those with the event's key and station
     */
    StopStartCycle(SessionEvent event, List<Session> rows) {
        this.event = event;
        this.rows = rows;
        ended =
                rows.stream()
                        .filter(
                                row ->
                                        row.stopped != null
                                                && !row.hasPresumedEnd()
                                                && row.interval == 0)
                        .toList();
    }

    /** Returns whether a Start begins the next cycle, and is not the late Start of an ended row. */
    boolean resumes() {
        return ended.stream()
                .anyMatch(
                        row ->
                                follows(event.at(), row)
                                        && Duration.between(row.began, event.at())
                                                        .compareTo(SessionMatcher.ROUNDING)
                                                > 0
                                        && (CAUSE.equals(row.cause)
                                                || isContinuation(row)
                                                || (row.seconds >= SHORTEST_SECONDS
                                                        && hasHadStart(row))));
    }

    /** A row that was created by its Stop began exactly its length before it. */
    private static boolean hasHadStart(Session row) {
        return !row.began.plusSeconds(row.seconds).equals(row.stopped);
    }

    private static boolean follows(Instant start, Session row) {
        return !start.isBefore(row.stopped) && start.isBefore(row.stopped.plus(GAP));
    }

    /** Returns whether the event is a Stop of such a device. */
    boolean applies() {
        return event.kind() == SessionEvent.Kind.STOP
                && (ended.stream().anyMatch(row -> CAUSE.equals(row.cause))
                        || rows.stream().anyMatch(this::isContinuation));
    }

    private boolean isContinuation(Session next) {
        return next.interval == 0
                && ended.stream().anyMatch(row -> !row.equals(next) && follows(next.began, row));
    }

    /** Returns the row that a Stop belongs to; empty if its Start is missing. */
    Optional<Session> find() {
        Optional<Session> repeated =
                ended.stream()
                        .filter(row -> row.received == event.received() && row.sent == event.sent())
                        .min(Comparator.comparing(this::distance));
        return repeated.filter(row -> distance(row).compareTo(RETRANSMISSION) < 0)
                .or(
                        () ->
                                rows.stream()
                                        .filter(
                                                row ->
                                                        !ended.contains(row)
                                                                && !row.began.isAfter(event.at())
                                                                && (row.stopped == null
                                                                        || event.began()
                                                                                .isBefore(
                                                                                        row.stopped)))
                                        .max(Comparator.comparing(row -> row.began)))
                .or(() -> repeated);
    }

    private Duration distance(Session row) {
        return Duration.between(row.stopped, event.at()).abs();
    }

    /** Returns when the event's row began, if its Start is missing. */
    Instant began() {
        return ended.stream()
                .map(row -> row.stopped)
                .filter(stop -> stop.isAfter(event.began()) && !stop.isAfter(event.at()))
                .max(Comparator.naturalOrder())
                .orElse(event.began());
    }

    /** The reported time may count from the login, and so include earlier rows. */
    void limitTime(Session row) {
        if (ended.stream()
                .anyMatch(
                        earlier ->
                                earlier.began.isBefore(row.began)
                                        && earlier.stopped.isAfter(
                                                event.began().plus(SessionMatcher.ROUNDING)))) {
            row.seconds =
                    Math.min(
                            row.seconds,
                            Duration.between(row.began, row.stopped).plusMillis(500).toSeconds());
        }
    }
}
