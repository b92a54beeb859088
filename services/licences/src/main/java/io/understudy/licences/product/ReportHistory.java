package io.understudy.licences.product;

import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The last reports of a registration, which tell the original from its copies, and flags that last
 * until its next report.
 *
 * <p>Flags are rows with a negative number, because a node of an earlier release stops serving when
 * the schema changes. Their mark is the number of the newest report, so that a report also ends
 * them when such a node accepts it.
 */
final class ReportHistory {

    /** The state of a registration since its latest report. */
    enum Flag {
        /** A copy was refused. */
        COPY_REFUSED(-1),
        /** A client left without showing whether it is the original. */
        LEFT_UNVERIFIED(-2);

        private final long row;

        Flag(long row) {
            this.row = row;
        }
    }

    private final Connection connection;
    private final String identity;
    private final long newest;

    /**
     * @param newest the number of the registration's newest report
     */
    ReportHistory(Connection connection, String identity, long newest) {
        this.connection = connection;
        this.identity = identity;
        this.newest = newest;
    }

    /** Returns whether a report with this number and mark was accepted. */
    boolean contains(long number, String mark) throws SQLException {
        return BoundSql.number(
                        connection,
                        "SELECT count(*) FROM understudy_licence_report WHERE identity = ? AND number = ? AND mark = ?",
                        identity,
                        number,
                        mark)
                > 0;
    }

    /**
     * Returns whether no other machine has reported since a product's last report.
     *
     * @param mark empty if that report was acknowledged
     */
    boolean isCurrent(long number, String mark) throws SQLException {
        return number > newest || (number == newest && (mark.isEmpty() || contains(number, mark)));
    }

    boolean has(Flag flag) throws SQLException {
        return contains(flag.row, Long.toString(newest));
    }

    void set(Flag flag) throws SQLException {
        BoundSql.change(
                connection,
                "INSERT INTO understudy_licence_report VALUES (?, ?, ?)"
                        + " ON CONFLICT (identity, number) DO UPDATE SET mark = excluded.mark",
                identity,
                flag.row,
                Long.toString(newest));
    }

    void clear() throws SQLException {
        BoundSql.change(
                connection, "DELETE FROM understudy_licence_report WHERE identity = ?", identity);
    }
}
