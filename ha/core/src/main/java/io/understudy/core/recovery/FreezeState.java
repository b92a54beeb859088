package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/** This node's frozen tenure, and what decides whether a frozen peer gets a head start. */
final class FreezeState extends Situation.Part {

    /**
     * A tenure whose processes are frozen.
     *
     * @param since when its lease ran out
     * @param until when they are killed
     * @param resumable false once they must be killed
     */
    record Tenure(Epoch epoch, Moment since, Moment until, boolean resumable) {}

    private Optional<Tenure> frozenTenure = Optional.empty();
    private Optional<Moment> reconnectedAt = Optional.empty();
    private boolean peerLost;

    void begin(Epoch epoch, Moment now, Duration limit) {
        frozenTenure = Optional.of(new Tenure(epoch, now, now.plus(limit), true));
    }

    void forbidResuming() {
        frozenTenure =
                frozenTenure.map(
                        tenure ->
                                new Tenure(tenure.epoch(), tenure.since(), tenure.until(), false));
    }

    /** The processes are thawed or killed. */
    void end() {
        frozenTenure = Optional.empty();
    }

    /** The voters answer again. A second outage before the next tenure does not count. */
    void reconnected(Moment now) {
        reconnectedAt = reconnectedAt.or(() -> Optional.of(now));
    }

    void forgetOutage() {
        reconnectedAt = Optional.empty();
    }

    void take(Event.CastingVote event) {
        peerLost = event.peerLost();
    }

    Optional<Tenure> tenure() {
        return frozenTenure;
    }

    Optional<Moment> reconnectedAt() {
        return reconnectedAt;
    }

    /** Returns whether the casting vote, and not the end of an outage, has brought the majority. */
    boolean peerLost() {
        return peerLost;
    }
}
