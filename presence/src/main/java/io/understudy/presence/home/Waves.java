package io.understudy.presence.home;

import java.time.Duration;
import java.util.Optional;

/** The size of the waves in which sessions are sent to the other server. */
public final class Waves {

    /** Between two waves. */
    public static final Duration PAUSE = Duration.ofMillis(250);

    /** The last wave needs this for its acknowledgements. */
    private static final Duration LAST = Duration.ofMillis(1500);

    private Waves() {}

    /**
     * Returns how many go in the next wave: as many as the other server lets in, and more only
     * where the time would not do.
     *
     * @param left until all must have gone; empty if there is no hurry
     */
    public static int size(int going, int loginsPerSecond, Optional<Duration> left) {
        long calm = Math.max(1, loginsPerSecond * PAUSE.toMillis() / 1000);
        long waves =
                left.map(time -> Math.max(1, time.minus(LAST).dividedBy(PAUSE)))
                        .orElse(Long.MAX_VALUE);
        return (int) Math.min(going, Math.max(calm, -Math.floorDiv(-going, waves)));
    }
}
