package io.understudy.node.recovery;

import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Step;
import io.understudy.core.recovery.StepOutcome;
import io.understudy.node.instance.StepProblem;
import io.understudy.text.Phrase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Carries out the steps of one instance, one after another, on the shared workers. A kill drops
 * what waits and interrupts what runs. Any step interrupts a last copy, which may take hours.
 */
final class Lane {

    private static final System.Logger LOG = System.getLogger(Lane.class.getName());

    /** Carries out a step; blocks within limits of its own. */
    interface Work {

        /** Returns what came of it, with the reason where it did not succeed. */
        Event.StepEnded carryOut(Effect.Execute step) throws Exception;
    }

    private final ExecutorService steps;
    private final ExecutorService urgent;
    private final Work work;
    private final BooleanSupplier leaseHolds;
    private final Consumer<Event.StepEnded> ended;
    private final Deque<Effect.Execute> waiting = new ArrayDeque<>();
    private Future<?> running;
    private Effect.Execute current;
    private boolean begun;
    private boolean busy;

    /**
     * @param steps carry out steps; may all be taken by slow ones
     * @param urgent carry out kills and freezes
     * @param leaseHolds asked right before a step that needs the lease begins
     * @param ended gets the end of each step
     */
    Lane(
            ExecutorService steps,
            ExecutorService urgent,
            Work work,
            BooleanSupplier leaseHolds,
            Consumer<Event.StepEnded> ended) {
        this.steps = steps;
        this.urgent = urgent;
        this.work = work;
        this.leaseHolds = leaseHolds;
        this.ended = ended;
    }

    synchronized void execute(Effect.Execute step) {
        if (step.step() == Step.KILL || (current != null && current.step() == Step.LAST_COPY)) {
            waiting.clear();
            if (running != null) {
                running.cancel(true);
                if (!begun) {
                    // It waits for a thread and will never have one: its end would be waited for
                    // in vain.
                    settle();
                }
            }
        }
        waiting.add(step);
        next();
    }

    private synchronized void next() {
        if (busy || waiting.isEmpty()) {
            return;
        }
        Effect.Execute step = waiting.poll();
        busy = true;
        current = step;
        try {
            boolean stops = step.step() == Step.KILL || step.step() == Step.FREEZE;
            ExecutorService threads = stops ? urgent : steps;
            running = threads.submit(() -> carryOut(step));
        } catch (RejectedExecutionException closing) {
            settle();
            LOG.log(System.Logger.Level.DEBUG, "the node is stopping; {0} is dropped", step);
        }
    }

    private void settle() {
        busy = false;
        begun = false;
        running = null;
        current = null;
    }

    private void carryOut(Effect.Execute step) {
        synchronized (this) {
            if (current != step) {
                // Dropped in the moment in which it got its thread.
                Thread.interrupted();
                return;
            }
            begun = true;
        }
        Event.StepEnded end;
        long began = System.nanoTime();
        try {
            end =
                    step.step().needsLease() && !leaseHolds.getAsBoolean()
                            ? new Event.StepEnded(
                                    step.ticket(),
                                    StepOutcome.FAILED,
                                    Optional.of(Phrase.of("host.lease-over-before", step.step())))
                            : work.carryOut(step);
        } catch (InterruptedException e) {
            end = unknown(step, Phrase.of("host.cut-short", step.step()));
        } catch (Exception e) {
            end = unknown(step, StepProblem.of(e));
            LOG.log(
                    System.Logger.Level.WARNING,
                    step.step() + " failed: " + end.problem().get(),
                    e);
        }
        // A cancel that came too late must not hit the next step.
        Thread.interrupted();
        LOG.log(
                System.Logger.Level.INFO,
                "{0} of epoch {1}: {2} after {3} ms",
                step.step(),
                step.epoch(),
                end.outcome(),
                (System.nanoTime() - began) / 1_000_000);
        synchronized (this) {
            settle();
        }
        ended.accept(end);
        next();
    }

    private static Event.StepEnded unknown(Effect.Execute step, Phrase why) {
        return new Event.StepEnded(step.ticket(), StepOutcome.UNKNOWN, Optional.of(why));
    }
}
