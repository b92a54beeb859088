package io.understudy.storage.postgresql.compare;

import io.understudy.core.view.SplitReport.SplitTable;
import io.understudy.storage.replica.DifferenceSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Merges the sorted hashes of one table's two sides, and fetches only the rows that differ. */
final class TableComparison {

    private static final int BATCH = 2000;

    private final TableDefinition shape;
    private final DifferenceSink sink;
    private boolean begun;

    TableComparison(TableDefinition shape, DifferenceSink sink) {
        this.shape = shape;
        this.sink = sink;
    }

    /** Returns the differences; empty if both sides have the same rows. */
    Optional<SplitTable> run(RowCursor loser, RowCursor winner) throws SQLException, IOException {
        Rows onlyLoser = new Rows("only-loser", loser);
        Rows changed = new Rows("changed", loser);
        Rows onlyWinner = new Rows("only-winner", winner);
        while (loser.hasRow() || winner.hasRow()) {
            int order = loser.compareKey(winner);
            if (order < 0) {
                onlyLoser.addCurrent();
            } else if (order > 0) {
                onlyWinner.addCurrent();
            } else if (!loser.hasSameValues(winner)) {
                changed.addCurrent();
            }
            if (order <= 0) {
                loser.advance();
            }
            if (order >= 0) {
                winner.advance();
            }
        }
        onlyLoser.flush();
        changed.flush();
        onlyWinner.flush();
        return begun
                ? Optional.of(
                        new SplitTable(
                                shape.name(),
                                onlyLoser.count,
                                changed.count,
                                onlyWinner.count,
                                sink.endTable()))
                : Optional.empty();
    }

    /** The rows of one kind of difference. */
    private final class Rows {
        private final String label;
        private final RowCursor side;
        private final List<String> locations = new ArrayList<>();
        private long count;

        Rows(String label, RowCursor side) {
            this.label = label;
            this.side = side;
        }

        void addCurrent() throws SQLException, IOException {
            if (!begun) {
                begun = true;
                sink.beginTable(shape.name());
                sink.write(shape.header().getBytes(StandardCharsets.UTF_8), true);
            }
            if (count++ < sink.rowLimit()) {
                locations.add(side.location());
            }
            if (locations.size() == BATCH) {
                flush();
            }
        }

        void flush() throws SQLException, IOException {
            if (!locations.isEmpty()) {
                side.copy(label, locations, sink);
                locations.clear();
            }
        }
    }
}
