package io.understudy.core.simulation;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.GuardRenewals;
import io.understudy.core.lease.LeaseMember;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.lease.RenewalOrder;
import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Situation;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The guard of one instance: a process of its own on the node's clock, which renews, freezes and
 * kills while the app server hangs.
 */
final class SimGuard {

    /** The instance and the node around the guard. */
    interface Guarded {
        boolean hasProcesses();

        void killProcesses();

        void post(Event event);

        /** Sends a renewal to the other voters. */
        void send(LeaseRenewal renewal, Consumer<LeaseRenewal.Answer> answered);
    }

    private enum State {
        RUNNING,
        FREEZING,
        FROZEN
    }

    private static final Duration FREEZE_TIMEOUT = Duration.ofMillis(50);

    private final SimHost host;
    private final InstanceName instance;
    private final Guarded guarded;
    private final GuardRenewals renewals = new GuardRenewals();

    /** Zero: it kills at the deadline. */
    Duration freezeLimit = Duration.ZERO;

    /** A process in uninterruptible sleep keeps the freezer waiting. */
    boolean freezeHangs;

    /** Breaks EXPLICIT_THAW, by running this at each renewal of a frozen instance. */
    Runnable onRenewalWhileFrozen = () -> {};

    private Optional<Moment> told = Optional.empty();
    private Optional<Moment> extended = Optional.empty();
    private Epoch epoch = Epoch.NONE;
    private boolean expired;
    private State state = State.RUNNING;
    private Epoch frozenEpoch = Epoch.NONE;
    private Moment stateEnds;
    private Optional<List<Runnable>> unread = Optional.empty();
    private long wakeAt = Long.MAX_VALUE;

    SimGuard(SimHost host, InstanceName instance, Guarded guarded) {
        this.host = host;
        this.instance = instance;
        this.guarded = guarded;
    }

    private Moment now() {
        return new Moment(host.clock());
    }

    boolean isFrozen() {
        return state == State.FROZEN;
    }

    boolean hasLease() {
        return deadline().filter(now()::isBefore).isPresent();
    }

    private Optional<Moment> deadline() {
        return told.map(end -> Moment.later(end, extended.orElse(end)));
    }

    /** The app server has ended, and its processes with it. */
    void reset() {
        endLease();
        state = State.RUNNING;
        unread = Optional.empty();
    }

    /** The app server's lines reach the guard only after this long, and questions time out. */
    void delayLines(Duration delay) {
        if (unread.isEmpty()) {
            List<Runnable> lines = new ArrayList<>();
            unread = Optional.of(lines);
            host.world.after(
                    delay,
                    () -> {
                        if (unread.orElse(null) == lines) {
                            unread = Optional.empty();
                            lines.forEach(this::line);
                        }
                    });
        }
    }

    boolean answers() {
        return unread.isEmpty();
    }

    private void line(Runnable command) {
        if (unread.isPresent()) {
            unread.get().add(command);
            return;
        }
        enforce();
        command.run();
        enforce();
    }

    void lease(Effect.Guard effect) {
        line(
                () -> {
                    if (effect.validUntil().isEmpty()) {
                        endLease();
                        return;
                    }
                    told = effect.validUntil();
                    epoch = effect.epoch();
                    expired = false;
                    if (state != State.RUNNING) {
                        onRenewalWhileFrozen.run();
                    }
                    if (state != State.RUNNING && frozenEpoch.equals(epoch)) {
                        Event froze = new Event.GuardFroze(epoch);
                        long born = host.boot;
                        host.world.after(
                                Duration.ofMillis(1),
                                () -> {
                                    if (born == host.boot) {
                                        guarded.post(froze);
                                    }
                                });
                    }
                });
    }

    void delegate(LeaseMember member, Effect.DelegateRenewal effect) {
        member.delegate(instance, effect.until(), now())
                .map(
                        entry ->
                                new RenewalOrder(
                                        instance,
                                        entry,
                                        effect.right(),
                                        effect.deadline(),
                                        effect.until()))
                .ifPresent(
                        order ->
                                line(
                                        () -> {
                                            if (hasLease()) {
                                                renewals.order(order);
                                            }
                                        }));
    }

    /** Returns the event that the app server decides on first when it finds its lease over. */
    Optional<Event> renewalFor(Situation situation) {
        boolean over = situation.held() && !now().isBefore(situation.validUntil());
        return extended.filter(end -> over && answers() && now().isBefore(end))
                .map(Event.GuardRenewed::new);
    }

    void freeze() {
        line(
                () -> {
                    if (told.isPresent() && !expired) {
                        expire();
                    }
                    endLease();
                });
    }

    boolean isFreezing() {
        return state == State.FREEZING;
    }

    /** Returns whether the processes run again. */
    boolean thaw() {
        enforce();
        boolean may = answers() && isFrozen() && hasLease();
        state = may ? State.RUNNING : state;
        return may;
    }

    void discard() {
        line(
                () -> {
                    if (state != State.RUNNING) {
                        kill();
                    }
                });
    }

    private void endLease() {
        told = Optional.empty();
        extended = Optional.empty();
        renewals.cancel(instance);
    }

    private void kill() {
        state = State.RUNNING;
        if (guarded.hasProcesses()) {
            host.world.tell(host.name + " guard kills " + instance);
            guarded.killProcesses();
        }
    }

    private void expire() {
        expired = true;
        extended = Optional.empty();
        renewals.cancel(instance);
        if (state == State.RUNNING && guarded.hasProcesses() && !freezeLimit.isZero()) {
            host.world.tell(host.name + " guard freezes " + instance);
            state = State.FREEZING;
            frozenEpoch = epoch;
            // After a pause of the whole host, the kernel's gate holds the processes meanwhile.
            Moment from = Moment.earlier(now(), deadline().orElseThrow());
            stateEnds = from.plus(freezeHangs ? FREEZE_TIMEOUT : host.world.between(1, 15));
        } else if (state == State.RUNNING) {
            kill();
        }
    }

    /** Does what is due, unless the whole host stands still. */
    void enforce() {
        if (host.frozen || !host.powered) {
            return;
        }
        Moment now = now();
        if (!expired && deadline().filter(end -> !now.isBefore(end)).isPresent()) {
            expire();
        }
        if (state == State.FREEZING && !now.isBefore(stateEnds) && !freezeHangs) {
            state = State.FROZEN;
            stateEnds = now.plus(freezeLimit);
        } else if (state != State.RUNNING && !now.isBefore(stateEnds)) {
            kill();
        }
        renewals.next(now).ifPresent(renewal -> guarded.send(renewal, this::answered));
        renewals.due(now).ifPresent(this::wake);
        deadline().filter(end -> !expired).ifPresent(this::wake);
        if (state != State.RUNNING) {
            wake(stateEnds);
        }
    }

    private void answered(LeaseRenewal.Answer answer) {
        if (host.frozen) {
            host.world.after(Duration.ofMillis(10), () -> answered(answer));
            return;
        }
        enforce();
        Moment until = renewals.answered(answer, now()).get(instance);
        if (until != null) {
            extended = Optional.of(until);
            enforce();
        }
    }

    private void wake(Moment due) {
        long at = Math.max(host.trueTimeOf(due.nanos()), host.world.now()) + 1_000;
        if (at < wakeAt) {
            wakeAt = at;
            host.world.at(
                    at,
                    () -> {
                        if (wakeAt == at) {
                            wakeAt = Long.MAX_VALUE;
                            enforce();
                        }
                    });
        }
    }
}
