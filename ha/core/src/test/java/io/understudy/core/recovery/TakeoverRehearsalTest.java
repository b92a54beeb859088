package io.understudy.core.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class TakeoverRehearsalTest {

    @Test
    void passesThroughEveryPhaseOfATakeover() {
        assertEquals(
                List.of(Phase.STANDBY, Phase.CLAIMING, Phase.ACTIVATING, Phase.ACTIVE),
                TakeoverRehearsal.run().stream()
                        .map(decision -> decision.situation().phase())
                        .distinct()
                        .toList());
    }
}
