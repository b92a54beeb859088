package io.understudy.storage.mariadb;

import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Backs up MariaDB in the format that seeds a standby.
 *
 * @param transfer not the standby's, whose next request would end the backup
 * @param primary throws unless the server is a running primary
 */
record MariaDbBaseBackups(
        ReplicationChannel replica, SeedTransfer transfer, MariaDbServer.Cancellation primary)
        implements BaseBackups {

    @Override
    public void copy(OutputStream out) throws DatabaseException, InterruptedException {
        primary.check();
        try {
            transfer.send(out);
        } catch (IOException | SQLException e) {
            throw new DatabaseException("storage.not-copied", replica.place(), e);
        }
    }

    @Override
    public List<String> uncopiedTables() throws DatabaseException {
        try {
            return Housekeeping.uncopiedTables(replica);
        } catch (SQLException e) {
            throw new DatabaseException("storage.no-answer", replica.place(), e);
        }
    }

    @Override
    public Optional<ChangeLog> changeLog() {
        return Optional.of(replica.changeLog());
    }
}
