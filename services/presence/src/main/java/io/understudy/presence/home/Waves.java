package io.understudy.presence.home;

import java.time.Duration;
import java.util.Optional;

/** The size of the waves in which sessions are sent to the other server. */
public final class Waves {

    /** Between two waves. */
    public static final Duration PAUSE = Duration.ofMillis(250);

    /** The last wave needs this for its acknowledgements. */
    private static final Duration LAST = Duration.ofMillis(1500);

    /** Strangers who keep the other server waiting must not stop the waves. */
    private static final int FEWEST = 5;

    private Waves() {}

    /**
     * Returns how many go in the next wave, however busy the other server is.
     *
     * @param left until all must have gone; empty if there is no hurry
     */
    public static int least(int going, Optional<Duration> left) {
        long waves =
                left.map(time -> Math.max(1, time.minus(LAST).dividedBy(PAUSE)))
                        .orElse(Long.MAX_VALUE);
        return (int) Math.min(going, Math.max(FEWEST, -Math.floorDiv(-going, waves)));
    }

    /** Returns how many go in a wave while the other server keeps up. */
    public static int most(int loginsPerSecond) {
        return (int) (loginsPerSecond * PAUSE.toMillis() / 1000);
    }
}
