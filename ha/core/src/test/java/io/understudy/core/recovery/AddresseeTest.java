package io.understudy.core.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.timing.Timers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alpha is home, beta the backup; whichever is asked, the right one acts. */
class AddresseeTest {

    @ParameterizedTest
    @CsvSource({
        // who is asked, who is named by the lease, how the other is, what is asked, who acts
        "alpha, beta, ACTIVE, SWITCHOVER, beta",
        "alpha, beta, ACTIVE, FALLBACK, beta",
        "alpha, beta, ACTIVE, RECOVER, beta",
        "alpha, beta, ACTIVE, RESYNC, alpha",
        "beta, alpha, DEACTIVATING, FAILOVER, alpha",
        // The node acts that is to serve, not the one that was asked, as no node serves.
        "alpha, -, STANDBY, FAILOVER, beta",
        "beta, -, STANDBY, FAILOVER, beta",
        "beta, -, STANDBY, FALLBACK, alpha",
        "alpha, -, STANDBY, RECOVER, alpha",
        "beta, alpha, STANDBY, FAILOVER, beta",
        // The peer that is not heard cannot be asked: the one that is left may take over.
        "alpha, beta, unheard, FAILOVER, alpha",
        "beta, alpha, unheard, FAILOVER, beta",
    })
    void the_node_acts_that_can_bring_it_about(
            String asked, String holder, String other, OperatorAction action, String acts) {
        Bench b = new Bench(NodeName.of(asked), Timers.FAST, true, false);
        if (holder.equals("-")) {
            b.votersWait(Timers.FAST.lease());
        } else {
            b.peerHolds();
        }
        boolean heard = !other.equals("unheard");
        b.post(new Event.PeerContact(heard ? Contact.HEARD : Contact.SILENT));
        if (heard) {
            b.post(new Event.PeerReport(Phase.valueOf(other), true, false));
        }
        assertEquals(acts, Addressee.of(action, b.recovery.settings(), b.situation).value());
    }
}
