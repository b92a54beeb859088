package io.understudy.node.recovery;

import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Obstacle;
import io.understudy.core.recovery.OperatorAction;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Refusal;
import io.understudy.core.recovery.Situation;
import io.understudy.core.timing.Timers;
import io.understudy.core.view.OperationView;
import io.understudy.node.face.OperatorCommand;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The failover that follows {@code --peer-is-off}. With the casting vote the node may take the
 * instance by itself at any moment, so the operation is done when the instance is served here,
 * whichever came first.
 */
public final class OrderedFailover {

    private static final Duration LEAST_WAIT = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 100;

    private static final Set<Obstacle> VOTERS_PENDING =
            Set.of(Obstacle.NO_MAJORITY, Obstacle.WATCHING, Obstacle.LEDGER_UNKNOWN);

    /** The answers to a request that crossed the node's own claim. */
    private static final Set<Refusal> CROSSED =
            Set.of(
                    Refusal.BUSY,
                    Refusal.ALREADY_THERE,
                    Refusal.PEER_NOT_HEARD,
                    Refusal.NO_MAJORITY);

    private final Operations operations;
    private final InstanceLoop loop;
    private final OperatorCommand command;
    private final Executor later;
    private final String id;
    private final boolean peerWasHeard;
    private long pollsLeft;

    private OrderedFailover(
            Operations operations, InstanceLoop loop, OperatorCommand command, Executor timer) {
        this.operations = operations;
        this.loop = loop;
        this.command = command;
        this.later = CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS, timer);
        this.id = newOperation();
        this.peerWasHeard = loop.situation().contact() == Contact.HEARD;
        Timers timers = loop.settings().timers();
        this.pollsLeft =
                LEAST_WAIT.plus(timers.lease()).plus(timers.startLimit().multipliedBy(2)).toMillis()
                        / POLL_MILLIS;
    }

    /** Starts the operation and returns at once. */
    public static OperationView start(
            Operations operations, InstanceLoop loop, OperatorCommand command, Executor timer) {
        OrderedFailover failover = new OrderedFailover(operations, loop, command, timer);
        failover.poll();
        return operations.view(failover.id, Locale.ENGLISH).orElseThrow();
    }

    private String newOperation() {
        return operations.begin(
                OperatorAction.FAILOVER.name(), command.instance().value(), command.by());
    }

    private void poll() {
        Situation now = loop.situation();
        if (now.phase() == Phase.ACTIVE) {
            conclude(now.degraded().map(reason -> Refusal.DID_NOT_SUCCEED));
        } else if (now.phase() == Phase.STANDBY
                && !peerWasHeard
                && now.contact() == Contact.HEARD) {
            // The operator's word was that the peer is off.
            conclude(Optional.of(Refusal.HOLDER_LIVES));
        } else if (pollsLeft-- <= 0) {
            conclude(Optional.of(Refusal.TIMED_OUT));
        } else if (now.phase() == Phase.STANDBY
                && !now.asked()
                && Collections.disjoint(loop.obstacles(), VOTERS_PENDING)) {
            String attempt = newOperation();
            operations.outcome(attempt).thenAcceptAsync(this::answered, later);
            loop.post(new Event.Operator(attempt, OperatorAction.FAILOVER, command.acceptLoss()));
        } else {
            later.execute(this::poll);
        }
    }

    private void answered(Optional<Refusal> refusal) {
        if (refusal.filter(CROSSED::contains).isPresent()) {
            poll();
        } else {
            conclude(refusal);
        }
    }

    private void conclude(Optional<Refusal> refusal) {
        operations.conclude(new Effect.Conclude(id, refusal), instance -> Optional.empty());
    }
}
