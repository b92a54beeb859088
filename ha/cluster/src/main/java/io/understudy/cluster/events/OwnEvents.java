package io.understudy.cluster.events;

import io.understudy.cluster.register.SharedValue;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.EventView;
import io.understudy.os.threads.Loop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The way of this member's events into the log: each is on its disk at once, and gets its number
 * with others of the same moment. To agree on one takes a dozen calls; what is told of a failover
 * would be agreed on while clients wait for its end.
 */
final class OwnEvents {

    private static final System.Logger LOG = System.getLogger(OwnEvents.class.getName());
    private static final int INBOX = 10_000;
    private static final int BATCH_BYTES = 96 * 1024;
    private static final int TAIL_BYTES = 256 * 1024;
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration LAST_WORD = Duration.ofMillis(500);

    private final NodeName self;
    private final String origin;
    private final EventQueue queue;
    private final SharedValue end;
    private final Duration gather;
    private final Consumer<String> alarm;
    private final BlockingQueue<EventView> inbox = new ArrayBlockingQueue<>(INBOX);
    private final AtomicBoolean draining = new AtomicBoolean();
    private final Loop loop;

    // For the loop only.
    private long sequence;
    private boolean gathering;
    private boolean proposing;
    private boolean tookAll;
    private Optional<CompletableFuture<Void>> lastWord = Optional.empty();

    /**
     * Begins with what waits from before.
     *
     * @param end the shared end of the log
     * @param gather for how long an event waits for others
     * @param alarm gets a sentence for the operator when the disk takes nothing; must not block
     */
    OwnEvents(
            NodeName self,
            EventQueue queue,
            SharedValue end,
            Duration gather,
            Consumer<String> alarm) {
        byte[] life = new byte[8];
        new SecureRandom().nextBytes(life);
        this.self = self;
        this.origin = self + "/" + HexFormat.of().formatHex(life);
        this.queue = queue;
        this.end = end;
        this.gather = gather;
        this.alarm = alarm;
        this.loop = new Loop("understudy-events-" + self);
        loop.run(this::propose);
    }

    /** Takes an event; any thread, returns at once. */
    void report(EventView event) {
        if (!inbox.offer(event)) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "{0} events wait to be written; this one is only in the log file: {1}",
                    INBOX,
                    event);
        } else if (draining.compareAndSet(false, true)) {
            loop.run(this::drain);
        }
    }

    private void drain() {
        draining.set(false);
        List<EventView> events = new ArrayList<>();
        inbox.drainTo(events);
        if (events.isEmpty()) {
            return;
        }
        List<QueuedEvent> queued = new ArrayList<>();
        for (EventView event : events) {
            queued.add(new QueuedEvent(origin, ++sequence, event));
        }
        try {
            queue.add(queued);
        } catch (IOException e) {
            String why =
                    "Events cannot be written to the disk of %s (%s); they are lost if it"
                            + " stops before a majority has them. Free disk space.";
            alarm.accept(why.formatted(self, e.getMessage()));
        }
        gather();
    }

    private void gather() {
        if (lastWord.isPresent()) {
            propose();
        } else if (!gathering) {
            gathering = true;
            loop.runAfter(
                    gather,
                    () -> {
                        gathering = false;
                        propose();
                    });
        }
    }

    private void propose() {
        if (proposing || queue.size() == 0) {
            return;
        }
        proposing = true;
        List<QueuedEvent> batch = queue.head(BATCH_BYTES);
        tookAll = batch.size() == queue.size();
        end.change(
                        (present, proposal) -> {
                            EventTail tail = present.map(EventTail::parse).orElse(EventTail.EMPTY);
                            EventTail kept = tail.after(proposal.noted());
                            EventTail next = kept.with(batch);
                            boolean nothing = next.last() == tail.last();
                            return nothing || kept.text().length() > TAIL_BYTES
                                    ? Optional.empty()
                                    : Optional.of(next.text());
                        })
                .whenComplete((text, error) -> loop.run(() -> proposed(text, error)));
    }

    private void proposed(Optional<String> text, Throwable error) {
        proposing = false;
        boolean removed = false;
        try {
            removed =
                    error == null && text.isPresent() && queue.remove(EventTail.parse(text.get()));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "The queue of events cannot be shortened", e);
        }
        if (error != null) {
            LOG.log(System.Logger.Level.DEBUG, "events wait for a majority", error);
        }
        if (queue.size() == 0) {
            lastWord.ifPresent(said -> said.complete(null));
        } else if (!removed) {
            loop.runAfter(RETRY, this::propose);
        } else if (tookAll) {
            gather();
        } else {
            propose();
        }
    }

    /** Queues events that have an origin of their own; completes when they are on disk. */
    CompletableFuture<Void> resubmit(List<QueuedEvent> events) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        queue.add(events);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    gather();
                },
                loop::run);
    }

    /** Has the others learn what was reported last, if a majority answers within half a second. */
    void flush() {
        CompletableFuture<Void> said = new CompletableFuture<>();
        loop.run(
                () -> {
                    lastWord = Optional.of(said);
                    drain();
                    propose();
                    if (queue.size() == 0) {
                        said.complete(null);
                    }
                });
        try {
            said.get(LAST_WORD.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "the last events wait for the next start", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Flushes, writes what is left to disk, and ends the thread.
     *
     * @param limit how long the disk may take
     * @return whether all is on disk
     */
    boolean close(Duration limit) {
        flush();
        return loop.endWith(this::drain, limit);
    }
}
