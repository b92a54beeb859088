package io.understudy.core.view;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.List;

/** How the loser's data differs from the current data: {@code GET /api/v1/splits/{id}}. */
public record SplitReport(String id, List<SplitDatabase> databases) {

    /** The name of this report in an export, where it is the last entry. */
    public static final String FILE = "report.json";

    /**
     * One database.
     *
     * @param problem why it was not compared or not read; otherwise null
     * @param tables those that differ
     */
    public record SplitDatabase(
            String instance,
            String database,
            SplitOutcome outcome,
            @EnglishInJson Phrase problem,
            List<SplitTable> tables) {}

    /** What was done with a database. */
    public enum SplitOutcome {
        /** Compared row by row. */
        COMPARED,
        /** The current database did not answer, so every row counts as the loser's. */
        NOT_COMPARED,
        /** A cold-standby database, which is exported as a whole dump. */
        DUMP,
        /** It could not be read, so the export is incomplete. */
        FAILED
    }

    /**
     * A table that differs.
     *
     * @param changed the rows whose primary key is on both sides, with different values
     * @param sample the first CSV lines, shortened; empty in an export
     */
    public record SplitTable(
            String name, long onlyLoser, long changed, long onlyWinner, List<String> sample) {}
}
