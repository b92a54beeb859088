package io.understudy.aaa.session;

import io.understudy.aaa.session.SessionEvent.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which session an accounting record belongs to. Device and session ID are not enough:
 * devices reuse IDs, even for several clients at once, and records come late, twice or out of
 * order.
 */
final class SessionMatcher {

    /** How long a device is expected to repeat a record. */
    static final Duration REPETITION = Duration.ofHours(1);

    /** By how much two timestamps of one device may disagree. */
    static final Duration ROUNDING = Duration.ofSeconds(2);

    private final SessionEvent event;
    private final SessionClient client;

    SessionMatcher(SessionEvent event) {
        this.event = event;
        this.client = SessionClient.of(event);
    }

    /** Finds the event's session among those with its key; empty if it begins a new one. */
    Optional<Session> find(List<Session> sameKey) {
        boolean start = event.kind() == Kind.START;
        StopStartCycle cycle = cycle(sameKey);
        if (cycle.applies()) {
            return cycle.find();
        }
        boolean resumes = start && cycle.resumes();
        return sameKey.stream()
                .filter(this::isCompatible)
                .filter(
                        session ->
                                !resumes
                                        || session.stopped == null
                                        || session.stopped.isAfter(event.at()))
                .filter(session -> start ? isStartOf(session) : continues(session))
                .min(
                        Comparator.comparingInt(this::rank)
                                .thenComparing(
                                        session ->
                                                !SessionClient.of(session)
                                                        .port()
                                                        .equals(client.port()))
                                .thenComparing(this::startDistance));
    }

    StopStartCycle cycle(List<Session> sameKey) {
        return new StopStartCycle(event, sameKey.stream().filter(this::isCompatible).toList());
    }

    /**
     * Routers behind NAT may state the same address, and one router's public address may change.
     */
    private boolean isCompatible(Session session) {
        return client.isCompatible(SessionClient.of(session), event.kind() == Kind.START)
                && (!session.isFromOtherClient(event)
                        || startsWithin(session, Session.INACCURACY)
                        || (!client.station().isEmpty()
                                && client.station().equals(SessionClient.of(session).station())));
    }

    /** Returns whether the new session that the event begins proves another one to be over. */
    boolean supersedes(Session older) {
        return older.began.plus(Session.INACCURACY).isBefore(event.began())
                && !older.isFromOtherClient(event)
                && !client.isElsewhere(SessionClient.of(older));
    }

    private int rank(Session session) {
        if (Session.REBOOT.equals(session.cause)) {
            return 2;
        }
        return startsWithin(session, Session.INACCURACY) || isRepeatedStop(session) ? 0 : 1;
    }

    private boolean isStartOf(Session session) {
        Instant at = event.at();
        Instant last = session.stopped == null ? session.updated : session.stopped;
        if (startsWithin(session, ROUNDING) || (at.isAfter(session.began) && at.isBefore(last))) {
            return true;
        }
        boolean certain = event.timestamped() || Session.REBOOT.equals(session.cause);
        if (session.stopped != null && certain && !at.isBefore(last)) {
            return false;
        }
        boolean onlyStarted = session.stopped == null && session.seconds == 0 && at.isAfter(last);
        return startsWithin(session, onlyStarted ? REPETITION : Session.INACCURACY);
    }

    private boolean continues(Session session) {
        Duration tolerance = event.timestamped() ? ROUNDING : Session.INACCURACY;
        if (event.at().plus(tolerance).isBefore(session.began)) {
            return false;
        }
        if (session.stopped == null) {
            // A record that the device held back without saying so seems to begin later.
            return event.seconds() == 0
                    || event.seconds() >= session.seconds
                    || event.began().isBefore(session.updated.plus(Session.INACCURACY));
        }
        boolean presumedEnd =
                Session.LOST.equals(session.cause) || Session.REBOOT.equals(session.cause);
        return event.began().isBefore(session.stopped)
                || startsWithin(session, presumedEnd ? Session.INACCURACY : ROUNDING)
                || (Session.LOST.equals(session.cause) && event.seconds() == 0)
                || isRepeatedStop(session)
                || isLateUpdate(session);
    }

    private boolean isRepeatedStop(Session session) {
        return event.kind() == Kind.STOP
                && hasJustEnded(session)
                && (event.seconds() == session.seconds || event.seconds() == 0)
                && (event.received() == session.received || event.received() == 0);
    }

    private boolean isLateUpdate(Session session) {
        return event.kind() == Kind.INTERIM
                && hasJustEnded(session)
                && event.seconds() <= session.seconds
                && event.received() <= session.received;
    }

    private boolean hasJustEnded(Session session) {
        return session.stopped != null && event.at().isBefore(session.stopped.plus(REPETITION));
    }

    private boolean startsWithin(Session session, Duration limit) {
        return startDistance(session).compareTo(limit) <= 0;
    }

    private Duration startDistance(Session session) {
        return Duration.between(session.began, event.began()).abs();
    }
}
