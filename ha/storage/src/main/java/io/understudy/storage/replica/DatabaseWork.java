package io.understudy.storage.replica;

import java.io.IOException;
import java.sql.SQLException;

/** A step on a database that may fail in any of the usual ways. */
public interface DatabaseWork {
    void run() throws DatabaseException, IOException, SQLException, InterruptedException;
}
