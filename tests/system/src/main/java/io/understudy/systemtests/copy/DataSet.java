package io.understudy.systemtests.copy;

import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/** A database of the benchmark, which the home node's PostgreSQL holds. */
enum DataSet {
    /** pgbench's four tables: numbers and blanks, which compress very well. */
    PGBENCH(
            "update pgbench_accounts set abalance = abalance + 1 where aid %% 100 = %d",
            "pgbench_accounts"),

    /** One table of text with two indexes; gzip takes it to about a 2.6th. */
    TEXT("update message set body = reverse(body) where id %% 100 = %d", "message");

    /** Of everything; a tenth of it is the small one. */
    static final int FULL_SCALE = 50;

    private static final int ROWS_PER_SCALE = 34_000;

    /** Half of each text is nearly the same sentence, the rest is digits that never come again. */
    private static final List<String> MESSAGES =
            List.of(
                    """
                    create table message (
                        id bigint primary key, sent timestamptz not null, body text not null)
                    """,
                    """
                    insert into message
                        select i, to_timestamp(1700000000 + i / 3),
                            'interface GigabitEthernet1/0/' || i %% 48
                                || ' changed its state, reported by device ' || i %% 997
                                || ' of the campus network, trace '
                                || md5(i::text) || md5(i + 0.1 || '') || md5(i + 0.2 || '')
                                || ' and ' || md5(i + 0.3 || '') || md5(i + 0.4 || '')
                                || md5(i + 0.5 || '') || ' until then'
                        from generate_series(1, %d) i
                    """,
                    "create index message_sent on message (sent)");

    private final String change;
    private final String largest;

    DataSet(String change, String largest) {
        this.change = change;
        this.largest = largest;
    }

    /** Returns the database's name. */
    String database() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Makes it; 50 is about 780 MB with indexes. */
    void fill(EnginePair pair, String user, int scale) throws SQLException, IOException {
        pair.create(Layout.ALPHA, database(), user);
        if (this == PGBENCH) {
            EngineClients.pipe(
                    new EngineClients(pair, user)
                            .at(
                                    Layout.ALPHA,
                                    "pgbench",
                                    "--initialize",
                                    "--quiet",
                                    "--scale=" + scale,
                                    database()));
        } else {
            try (Connection connection = pair.open(Layout.ALPHA, database(), user)) {
                EngineServer.execute(
                        connection,
                        MESSAGES.stream().map(s -> s.formatted(scale * ROWS_PER_SCALE)).toList());
            }
        }
    }

    /** Changes every hundredth row of the largest table, each time others. */
    void change(EnginePair pair, String user, int time) throws SQLException, IOException {
        try (Connection connection = pair.open(Layout.ALPHA, database(), user)) {
            EngineServer.execute(
                    connection, List.of(change.formatted(time % 100), "vacuum analyze " + largest));
        }
    }
}
