package io.understudy.core.copy;

import io.understudy.core.copy.ComparisonLine.Result;
import io.understudy.core.view.PreflightView.Check;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;

/**
 * The outcome of copying the schema of each database from the node that serves to the standby.
 *
 * @param here the node that serves
 * @param there the standby
 * @param problems by database what went wrong, with what to do; empty text: nothing
 */
public record TrialFacts(String here, String there, Finding<Map<String, Phrase>> problems) {

    /**
     * Returns which databases can be tried: one that is missing, or whose engine says nothing, has
     * failed already.
     *
     * @param checks what is known of the two nodes
     */
    public static List<String> worthTrying(List<Check> checks) {
        return checks.stream()
                .filter(c -> c.code().equals("DATABASES") && c.result().equals("PASSED"))
                .map(Check::about)
                .toList();
    }

    /** Returns a check for each database that was to be tried. */
    public List<Check> of(List<String> tried) {
        return tried.stream().map(this::check).toList();
    }

    private Check check(String database) {
        ComparisonLine line = new ComparisonLine("TRIAL", database, null, null);
        if (problems.value().isEmpty()) {
            return line.unanswered(Result.UNKNOWN, there, problems);
        }
        Phrase problem = problems.value().get().get(database);
        if (problem == null) {
            return line.ends(Result.UNKNOWN, "TRIAL_LATE", Map.of());
        }
        return problem.toString().isEmpty()
                ? line.passed()
                : line.failed(Map.of("here", here, "there", there, "problem", problem.asClause()));
    }
}
