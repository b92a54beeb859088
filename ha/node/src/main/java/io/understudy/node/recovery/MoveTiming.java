package io.understudy.node.recovery;

import io.understudy.cluster.heartbeat.Heartbeat;
import io.understudy.core.move.Move;
import io.understudy.core.move.MoveFacts;
import io.understudy.core.move.MoveWatch;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Recovery;
import io.understudy.core.recovery.Situation;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Times the moves of one instance to this node. {@link #look} on the decision thread; the rest from
 * any.
 */
final class MoveTiming implements MoveFacts {

    /** Members answer within a second; what takes longer is no part of the move any more. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(3);

    private final InstanceLoop loop;
    private final Heartbeat heartbeat;
    private final MoveWatch watch = new MoveWatch(this);
    private volatile Optional<Giving> own = Optional.empty();
    private volatile Optional<Giving> peers = Optional.empty();

    MoveTiming(InstanceLoop loop, Heartbeat heartbeat) {
        this.loop = loop;
        this.heartbeat = heartbeat;
    }

    Optional<Move> look(
            Recovery recovery, Situation before, Event event, Situation after, Moment now) {
        Optional<Move> done = watch.look(recovery, before, event, after, now);
        own = watch.giving();
        return done;
    }

    /** Returns how this node gives the instance away, by its clock. */
    Optional<Giving> own() {
        return own;
    }

    /**
     * Takes how the other node gives it away.
     *
     * @param millis how long ago it began when it told so; null: it does not
     * @param decidedMillis how long ago it began to stop what serves; null: not yet
     * @param now when it was told
     */
    void given(Long millis, Long decidedMillis, Moment now) {
        peers =
                Optional.ofNullable(millis)
                        .map(
                                age ->
                                        new Giving(
                                                ago(age, now),
                                                Optional.ofNullable(decidedMillis)
                                                        .map(d -> ago(d, now))));
    }

    private static Moment ago(long millis, Moment now) {
        return new Moment(now.nanos() - millis * 1_000_000);
    }

    @Override
    public Moment lastBeat() {
        return heartbeat.facts(loop.settings().peer()).lastBeat();
    }

    @Override
    public Optional<Giving> giving() {
        return peers;
    }

    @Override
    public Optional<Moment> announced() {
        return loop.parts().addresses().hereSince();
    }

    @Override
    public Optional<Moment> confirmed() {
        return loop.parts().addresses().confirmed();
    }

    @Override
    public Duration confirmationLimit() {
        return CONFIRMATION;
    }
}
