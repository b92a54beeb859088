package io.understudy.core.alarm;

import io.understudy.core.view.AlarmView.AlarmState;
import java.time.Duration;
import java.time.Instant;

/**
 * What an operator decided about an alarm.
 *
 * @param state ACKNOWLEDGED, SILENCED, or ACTIVE to withdraw an earlier note
 * @param severity the alarm's at that time; the note does not cover a higher one
 * @param until the end of a silence, else null
 */
public record AlarmNote(
        AlarmState state,
        Severity severity,
        String by,
        String comment,
        Instant time,
        Instant until) {

    public static final Duration MAX_SILENCE = Duration.ofDays(30);
    public static final int MAX_COMMENT_LENGTH = 200;

    /** An acknowledgement ends with the incident; a silence also covers recurrences. */
    boolean covers(Severity current, Instant since, Instant now) {
        return current.compareTo(severity) <= 0
                && switch (state) {
                    case ACKNOWLEDGED -> !time.isBefore(since);
                    case SILENCED -> now.isBefore(until);
                    case ACTIVE, HIDDEN -> false;
                };
    }

    AlarmNote notBefore(Instant earliest) {
        return time.isBefore(earliest)
                ? new AlarmNote(state, severity, by, comment, earliest, until)
                : this;
    }
}
