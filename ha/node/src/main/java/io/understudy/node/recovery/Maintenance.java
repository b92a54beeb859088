package io.understudy.node.recovery;

import io.understudy.cluster.hold.Holds;
import io.understudy.core.hold.Hold;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.recovery.Event;
import io.understudy.core.time.Moment;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.HoldOrder;
import io.understudy.node.face.HoldRequests;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.RefusedException;
import io.understudy.node.history.Happenings;
import io.understudy.text.Phrase;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/**
 * Holds for maintenance on this node: placed and ended for operators, and told to the loops of the
 * instances, in wall time there and in monotonic time here.
 */
public final class Maintenance implements HoldRequests {

    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** A wall clock that was set by more than this changes when a hold ends. */
    private static final Duration DRIFT = Duration.ofSeconds(2);

    private final Holds holds;
    private final Happenings happenings;
    private final Clock wall;
    private final LongSupplier nanos;
    private final Map<InstanceName, Bound> loops = new ConcurrentHashMap<>();

    /** A loop and what it was last told. */
    private static final class Bound {
        final InstanceLoop loop;
        Optional<Hold> hold = Optional.empty();
        Moment until;

        Bound(InstanceLoop loop) {
            this.loop = loop;
        }
    }

    public Maintenance(Holds holds, Happenings happenings, Clock wall, LongSupplier nanos) {
        this.holds = holds;
        this.happenings = happenings;
        this.wall = wall;
        this.nanos = nanos;
    }

    /** Looks once a second, and whenever something was learned. */
    public void start(ScheduledExecutorService timer) {
        holds.listen(this::look);
        CommonBeat.every(timer, LOOK_EVERY, this::look);
    }

    /** Tells a loop what it must know before it begins, and from now on. */
    public void bind(InstanceName instance, InstanceLoop loop) {
        Bound bound = new Bound(loop);
        loops.put(instance, bound);
        tell(instance, bound);
    }

    public void unbind(InstanceName instance) {
        loops.remove(instance);
    }

    public Optional<Hold> of(InstanceName instance) {
        return holds.of(instance);
    }

    private void look() {
        loops.forEach(this::tell);
    }

    private void tell(InstanceName instance, Bound bound) {
        synchronized (bound) {
            Optional<Hold> hold = holds.of(instance);
            Optional<Event.HoldTime> time = hold.map(this::here);
            boolean moved =
                    time.isPresent()
                            && bound.hold.isPresent()
                            && time.get().until().since(bound.until).abs().compareTo(DRIFT) > 0;
            if (hold.equals(bound.hold) && !moved) {
                return;
            }
            bound.hold = hold;
            bound.until = time.map(Event.HoldTime::until).orElse(null);
            bound.loop.parts().handsOff(hold.isPresent());
            bound.loop.post(new Event.Hold(time));
        }
    }

    private Event.HoldTime here(Hold hold) {
        Instant wallNow = wall.instant();
        Moment now = new Moment(nanos.getAsLong());
        return new Event.HoldTime(
                now.plus(Duration.between(wallNow, hold.until())),
                now.plus(Duration.between(wallNow, hold.reminder())));
    }

    @Override
    public Hold hold(HoldOrder command) throws RefusedException {
        Instant now = wall.instant().truncatedTo(ChronoUnit.MILLIS);
        Instant until = command.until().orElseGet(() -> now.plus(command.lasts().orElseThrow()));
        // People read the end; a thousandth of a second in it is noise.
        boolean brief = Duration.between(now, until).compareTo(Duration.ofMinutes(1)) < 0;
        ChronoUnit shown = brief ? ChronoUnit.MILLIS : ChronoUnit.SECONDS;
        Hold wanted =
                new Hold(
                        command.instance(),
                        command.by(),
                        command.reason().strip(),
                        now,
                        until.truncatedTo(shown));
        Optional<Phrase> problem = wanted.problem();
        if (problem.isPresent()) {
            throw new RefusedException(ErrorCode.MALFORMED_REQUEST, problem.get());
        }
        Hold inForce = MajorityWait.confirmed(holds.hold(wanted, command.replace()), LIMIT);
        if (!wanted.equals(inForce)) {
            throw held(inForce);
        }
        happenings.held(wanted);
        return wanted;
    }

    @Override
    public Hold release(InstanceName instance, String by) throws RefusedException {
        Hold ended =
                MajorityWait.confirmed(holds.release(instance, by), LIMIT)
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.ALREADY_THERE,
                                                Phrase.of("instance-not-held", instance)));
        happenings.released(instance, by);
        return ended;
    }

    /** Refuses what must not be done to an instance that is held. */
    public void check(InstanceName instance) throws RefusedException {
        Optional<Hold> hold = of(instance);
        if (hold.isPresent()) {
            throw held(hold.get());
        }
    }

    private static RefusedException held(Hold hold) {
        return new RefusedException(
                ErrorCode.HELD,
                Phrase.of(
                        "instance-held-for-maintenance",
                        hold.instance(),
                        hold.by(),
                        hold.until(),
                        hold.reason()));
    }
}
