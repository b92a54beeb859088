package io.understudy.storage.postgresql.compare;

import io.understudy.core.view.SplitReport.SplitDatabase;
import io.understudy.core.view.SplitReport.SplitOutcome;
import io.understudy.core.view.SplitReport.SplitTable;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.storage.replica.DifferenceSink;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares a set-aside database with the current one. A table that only the loser can read counts
 * as the loser's in full.
 */
public record DatabaseComparer(SplitCopy copy, DifferenceSink sink) {

    /** Opens a connection to the primary. */
    public interface Primary {
        Connection connect() throws SQLException;
    }

    public SplitDatabase run(Connection loser, Primary primary) throws SQLException, IOException {
        Connection winner;
        try {
            winner = primary.connect();
        } catch (SQLException e) {
            return result(
                    SplitOutcome.NOT_COMPARED, Phrase.cause(e), compare(loser, Optional.empty()));
        }
        try (winner) {
            return result(SplitOutcome.COMPARED, null, compare(loser, Optional.of(winner)));
        }
    }

    private SplitDatabase result(SplitOutcome outcome, Phrase problem, List<SplitTable> tables) {
        return new SplitDatabase(copy.instance(), copy.database(), outcome, problem, tables);
    }

    private List<SplitTable> compare(Connection loser, Optional<Connection> winner)
            throws SQLException, IOException {
        Map<String, TableDefinition> lost = prepare(loser);
        Map<String, TableDefinition> current =
                winner.isPresent() ? prepare(winner.get()) : Map.of();
        Map<String, TableDefinition> all = new TreeMap<>(current);
        all.putAll(lost);
        List<SplitTable> differing = new ArrayList<>();
        for (TableDefinition table : all.values()) {
            try (RowCursor left = new RowCursor(table);
                    RowCursor right = new RowCursor(table)) {
                if (lost.containsKey(table.name())) {
                    left.open(loser, table);
                }
                if (current.containsKey(table.name())) {
                    right.open(winner.orElseThrow(), current.get(table.name()));
                }
                new TableComparison(table, sink).run(left, right).ifPresent(differing::add);
            }
            // Releases the table's lock and the snapshot.
            loser.rollback();
            if (winner.isPresent()) {
                winner.get().rollback();
            }
        }
        return differing;
    }

    private static Map<String, TableDefinition> prepare(Connection connection) throws SQLException {
        Map<String, TableDefinition> tables = TableDefinition.readAll(connection);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setReadOnly(true);
        connection.setAutoCommit(false);
        return tables;
    }
}
