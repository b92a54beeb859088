package io.understudy.storage.mariadb;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads tables by ranges of their primary key. A bound is the condition for the rows after it. */
record MariaDbContents(DatabasePlace place, Connections own, StandbyProgress standby)
        implements Contents {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int ROWS = 5000;

    /** The table is missing, or the engine finds it damaged. */
    private static final Set<Integer> UNREADABLE_CODES =
            Set.of(144, 145, 1030, 1146, 1194, 1712, 1812, 1877, 1932);

    private static final String TABLES =
            """
            SELECT table_schema, table_name FROM information_schema.tables
            WHERE table_schema NOT IN ('mysql', 'sys', 'performance_schema', 'information_schema', 'understudy_ha')
            AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND engine IN ('InnoDB', 'MyISAM', 'Aria') ORDER BY 1, 2
            """;

    private static final String COLUMNS =
            "SELECT column_name, data_type FROM information_schema.columns WHERE table_schema = ? AND table_name = ? AND extra NOT LIKE '%VIRTUAL%' ORDER BY ordinal_position";

    private static final String KEY =
            "SELECT column_name FROM information_schema.statistics WHERE table_schema = ? AND table_name = ? AND index_name = 'PRIMARY' AND sub_part IS NULL ORDER BY seq_in_index";

    private <T> T read(T unreadable, ConnectionPool.Work<T> work) throws DatabaseException {
        try {
            return own.run(LIMIT, work);
        } catch (SQLException e) {
            if (UNREADABLE_CODES.contains(e.getErrorCode())) {
                return unreadable;
            }
            throw new DatabaseException("storage.no-answer", place, e);
        }
    }

    @Override
    public List<Table> tables() throws DatabaseException {
        return read(List.<List<String>>of(), session -> Sql.rows(session, TABLES)).stream()
                .map(row -> new Table(row.get(0), row.get(1)))
                .toList();
    }

    private static String name(Table table) {
        return Connections.identifier(table.database())
                + "."
                + Connections.identifier(table.name());
    }

    /**
     * Returns the types by quoted column. The nodes' time zones may differ, so it also sets UTC.
     */
    private static Map<String, String> columns(Connection session, Table table)
            throws SQLException {
        Sql.execute(session, "SET time_zone = '+00:00'");
        Map<String, String> types = new LinkedHashMap<>();
        Sql.rows(session, COLUMNS, table.database(), table.name())
                .forEach(row -> types.put(Connections.identifier(row.get(0)), row.get(1)));
        return types;
    }

    /**
     * Returns the expression for a value as a literal; empty if the type compares in another order.
     */
    private static Optional<String> literal(String column, String type) {
        if (type.matches(".*int|decimal")) {
            return Optional.of(column);
        } else if (type.matches("(var)?binary")) {
            return Optional.of("concat('unhex(', quote(hex(" + column + ")), ')')");
        }
        return Optional.of("quote(cast(" + column + " AS char))")
                .filter(any -> type.matches("(var)?char|date|datetime|timestamp|uuid"));
    }

    @Override
    public String next(Table table, String from) throws DatabaseException {
        return read(
                "",
                session -> {
                    Map<String, String> types = columns(session, table);
                    List<String> key =
                            Sql.column(session, KEY, table.database(), table.name()).stream()
                                    .map(Connections::identifier)
                                    .takeWhile(
                                            column ->
                                                    literal(column, types.getOrDefault(column, ""))
                                                            .isPresent())
                                    .toList();
                    if (key.isEmpty()) {
                        return "";
                    }
                    String literals =
                            key.stream()
                                    .map(column -> literal(column, types.get(column)).orElseThrow())
                                    .collect(Collectors.joining(", "));
                    List<List<String>> last =
                            Sql.rows(
                                    session,
                                    "SELECT %s FROM %s WHERE %s ORDER BY %s LIMIT 1 OFFSET %d"
                                            .formatted(
                                                    literals,
                                                    name(table),
                                                    from.isEmpty() ? "1" : from,
                                                    String.join(", ", key),
                                                    ROWS - 1));
                    return last.isEmpty() ? "" : after(key, last.get(0));
                });
    }

    private static String after(List<String> key, List<String> values) {
        String greater = key.get(0) + " > " + values.get(0);
        return key.size() == 1
                ? greater
                : "%s OR %s = %s AND (%s)"
                        .formatted(
                                greater,
                                key.get(0),
                                values.get(0),
                                after(key.subList(1, key.size()), values.subList(1, key.size())));
    }

    @Override
    public List<String> rows(Range range) throws DatabaseException {
        return read(
                UNREADABLE,
                session -> {
                    String values =
                            columns(session, range.table()).keySet().stream()
                                    .map(
                                            column ->
                                                    ", ifnull(crc32(cast("
                                                            + column
                                                            + " AS binary)), '-')")
                                    .collect(Collectors.joining());
                    return Fingerprints.query(
                            session,
                            "SELECT left(md5(concat_ws(',', ''%s)), 16) FROM %s WHERE (%s) AND NOT (%s)"
                                    .formatted(
                                            values,
                                            name(range.table()),
                                            range.from().isEmpty() ? "1" : range.from(),
                                            range.to().isEmpty() ? "0" : range.to()));
                });
    }

    @Override
    public StandbyProgress.Mark written() throws DatabaseException {
        return standby.written();
    }

    @Override
    public void close() {
        own.close();
    }
}
