package io.understudy.core.notice;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.node.NodeName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TellerTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration NONE = Duration.ZERO;

    private static Teller.Other other(NodeName name, boolean heard, boolean tells) {
        return new Teller.Other(name, heard, tells);
    }

    @Test
    void whoeverTellsIsLeftToIt() {
        assertFalse(Teller.isDue(ALPHA, false, List.of(other(BETA, true, true)), LONG, NONE));
        assertTrue(Teller.isDue(BETA, true, List.of(other(ALPHA, true, false)), LONG, NONE));
    }

    @Test
    void theOtherBeginsAtOnceWhenTheTellerIsGone() {
        assertTrue(Teller.isDue(BETA, false, List.of(other(ALPHA, false, true)), LONG, NONE));
    }

    @Test
    void ofTwoThatTellTheLaterNameGivesWay() {
        assertTrue(Teller.isDue(ALPHA, true, List.of(other(BETA, true, true)), LONG, NONE));
        assertFalse(Teller.isDue(BETA, true, List.of(other(ALPHA, true, true)), LONG, NONE));
    }

    @Test
    void afterAStartEachListensAndTheFirstNameBegins() {
        Duration listened = Teller.LISTENS;
        assertFalse(Teller.isDue(ALPHA, false, List.of(), Duration.ofSeconds(4), LONG));
        assertTrue(Teller.isDue(ALPHA, false, List.of(other(BETA, true, false)), listened, NONE));
        assertFalse(Teller.isDue(BETA, false, List.of(other(ALPHA, true, false)), listened, NONE));
        assertTrue(
                Teller.isDue(
                        BETA, false, List.of(other(ALPHA, true, false)), listened, Teller.EACH));
    }
}
