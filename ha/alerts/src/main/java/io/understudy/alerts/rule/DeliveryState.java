package io.understudy.alerts.rule;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;

/**
 * The delivery progress of one destination.
 *
 * @param event the last event that was delivered or skipped
 * @param notice the last notification that was delivered or skipped
 * @param reached the time of the last success, or null
 * @param tried the time of the last attempt, or null
 * @param failures the number of consecutive failures
 * @param problem the error of the last attempt, or null
 * @param lost the number of notifications that expired undelivered
 * @param retryAt the end of the requested retry delay, or null
 */
public record DeliveryState(
        long event,
        long notice,
        Instant reached,
        Instant tried,
        int failures,
        @EnglishInJson Phrase problem,
        long lost,
        Instant retryAt) {

    /** Returns the state of a new destination that starts at this position. */
    static DeliveryState from(long event, long notice) {
        return new DeliveryState(event, notice, null, null, 0, null, 0, null);
    }

    DeliveryState delivered(Notification one, Instant now) {
        boolean ofLog = one.kind() == Notification.Kind.EVENT;
        return new DeliveryState(
                ofLog ? Math.max(event, one.number()) : event,
                ofLog ? notice : Math.max(notice, one.number()),
                now,
                now,
                0,
                null,
                lost,
                null);
    }

    DeliveryState failed(Phrase why, Instant now, Duration pause) {
        Instant until = pause.isZero() ? null : now.plus(pause);
        return new DeliveryState(event, notice, reached, now, failures + 1, why, lost, until);
    }

    /** Returns whether the requested pause lasts. A clock that is set back does not extend it. */
    public boolean isPaused(Instant now) {
        return retryAt != null && now.isBefore(retryAt) && !now.isBefore(tried.minusSeconds(60));
    }

    /** Rewinds to an event log that ends at {@code last}. */
    DeliveryState within(long last) {
        return new DeliveryState(
                Math.min(event, last), notice, reached, tried, failures, problem, lost, retryAt);
    }

    DeliveryState past(long events, long notices, long given) {
        return new DeliveryState(
                Math.max(event, events),
                Math.max(notice, notices),
                reached,
                tried,
                failures,
                problem,
                lost + given,
                retryAt);
    }
}
