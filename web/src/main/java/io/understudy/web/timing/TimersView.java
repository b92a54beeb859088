package io.understudy.web.timing;

import io.understudy.core.time.DurationText;
import io.understudy.core.timing.Outage;
import io.understudy.core.timing.Timer;
import io.understudy.core.timing.TimerArithmetic.Finding;
import io.understudy.core.timing.TimerTrial;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The timers of a group, and what follows from values for them.
 *
 * @param timers in the order of a group file
 * @param problems what is wrong with the values that were asked about
 * @param outages how long nobody serves after each fault; empty while there are problems
 */
public record TimersView(List<Bounds> timers, List<Unsound> problems, List<Pause> outages) {

    /** A value that cannot be honoured: the same as a {@link Finding}, in English. */
    @Schema(name = "Unsound")
    public record Unsound(
            String key, String problem, String mend, String least, String most, String rule) {

        private static Unsound of(Finding finding) {
            return new Unsound(
                    finding.key(),
                    finding.problem().toString(),
                    finding.mend().toString(),
                    finding.least(),
                    finding.most(),
                    finding.rule());
        }
    }

    /**
     * One timer; values as in a group file.
     *
     * @param least the smallest value that can be honoured, {@code most} the largest that makes
     *     sense
     * @param fast its value in the profile fast, {@code classic} and {@code wan} in those profiles
     */
    @Schema(name = "Bounds")
    public record Bounds(
            String key, String least, String most, String fast, String classic, String wan) {}

    /**
     * An outage.
     *
     * @param fault an {@link Outage.Fault}
     * @param expectedMillis in the usual case, {@code worstMillis} in the longest one
     * @param expected the summands of the usual case, {@code worst} of the longest one
     */
    @Schema(name = "Pause")
    public record Pause(
            String fault,
            long expectedMillis,
            long worstMillis,
            List<Summand> expected,
            List<Summand> worst) {

        private static Pause of(Outage outage) {
            return new Pause(
                    outage.fault().name(),
                    outage.expectedTotal().toMillis(),
                    outage.worstTotal().toMillis(),
                    summands(outage.expected()),
                    summands(outage.worst()));
        }
    }

    /** A timer, or what the platform takes for a step. */
    @Schema(name = "Summand")
    public record Summand(String name, long millis) {}

    static TimersView of(Map<String, String> written, Optional<Duration> leastLease) {
        TimerTrial trial = TimerTrial.of(written, leastLease);
        return new TimersView(
                Stream.of(Timer.values()).filter(Timer::ofGroup).map(TimersView::bounds).toList(),
                trial.findings().stream().map(Unsound::of).toList(),
                trial.outages().stream().map(Pause::of).toList());
    }

    private static Bounds bounds(Timer timer) {
        return new Bounds(
                timer.key(),
                DurationText.format(timer.least()),
                DurationText.format(timer.most()),
                DurationText.format(timer.in(Timers.FAST)),
                DurationText.format(timer.in(Timers.CLASSIC)),
                DurationText.format(timer.in(Timers.WAN)));
    }

    private static List<Summand> summands(List<Outage.Term> terms) {
        return terms.stream().map(t -> new Summand(t.name(), t.duration().toMillis())).toList();
    }
}
