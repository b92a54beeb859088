package io.understudy.core.explain;

import io.understudy.core.peer.Pause;
import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The event about a failover that a pause of the active host has caused, with the lease that would
 * have avoided it.
 *
 * @param code of the event
 * @param details of the event, and the values of the headline's sentences
 */
public record PauseAdvice(String code, Map<String, String> details) {

    /** The code of the event that names a lease. */
    public static final String AVOIDABLE = "FAILOVER_BY_PAUSE";

    /** The code of the event about a pause that no lease outlasts. */
    public static final String TOO_LONG = "FAILOVER_BY_LONG_PAUSE";

    /**
     * Returns the advice for the shortest lease of whole seconds whose usable time outlasts the
     * pause and one renewal interval. With the default timers that is 1.2 x (pause + 0.3 s).
     *
     * @return empty if these timers survive such a pause, so that it was not the cause
     */
    public static Optional<PauseAdvice> of(Pause pause, Timers timers) {
        if (survives(timers, pause)) {
            return Optional.empty();
        }
        String peer = pause.member().value();
        String length = Sentences.span(pause.length());
        for (long s = timers.lease().toSeconds() + 1; s <= Timer.LEASE.most().toSeconds(); s++) {
            Timers longer = timers.with(Map.of(Timer.LEASE, Duration.ofSeconds(s)));
            if (survives(longer, pause)) {
                String lease = DurationText.format(longer.lease());
                return Optional.of(
                        new PauseAdvice(
                                AVOIDABLE,
                                Map.of(
                                        "paused", peer,
                                        "pause", length,
                                        "lease", lease,
                                        "setting", setting(longer))));
            }
        }
        return Optional.of(new PauseAdvice(TOO_LONG, Map.of("paused", peer, "pause", length)));
    }

    private static boolean survives(Timers timers, Pause pause) {
        return timers.right().compareTo(pause.length().plus(timers.renewal())) >= 0;
    }

    /** Single values override the profile fast, so those of another profile are written out. */
    private static String setting(Timers timers) {
        Map<String, String> fast = Timers.FAST.byKey();
        return timers.byKey().entrySet().stream()
                .filter(
                        timer ->
                                timer.getKey().equals(Timer.LEASE.key())
                                        || !timer.getValue().equals(fast.get(timer.getKey())))
                .map(timer -> timer.getKey() + ": " + timer.getValue())
                .collect(Collectors.joining(", ", "timers: { ", " }"));
    }

    /** Returns whether a group with these timers still has a shorter lease than is advised. */
    boolean isOpen(Map<String, String> timers) {
        Optional<Duration> present = DurationText.parse(timers.getOrDefault(Timer.LEASE.key(), ""));
        return DurationText.parse(details.getOrDefault("lease", ""))
                .filter(advised -> present.orElse(Duration.ZERO).compareTo(advised) < 0)
                .isPresent();
    }
}
