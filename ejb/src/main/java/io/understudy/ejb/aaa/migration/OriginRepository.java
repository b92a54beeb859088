package io.understudy.ejb.aaa.migration;

import io.understudy.aaa.migration.MigrationTable;
import io.understudy.ejb.aaa.BulkSql;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Records which users, groups, clients and pool addresses an import has brought, and from which
 * kind of source. The first import creates the table: a new schema version would lock out a node
 * with an earlier release.
 */
final class OriginRepository {

    private final Connection connection;

    OriginRepository(Connection connection) {
        this.connection = connection;
    }

    /** Records rows of {@link MigrationTable#ORIGIN}. */
    void store(List<String[]> rows) throws SQLException {
        if (!exists()) {
            BoundSql.change(
                    connection,
                    "CREATE TABLE understudy_origin (kind text, name text, source text NOT NULL, PRIMARY KEY (kind, name))");
        }
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_origin AS o SELECT DISTINCT ON (k, n) * FROM unnest(?, ?, ?) u (k, n, s)"
                        + " ON CONFLICT (kind, name) DO UPDATE SET source = EXCLUDED.source WHERE o.source <> EXCLUDED.source",
                rows);
    }

    /** Passes on the names of a kind that came from one of these sources and are not uploaded. */
    void forEachGone(
            MigrationTable kind,
            Set<String> sources,
            ImportedNames uploaded,
            BulkSql.ChunkConsumer<String> action)
            throws SQLException {
        if (exists()) {
            BulkSql.forEachChunk(
                    connection,
                    "SELECT name, source FROM understudy_origin WHERE kind = '"
                            + kind.label()
                            + "' ORDER BY name",
                    row -> List.of(row.getString(1), row.getString(2)),
                    chunk ->
                            action.accept(
                                    chunk.stream()
                                            .filter(
                                                    row ->
                                                            sources.contains(row.get(1))
                                                                    && !uploaded.contains(
                                                                            kind.label(),
                                                                            row.get(0)))
                                            .map(row -> row.get(0))
                                            .toList()));
        }
    }

    /** Passes on the users or clients that neither this import nor a recorded one has brought. */
    void forEachOther(
            MigrationTable kind, ImportedNames uploaded, BulkSql.ChunkConsumer<String> action)
            throws SQLException {
        String names =
                kind == MigrationTable.NAS
                        ? "SELECT nasname::text FROM nas"
                        : "SELECT username::text FROM radcheck UNION SELECT username::text FROM radusergroup";
        String recorded =
                " EXCEPT SELECT name FROM understudy_origin WHERE kind = '" + kind.label() + "'";
        BulkSql.forEachChunk(
                connection,
                names + (exists() ? recorded : "") + " ORDER BY 1",
                row -> String.valueOf(row.getString(1)),
                chunk ->
                        action.accept(
                                chunk.stream()
                                        .filter(name -> !uploaded.contains(kind.label(), name))
                                        .toList()));
    }

    void forget(MigrationTable kind, List<String> names) throws SQLException {
        BoundSql.change(
                connection,
                "DELETE FROM understudy_origin WHERE kind = ? AND name = ANY (?)",
                kind.label(),
                names);
    }

    private boolean exists() throws SQLException {
        return BoundSql.number(connection, "SELECT count(to_regclass('understudy_origin'))") > 0;
    }
}
