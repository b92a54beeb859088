package io.understudy.node.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.core.view.TasksView.TaskKind;
import io.understudy.core.view.TasksView.TaskOutcome;
import io.understudy.core.view.TasksView.TaskResult;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskSchedulerTest {
    private Instant now = Instant.parse("2027-03-26T12:00:00Z");
    private long nanos;
    private String schedule = "02:30";
    private Optional<Instant> stored = Optional.of(now);
    private Optional<TaskResult> last = Optional.empty();
    private boolean busy;
    private final List<Instant> runs = new ArrayList<>();
    private TaskScheduler scheduler = startNode();

    private TaskScheduler startNode() {
        TaskScheduler started = new TaskScheduler("alpha", () -> now, () -> nanos);
        started.register(this::tasks);
        return started;
    }

    private List<ScheduledTask> tasks() {
        return List.of(
                new ScheduledTask(
                        TaskKind.DRILL,
                        null,
                        ScheduledTask.Timing.of(schedule, ZoneId.of("Europe/Berlin"), stored, now),
                        last,
                        (due, waited) -> {
                            if (busy) {
                                throw ScheduledTask.waiting("task.busy");
                            }
                            runs.add(due.toInstant());
                            stored = Optional.of(now);
                        }));
    }

    private void skip(Duration time) {
        now = now.plus(time);
        nanos += time.toNanos();
    }

    private void runHours(int hours) {
        for (int i = 0; i < hours * 6; i++) {
            skip(Duration.ofMinutes(10));
            scheduler.tick();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-03-26T12:00:00Z", "2027-10-29T12:00:00Z"})
    void aDailyTaskRunsOnceADayAcrossDaylightSavingChanges(Instant start) {
        now = start;
        stored = Optional.of(now);
        runHours(72);
        assertEquals(3, runs.size(), runs::toString);
    }

    @Test
    void manyMissedTimesAreMadeUpOnceAndInTheTasksZone() {
        skip(Duration.ofDays(200));
        runHours(2);
        assertEquals(List.of(Instant.parse("2027-10-12T00:30:00Z")), runs);
    }

    @Test
    void restartsNeitherRepeatNorLoseARun() {
        Random random = new Random(86);
        for (int hour = 0; hour < 240; hour++) {
            if (random.nextBoolean()) {
                skip(Duration.ofHours(1));
                scheduler = startNode();
            } else {
                runHours(1);
            }
        }
        scheduler.tick();
        assertEquals(10, runs.size());
        assertEquals(10, Set.copyOf(runs).size());
    }

    @Test
    void aSmallStepBackRepeatsNothingAndALargeOneStopsNothing() {
        runHours(14);
        now = now.minus(Duration.ofHours(2));
        runHours(4);
        assertEquals(1, runs.size());
        now = now.minus(Duration.ofDays(300));
        runHours(48);
        assertEquals(3, runs.size());
    }

    @Test
    void aChangedScheduleMakesNothingUp() {
        runHours(6);
        schedule = "15:00";
        runHours(6);
        assertEquals(List.of(), runs);
        assertEquals("2027-03-27T14:00:00Z", scheduler.views().get(0).next());
    }

    @Test
    void aTaskThatWaitsForAnHourIsAnAlarmUntilItRuns() {
        busy = true;
        runHours(14);
        assertEquals(List.of(), scheduler.faults());
        runHours(1);
        assertEquals("An earlier run has not ended.", scheduler.faults().get(0).why().toString());
        busy = false;
        scheduler.tick();
        assertEquals(1, runs.size());
        assertEquals(List.of(), scheduler.faults());
    }

    @Test
    void aStalledTimerIsAnAlarm() {
        skip(Duration.ofDays(1));
        assertEquals(List.of(), scheduler.faults());
        skip(Duration.ofHours(2));
        assertEquals("TASK_OVERDUE", scheduler.faults().get(0).code());
    }

    @Test
    void aSkippedRunIsAnAlarmWhileThereIsASchedule() {
        last = Optional.of(TaskResult.of(TaskOutcome.SKIPPED, now, Phrase.of("task.not-made-up")));
        assertEquals(1, scheduler.faults().size());
        schedule = "off";
        assertEquals(List.of(), scheduler.faults());
    }

    @Test
    void aBrokenFeatureStopsNoOther() {
        scheduler = new TaskScheduler("alpha", () -> now, () -> nanos);
        scheduler.register(
                () -> {
                    throw new IllegalStateException();
                });
        scheduler.register(this::tasks);
        runHours(24);
        assertEquals(1, runs.size());
        assertThrows(IllegalStateException.class, scheduler::faults);
    }
}
