package io.understudy.core.view;

import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.util.Map;

/**
 * A set: one database at one moment, whole and sealed. Times are ISO 8601.
 *
 * @param id unique in the cluster; sorts by time
 * @param node where this copy of it is kept
 * @param engine engine and version that it was made from
 * @param taken the moment whose data it holds
 * @param from the node that it was made on, and the {@code epoch} under which that node served
 * @param rawBytes the dump's size, {@code storedBytes} what the set takes on disk
 * @param rows rows of each table
 * @param restored whether the live database of {@code node} was made from it
 * @param drill the newest restore drill with it, or null
 */
public record CopySetView(
        String id,
        String instance,
        String database,
        String node,
        String engine,
        String taken,
        String from,
        long epoch,
        long rawBytes,
        long storedBytes,
        boolean encrypted,
        Map<String, Long> rows,
        boolean restored,
        Drill drill) {

    /**
     * A restore drill: the set was loaded into a scratch database, counted and checked.
     *
     * @param time when it ended
     * @param passed whether everything was as the set says, and the check agreed
     * @param millis how long it took
     * @param problem what was not, or null
     */
    public record Drill(
            String set, String time, boolean passed, long millis, @EnglishInJson Phrase problem) {}
}
