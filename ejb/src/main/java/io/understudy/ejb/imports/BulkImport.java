package io.understudy.ejb.imports;

import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.ByteSource;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * An import that reads a format of its own, under the same job, limits and locks as spreadsheets.
 */
public interface BulkImport {

    /** Receives progress, and throws if the job must stop. */
    interface ProgressListener {
        void advance(ImportPhase phase, int done, int total) throws ServiceException;
    }

    /** Validates the upload without the database. It can be opened again until the job ends. */
    void read(ByteSource upload, ProgressListener progress) throws ServiceException;

    /** Compares the upload with the database and, if {@code writes}, stores it. */
    void apply(Connection connection, boolean writes, ProgressListener progress)
            throws SQLException, ServiceException;
}
