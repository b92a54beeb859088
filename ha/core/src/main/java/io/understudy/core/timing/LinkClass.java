package io.understudy.core.timing;

import java.time.Duration;

/** The kind of link between two members, by its round-trip time. */
public enum LinkClass {
    /** The default timers fit. */
    LAN,
    /** The profile {@code wan} fits. */
    WAN,
    /** Slower than any profile has been tested with. */
    TOO_SLOW;

    private static final Duration WAN_FROM = Duration.ofMillis(10);

    /** The tested 200 ms, and the jitter of a measurement. */
    private static final Duration WAN_UP_TO = Duration.ofMillis(220);

    public static LinkClass of(Duration roundTrip) {
        if (roundTrip.compareTo(WAN_FROM) < 0) {
            return LAN;
        }
        return roundTrip.compareTo(WAN_UP_TO) <= 0 ? WAN : TOO_SLOW;
    }

    /** Returns whether the timers are at least as tolerant as this link needs. */
    public boolean suits(Timers timers) {
        return this == LAN
                || (timers.lease().compareTo(Timers.WAN.lease()) >= 0
                        && timers.replicationTimeout().compareTo(Timers.WAN.replicationTimeout())
                                >= 0);
    }
}
