package io.understudy.storage.snapshot;

import java.sql.Connection;
import java.sql.SQLException;

/** Work in a session, which is closed after it. */
@FunctionalInterface
public interface SqlWork<T> {

    T with(Connection session) throws SQLException, EngineException;
}
