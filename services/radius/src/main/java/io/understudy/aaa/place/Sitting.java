package io.understudy.aaa.place;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A session that is not ended, or a login whose session has not begun yet.
 *
 * @param heard when its device spoke of it last
 * @param interval how often the device does; zero if that is not known
 * @param begun false for a login that still waits for its session
 */
record Sitting(Spot spot, Instant began, Instant heard, Duration interval, boolean begun) {

    /** A device that accounts does so within seconds after a login. */
    static final Duration UNTIL_BEGUN = Duration.ofSeconds(60);

    /** One or two lost updates prove nothing. */
    private static final int SILENT_INTERVALS = 3;

    private static final Duration SHORTEST_SILENCE = Duration.ofMinutes(3);

    /** The end of a session may be lost with its device: that must not shut its user out. */
    static final Duration LONGEST_SILENCE = Duration.ofDays(1);

    /**
     * Returns the sittings that count against a limit when somebody comes to a spot. What was there
     * before is over; so is a session of which its device should have spoken long ago.
     */
    static List<Sitting> others(List<Sitting> all, Spot wanted, Instant now) {
        List<Sitting> counted = new ArrayList<>();
        for (Sitting one : all) {
            if (one.isThere(all, now)
                    && !one.spot.isSame(wanted)
                    && counted.stream().noneMatch(other -> other.spot.isSame(one.spot))) {
                counted.add(one);
            }
        }
        return counted;
    }

    /**
     * Returns whether only the device's silence speaks against the session: where a device sends no
     * updates, any other word of it shows that it still has what it has not ended.
     */
    boolean isDoubtful(Instant now) {
        return begun && interval.isZero() && !heard.plus(LONGEST_SILENCE).isAfter(now);
    }

    /** Returns the session with its device heard at another moment. */
    Sitting heardAt(Instant moment) {
        return new Sitting(spot, began, moment, interval, begun);
    }

    private Duration patience() {
        if (interval.isZero()) {
            return LONGEST_SILENCE;
        }
        long seconds = interval.toSeconds() * SILENT_INTERVALS;
        return Duration.ofSeconds(
                Math.min(
                        Math.max(seconds, SHORTEST_SILENCE.toSeconds()),
                        LONGEST_SILENCE.toSeconds()));
    }

    private boolean isThere(List<Sitting> all, Instant now) {
        if (begun) {
            return heard.plus(patience()).isAfter(now);
        }
        // Where a device names neither port nor station, its next session is that of this login.
        return began.plus(UNTIL_BEGUN).isAfter(now)
                && (!spot.isVague()
                        || all.stream()
                                .noneMatch(
                                        s ->
                                                s.begun
                                                        && s.spot.device().equals(spot.device())
                                                        && !s.began.isBefore(
                                                                began.minusSeconds(2))));
    }
}
