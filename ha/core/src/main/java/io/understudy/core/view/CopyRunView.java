package io.understudy.core.view;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;

/**
 * One run of copying: everything that began together, a part for each database. Times are ISO 8601.
 *
 * @param id by which it is asked for again
 * @param instance of which instance
 * @param node where it was begun
 * @param kind BACKUP (with transfer and restore, as configured), RESTORE, DRILL or BACK (the
 *     database that a restore replaced is live again)
 * @param state RUNNING, DONE, FAILED (one part at least) or STOPPED
 * @param by who asked; SCHEDULE for the schedule, ARRIVAL where a set came in
 * @param begun when; {@code ended} null while it runs
 */
public record CopyRunView(
        String id,
        String instance,
        String node,
        String kind,
        String state,
        String by,
        String begun,
        String ended,
        List<Part> parts) {

    /**
     * One database in a run.
     *
     * @param step WAITING, PREPARING, DUMPING, SENDING, LOADING, CHECKING, SWAPPING, DRILLING or
     *     ENDED
     * @param state as that of the run
     * @param node where that step runs
     * @param set the set that is made or used, or null
     * @param bytes how much of the database's dump has gone through the step
     * @param ofBytes how much there will be, estimated until the dump has ended; null: unknown
     * @param percent 0 to 100, or null
     * @param bytesPerSecond over the last seconds, or null
     * @param leftSeconds until the step ends, or null
     * @param problem what went wrong, one sentence, or null
     * @param next what to do about it, one sentence, or null
     * @param passed the steps that are over, in their order
     */
    public record Part(
            String database,
            String step,
            String state,
            String node,
            String set,
            long bytes,
            Long ofBytes,
            Integer percent,
            Long bytesPerSecond,
            Long leftSeconds,
            @EnglishInJson Phrase problem,
            @EnglishInJson Phrase next,
            List<Passed> passed) {

        /** Takes no steps for none: a run of an older version was kept without them. */
        public Part {
            passed = passed == null ? List.of() : List.copyOf(passed);
        }
    }

    /**
     * A step that is over; where it was done in several goes, all of them.
     *
     * @param step as in {@link Part}
     * @param node where it ran
     * @param millis how long it took
     * @param bytes how much went through it
     */
    public record Passed(String step, String node, long millis, long bytes) {}
}
