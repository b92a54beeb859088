package io.understudy.backup.run;

import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopyRunView;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** One database in a run, as it gets on. For any thread. */
public final class RunPart {

    /** Where it is; the names are those of {@link CopyRunView.Part}. */
    public enum Step {
        WAITING,
        PREPARING,
        DUMPING,
        SENDING,
        LOADING,
        CHECKING,
        SWAPPING,
        DRILLING,
        ENDED
    }

    /** How it is; the names are those of {@link CopyRunView}. */
    public enum State {
        RUNNING,
        DONE,
        FAILED,
        STOPPED
    }

    private static final long RATE_OVER = Duration.ofSeconds(3).toNanos();

    private static final long FIRST_PAUSE = Duration.ofSeconds(2).toNanos();
    private static final long LONGEST_PAUSE = Duration.ofMinutes(1).toNanos();

    private final String database;
    private final LongSupplier nanos;
    private final List<CopyRunView.Passed> passed = new ArrayList<>();
    private NodeName node;
    private Step step = Step.WAITING;
    private State state = State.RUNNING;
    private String set;
    private LongSupplier meter = () -> 0;
    private Long ofBytes;
    private Failure failure;
    private String failureCode;
    private long stepBegan;
    private long markAt;
    private long markBytes;
    private Long rate;
    private Optional<Runnable> under = Optional.empty();
    private boolean cut;
    private boolean stopping;
    private boolean dumping;
    private boolean sendAgain;

    /** Not the same as the step, which may be another node's: it may wait for its turn there. */
    private boolean toBegin = true;

    private Runnable afterDump = () -> {};
    private long dueAt;
    private long pause = FIRST_PAUSE;

    public RunPart(String database, NodeName node, LongSupplier nanos) {
        this.database = database;
        this.node = node;
        this.nanos = nanos;
    }

    /** Makes what was kept of one; steps that were under way begin again. */
    static RunPart of(CopyRunView.Part kept, NodeName node, LongSupplier nanos) {
        RunPart part = new RunPart(kept.database(), node, nanos);
        part.set = kept.set();
        part.failure = kept.problem() == null ? null : new Failure(kept.problem(), kept.next());
        part.state = State.valueOf(kept.state());
        part.step = part.state == State.RUNNING ? Step.WAITING : Step.ENDED;
        part.toBegin = part.state == State.RUNNING;
        part.cut = part.state == State.RUNNING && !Step.WAITING.name().equals(kept.step());
        part.passed.addAll(kept.passed());
        if (part.state != State.RUNNING) {
            part.meter = kept::bytes;
            part.ofBytes = kept.ofBytes();
        }
        return part;
    }

    public String database() {
        return database;
    }

    public synchronized Step step() {
        return step;
    }

    public synchronized boolean ended() {
        return state != State.RUNNING;
    }

    public synchronized State state() {
        return state;
    }

    /** Returns whether it was under way when a former life of this process ended. */
    public synchronized boolean cut() {
        return cut;
    }

    public synchronized Optional<String> set() {
        return Optional.ofNullable(set);
    }

    public synchronized void set(String id) {
        set = id;
        notifyAll();
    }

    /**
     * Waits until the part has a set; empty if its dump fails first, or takes too long to begin.
     */
    public synchronized Optional<String> awaitSet(Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (set == null && begun() && !stopping && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return set();
    }

    /** Leaves the present step for another one, and notes what it took. */
    private void go(Step to) {
        if (to == step) {
            return;
        }
        long now = nanos.getAsLong();
        if (step != Step.WAITING) {
            long millis = TimeUnit.NANOSECONDS.toMillis(now - stepBegan);
            note(step.name(), node.value(), millis, meter.getAsLong());
        }
        step = to;
        stepBegan = now;
    }

    /** A step that is tried again and again stays one line. */
    private void note(String name, String where, long millis, long bytes) {
        for (int i = 0; i < passed.size(); i++) {
            CopyRunView.Passed old = passed.get(i);
            if (old.step().equals(name) && old.node().equals(where)) {
                long most = Math.max(old.bytes(), bytes);
                passed.set(i, new CopyRunView.Passed(name, where, old.millis() + millis, most));
                return;
            }
        }
        passed.add(new CopyRunView.Passed(name, where, millis, bytes));
    }

    /**
     * A new step of this node begins.
     *
     * @param expectedBytes how much will go through it, null if nobody knows
     * @param through how much has; asked from any thread
     */
    public synchronized void enter(Step newStep, Long expectedBytes, LongSupplier through) {
        if (state != State.RUNNING) {
            return;
        }
        if (dumping) {
            // What is sent meanwhile shows when the dump has ended.
            afterDump = () -> enter(newStep, expectedBytes, through);
            return;
        }
        dumping = newStep == Step.DUMPING;
        toBegin = false;
        go(newStep);
        ofBytes = expectedBytes;
        meter = through;
        rate = null;
        markAt = nanos.getAsLong();
        markBytes = through.getAsLong();
    }

    /** The dump has ended, well or not: what it held back goes on. */
    public synchronized void dumped() {
        if (dumping) {
            dumping = false;
            afterDump.run();
            toBegin = sendAgain && state == State.RUNNING;
            go(toBegin ? Step.WAITING : step);
            sendAgain = false;
            afterDump = () -> {};
        }
    }

    /** As {@link #enter(Step, Long, LongSupplier)}, for a step that nothing goes through. */
    public void enter(Step newStep) {
        enter(newStep, null, () -> 0);
    }

    /** Returns how much the dump may have, as far as anybody knows; 0: nobody does. */
    public synchronized long expectedBytes() {
        return ofBytes == null ? 0 : ofBytes;
    }

    /** To be called now and then: finds out how fast it goes. */
    public synchronized void look() {
        long now = nanos.getAsLong();
        long passed = now - markAt;
        if (passed >= RATE_OVER) {
            long bytes = meter.getAsLong();
            rate = (long) ((bytes - markBytes) * 1e9 / passed);
            markAt = now;
            markBytes = bytes;
        }
    }

    /** Shows what another node tells of its step. */
    public synchronized void follow(CopyRunView.Part other) {
        if (state != State.RUNNING) {
            return;
        }
        go(Step.valueOf(other.step()) == Step.ENDED ? step : Step.valueOf(other.step()));
        node = NodeName.of(other.node());
        long bytes = other.bytes();
        meter = () -> bytes;
        ofBytes = other.ofBytes();
        rate = other.bytesPerSecond();
    }

    /** A trouble that passes: it waits for its turn again, each time for longer. */
    public synchronized void again(Failure trouble) {
        if (state == State.RUNNING) {
            go(dumping ? step : Step.WAITING);
            toBegin = !dumping;
            sendAgain = dumping;
            failure = trouble;
            dueAt = nanos.getAsLong() + pause;
            pause = Math.min(2 * pause, LONGEST_PAUSE);
            notifyAll();
        }
    }

    /** Returns whether this node is to begin it, or begin it again, by now. */
    public synchronized boolean due() {
        boolean rested = failure == null || nanos.getAsLong() - dueAt >= 0;
        return state == State.RUNNING && toBegin && rested;
    }

    /** Returns whether this node, or the other for it, is at work on it. */
    public synchronized boolean begun() {
        return state == State.RUNNING && !toBegin;
    }

    public void done() {
        end(State.DONE, null);
    }

    public void failed(Failure why) {
        end(State.FAILED, why);
    }

    /** Returns the code of the event that reported its failure. */
    public synchronized Optional<String> failureCode() {
        return Optional.ofNullable(failureCode);
    }

    public synchronized void failureCode(String code) {
        failureCode = code;
    }

    public void stopped(Phrase why, Phrase mend) {
        end(State.STOPPED, new Failure(why, mend));
    }

    private synchronized void end(State how, Failure why) {
        if (state == State.RUNNING) {
            state = how;
            go(Step.ENDED);
            failure = why;
            rate = null;
            notifyAll();
        }
    }

    /** Names what ends the work if somebody stops this part; called once at most. */
    public void under(Runnable work) {
        boolean late;
        synchronized (this) {
            under = Optional.of(work);
            late = stopping;
        }
        if (late) {
            work.run();
        }
    }

    /** Somebody wants it to end. */
    public void stop() {
        Optional<Runnable> work;
        synchronized (this) {
            work = stopping ? Optional.empty() : under;
            stopping = true;
            notifyAll();
        }
        work.ifPresent(Runnable::run);
    }

    public synchronized boolean stopping() {
        return stopping;
    }

    public synchronized CopyRunView.Part view() {
        long bytes = meter.getAsLong();
        boolean known = ofBytes != null && ofBytes > 0 && state == State.RUNNING;
        // An estimate may be too low; what is not over never shows as whole.
        Integer percent = known ? (int) Math.min(99, bytes * 100 / ofBytes) : null;
        Long left = known && rate != null && rate > 0 ? Math.max(0, ofBytes - bytes) / rate : null;
        return new CopyRunView.Part(
                database,
                step.name(),
                state.name(),
                node.value(),
                set,
                bytes,
                ofBytes,
                state == State.DONE ? Integer.valueOf(100) : percent,
                rate,
                left,
                failure == null ? null : failure.cause(),
                failure == null ? null : failure.next(),
                passed);
    }
}
