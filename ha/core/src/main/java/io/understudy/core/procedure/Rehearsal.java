package io.understudy.core.procedure;

import io.understudy.core.view.MoveView;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A rehearsal, and its report once it has ended. Times are ISO 8601.
 *
 * @param active the node that served at the start; null if it was skipped, like {@code standby}
 * @param standby the node that takes over, and that measures
 * @param versions of all members
 * @param cancelledBy who asked it to end early; else null
 * @param activity what it does now; null before it has begun and after its end
 * @param result null until it has ended
 */
public record Rehearsal(
        String id,
        String instance,
        RehearsalSettings settings,
        RehearsalVerdict verdict,
        String by,
        String started,
        String active,
        String standby,
        Map<String, String> versions,
        String cancelledBy,
        @EnglishInJson Phrase activity,
        RehearsalResult result) {

    /** How a rehearsal went. */
    public enum RehearsalVerdict {
        RUNNING,
        PASSED,
        FAILED,
        SKIPPED,
        CANCELLED
    }

    /**
     * What the requests to one service or database saw.
     *
     * @param probe the kind of request: REQUEST of a built-in service, HTTP, TCP, WRITE, or STATUS
     *     where only the node's own health check was read
     * @param outageMillis the longest time without an answer, until the instance was sent back
     * @param returnOutageMillis the same from then on; null if it was not sent back
     * @param missingWrites acknowledged rows that were gone at the end; null unless they were
     *     counted
     */
    public record RehearsedService(
            String name,
            String probe,
            long answered,
            long unanswered,
            long outageMillis,
            Long returnOutageMillis,
            Long missingWrites) {

        /** Returns what fails the rehearsal. */
        public List<Phrase> findings(RehearsalSettings limits) {
            List<Phrase> found = new ArrayList<>();
            long longest =
                    Math.max(outageMillis, Objects.requireNonNullElse(returnOutageMillis, 0L));
            if (longest > limits.maxOutageMillis()) {
                found.add(Phrase.of("rehearsal.too-long", name, longest, limits.maxOutageMillis()));
            }
            if (missingWrites != null && missingWrites > 0) {
                found.add(Phrase.of("rehearsal.lost-writes", name, missingWrites));
            }
            return found;
        }
    }

    /**
     * What a rehearsal found.
     *
     * @param compared the stores that were compared between the nodes, and are equal
     * @param unprotectedMillis how long the instance had no ready standby
     * @param problem what failed, or why it was skipped or cancelled; null if it passed
     */
    public record RehearsalResult(
            String ended,
            List<RehearsedService> services,
            List<MoveView> moves,
            List<String> compared,
            long unprotectedMillis,
            @EnglishInJson Phrase problem) {

        public static RehearsalResult without(String ended, Phrase problem) {
            return new RehearsalResult(ended, List.of(), List.of(), List.of(), 0, problem);
        }
    }

    public boolean running() {
        return verdict == RehearsalVerdict.RUNNING;
    }

    public Rehearsal doing(Phrase now) {
        return with(verdict, cancelledBy, now, result);
    }

    public Rehearsal cancelled(String operator) {
        return with(verdict, operator, activity, result);
    }

    public Rehearsal ended(RehearsalVerdict outcome, RehearsalResult found) {
        return with(outcome, cancelledBy, null, found);
    }

    private Rehearsal with(
            RehearsalVerdict outcome, String operator, Phrase now, RehearsalResult found) {
        return new Rehearsal(
                id, instance, settings, outcome, by, started, active, standby, versions, operator,
                now, found);
    }
}
