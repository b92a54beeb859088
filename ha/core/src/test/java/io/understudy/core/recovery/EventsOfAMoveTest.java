package io.understudy.core.recovery;

import static io.understudy.core.recovery.Bench.ALPHA;
import static io.understudy.core.recovery.Bench.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.ledger.Reason;
import io.understudy.core.recovery.EventCode.Severity;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The events that people read while an instance begins on another node. */
class EventsOfAMoveTest {

    private static Severity gravest(Bench bench) {
        return bench.effects.stream()
                .filter(Effect.Tell.class::isInstance)
                .map(Effect.Tell.class::cast)
                .map(tell -> tell.code().severity(tell.details()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "ON_ADMIN_REQUEST, WARNING",
        "AUTOMATIC_FALLBACK, WARNING",
        "PEER_DOWN, ALARM",
        "CRITICAL_SERVICE_DOWN, ALARM",
    })
    void aPlannedMoveWakesNobody(Reason reason, Severity gravest) {
        Bench bench = Bench.serving(BETA, Timers.FAST, false, reason);
        assertEquals(1, bench.told(EventCode.UNPROTECTED));
        assertEquals(gravest, gravest(bench));
    }

    @Test
    void theNodeThatIsAskedToSwitchOverWakesNobodyEither() {
        Bench bench = Bench.serving(ALPHA, Timers.FAST, false, Reason.NORMAL);
        bench.effects.clear();
        bench.ask(OperatorAction.SWITCHOVER);
        bench.advance(Duration.ofSeconds(5));
        assertEquals(BETA, bench.turn().assigned());
        assertEquals(1, bench.told(EventCode.FAILOVER_INVOKED));
        assertEquals(Severity.INFO, gravest(bench));
    }

    @Test
    void aStartThatFailedIsNotToldAsServing() {
        Bench bench = new Bench(ALPHA, Timers.FAST, true, false);
        bench.ledger = Optional.of(Bench.entry(ALPHA, Reason.NORMAL, Set.of()));
        bench.failing.add(Step.SERVICES_START);
        bench.start();
        bench.advance(Duration.ofSeconds(5));
        assertEquals(1, bench.told(EventCode.FAILED_MODE));
        assertEquals(0, bench.told(EventCode.FALLBACK_COMPLETE));
    }
}
