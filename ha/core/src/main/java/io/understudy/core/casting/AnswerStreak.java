package io.understudy.core.casting;

import io.understudy.core.time.Moment;
import java.time.Duration;

/** A run of the gateway's answers without a gap of {@link #GAP}. Each counts from its request. */
public record AnswerStreak(Moment first, Moment last) {

    static final Duration GAP = Duration.ofMillis(600);

    /** Returns the streak after another answer; a new one if there was a gap. */
    public AnswerStreak answered(Moment at) {
        return new AnswerStreak(lastsUntil(at) ? first : at, at);
    }

    /** Returns whether the streak has not ended by then. */
    public boolean lastsUntil(Moment now) {
        return now.isBefore(last.plus(GAP));
    }
}
