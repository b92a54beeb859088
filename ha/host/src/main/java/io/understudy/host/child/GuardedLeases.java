package io.understudy.host.child;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.RenewalOrder;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import io.understudy.host.guard.FreezeStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Has the guard freeze, thaw and renew. Every question has a timeout. Thread-safe. */
public final class GuardedLeases {

    /** If the guard hangs, this process must still kill within the lease's margin. */
    private static final Duration AT_DEADLINE = Duration.ofMillis(50);

    /** For a guard that has just answered, and after a pause that has used up the margin. */
    private static final Duration USUAL = Duration.ofMillis(500);

    /** All instances find their leases over in the same moment, and share one answer. */
    private static final Duration SHARED_FOR = Duration.ofMillis(10);

    /** After a question without an answer, the guard is not waited for again for so long. */
    private static final Duration SILENT_FOR = Duration.ofMillis(500);

    private static final long POLL_MILLIS = 3;

    private final GuardLink link;
    private final GuardAnswers answers;
    private final Map<InstanceName, Moment> deadlines = new HashMap<>();
    private Map<NodeName, String> voters = Map.of();
    private Moment nextQuestion = now();
    private volatile Moment silentUntil = now();

    GuardedLeases(GuardLink link, GuardAnswers answers) {
        this.link = link;
        this.answers = answers;
    }

    private static Moment now() {
        return new Moment(System.nanoTime());
    }

    /** Names who is told when a renewal has reached the guard after it froze; must not block. */
    public void whenFrozen(BiConsumer<InstanceName, Epoch> listener) {
        answers.whenFrozen(listener);
    }

    /** Has the instance frozen for up to {@code limit} when its lease runs out; zero: killed. */
    public void freezeLimit(InstanceName instance, Duration limit) {
        link.sendSoon("freezelimit " + instance + " " + limit.toMillis());
    }

    /** Ends the instance's lease, and returns whether all its processes are frozen. */
    public boolean freeze(InstanceName instance) throws InterruptedException {
        while (true) {
            Optional<FreezeStatus> status =
                    ask(id -> "freeze " + id + " " + instance, USUAL).map(FreezeStatus::valueOf);
            if (!status.equals(Optional.of(FreezeStatus.FREEZING))) {
                return status.equals(Optional.of(FreezeStatus.FROZEN));
            }
            // The guard kills what does not freeze within 50 ms.
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Returns whether the frozen processes run again. */
    public boolean thaw(InstanceName instance) throws InterruptedException {
        return ask(id -> "thaw " + id + " " + instance, USUAL).equals(Optional.of("true"));
    }

    /** Has the instance's processes killed if they are frozen. */
    public void discard(InstanceName instance) {
        link.sendSoon("discard " + instance);
    }

    /**
     * Lets the guard renew a lease.
     *
     * @param others the other voters' IP addresses
     */
    public synchronized void delegate(RenewalOrder order, Map<NodeName, String> others) {
        if (!others.equals(voters)) {
            voters = others;
            link.sendSoon(
                    others.entrySet().stream()
                            .map(one -> one.getKey() + "=" + one.getValue())
                            .collect(Collectors.joining(",", "voters ", "")));
        }
        link.sendSoon(
                String.join(
                        " ",
                        "delegate",
                        order.instance().value(),
                        Long.toString(order.entry().first().life()),
                        Long.toString(order.entry().first().number()),
                        Long.toString(order.entry().length().toNanos()),
                        Long.toString(order.right().toNanos()),
                        Long.toString(order.deadline().nanos()),
                        Long.toString(order.until().nanos())));
    }

    /**
     * Returns until when the guard has renewed a lease that has ended as far as this process knows;
     * empty if it has not, or does not answer.
     */
    public synchronized Optional<Moment> renewedPast(InstanceName instance, Moment end) {
        if (!now().isBefore(nextQuestion)) {
            boolean paused = now().isAfter(end.plus(AT_DEADLINE));
            readDeadlines(paused ? USUAL : AT_DEADLINE);
            nextQuestion = now().plus(SHARED_FOR);
        }
        return Optional.ofNullable(deadlines.remove(instance)).filter(now()::isBefore);
    }

    private void readDeadlines(Duration timeout) {
        deadlines.clear();
        try {
            String text = ask(id -> "deadlines " + id, timeout).orElse("");
            for (String entry : text.split(",", -1)) {
                String[] parts = entry.split("=", 2);
                if (parts.length == 2) {
                    deadlines.put(InstanceName.of(parts[0]), new Moment(Long.parseLong(parts[1])));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<String> ask(LongFunction<String> command, Duration timeout)
            throws InterruptedException {
        CompletableFuture<String> answer = new CompletableFuture<>();
        long id = answers.expect(answer);
        try {
            link.sendSoon(command.apply(id));
            if (!link.guarded() || now().isBefore(silentUntil)) {
                return Optional.empty();
            }
            return Optional.of(answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException | ExecutionException e) {
            silentUntil = now().plus(SILENT_FOR);
            return Optional.empty();
        } finally {
            answers.forget(id);
        }
    }
}
