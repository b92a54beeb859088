package io.understudy.core.recovery;

import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The policy to go on without a majority (docs/internals/decisions/0024). While a voter is missing,
 * the holder is on record as the only one that counts; a holder that knows itself so recorded, on a
 * majority of disks and in its own epoch, may serve on beyond its lease: whoever wants to serve
 * instead has to ask a majority, and learns there that it may not.
 */
final class Pinning {

    /** A voter that is back by then was not missing: a restart, or a word that came late. */
    static final Duration AFTER = Duration.ofSeconds(2);

    private Pinning() {}

    /** Returns whether the holder is to be the only one that counts. */
    static boolean wanted(Turn t) {
        return t.settings.goesOn()
                && t.s.facts
                        .voterMissingSince()
                        .filter(since -> t.reached(since.plus(AFTER)))
                        .isPresent();
    }

    /**
     * Returns whether that is to be recorded now: by a holder that still has answers, for what
     * somebody wrote whom nobody answers would keep the other from serving, and help nobody.
     */
    static boolean toBeRecorded(Turn t) {
        return wanted(t)
                && ReplicationKeeping.renewedSince(t, t.s.facts.voterMissingSince().orElseThrow());
    }

    /**
     * Returns whether another may be let in: no voter is missing, and this node counts on no more
     * than a lease that others know of, or they could serve before it has stopped.
     */
    static boolean mayShare(Turn t) {
        boolean missing = t.settings.goesOn() && t.s.facts.voterMissingSince().isPresent();
        return !missing && !t.s.lease.beyond();
    }

    /**
     * Returns whether every node of the pair may serve as far as data is concerned: it has none.
     */
    static boolean forAll(Turn t) {
        return !t.settings.data().present() && !t.settings.alone();
    }

    static Set<NodeName> both(Turn t) {
        return Set.of(t.self(), t.peer());
    }

    /** Returns whether an instance without a database may be served by one other node only. */
    static boolean byAnother(Turn t, LedgerEntry entry) {
        return !t.settings.data().present()
                && t.rules.pinCountsWithoutData()
                && !entry.mayServe(t.self(), false);
    }

    /** While active: where no replication keeps the record, it is kept here. */
    static void duties(Turn t) {
        LedgerEntry entry = t.s.ledger.entry().orElseThrow();
        if (t.settings.data().synchronous()) {
            return;
        }
        boolean alone = !forAll(t) || toBeRecorded(t);
        Set<NodeName> right = alone ? Set.of(t.self()) : both(t);
        boolean may = alone || mayShare(t);
        if (may && !entry.inSync().equals(right) && t.ledgerIdle() && t.reached(t.s.ledger.due())) {
            t.writeLedger(entry.withInSync(right));
        }
    }

    /** An entry of this tenure is on a majority of disks, and no later epoch was promised there. */
    static void recorded(Turn t, LedgerEntry entry) {
        boolean alone = entry.inSync().equals(Set.of(t.self()));
        boolean before =
                t.s.ledger.entry().filter(e -> !e.inSync().equals(entry.inSync())).isPresent();
        if (forAll(t) && before && alone) {
            tell(t);
        }
        if (t.s.ledger.takeConsent(entry)) {
            t.s.lease.askBy(t.now);
        }
    }

    static void tell(Turn t) {
        t.tell(EventCode.PINNED, Map.of("node", t.self().value(), "to", t.peer().value()));
    }

    private static boolean pinned(Turn t) {
        return t.s.ledger
                .entry()
                .filter(
                        e ->
                                e.epoch().equals(t.s.lease.epoch())
                                        && e.inSync().equals(Set.of(t.self())))
                .filter(e -> t.rules.pinnedBy(e, t.s.ledger.shared()))
                .isPresent();
    }

    /** Returns whether this holder may serve on whether or not anybody answers. */
    static boolean mayGoOn(Turn t) {
        return t.settings.goesOn()
                && t.s.phase == Phase.ACTIVE
                && t.s.ledger.granted()
                && !t.s.move.stopping()
                && t.rules.goesOn(pinned(t));
    }

    /** Extends the right by one lease, in good time before it ends: once ended it is lost. */
    static void goOn(Turn t) {
        if (!mayGoOn(t) || !t.reached(due(t))) {
            return;
        }
        if (!t.s.lease.beyond()) {
            t.tell(EventCode.GOES_ON);
        }
        t.s.lease.extendBeyond(t.now);
        t.add(new Effect.Guard(t.s.lease.epoch(), Optional.of(t.s.lease.validUntil())));
        t.wakeBy(due(t));
    }

    /** With two fifths left: a renewal that is only a little late is waited for. */
    private static Moment due(Turn t) {
        return t.s.lease.validUntil().minus(Duration.ofNanos(t.s.lease.right().toNanos() / 5 * 2));
    }

    static void renewed(Turn t) {
        t.s.ledger.forgetConsent();
        if (t.s.lease.beyond()) {
            t.s.lease.backWithinLease();
            t.tell(EventCode.RENEWED_AGAIN);
        }
    }

    /**
     * Votes do not tell who had them meanwhile. A holder that served beyond its lease counts on
     * them again only after the ledger, asked since, has taken an entry of its epoch: then no later
     * tenure has begun. One that is stopping needs them for that alone.
     */
    static boolean consented(Turn t) {
        if (!t.s.lease.beyond() || t.s.ledger.consented() || t.s.phase != Phase.ACTIVE) {
            return true;
        }
        if (t.ledgerIdle() && t.reached(t.s.ledger.due())) {
            t.writeLedger(t.s.ledger.entry().orElseThrow().withInSync(Set.of(t.self())));
            t.s.ledger.awaitConsent();
        }
        return false;
    }
}
