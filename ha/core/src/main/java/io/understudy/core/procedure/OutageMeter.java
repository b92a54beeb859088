package io.understudy.core.procedure;

/** Finds the longest time without an answer in a series of requests. Not thread-safe. */
public final class OutageMeter {

    private long answeredAt;
    private long answered;
    private long unanswered;
    private long longest;
    private boolean failing;

    /** All times are monotonic milliseconds. */
    public OutageMeter(long now) {
        answeredAt = now;
    }

    /** An outage lasts from the last answer to the next. A slow answer counts with its duration. */
    public void record(long sent, long ended, boolean success) {
        longest = Math.max(longest, ended - (failing || !success ? answeredAt : sent));
        failing = !success;
        if (success) {
            answered++;
            answeredAt = ended;
        } else {
            unanswered++;
        }
    }

    /** Returns whether the last request was answered, and later than that time. */
    public boolean answersSince(long time) {
        return !failing && answeredAt > time;
    }

    /** Returns the longest outage since the last call. */
    public long takeLongest() {
        long found = longest;
        longest = 0;
        return found;
    }

    public long answered() {
        return answered;
    }

    public long unanswered() {
        return unanswered;
    }
}
