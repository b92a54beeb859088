package io.understudy.core.casting;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.lease.LeaseSummary;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CastingMemberTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final Moment NOW = new Moment(0);
    private static final CastingRecord BEGUN = CastingRecord.together(5, ALPHA, Arbiter.SHARE);

    private final CastingMember restarted =
            new CastingMember(
                    ALPHA,
                    List.of(ALPHA, BETA),
                    Arbiter.SHARE,
                    BEGUN,
                    new CastingFacts(
                            NOW,
                            new GatewayFacts(Optional.empty(), Optional.empty(), Optional.empty()),
                            Optional.empty(),
                            false,
                            new LeaseSummary(false, true, false, Duration.ZERO, Optional.empty()),
                            Duration.ofSeconds(1),
                            true,
                            Duration.ZERO,
                            Optional.empty()),
                    () -> 1);

    @Test
    void afterARestartItFollowsNoPeerThatNeverJoinedItsTerm() {
        CastingRecord ordered = CastingRecord.together(4, ALPHA, Arbiter.SHARE).alone();

        restarted.received(CastingStatus.stopped(ordered), NOW);

        assertFalse(restarted.mayFollowPeer());
    }

    @Test
    void afterARestartItFollowsAPeerThatHasJoined() {
        restarted.polled();
        assertFalse(restarted.mayFollowPeer());

        restarted.received(CastingStatus.stopped(BEGUN), NOW);
        assertTrue(restarted.mayFollowPeer());
    }

    @Test
    void itsDatabaseStartsWhileThePeerIsOff() {
        assertTrue(restarted.mayFollowPeer());
    }
}
