package io.understudy.core.files;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What one node observes of a replicated directory. Only the active node knows the figures.
 *
 * @param round the number of the last complete round; 0 if there is none
 * @param lag how long ago that round began
 * @param entries how many files, links and directories that round found
 * @param problem cause, object and next step, if something is wrong
 */
public record DirectoryFacts(
        DirectoryConfiguration configuration,
        DatabaseRole role,
        boolean connected,
        long round,
        Optional<Duration> lag,
        long entries,
        Optional<Phrase> problem) {

    /** Returns whether the standby's files are recent enough for it to take over. */
    public boolean current() {
        return lagWithin(configuration.maxLag());
    }

    /**
     * Returns the facts for the recovery, which treats a directory like a synchronous database
     * whose standby is attached while its files are current. A problem becomes a notice, because
     * the recovery does not trust the figures of a database that has a problem.
     */
    public DatabaseFacts asReplica() {
        return new DatabaseFacts(
                DirectoryConfiguration.STORE_PREFIX + configuration.path(),
                role,
                current(),
                connected && lagWithin(configuration.maxLag().dividedBy(2)),
                ReplicationMode.ASYNCHRONOUS,
                OptionalLong.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                problem);
    }

    private boolean lagWithin(Duration limit) {
        return lag.filter(age -> age.compareTo(limit) <= 0).isPresent();
    }
}
