package io.understudy.core.explain;

import static io.understudy.core.explain.DrivenPair.ALPHA;
import static io.understudy.core.explain.DrivenPair.BETA;
import static io.understudy.core.explain.DrivenPair.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Pause;
import io.understudy.core.time.Moment;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.Headline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseAdviceTest {

    private static final long HOUR = Duration.ofHours(1).toMillis();

    private static Optional<PauseAdvice> after(long millis, Timers timers) {
        return PauseAdvice.of(new Pause(ALPHA, new Moment(0), Duration.ofMillis(millis)), timers);
    }

    private static Headline servedBy(NodeName active, long pauseAge, long takeoverAge) {
        DrivenPair serving =
                DrivenPair.node(active, true, false).serving(entry(active, false, ALPHA, BETA));
        DrivenPair watching =
                DrivenPair.node(active.equals(ALPHA) ? BETA : ALPHA, true, false)
                        .watching(active, entry(active, false, ALPHA, BETA));
        return Seen.serving(active.value())
                .afterPause(after(5_000, Timers.FAST))
                .headline(
                        Map.of(PauseAdvice.AVOIDABLE, pauseAge, "TAKING_OVER", takeoverAge),
                        NodeExplainer.explain(serving.evidence()),
                        NodeExplainer.explain(watching.evidence()));
    }

    /** The manual's formula is 1.2 x (pause + 0.3 s). */
    @ParameterizedTest
    @CsvSource({"900, 2s", "1350, 2s", "1400, 3s", "5000, 7s", "49650, 1m"})
    void theLeaseIsTheManualsRoundedUp(long millis, String lease) {
        assertEquals(
                "timers: { lease: " + lease + " }",
                after(millis, Timers.FAST).orElseThrow().details().get("setting"));
    }

    @Test
    void theSettingKeepsTheOtherTimersOfAProfile() {
        assertEquals(
                "timers: { lease: 3s, renew-every: 50ms, lease-margin: 100ms, relax-after: 300ms }",
                after(2_000, Timers.RAPID).orElseThrow().details().get("setting"));
    }

    @Test
    void aPauseThatTheLeaseSurvivesIsNotBlamed() {
        assertEquals(Optional.empty(), after(400, Timers.FAST));
    }

    @Test
    void noLeaseIsAdvisedThatWouldBeRefused() {
        PauseAdvice advice = after(HOUR, Timers.FAST).orElseThrow();

        assertEquals(PauseAdvice.TOO_LONG, advice.code());
        assertFalse(advice.isOpen(Timers.FAST.byKey()));
    }

    @Test
    void theAdviceEndsWhenItIsFollowed() {
        PauseAdvice advice = after(5_000, Timers.FAST).orElseThrow();

        assertTrue(advice.isOpen(Map.of("lease", "6s")));
        assertFalse(advice.isOpen(Map.of("lease", "7s")));
    }

    @Test
    void theStatusNamesPauseAndSettingWhileTheInstanceIsAway() {
        Headline headline = servedBy(BETA, 48 * HOUR, 48 * HOUR + 3_000);

        assertEquals(
                "It was moved because alpha was paused for 5.0 s, as for a VM snapshot.",
                headline.why().text());
        assertTrue(
                headline.next().text().contains("\"timers: { lease: 7s }\" in the group campus"),
                headline.next()::text);
    }

    @Test
    void aLaterFailoverIsNotBlamedOnThePause() {
        Headline headline = servedBy(BETA, 48 * HOUR, HOUR);

        assertEquals("moved.PEER_DOWN", headline.why().key());
        assertEquals("next.waits-for-fallback", headline.next().key());
    }

    @Test
    void theAdviceStaysForADayAfterAFailback() {
        assertEquals("next.longer-lease", servedBy(ALPHA, 9 * HOUR, 8 * HOUR).next().key());
        assertEquals("advice.normal", servedBy(ALPHA, 25 * HOUR, 8 * HOUR).next().key());
    }
}
