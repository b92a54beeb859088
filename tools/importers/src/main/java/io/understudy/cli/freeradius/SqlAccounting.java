package io.understudy.cli.freeradius;

import io.understudy.aaa.migration.MigrationColumn;
import io.understudy.aaa.migration.MigrationTable;
import io.understudy.aaa.policy.UserTable;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads open sessions, the closed ones that quotas count, and IP pools with their leases. */
final class SqlAccounting {

    /** Covers the current month in any time zone. */
    private static final Duration QUOTA_PERIOD = Duration.ofDays(32);

    private final SourceDatabase database;
    private final SiteBuilder site;
    private final SqlNames users;
    private final Set<String> reportedSpellings = new HashSet<>();

    SqlAccounting(SourceDatabase database, SiteBuilder site, SqlNames users) {
        this.database = database;
        this.site = site;
        this.users = users;
    }

    /**
     * Must be called after all rules have been read, since they decide which sessions are needed.
     */
    void read(boolean allSessions) throws SQLException {
        String stop = database.seconds("acctstoptime");
        String needed = stop + " IS NULL";
        if (allSessions || site.hasTotalQuotas()) {
            needed = "TRUE";
        } else if (site.hasPeriodicQuotas()) {
            needed +=
                    " OR "
                            + stop
                            + " > "
                            + database.seconds("now()")
                            + " - "
                            + QUOTA_PERIOD.toSeconds();
        }
        readTable(MigrationTable.RADACCT, "radacctid", needed, SqlAccounting::completeSession);
        readTable(
                MigrationTable.RADIPPOOL, "id", "TRUE", row -> row.replace("expiry_time", "", "0"));
    }

    /** Old installations have rows without a unique ID, and Stop records without a start time. */
    private static void completeSession(Map<String, String> row) {
        row.replace(
                "acctuniqueid",
                "",
                "imported-" + row.get("radacctid") + "-" + row.get("acctsessionid"));
        row.replace("nasipaddress", "", "0.0.0.0");
        if (row.get("acctstoptime").matches("\\d{1,12}")
                && row.get("acctsessiontime").matches("\\d{0,9}")) {
            long start =
                    Long.parseLong(row.get("acctstoptime"))
                            - Long.parseLong("0" + row.get("acctsessiontime"));
            row.replace("acctstarttime", "", Long.toString(start));
        }
    }

    private void readTable(
            MigrationTable table,
            String id,
            String condition,
            Consumer<Map<String, String>> complete)
            throws SQLException {
        List<String> columns =
                Stream.concat(Stream.of(id), table.columns().stream().map(MigrationColumn::name))
                        .toList();
        database.forEach(
                table.label(),
                columns,
                condition,
                List.of(id),
                row -> {
                    String source = table.label() + " " + row.get(id);
                    row.replaceAll((column, value) -> SqlNames.unescape(value));
                    row.put("username", user(source, row.get("username")));
                    complete.accept(row);
                    site.add(
                            source,
                            table,
                            table.columns().stream()
                                    .map(column -> value(column, row.get(column.name())))
                                    .toArray(String[]::new));
                });
    }

    /** Sessions show which users really type their name in another case. */
    private String user(String source, String typed) {
        String name = users.find(typed);
        if (!UserTable.key(name).equals(UserTable.key(typed)) && reportedSpellings.add(typed)) {
            site.findings().add(Findings.Effect.LOSS, source, typed + " -> " + name, "case");
        }
        return name;
    }

    private static String value(MigrationColumn column, String value) {
        return value.isEmpty() && !column.required() ? null : value;
    }
}
