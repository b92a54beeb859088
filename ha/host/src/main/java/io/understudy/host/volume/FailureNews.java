package io.understudy.host.volume;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * When it is news whether a volume fails: at once when it does, and again when it has been well for
 * a while. One that is merely slow would else be told of at every other write.
 */
final class FailureNews {

    static final Duration CALM = Duration.ofSeconds(5);

    private boolean told;
    private OptionalLong wellSince = OptionalLong.empty();

    /** Takes how the volume is now, and returns whether to tell it. */
    boolean isNews(boolean fails, long nanos) {
        if (fails) {
            wellSince = OptionalLong.empty();
        } else if (wellSince.isEmpty()) {
            wellSince = OptionalLong.of(nanos);
        }
        boolean lasts = fails || nanos - wellSince.getAsLong() >= CALM.toNanos();
        if (fails == told || !lasts) {
            return false;
        }
        told = fails;
        return true;
    }

    /** Returns whether the last report was a failure. */
    boolean isFailing() {
        return told;
    }
}
