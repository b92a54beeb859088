package io.understudy.core.view;

import io.understudy.core.database.DatabaseRole;
import io.understudy.core.files.DirectoryFacts;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.time.Duration;

/**
 * A replicated directory on one node.
 *
 * @param role PRIMARY, STANDBY or STOPPED; only a primary has the other figures
 * @param current whether the standby's files are recent enough for it to take over
 * @param lagSeconds how long ago the last complete round began; null if there is none
 * @param round the number of that round; 0 if there is none
 * @param entries how many files, links and directories it found; null if there is none
 * @param problem null if there is none
 */
public record DirectoryView(
        String path,
        String node,
        String role,
        boolean current,
        Long lagSeconds,
        long maxLagSeconds,
        long round,
        Long entries,
        @EnglishInJson Phrase problem) {

    public static DirectoryView of(String node, DirectoryFacts facts) {
        return new DirectoryView(
                facts.configuration().path(),
                node,
                facts.role().name(),
                facts.current(),
                facts.lag().map(Duration::toSeconds).orElse(null),
                facts.configuration().maxLag().toSeconds(),
                facts.round(),
                facts.lag().map(lag -> facts.entries()).orElse(null),
                facts.problem().orElse(null));
    }

    /** Returns whether this is the active node's. */
    public boolean sends() {
        return role.equals(DatabaseRole.PRIMARY.name());
    }
}
