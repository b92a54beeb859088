package io.understudy.core.casting;

import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when a pair with the arbiter {@code gateway} runs with {@code operator} instead. A keeper
 * that cannot vote would otherwise stop when it loses its standby.
 */
final class ArbiterFallback {

    private static final Duration AFTER = Duration.ofSeconds(5);

    /** Arming takes milliseconds, and a few attempts if frames are lost. */
    private static final Duration REPORT_AFTER = Duration.ofSeconds(1);

    private Optional<Moment> unarmedSince = Optional.empty();
    private boolean unusable;
    private boolean peerLacksTokens;

    /**
     * @param peer the other node's status, if it is recent
     */
    void observe(Moment now, boolean armed, CastingRecord ours, Optional<CastingStatus> peer) {
        peer.filter(theirs -> !theirs.withdrawn())
                .ifPresent(theirs -> peerLacksTokens = theirs.tokens() == null);
        boolean couldArm =
                !peerLacksTokens
                        && ours.role() == CastingRole.TOGETHER
                        && peer.filter(theirs -> theirs.record().equals(ours)).isPresent();
        unarmedSince =
                couldArm && !armed ? unarmedSince.or(() -> Optional.of(now)) : Optional.empty();
        unusable = !armed && (unusable || isUnarmedFor(AFTER, now));
    }

    private boolean isUnarmedFor(Duration time, Moment now) {
        return unarmedSince.filter(since -> now.isAfter(since.plus(time))).isPresent();
    }

    /** Returns the arbiter that this node can use. A 1.1 node would take the vote on silence. */
    Arbiter arbiter() {
        return unusable || peerLacksTokens ? Arbiter.OPERATOR : Arbiter.GATEWAY;
    }

    /** Returns whether arming fails although the other node takes part. */
    boolean failsToArm(Moment now) {
        return !peerLacksTokens && (unusable || isUnarmedFor(REPORT_AFTER, now));
    }
}
