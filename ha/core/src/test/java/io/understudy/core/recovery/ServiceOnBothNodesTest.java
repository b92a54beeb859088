package io.understudy.core.recovery;

import static io.understudy.core.recovery.Bench.ALPHA;
import static io.understudy.core.recovery.Bench.BETA;
import static io.understudy.core.service.ServiceCondition.DOWN;
import static io.understudy.core.service.ServiceCondition.FAILED;
import static io.understudy.core.service.ServiceCondition.RUNNING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.core.ledger.Reason;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a failed service with {@code runs: both} moves its instance. */
class ServiceOnBothNodesTest {

    private static final Timers TIMERS = Timers.FAST;
    private static final Duration MOMENT = Duration.ofMillis(500);

    private Bench b = Bench.serving(ALPHA, TIMERS, false, Reason.NORMAL);

    private static ServiceFacts facts(String name, ServiceCondition condition) {
        return new ServiceFacts(
                name,
                false,
                condition,
                0,
                Optional.empty(),
                Optional.empty(),
                condition == ServiceCondition.STOPPED,
                Optional.empty());
    }

    private void radius(ServiceCondition here, ServiceCondition standby) {
        services(here, standby, RUNNING);
    }

    private void services(
            ServiceCondition here, ServiceCondition standby, ServiceCondition licencesOnStandby) {
        b.onBoth = List.of(facts("radius", here), facts("licences", RUNNING));
        Map<String, ServiceCondition> there =
                Map.of("radius", standby, "licences", licencesOnStandby);
        b.peer = Optional.of(new Event.PeerReport(Phase.STANDBY, true, false, false, there));
        b.advance(MOMENT);
    }

    private void assertStays() {
        b.advance(TIMERS.failedRetry().multipliedBy(2));
        assertFalse(b.did(Step.SERVICES_STOP));
    }

    @ParameterizedTest(name = "radius {0} here and {1} there, licences {2} there: {3}")
    @CsvSource({
        "FAILED,  RUNNING,  RUNNING, beta",
        "DOWN,    RUNNING,  RUNNING, alpha",
        "STOPPED, RUNNING,  RUNNING, alpha",
        "FAILED,  FAILED,   RUNNING, alpha",
        "FAILED,  STARTING, RUNNING, alpha",
        "FAILED,  STOPPED,  RUNNING, alpha",
        "FAILED,  RUNNING,  FAILED,  alpha",
    })
    void itMovesOnlyAfterTheRestartsAndToAStandbyThatIsBetter(
            ServiceCondition here, ServiceCondition standby, ServiceCondition other, String node) {
        services(here, standby, other);

        assertEquals(node, b.turn().assigned().value());
    }

    @Test
    void aServiceThatIsNotRestartedMovesItAfterTheStartLimit() {
        radius(DOWN, RUNNING);
        b.advance(TIMERS.startLimit());

        assertEquals(BETA, b.turn().assigned());
        assertEquals(Reason.CRITICAL_SERVICE_DOWN, b.turn().reason());
    }

    @Test
    void itStaysWithManualFailover() {
        b.recovery = new Recovery(Bench.settings(ALPHA, TIMERS, false, false));
        radius(FAILED, RUNNING);

        assertStays();
    }

    @Test
    void itStaysInMaintenanceMode() {
        Duration hour = Duration.ofHours(1);
        b.post(new Event.Hold(Optional.of(new Event.HoldTime(b.now.plus(hour), b.now))));
        radius(FAILED, RUNNING);

        assertStays();
    }

    @Test
    void itStaysWhileTheStandbyIsNotInSync() {
        b.standbyAttached = false;
        b.advance(Duration.ofSeconds(3));
        radius(FAILED, RUNNING);

        assertStays();
    }

    @Test
    void itMovesBackOnlyAfterTheServiceHasWorkedHere() {
        b = Bench.serving(BETA, TIMERS, false, Reason.CRITICAL_SERVICE_DOWN);
        radius(RUNNING, RUNNING);
        radius(FAILED, RUNNING);
        assertStays();

        radius(RUNNING, RUNNING);
        b.advance(TIMERS.failedRetry());
        radius(FAILED, RUNNING);

        assertEquals(ALPHA, b.turn().assigned());
        assertEquals(Reason.AUTO_RECOVERY_CRITICAL_SERVICE_DOWN, b.turn().reason());
    }

    @Test
    void itStaysWhileTheStandbyIsImpaired() {
        b.onBoth = List.of(facts("radius", FAILED));
        b.peer =
                Optional.of(
                        new Event.PeerReport(
                                Phase.STANDBY,
                                true,
                                false,
                                false,
                                Map.of("radius", RUNNING),
                                false,
                                true));
        b.post(b.peer.get());
        assertStays();
        radius(FAILED, RUNNING);
        assertEquals(BETA, b.turn().assigned());
    }

    @Test
    void anAutomaticFailbackWaitsForAnImpairedHome() {
        b = Bench.serving(BETA, TIMERS, true, Reason.PEER_DOWN);
        b.peer =
                Optional.of(
                        new Event.PeerReport(
                                Phase.STANDBY, true, false, false, Map.of(), false, true));
        b.advance(TIMERS.fallbackHealthy());
        assertStays();
        radius(RUNNING, RUNNING);
        b.advance(TIMERS.fallbackHealthy().plusSeconds(2));
        assertEquals(ALPHA, b.turn().assigned());
    }
}
