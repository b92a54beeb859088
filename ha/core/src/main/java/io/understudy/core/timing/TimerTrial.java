package io.understudy.core.timing;

import io.understudy.core.time.DurationText;
import io.understudy.core.timing.TimerArithmetic.Finding;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A group's timers as somebody is just writing them: what is wrong, or which outages would follow.
 *
 * @param findings what is wrong, each with the key of its timer; empty if they are sound
 * @param outages one for each fault; empty while something is wrong
 */
public record TimerTrial(List<Finding> findings, List<Outage> outages) {

    public TimerTrial {
        findings = List.copyOf(findings);
        outages = List.copyOf(outages);
    }

    /**
     * Tries values.
     *
     * @param written by the keys of {@link Timer#keys()}, as in a group file; what is not there is
     *     as {@link Timers#of} says
     * @param leastLease the arbiter's; empty with a witness
     */
    public static TimerTrial of(Map<String, String> written, Optional<Duration> leastLease) {
        List<Finding> unreadable = new ArrayList<>();
        Map<Timer, Duration> durations = new EnumMap<>(Timer.class);
        for (Timer timer : Timer.values()) {
            String text = written.get(timer.key());
            if (timer.ofGroup() && text != null) {
                Optional<Duration> read = DurationText.parse(text);
                read.ifPresentOrElse(
                        value -> durations.put(timer, value),
                        () ->
                                unreadable.add(
                                        unreadable(
                                                timer.key(), text, Phrase.of("write-duration"))));
            }
        }

        if (!unreadable.isEmpty()) {
            return new TimerTrial(unreadable, List.of());
        }
        Timers timers = Timers.of(durations);
        Timers inForce = leastLease.map(timers::withLeastLease).orElse(timers);
        List<Finding> findings = TimerArithmetic.check(timers);
        return findings.isEmpty()
                ? new TimerTrial(
                        findings,
                        Arrays.stream(Outage.Fault.values())
                                .filter(
                                        fault ->
                                                leastLease.isEmpty()
                                                        || fault != Outage.Fault.WITNESS_LOST)
                                .map(fault -> Outage.of(fault, inForce))
                                .toList())
                : new TimerTrial(findings, List.of());
    }

    private static Finding unreadable(String key, String text, Phrase mend) {
        return new Finding(key, Phrase.of("is", text), mend, null, null, null);
    }
}
