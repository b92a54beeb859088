package io.understudy.core.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ValidityTest {

    private static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");

    @Test
    void aNodesCertificateIsMadeAnewAfterTwoThirdsOfItsTime() {
        Validity validity = Validity.ofNode(NOW);
        assertEquals(397, Duration.between(validity.from(), validity.to()).toDays());
        assertFalse(validity.worn(NOW));
        assertFalse(validity.worn(NOW.plus(Duration.ofDays(262))));
        assertTrue(validity.worn(NOW.plus(Duration.ofDays(263))));
    }

    @Test
    void oneFromTheFutureIsMadeAnewOnceTheClockIsSetRight() {
        assertTrue(Validity.ofNode(NOW).worn(NOW.minus(Duration.ofDays(3))));
    }
}
