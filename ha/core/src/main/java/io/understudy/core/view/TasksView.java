package io.understudy.core.view;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The scheduled tasks of the cluster. Times are ISO 8601.
 *
 * @param unanswered the nodes whose tasks are missing
 */
public record TasksView(List<TaskView> tasks, List<String> unanswered) {
    /** The work that a task does. */
    public enum TaskKind {
        CLUSTER_BACKUP,
        UPLOAD,
        DRILL,
        CONTENT_CHECK,
        DATABASE_BACKUP,
        PREFLIGHT,
        REHEARSAL,
        UPGRADE
    }

    /** How a run has ended. */
    public enum TaskOutcome {
        RUNNING,
        DONE,
        FAILED,
        SKIPPED
    }

    /**
     * @param problem null if there is none
     */
    public record TaskResult(TaskOutcome outcome, String time, @EnglishInJson Phrase problem) {
        public static TaskResult of(TaskOutcome outcome, Instant time, Phrase problem) {
            return new TaskResult(
                    outcome, time.truncatedTo(ChronoUnit.SECONDS).toString(), problem);
        }
    }

    /**
     * One task. Absent values are null.
     *
     * @param node the node that starts it
     * @param next in the past while the task waits
     */
    public record TaskView(
            TaskKind kind,
            String instance,
            String node,
            String schedule,
            String zone,
            String next,
            @EnglishInJson Phrase waitingFor,
            TaskResult last) {}
}
