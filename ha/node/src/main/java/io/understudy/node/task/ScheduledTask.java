package io.understudy.node.task;

import io.understudy.core.time.Schedule;
import io.understudy.core.view.TasksView.TaskKind;
import io.understudy.core.view.TasksView.TaskResult;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * A task that this node has to start. Its feature stores the runs, and describes the task again for
 * each decision.
 *
 * @param instance null if it concerns no single instance
 */
public record ScheduledTask(
        TaskKind kind, String instance, Timing timing, Optional<TaskResult> last, Starter starter) {
    /**
     * When a task is due. Of several missed times, only the latest is.
     *
     * @param handled the stored time up to which nothing is due
     * @param since stands in for that; only its first value counts
     * @param extraIn how long until a run outside the schedule
     */
    public record Timing(
            Schedule schedule,
            ZoneId zone,
            Optional<Instant> handled,
            Instant since,
            Optional<Duration> extraIn) {
        public static Timing of(
                String schedule, ZoneId zone, Optional<Instant> handled, Instant since) {
            return new Timing(Schedule.of(schedule), zone, handled, since, Optional.empty());
        }

        public static Timing unscheduled(ZoneId zone) {
            return of("off", zone, Optional.empty(), Instant.EPOCH);
        }

        public Timing alsoIn(Duration time) {
            return new Timing(schedule, zone, handled, since, Optional.of(time));
        }
    }

    /** Starts a run in the background, or records that it is skipped. */
    public interface Starter {
        /**
         * @param waited how long this node has had it due
         * @throws RefusedException if the task has to wait; it is tried again
         */
        void start(ZonedDateTime due, Duration waited) throws RefusedException, IOException;
    }

    /** Returns the refusal with which a starter waits. */
    public static RefusedException waiting(String messageKey) {
        return new RefusedException(ErrorCode.WRONG_STATE, Phrase.of(messageKey));
    }

    String id() {
        return instance == null ? kind.name() : kind + " " + instance;
    }
}
