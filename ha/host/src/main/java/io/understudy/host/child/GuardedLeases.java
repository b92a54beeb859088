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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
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

    private static final Duration LOST_CHECK = Duration.ofMillis(100);

    private final GuardLink link;
    private final GuardAnswers answers;
    private final Map<InstanceName, Moment> deadlines = new HashMap<>();
    private final Map<InstanceName, Epoch> tenures = new ConcurrentHashMap<>();

    /** A token for each instance's latest change of tenure that the guard may not have read. */
    private final Map<InstanceName, Object> unconfirmed = new ConcurrentHashMap<>();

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
            tenureEnded(instance);
            if (!status.equals(Optional.of(FreezeStatus.FREEZING))) {
                return status.equals(Optional.of(FreezeStatus.FROZEN));
            }
            // The guard kills what does not freeze in time.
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
        tenureEnded(instance);
    }

    /** Notes that a lease was sent. */
    void leaseSent(InstanceName instance, Epoch epoch) {
        if (!epoch.equals(tenures.put(instance, epoch))) {
            unconfirmed.put(instance, new Object());
        }
    }

    /** Notes that a line was sent which freezes or kills the instance's processes. */
    void tenureEnded(InstanceName instance) {
        tenures.remove(instance);
        unconfirmed.put(instance, new Object());
    }

    /**
     * Waits until the guard has read the instance's latest change of tenure. A guard that is behind
     * would apply the end of the earlier tenure to a process that is started now.
     *
     * @return false if it has not within {@code limit}, or is lost
     */
    boolean awaitCaughtUp(InstanceName instance, Duration limit) throws InterruptedException {
        Object change = unconfirmed.get(instance);
        if (change == null) {
            return true;
        }
        Moment began = now();
        boolean answered = roundTrip(began.plus(limit));
        if (answered && now().isAfter(began.plus(AT_DEADLINE))) {
            // The renewals that were sent meanwhile are behind the first question.
            answered = roundTrip(now().plus(limit));
        }
        if (answered) {
            unconfirmed.remove(instance, change);
        }
        return answered;
    }

    /** The guard obeys lines in order, so any answer shows that it has obeyed all before. */
    private boolean roundTrip(Moment end) throws InterruptedException {
        CountDownLatch answered = new CountDownLatch(1);
        CompletableFuture<String> answer = new CompletableFuture<>();
        answer.thenRun(answered::countDown);
        long id = answers.expect(answer);
        try {
            link.sendSoon("deadlines " + id);
            while (link.guarded() && now().isBefore(end)) {
                if (answered.await(LOST_CHECK.toNanos(), TimeUnit.NANOSECONDS)) {
                    return true;
                }
            }
            return answer.isDone();
        } finally {
            answers.forget(id);
        }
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
