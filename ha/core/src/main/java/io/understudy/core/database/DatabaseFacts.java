package io.understudy.core.database;

import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What one node observes of one database of an instance.
 *
 * @param name the database's name in the group file
 * @param role what it is doing
 * @param standbyAttached on a primary: the standby streams at this moment
 * @param standbyCaughtUp on a primary: the standby streams and has flushed all but a little (the
 *     engine's limit) of what is written, so that making it synchronous will not stall writers
 * @param replication on a primary: the mode that is in effect
 * @param lagBytes on a primary with a standby attached: bytes not yet flushed there; on a standby:
 *     bytes received and not yet replayed
 * @param resyncPercent while resyncing: 0 to 100
 * @param resyncLeft while resyncing: the estimate of the time left
 * @param position the engine's own words for where it is (timeline and log position), for people
 * @param problem one sentence if something is wrong: cause, object, next step
 * @param notice one sentence that an operator should know though the database does its work
 */
public record DatabaseFacts(
        String name,
        DatabaseRole role,
        boolean standbyAttached,
        boolean standbyCaughtUp,
        ReplicationMode replication,
        OptionalLong lagBytes,
        OptionalInt resyncPercent,
        Optional<Duration> resyncLeft,
        String position,
        Optional<Phrase> problem,
        Optional<Phrase> notice) {

    /** Precedes the name of a store in {@link #differing}; no database has such a name. */
    public static final String DIFFERS_PREFIX = "differs:";

    /** Refuses nulls. */
    public DatabaseFacts {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(replication, "replication");
        Objects.requireNonNull(lagBytes, "lagBytes");
        Objects.requireNonNull(resyncPercent, "resyncPercent");
        Objects.requireNonNull(resyncLeft, "resyncLeft");
        Objects.requireNonNull(position, "position");
        Objects.requireNonNull(problem, "problem");
        Objects.requireNonNull(notice, "notice");
    }

    /** Returns the same with another notice. */
    public DatabaseFacts noting(Optional<Phrase> other) {
        return other.equals(notice)
                ? this
                : new DatabaseFacts(
                        name,
                        role,
                        standbyAttached,
                        standbyCaughtUp,
                        replication,
                        lagBytes,
                        resyncPercent,
                        resyncLeft,
                        position,
                        problem,
                        other);
    }

    /**
     * Tells the recovery that the standby's content of a store differs, as a further replica that
     * never catches up. The standby is then not in sync, but commits go on waiting for it.
     */
    public static DatabaseFacts differing(String store, Phrase notice) {
        return of(DIFFERS_PREFIX + store, DatabaseRole.PRIMARY, Optional.empty())
                .noting(Optional.of(notice));
    }

    /** Returns the facts of a database that does not run. */
    public static DatabaseFacts stopped(String name) {
        return of(name, DatabaseRole.STOPPED, Optional.empty());
    }

    /** Returns the facts of a database that cannot be asked. */
    public static DatabaseFacts of(String name, DatabaseRole role, Optional<Phrase> problem) {
        return new DatabaseFacts(
                name,
                role,
                false,
                false,
                ReplicationMode.ASYNCHRONOUS,
                OptionalLong.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                "",
                problem,
                Optional.empty());
    }

    /** Returns the facts of a replica that is being rebuilt. */
    public static DatabaseFacts resyncing(String name, int percent, Optional<Duration> left) {
        return new DatabaseFacts(
                name,
                DatabaseRole.RESYNCING,
                false,
                false,
                ReplicationMode.ASYNCHRONOUS,
                OptionalLong.empty(),
                OptionalInt.of(percent),
                left,
                "",
                Optional.empty(),
                Optional.empty());
    }
}
