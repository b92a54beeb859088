package io.understudy.core.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.Lease;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.OperatorAction;
import io.understudy.core.recovery.Phase;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Beta lacks writes and cannot reach alpha, whose lease the witness still shows. */
class AcceptedLossConsentTest {

    private static final LedgerEntry ALPHA_ALONE =
            DrivenPair.entry(DrivenPair.ALPHA, false, DrivenPair.ALPHA);

    private final DrivenPair beta =
            DrivenPair.node(DrivenPair.BETA, true, false)
                    .watching(DrivenPair.ALPHA, ALPHA_ALONE)
                    .contact(Contact.SILENT)
                    .after(1, new Event.Operator("1", OperatorAction.FAILOVER, true));

    private void readsForTwoSeconds(Optional<Duration> left) {
        for (int i = 0; i < 8; i++) {
            beta.after(250, new Event.Wake(false))
                    .after(
                            1,
                            new Event.LeaseRead(
                                    left.map(
                                            time ->
                                                    new Lease(
                                                            Optional.of(DrivenPair.ALPHA),
                                                            new Epoch(2),
                                                            time))))
                    .after(1, new Event.LedgerRead(Optional.of(ALPHA_ALONE)));
        }
    }

    private Phase afterTheLeaseExpires() {
        readsForTwoSeconds(Optional.of(Duration.ZERO));
        return beta.phase();
    }

    @Test
    void itHoldsIfTheLeaseRunsOut() {
        assertEquals(Phase.CLAIMING, afterTheLeaseExpires());
    }

    @Test
    void itEndsWhenTheHolderRenews() {
        readsForTwoSeconds(Optional.of(Timers.FAST.lease()));
        assertEquals(Phase.STANDBY, afterTheLeaseExpires());
    }

    @Test
    void itEndsWhenRenewalsCannotBeSeen() {
        readsForTwoSeconds(Optional.empty());
        assertEquals(Phase.STANDBY, afterTheLeaseExpires());
    }

    @Test
    void maintenanceModeWithdrawsIt() {
        assertTrue(beta.hasPendingConsent());
        Moment later = new Moment(Long.MAX_VALUE / 2);
        beta.after(1, new Event.Hold(Optional.of(new Event.HoldTime(later, later))))
                .after(1, new Event.Hold(Optional.empty()));
        assertFalse(beta.hasPendingConsent());
        assertEquals(Phase.STANDBY, afterTheLeaseExpires());
    }
}
