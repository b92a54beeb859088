package io.understudy.storage.postgresql;

import io.understudy.os.io.ResourceStack;
import io.understudy.storage.compare.Fingerprints;
import io.understudy.storage.replica.ConnectionPool;
import io.understudy.storage.replica.Contents;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.StandbyProgress;
import io.understudy.storage.snapshot.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads tables by ranges of pages: on a physical standby, each row is at the same place. */
final class PostgresContents implements Contents {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int PAGES = 128;
    private static final int ATTEMPTS = 3;

    /** The nodes may format values differently. */
    private static final String FORMATS =
            "SET search_path = pg_catalog; SET timezone = 'UTC'; SET intervalstyle = 'postgres'; SET extra_float_digits = 3; SET bytea_output = 'hex'; SET lc_monetary = 'C'; SET lock_timeout = '1min'";

    private static final String TABLES =
            "SELECT oid::regclass::text FROM pg_class WHERE relkind IN ('r', 'm') AND relpersistence = 'p' AND relispopulated AND oid >= 16384 ORDER BY 1";

    /** The table or its database is missing, or a file is missing or damaged. */
    private static final String UNREADABLE_STATES = "42P01|3F000|3D000|XX00[12]|58P01";

    private final DatabasePlace place;
    private final Sessions own;
    private final StandbyProgress standby;
    private Connection connection;
    private String database;

    PostgresContents(DatabasePlace place, Sessions own) {
        this.place = place;
        this.own = own;
        this.standby = new PostgresStandbyProgress(place, own);
    }

    /** A standby cancels a query that holds up its replay. No transaction outlasts the work. */
    private <T> T in(String name, T unreadable, ConnectionPool.Work<T> work)
            throws DatabaseException {
        for (int attempt = 1; ; attempt++) {
            try {
                if (!name.equals(database)) {
                    disconnect();
                    connection = own.openDatabase(name, LIMIT);
                    database = name;
                    Sql.execute(connection, FORMATS);
                    connection.setAutoCommit(false);
                }
                T result = work.with(connection);
                connection.rollback();
                return result;
            } catch (SQLException e) {
                disconnect();
                if (String.valueOf(e.getSQLState()).matches(UNREADABLE_STATES)) {
                    return unreadable;
                } else if (attempt == ATTEMPTS
                        || !String.valueOf(e.getSQLState()).startsWith("40")) {
                    throw new DatabaseException("storage.no-answer", place, e);
                }
            }
        }
    }

    @Override
    public List<Table> tables() throws DatabaseException {
        List<Table> tables = new ArrayList<>();
        for (String name :
                in(
                        "postgres",
                        List.<String>of(),
                        session -> Sql.column(session, UnloggedTables.DATABASES))) {
            in(name, List.<String>of(), session -> Sql.column(session, TABLES))
                    .forEach(table -> tables.add(new Table(name, table)));
        }
        return tables;
    }

    /** Before version 14, each range would scan the whole table. */
    @Override
    public String next(Table table, String from) throws DatabaseException {
        long end = page(from) + PAGES;
        String sql =
                "SELECT pg_relation_size(?::regclass) / current_setting('block_size')::int > "
                        + end
                        + " AND current_setting('server_version_num')::int >= 140000";
        return in(
                table.database(),
                "",
                session ->
                        "t".equals(Sql.column(session, sql, table.name()).get(0))
                                ? Long.toString(end)
                                : "");
    }

    private static long page(String bound) {
        return bound.isEmpty() ? 0 : Long.parseLong(bound);
    }

    /** Unlike a cast, format() runs no function of the table's owner. */
    @Override
    public List<String> rows(Range range) throws DatabaseException {
        String end = range.to().isEmpty() ? "" : " AND ctid < '(" + page(range.to()) + ",0)'";
        return in(
                range.table().database(),
                UNREADABLE,
                session ->
                        Fingerprints.query(
                                session,
                                "SELECT left(encode(sha256(textsend(format('%s%s', ctid, ROW(t.*)))), 'hex'), 16) FROM ONLY "
                                        + Sql.column(
                                                        session,
                                                        "SELECT ?::regclass::text",
                                                        range.table().name())
                                                .get(0)
                                        + " t WHERE ctid >= '("
                                        + page(range.from())
                                        + ",0)'"
                                        + end));
    }

    @Override
    public StandbyProgress.Mark written() throws DatabaseException {
        return standby.written();
    }

    private void disconnect() {
        if (connection != null) {
            ResourceStack.closeQuietly(connection);
        }
        connection = null;
        database = null;
    }

    @Override
    public void close() {
        disconnect();
        standby.close();
    }
}
