package io.understudy.core.recovery;

import io.understudy.core.lease.Lease;
import io.understudy.core.peer.Contact;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Lets a peer that may be frozen claim first after a network outage, so that its processes resume.
 * This decides only who wins; safety does not depend on it.
 */
final class HeadStart {

    /** A read that the voters leave unanswered for so long shows an outage on this side too. */
    private static final Duration OUTAGE = Duration.ofMillis(150);

    /** After an outage the peer's heartbeat gets so long to arrive. */
    private static final Duration LISTEN = Duration.ofMillis(300);

    static final Duration LIMIT = Duration.ofSeconds(2);

    private HeadStart() {}

    /** Notes an answered read; call it before the lease's state takes the answer. */
    static void read(Turn t, Lease lease) {
        if (!t.settings.freezes() || !t.s.lease.everRead()) {
            return;
        }
        boolean late =
                t.s.lease.call().filter(c -> t.now.isAfter(c.asked().plus(OUTAGE))).isPresent();
        if (late || !t.s.lease.votersAnswer()) {
            t.s.freeze.reconnected(t.now);
        } else if (!lease.isFree()
                && t.s.freeze.reconnectedAt().filter(at -> isOver(t, at)).isPresent()) {
            t.s.freeze.forgetOutage();
        }
    }

    private static boolean isOver(Turn t, Moment begun) {
        return !t.now.isBefore(begun.plus(LIMIT));
    }

    /** Returns whether this node leaves a lease that the peer has lost to that peer for now. */
    static boolean isGiven(Turn t) {
        Situation s = t.s;
        if (!t.settings.freezes()
                || !s.lease.current().isFree()
                || s.facts.contact() == Contact.GONE) {
            return false;
        }
        // Only a peer that runs can have released the lease.
        boolean released = s.lease.current().holder().isEmpty();
        Optional<Moment> begun =
                s.freeze
                        .reconnectedAt()
                        .or(() -> Optional.of(s.lease.since()).filter(since -> released));
        if (!s.facts.heardByMain()) {
            return !s.freeze.peerLost()
                    && begun.filter(at -> !t.reached(at.plus(LISTEN))).isPresent();
        }
        boolean gaveUp =
                s.facts
                        .peer()
                        .filter(p -> p.phase() == Phase.STANDBY || p.phase() == Phase.STOPPED)
                        .filter(p -> !p.frozen())
                        .isPresent();
        return !gaveUp && begun.filter(at -> !t.reached(at.plus(t.rules.headStart()))).isPresent();
    }
}
