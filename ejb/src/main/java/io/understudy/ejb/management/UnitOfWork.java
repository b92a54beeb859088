package io.understudy.ejb.management;

import io.understudy.part.control.DatabaseErrors;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.WriteLock;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** The state of one management transaction. Used by one thread. */
public final class UnitOfWork {

    private final BuiltInService service;
    private final PartDatabase database;
    private final EntityManager entityManager;
    private boolean locked;

    UnitOfWork(BuiltInService service, PartDatabase database, EntityManager entityManager) {
        this.service = service;
        this.database = database;
        this.entityManager = entityManager;
    }

    EntityManager entityManager(BuiltInService wanted) {
        if (wanted != service) {
            throw new IllegalStateException(
                    "A transaction of " + service + " cannot use the database of " + wanted);
        }
        return entityManager;
    }

    void lockForWriting() throws SQLException {
        if (!locked) {
            Connection connection = entityManager.unwrap(Connection.class);
            try (Statement statement = connection.createStatement()) {
                // Fails on a standby, whose rows may be stale.
                statement.execute("SET TRANSACTION READ WRITE");
            } catch (SQLException e) {
                if (database.addresses().contains(",")) {
                    failIfPrimaryIsFull();
                }
                throw new SQLException("No writable database: " + e.getMessage(), "25006");
            }
            WriteLock.acquire(connection, database);
            locked = true;
        }
    }

    /**
     * The driver turns to the standby without saying why the primary, the first address, refused.
     */
    private void failIfPrimaryIsFull() throws SQLException {
        try {
            database.at(database.addresses().split(",", 2)[0])
                    .connect(PartDatabase.Wanted.WRITABLE)
                    .close();
        } catch (SQLException e) {
            if (DatabaseErrors.isOutOfConnections(e)) {
                throw e;
            }
        }
    }
}
