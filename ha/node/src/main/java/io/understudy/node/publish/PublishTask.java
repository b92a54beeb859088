package io.understudy.node.publish;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.lease.Epoch;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * Drives one {@link Publisher}, one call at a time. On the active node it publishes, retries and
 * checks; elsewhere it withdraws once, and then checks the prerequisites. No method blocks.
 */
final class PublishTask {

    static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** Longer, because a name server logs each of these checks. */
    static final Duration STANDBY_INTERVAL = Duration.ofSeconds(30);

    static final Duration FIRST_RETRY = Duration.ofSeconds(1);

    /** One failure may be a lost packet, or a route that is a moment away. */
    private static final int FAILURES_FOR_ALARM = 2;

    private static final System.Logger LOG = System.getLogger(PublishTask.class.getName());

    private final Publisher publisher;
    private final Executor workers;
    private final LongSupplier nanos;

    private Optional<Epoch> serving = Optional.empty();
    private Optional<Epoch> toWithdraw = Optional.empty();
    private boolean published;
    private boolean paused;
    private boolean running;

    /** Counts changes of role; the result of a call that began before one is ignored. */
    private long generation;

    private long dueAt;
    private int failures;
    private Exception lastFailure;

    PublishTask(Publisher publisher, Executor workers, LongSupplier nanos) {
        this.publisher = publisher;
        this.workers = workers;
        this.nanos = nanos;
        this.dueAt = nanos.getAsLong();
    }

    /** Sets the epoch in which this node serves; empty if it does not. */
    synchronized void serve(Optional<Epoch> epoch) {
        serving = epoch;
        published = false;
        paused = false;
        failures = 0;
        generation++;
        dueAt = nanos.getAsLong();
        startIfDue();
    }

    /** Starts nothing until the next {@link #serve}. */
    synchronized void pause() {
        paused = true;
        failures = 0;
        generation++;
    }

    synchronized void startIfDue() {
        if (running || paused || nanos.getAsLong() - dueAt < 0) {
            return;
        }
        long begun = generation;
        Call call = nextCall();
        running = true;
        try {
            workers.execute(() -> run(call, begun));
        } catch (RejectedExecutionException busy) {
            // It stays due.
            running = false;
        }
    }

    private interface Call {
        void run() throws IOException, InterruptedException;
    }

    private Call nextCall() {
        if (serving.isPresent()) {
            Epoch epoch = serving.get();
            boolean checkFirst = published;
            // Also a call that fails or is cut short may have had an effect.
            toWithdraw = serving;
            return () -> {
                if (!checkFirst || !publisher.isPublished(epoch)) {
                    publisher.publish(epoch);
                    LOG.log(
                            System.Logger.Level.INFO,
                            "published {0} in epoch {1}",
                            publisher.target(),
                            epoch);
                }
            };
        }
        return () -> {
            Optional<Epoch> former = takeWithdrawal();
            if (former.isPresent()) {
                publisher.withdraw(former.get());
            }
            publisher.checkPrerequisites();
        };
    }

    private synchronized Optional<Epoch> takeWithdrawal() {
        Optional<Epoch> former = toWithdraw;
        toWithdraw = Optional.empty();
        return former;
    }

    private void run(Call call, long begun) {
        Exception failure = null;
        try {
            call.run();
        } catch (IOException | RuntimeException e) {
            failure = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure = e;
        }
        ended(begun, failure);
    }

    private synchronized void ended(long begun, Exception failure) {
        running = false;
        if (begun != generation) {
            startIfDue();
            return;
        }
        published = failure == null && serving.isPresent();
        failures = failure == null ? 0 : failures + 1;
        lastFailure = failure;
        if (failures == FAILURES_FOR_ALARM) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot publish {0}: {1}",
                    publisher.target(),
                    failure);
        }
        dueAt = nanos.getAsLong() + pauseAfterCall().toNanos();
    }

    private Duration pauseAfterCall() {
        if (failures > 0) {
            return FIRST_RETRY.multipliedBy(Math.min(failures, CHECK_INTERVAL.toSeconds()));
        }
        return serving.isPresent() ? CHECK_INTERVAL : STANDBY_INTERVAL;
    }

    String method() {
        return publisher.method();
    }

    synchronized boolean isFailing() {
        return failures >= FAILURES_FOR_ALARM;
    }

    synchronized Optional<Fault> fault(String instance, String node) {
        if (!isFailing()) {
            return Optional.empty();
        }
        return Optional.of(
                Fault.of(
                                serving.isPresent() ? "PUBLISH_FAILED" : "PUBLISH_NOT_READY",
                                Severity.ALARM,
                                node,
                                instance,
                                publisher.target(),
                                Phrase.cause(lastFailure),
                                Failure.of(lastFailure).next())
                        .inInstance(instance)
                        .onNode(node)
                        .about(publisher.target()));
    }
}
