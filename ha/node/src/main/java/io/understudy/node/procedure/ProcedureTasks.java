package io.understudy.node.procedure;

import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.RehearsalSchedule;
import io.understudy.core.procedure.Upgrade;
import io.understudy.core.view.TasksView.TaskKind;
import io.understudy.core.view.TasksView.TaskOutcome;
import io.understudy.core.view.TasksView.TaskResult;
import io.understudy.node.task.ScheduledTask;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The scheduled rehearsals and the last upgrade, as tasks. Every node tries a rehearsal; the
 * replicated record lets one win.
 */
public record ProcedureTasks(ProcedureContext context, RehearsalService rehearsals) {
    public List<ScheduledTask> list() {
        ProcedureRepository.State state = context.repository().read();
        return Stream.concat(
                        state.schedules().stream()
                                .map(schedule -> rehearsal(schedule, state.rehearsals())),
                        Stream.ofNullable(state.upgrade()).map(this::upgrade))
                .toList();
    }

    private ScheduledTask rehearsal(RehearsalSchedule schedule, List<Rehearsal> reports) {
        return new ScheduledTask(
                TaskKind.REHEARSAL,
                schedule.instance(),
                ScheduledTask.Timing.of(
                        schedule.schedule(),
                        ZoneId.of(schedule.zone()),
                        Optional.of(Instant.parse(schedule.handled())),
                        context.wall().instant()),
                reports.stream()
                        .filter(one -> one.instance().equals(schedule.instance()))
                        .findFirst()
                        .map(ProcedureTasks::result),
                (due, waited) -> rehearsals.startOrSkip(schedule, due.toInstant()));
    }

    private static TaskResult result(Rehearsal report) {
        TaskOutcome outcome =
                switch (report.verdict()) {
                    case RUNNING -> TaskOutcome.RUNNING;
                    case PASSED -> TaskOutcome.DONE;
                    case FAILED, CANCELLED -> TaskOutcome.FAILED;
                    case SKIPPED -> TaskOutcome.SKIPPED;
                };
        return new TaskResult(
                outcome,
                report.started(),
                report.result() == null ? null : report.result().problem());
    }

    /** Only an operator starts an upgrade. */
    private ScheduledTask upgrade(Upgrade upgrade) {
        TaskOutcome end = upgrade.rollback() ? TaskOutcome.FAILED : TaskOutcome.DONE;
        TaskResult last =
                upgrade.open()
                        ? new TaskResult(TaskOutcome.RUNNING, upgrade.started(), upgrade.activity())
                        : new TaskResult(end, upgrade.started(), upgrade.cause());
        return new ScheduledTask(
                TaskKind.UPGRADE,
                null,
                ScheduledTask.Timing.unscheduled(context.wall().getZone()),
                Optional.of(last),
                (due, waited) -> {});
    }
}
