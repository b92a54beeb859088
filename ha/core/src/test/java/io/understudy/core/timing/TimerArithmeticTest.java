package io.understudy.core.timing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.time.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimerArithmeticTest {

    /** The numbers that the expected sentences name. */
    private static final Timers SPELLED =
            Timers.FAST.with(
                    Map.of(
                            Timer.LEASE,
                            Duration.ofSeconds(2),
                            Timer.RENEW_EVERY,
                            Duration.ofMillis(400),
                            Timer.LEASE_MARGIN,
                            Duration.ofMillis(250)));

    @Test
    void clientsWaitARandomTimeBetweenTwoLimits() {
        Timers timers =
                Timers.FAST.with(
                        java.util.Map.of(Timer.RELOGIN_LEAST, java.time.Duration.ofSeconds(5)));
        List<TimerArithmetic.Finding> findings = TimerArithmetic.check(timers);
        assertEquals(1, findings.size());
        TimerArithmetic.Finding finding = findings.get(0);
        assertEquals("relogin-least", finding.key());
        assertEquals("is 5s > relogin-most = 1s", finding.problem().toString());
        assertEquals(
                "make it at most 1s: a client waits a random time between the two",
                finding.mend().toString());
        assertEquals(null, finding.least());
        assertEquals("1s", finding.most());
        assertEquals("relogin-most", finding.rule());
    }

    @Test
    void bothProfilesAreSound() {
        assertEquals(List.of(), TimerArithmetic.check(Timers.FAST));
        assertEquals(List.of(), TimerArithmetic.check(Timers.CLASSIC));
    }

    @ParameterizedTest
    @CsvSource({
        "proof-after, 150ms, proof-after, 'is 150ms < 2 x heartbeat-interval = 200ms'",
        "heartbeat-silence, 300ms, heartbeat-silence, 'is 300ms < 4 x heartbeat-interval = 400ms'",
        "proof-after, 900ms, heartbeat-silence, 'is 800ms, not more than proof-after 900ms'",
        "renew-every, 600ms, renew-every, 'is 600ms: 3 x renew-every = 1800ms > lease -"
                + " lease-margin = 2s - 250ms = 1750ms'",
        "lease-margin, 1200ms, lease-margin, 'is 1200ms > lease / 2 = 1s'",
        "relax-after, 3s, relax-after, 'is 3s > lease = 2s'",
        "hand-over-limit, 1500ms, hand-over-limit, 'is 1500ms < 4 x renew-every = 1600ms'",
        "service-delay, 100ms, service-delay, 'is 100ms < probe-interval = 500ms'",
        "probe-limit, 40s, probe-limit, 'is 40s > start-limit = 30s'",
        "lease, 100ms, lease, 'is 100ms'",
        "failed-retry, 25h, failed-retry, 'is 25h'",
    })
    void showsTheArithmetic(String key, String value, String blamed, String problem) {
        Timer timer =
                Stream.of(Timer.values())
                        .filter(t -> t.key().equals(key))
                        .findFirst()
                        .orElseThrow();
        Timers timers = SPELLED.with(Map.of(timer, DurationText.parse(value).orElseThrow()));
        List<TimerArithmetic.Finding> findings = TimerArithmetic.check(timers);
        assertTrue(
                findings.stream()
                        .anyMatch(
                                f ->
                                        f.key().equals(blamed)
                                                && f.problem().toString().equals(problem)),
                findings::toString);
    }

    @ParameterizedTest
    @CsvSource({
        // lease, lease-margin, right: a sixth and 100 ms are kept, or the margin if that is more
        "600, 100, 400",
        "1200, 250, 900",
        "1200, 300, 900",
        "1200, 500, 700",
        "60000, 4000, 49900",
        "60000, 20000, 40000"
    })
    void theRightEndsBeforeTheVotesDo(long lease, long margin, long right) {
        Timers timers =
                Timers.FAST.with(
                        Map.of(
                                Timer.LEASE,
                                Duration.ofMillis(lease),
                                Timer.LEASE_MARGIN,
                                Duration.ofMillis(margin)));
        assertEquals(Duration.ofMillis(right), timers.right());
        assertTrue(
                timers.renewal().multipliedBy(3).compareTo(timers.right()) <= 0, "three tries fit");
    }

    @Test
    void zeroDelayMovesAtOnce() {
        assertEquals(
                List.of(),
                TimerArithmetic.check(
                        Timers.FAST.with(Map.of(Timer.SERVICE_DELAY, Duration.ZERO))));
    }

    @ParameterizedTest
    @CsvSource({
        "300ms, 300",
        "5s, 5000",
        "1.5s, 1500",
        "2m, 120000",
        "1h, 3600000",
        "0s, 0",
        "0.001s, 1",
        "90m, 5400000",
        "24h, 86400000",
        "14d, 1209600000"
    })
    void readsDurations(String text, long millis) {
        assertEquals(Duration.ofMillis(millis), DurationText.parse(text).orElseThrow());
        assertEquals(
                Duration.ofMillis(millis),
                DurationText.parse(DurationText.format(Duration.ofMillis(millis))).orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "5",
                "s",
                "-1s",
                "5 s",
                "1w",
                "0.5ms",
                "1,5s",
                "5S",
                "1e3ms",
                "99999999999999s"
            })
    void refusesOtherTexts(String text) {
        assertTrue(DurationText.parse(text).isEmpty());
    }

    @Test
    void theLeaseOfManyInstancesGrowsAndALongerOneStays() {
        assertEquals(Timers.FAST, Timers.FAST.forInstances(16));
        assertEquals(Duration.ofMillis(2_000), Timers.FAST.forInstances(50).lease());
        assertEquals(Duration.ofMillis(2_500), Timers.FAST.forInstances(200).lease());
        assertEquals(List.of(), TimerArithmetic.check(Timers.FAST.forInstances(200)));
        assertEquals(Timers.CLASSIC, Timers.CLASSIC.forInstances(200));
    }
}
