package io.understudy.part.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;

/** The copy of the database that takes changes, wherever it is at the moment. For one thread. */
public final class WritableCopy {

    private final Supplier<PartDatabase> place;
    private final Schema schema;
    private Connection connection;
    private PartDatabase connected;

    public WritableCopy(Supplier<PartDatabase> place, Schema schema) {
        this.place = place;
        this.schema = schema;
    }

    /** Returns whether it is connected still; after a change of place it is not. */
    public boolean isConnected() {
        return connection != null && place.get().equals(connected);
    }

    /** Returns the open connection, or a new one if there is none or the database has moved. */
    public Connection connection() throws SQLException {
        return isConnected() ? connection : connect();
    }

    /** Connects anew, and brings the tables up to date. */
    public Connection connect() throws SQLException {
        close();
        connected = place.get();
        connection = connected.connect(PartDatabase.Wanted.WRITABLE);
        schema.bringUpToDate(connection);
        return connection;
    }

    /** Leaves the database; what was not committed is as if it had not been. */
    public void close() {
        Copies.close(connection);
        connection = null;
    }
}
