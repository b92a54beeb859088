package io.understudy.node.task;

import io.understudy.core.copy.Due;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The scheduler's memory of one task, for as long as this node is responsible for it. Thread-safe.
 */
final class TaskState {
    private ScheduledTask.Timing timing;
    private Instant seen;
    private Instant since;
    private Optional<Instant> handledHere = Optional.empty();
    private OptionalLong dueSinceNanos = OptionalLong.empty();
    private Optional<Phrase> waitingFor = Optional.empty();

    TaskState(ScheduledTask.Timing timing, Instant now) {
        this.timing = timing;
        this.seen = now;
        this.since = timing.since();
    }

    /** Returns the next time, which is not after {@code now} if the task is due. */
    synchronized Optional<ZonedDateTime> next(
            ScheduledTask.Timing current, Instant now, long nanos) {
        if (!current.schedule().equals(timing.schedule())
                && current.handled().equals(timing.handled())) {
            // A new schedule has missed nothing.
            handledHere = Optional.of(seen);
        }
        timing = current;
        seen = now;
        since = Due.isCredible(since, now) ? since : now;
        Optional<Instant> handled =
                Stream.concat(current.handled().stream(), handledHere.stream())
                        .filter(time -> Due.isCredible(time, now))
                        .max(Instant::compareTo);
        ZonedDateTime here = now.atZone(current.zone());
        Due due = Due.of(current.schedule(), handled, since, true, here);
        Optional<ZonedDateTime> scheduled = due.now() ? current.schedule().last(here) : due.next();
        Optional<ZonedDateTime> next =
                Stream.concat(scheduled.stream(), current.extraIn().map(here::plus).stream())
                        .min(ZonedDateTime::compareTo);
        if (next.isEmpty() || next.get().isAfter(here)) {
            endWait();
        } else if (dueSinceNanos.isEmpty()) {
            dueSinceNanos = OptionalLong.of(nanos);
        }
        return next;
    }

    synchronized void started(Instant now) {
        handledHere = Optional.of(now);
        endWait();
    }

    private void endWait() {
        dueSinceNanos = OptionalLong.empty();
        waitingFor = Optional.empty();
    }

    synchronized void refused(Phrase why) {
        waitingFor = Optional.of(why);
    }

    synchronized Optional<Phrase> waitingFor() {
        return waitingFor;
    }

    synchronized Duration waited(long nanos) {
        return Duration.ofNanos(nanos - dueSinceNanos.orElse(nanos));
    }
}
