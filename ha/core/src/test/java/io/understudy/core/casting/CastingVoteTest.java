package io.understudy.core.casting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.casting.Transition.Cause;
import io.understudy.core.node.NodeName;
import org.junit.jupiter.api.Test;

class CastingVoteTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final CastingRecord SECOND_TERM =
            CastingRecord.together(2, ALPHA, Arbiter.GATEWAY);

    @Test
    void aNodeYieldsToAPeerThatTookTheVoteInTheirCommonTerm() {
        assertEquals(Cause.YIELDED, onMeeting(SECOND_TERM.alone()));
    }

    @Test
    void aPeerThatWasOrderedAloneBeforeItJoinedTheTermMakesASplit() {
        CastingRecord first = CastingRecord.together(1, ALPHA, Arbiter.GATEWAY);

        assertEquals(Cause.SPLIT_FOUND, onMeeting(first.alone()));
        assertEquals(Cause.SPLIT_FOUND, onMeeting(first.outIn(2, ALPHA).alone()));
    }

    private static Cause onMeeting(CastingRecord beta) {
        CastingVote.Input input =
                new CastingVote.Input(
                        CastingStatus.stopped(SECOND_TERM),
                        CastingStatus.stopped(beta),
                        false,
                        true,
                        false);
        return new CastingVote(ALPHA, BETA, true, CastingRules.STANDARD)
                .decide(input)
                .orElseThrow()
                .cause();
    }
}
