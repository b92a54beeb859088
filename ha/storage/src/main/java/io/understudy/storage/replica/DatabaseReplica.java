package io.understudy.storage.replica;

import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.lease.Epoch;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/** One copy of a database, with what only a database server has. */
public interface DatabaseReplica extends Replica {

    /**
     * Takes note of the group file's settings for this database, which count from now on; does not
     * block. What the running database can take over it soon does. Where only a new start helps, a
     * standby is started anew; a primary is not.
     *
     * @param settings by the engine's own names
     */
    void configure(Map<String, String> settings);

    /**
     * Returns the connections as {@link #observe} counted them last; does not block.
     *
     * @return empty if the server does not run, or has only just started
     * @throws SQLException if it runs and they could not be counted
     */
    Optional<ConnectionUsage> connections() throws SQLException;

    /** Returns where the engine reports what it notices or does by itself. */
    DatabaseEvents events();

    /** Returns the version of the server that answered last; empty: none has yet. */
    Optional<String> version();

    /**
     * Begins what is left to do after {@link #primary} and takes the disk: told when clients need
     * not wait for the services any more. Does not block.
     */
    void settle();

    /**
     * Returns whether the database listens where the instance's configuration has it, or does not
     * run: where not, only its next start changes that, which for a standby is {@link #standby}.
     */
    boolean listensAsConfigured();

    /**
     * Writes a whole copy of this running primary to {@code out}, for the standby's {@link
     * #standby}. Takes as long as the reader takes; other commands go on meanwhile. The primary
     * keeps from now on what the copy needs to follow it.
     */
    void seed(Epoch epoch, OutputStream out) throws DatabaseException, InterruptedException;

    /**
     * Returns the certificate that verifies this running server, as PEM; empty text for an engine
     * whose logins do that themselves.
     */
    default String rootCertificate() throws IOException {
        return "";
    }

    /** Returns what takes backups of this database. */
    BaseBackups backups();

    /** Returns a new handle for the writes of a rehearsal. */
    RehearsalTable rehearsalTable();

    /** Returns how a service reaches this database. */
    DatabaseAccess access();

    /**
     * Returns what a failover from this primary would lose although the standby is in sync. The
     * first value names it. Does not block.
     */
    Optional<Phrase> unprotected();
}
