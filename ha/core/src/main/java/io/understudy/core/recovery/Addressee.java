package io.understudy.core.recovery;

import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import java.util.Optional;

/** Which node of a pair must act on an operator's request, whichever of the two was asked. */
public final class Addressee {

    private Addressee() {}

    /**
     * Returns the node that must act, as the asked one sees it: who serves moves an instance, who
     * does not makes its copy anew; where nobody serves, the one that is to serve. A peer that is
     * not heard cannot be asked.
     */
    public static NodeName of(OperatorAction action, Settings settings, Situation situation) {
        if (situation.contact() != Contact.HEARD) {
            return settings.self();
        }
        boolean selfServes = situation.phase().holdsLease();
        if (action == OperatorAction.RESYNC) {
            return selfServes ? settings.peer() : settings.self();
        }
        if (selfServes) {
            return settings.self();
        }
        Optional<Phase> peer = situation.peer().map(Event.PeerReport::phase);
        boolean peerIdle = peer.filter(p -> p == Phase.STANDBY || p == Phase.STOPPED).isPresent();
        boolean peerNamed = situation.lease().isHeldBy(settings.peer());
        if (peerNamed && !peerIdle) {
            return settings.peer();
        }
        return switch (action) {
            case FAILOVER -> settings.backup();
            case FALLBACK -> settings.home();
            // The node whose turn it is has the data.
            case RECOVER -> situation.ledger().map(LedgerEntry::assigned).orElse(settings.self());
            case SWITCHOVER, RESYNC -> peerNamed ? settings.peer() : settings.self();
        };
    }
}
