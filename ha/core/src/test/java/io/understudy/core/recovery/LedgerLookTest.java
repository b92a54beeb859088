package io.understudy.core.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.ledger.Reason;
import io.understudy.core.peer.Contact;
import io.understudy.core.testing.Configured;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How often a standby asks the ledger: hundreds of instances do. */
class LedgerLookTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Bench standby(Settings.Data data) {
        Bench b = new Bench(Bench.BETA, Timers.FAST, true, false);
        b.recovery =
                new Recovery(
                        Configured.settings(
                                Bench.BETA,
                                Bench.DEMO,
                                Bench.ALPHA,
                                Bench.BETA,
                                Timers.FAST,
                                true,
                                false,
                                data));
        b.ledger = Optional.of(Bench.entry(Bench.ALPHA, Reason.NORMAL, Set.of()));
        b.peerHolds();
        b.start();
        b.advance(Duration.ofSeconds(1));
        return b;
    }

    /** The peer renews, so that nothing else happens. */
    private static long looks(Bench b) {
        int before = b.effects.size();
        b.advance(MINUTE);
        assertEquals(Phase.STANDBY, b.situation.phase());
        return b.effects.stream().skip(before).filter(Effect.ReadLedger.class::isInstance).count();
    }

    @Test
    void every_two_seconds_where_data_may_be_lacking() {
        assertEquals(30, looks(standby(Settings.Data.CONTINUE)), 1);
    }

    @Test
    void every_ten_seconds_where_the_lease_says_it_all() {
        assertEquals(6, looks(standby(Settings.Data.NONE)), 1);
    }

    @Test
    void every_two_seconds_while_the_holder_is_not_heard_or_this_node_is_kept_out() {
        Bench silent = standby(Settings.Data.NONE);
        silent.post(new Event.PeerContact(Contact.SILENT));
        assertEquals(30, looks(silent), 1);
        Bench keptOut = standby(Settings.Data.NONE);
        keptOut.ledger = Optional.of(keptOut.turn().withInSync(Set.of(Bench.ALPHA)));
        assertTrue(looks(keptOut) > 20, "from the first look on that finds it");
    }
}
