package io.understudy.core.timing;

import io.understudy.core.time.DurationText;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The arithmetic between timers: which values together make a group that neither fails over for
 * nothing nor serves twice. docs/reference/timers.md gives the reason for each bound.
 */
public final class TimerArithmetic {

    /** A lease must survive two lost renewals: three must fit in. */
    public static final int RENEWALS_PER_LEASE = 3;

    private final Timers timers;
    private final List<Finding> findings = new ArrayList<>();

    private TimerArithmetic(Timers timers) {
        this.timers = timers;
    }

    /**
     * One bound that is broken.
     *
     * @param key the timer to change, as in a group file
     * @param problem what is wrong, with the numbers
     * @param mend what to do
     * @param least the least value that would do, as in a group file; null if it is no matter of
     *     one
     * @param most the largest value that would do, likewise
     * @param rule what the bound follows from, in terms of other timers; null if from none
     */
    public record Finding(
            String key, Phrase problem, Phrase mend, String least, String most, String rule) {}

    /** Returns every bound that {@code timers} break; empty if they are sound. */
    public static List<Finding> check(Timers timers) {
        TimerArithmetic arithmetic = new TimerArithmetic(timers);
        arithmetic.checkEach();
        if (arithmetic.findings.isEmpty()) {
            arithmetic.checkDetection();
            arithmetic.checkLease();
            arithmetic.checkServices();
        }
        return List.copyOf(arithmetic.findings);
    }

    private void checkEach() {
        for (Timer timer : Timer.values()) {
            Duration value = timer.in(timers);
            if (value.compareTo(timer.least()) < 0 || value.compareTo(timer.most()) > 0) {
                find(
                        timer.key(),
                        Phrase.of("is-plain", text(value)),
                        Phrase.of("choose-from", text(timer.least()), text(timer.most())),
                        text(timer.least()),
                        text(timer.most()),
                        null);
            }
        }
    }

    private void checkDetection() {
        atLeast(
                Timer.PROOF_AFTER,
                timers.heartbeatInterval().multipliedBy(2),
                "2 x heartbeat-interval",
                Phrase.of("why-proof-after"));
        atLeast(
                Timer.HEARTBEAT_SILENCE,
                timers.heartbeatInterval().multipliedBy(4),
                "4 x heartbeat-interval",
                Phrase.of("why-silence"));
        if (timers.heartbeatSilence().compareTo(timers.proofAfter()) <= 0) {
            find(
                    Timer.HEARTBEAT_SILENCE.key(),
                    Phrase.of(
                            "not-more-than-proof",
                            text(timers.heartbeatSilence()),
                            text(timers.proofAfter())),
                    Phrase.of("longer-than-proof"),
                    text(timers.proofAfter().plusMillis(1)),
                    null,
                    "proof-after");
        }
    }

    private void checkLease() {
        Duration useful = timers.lease().minus(timers.leaseMargin());
        Duration tries = timers.renewEvery().multipliedBy(RENEWALS_PER_LEASE);
        if (tries.compareTo(useful) > 0) {
            find(
                    Timer.RENEW_EVERY.key(),
                    Phrase.of(
                            "is-plain-because",
                            text(timers.renewEvery()),
                            "%s x renew-every = %s > lease - lease-margin = %s - %s = %s"
                                    .formatted(
                                            RENEWALS_PER_LEASE,
                                            text(tries),
                                            text(timers.lease()),
                                            text(timers.leaseMargin()),
                                            text(useful))),
                    Phrase.of("renew-more-often"),
                    null,
                    text(Duration.ofMillis(useful.toMillis() / RENEWALS_PER_LEASE)),
                    "(lease - lease-margin) / " + RENEWALS_PER_LEASE);
        }
        atMost(
                Timer.LEASE_MARGIN,
                timers.lease().dividedBy(2),
                "lease / 2",
                Phrase.of("why-margin-most"));
        atMost(Timer.RELAX_AFTER, timers.lease(), "lease", Phrase.of("why-relax"));
        atLeast(
                Timer.HAND_OVER_LIMIT,
                timers.renewEvery().multipliedBy(4),
                "4 x renew-every",
                Phrase.of("why-hand-over"));
    }

    private void checkServices() {
        if (!timers.serviceDelay().isZero()) {
            atLeast(
                    Timer.SERVICE_DELAY,
                    timers.probeInterval(),
                    "probe-interval",
                    Phrase.of("why-service-delay"));
        }
        atMost(Timer.RELOGIN_LEAST, timers.reloginMost(), "relogin-most", Phrase.of("why-relogin"));
        atMost(Timer.PROBE_LIMIT, timers.startLimit(), "start-limit", Phrase.of("why-probe-limit"));
    }

    private void atLeast(Timer timer, Duration bound, String formula, Phrase why) {
        Duration value = timer.in(timers);
        if (value.compareTo(bound) < 0) {
            find(
                    timer.key(),
                    Phrase.of("is-plain", text(value) + " < " + formula + " = " + text(bound)),
                    Phrase.of("at-least", text(bound), why),
                    text(bound),
                    null,
                    formula);
        }
    }

    private void atMost(Timer timer, Duration bound, String formula, Phrase why) {
        Duration value = timer.in(timers);
        if (value.compareTo(bound) > 0) {
            find(
                    timer.key(),
                    Phrase.of("is-plain", text(value) + " > " + formula + " = " + text(bound)),
                    Phrase.of("at-most", text(bound), why),
                    null,
                    text(bound),
                    formula);
        }
    }

    private void find(
            String key, Phrase problem, Phrase mend, String least, String most, String rule) {
        findings.add(new Finding(key, problem, mend, least, most, rule));
    }

    private static String text(Duration duration) {
        return DurationText.format(duration);
    }
}
