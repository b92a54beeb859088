package io.understudy.core.config.groupfile;

import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.TimerArithmetic;
import io.understudy.core.timing.Timers;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The keys of {@code timers} of a group: a profile name, or overrides of the fast profile. Each
 * duration is a {@link Timer}.
 */
final class TimersKeys {

    private TimersKeys() {}

    /**
     * @param full whether each timer is written even if the values match a profile
     */
    static ValueType<Timers> kind(boolean full) {
        return new ValueType<>(
                "fast, rapid, wan, classic, or [single values](#timers)",
                TimersKeys::read,
                timers -> full ? timers.byKey() : written(timers));
    }

    static Timers timers(Keys<Timers> keys) {
        Map<Timer, Duration> durations = new EnumMap<>(Timer.class);
        for (Timer timer : Timer.values()) {
            ValueType<Duration> kind = ValueType.duration(timer.least(), timer.most());
            String classic = "classic: " + DurationText.format(timer.in(Timers.CLASSIC));
            if (timer == Timer.LEASE) {
                String usual = DurationText.format(Timers.FAST.lease());
                keys.optional(timer.key(), kind, TimersKeys::unusualLease)
                        .describe(
                                "`" + usual + "`, or the least that fits the other timers", classic)
                        .ifPresent(lease -> durations.put(timer, lease));
            } else if (timer.ofGroup()) {
                durations.put(
                        timer,
                        keys.rare(timer.key(), kind, timer.in(Timers.FAST), timer::in)
                                .describe(classic));
            }
        }
        keys.optional(Timer.CHALLENGE_FACTOR, ValueType.DECIMAL, timers -> Optional.empty())
                .describe("has no effect: another node may serve when `lease` is over");
        return Timers.of(durations);
    }

    private static Optional<Duration> unusualLease(Timers timers) {
        return Optional.of(timers.lease()).filter(lease -> !lease.equals(timers.usualLease()));
    }

    private static Optional<Timers> read(Section group, String key) {
        Optional<Object> value = group.value(key);
        if (value.isEmpty()) {
            return Optional.empty();
        }
        if (value.get() instanceof Map) {
            return group.section(key).flatMap(TimersKeys::values);
        }
        Timers profile = Timers.PROFILES.get(value.get().toString());
        if (profile == null) {
            group.report(
                    key,
                    Section.is(value.get()),
                    Phrase.of("write-timers", String.join(", ", Timer.keys())));
        }
        return Optional.ofNullable(profile);
    }

    private static Optional<Timers> values(Section section) {
        Optional<Timers> timers = Keys.read(section, TimersKeys::timers, TimersKeys::refuseMembers);
        List<TimerArithmetic.Finding> findings =
                timers.map(TimerArithmetic::check).orElse(List.of());
        findings.forEach(f -> section.report(f.key(), f.problem(), f.mend()));
        return timers.filter(t -> findings.isEmpty());
    }

    private static void refuseMembers(Section section, Timers timers) {
        for (Timer timer : Timer.values()) {
            // Read only if present, so that hints do not suggest this key.
            if (!timer.ofGroup() && section.values().containsKey(timer.key())) {
                section.has(timer.key());
                section.report(
                        timer.key(), Phrase.of("no-group-timer"), Phrase.of("remove-member-timer"));
            }
        }
    }

    private static Object written(Timers timers) {
        return Timers.PROFILES.entrySet().stream()
                .filter(profile -> profile.getValue().equals(timers))
                .<Object>map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> Keys.write(timers, TimersKeys::timers));
    }
}
