package io.understudy.cli.freeradius;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.migration.MigrationColumn;
import io.understudy.aaa.migration.MigrationTable;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.quota.QuotaVerdicts;
import io.understudy.aaa.quota.UsageRepository;
import io.understudy.aaa.store.RadiusTables;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.PartPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a hotspot with counters of its own, and compares whole replies with FreeRADIUS's. */
@Tag("full")
class SqlCounterComparisonTest {
    private static final String OF_USER = " FROM radacct WHERE username = '%{${key}}'";
    private static final String START = "strftime('%%s', acctstarttime)";
    private static final long LONG_AGO = Duration.ofDays(40).toSeconds();

    private final List<String> lines = new ArrayList<>();
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    private void counter(String check, String reply, String reset, String query) {
        String name = check.toLowerCase(Locale.ROOT).replace("-", "");
        Stream.of(
                        "sqlcounter " + name + " {",
                        "sql_module_instance = sql",
                        "counter_name = Used-" + check,
                        "check_name = " + check,
                        reply.isEmpty() ? "" : "reply_name = " + reply,
                        "key = User-Name",
                        "reset = " + reset,
                        "query = \"" + query + "\"",
                        "}")
                .forEach(line -> lines.add("modules " + line));
        lines.add("authorize " + name);
    }

    private void user(String name, String check) {
        lines.add("radcheck " + name + " Cleartext-Password := one");
        lines.add("radcheck " + name + " " + check);
        lines.add("login " + name);
    }

    private void session(String user, long age, long seconds, long input, long output) {
        lines.add(
                "rows INSERT INTO radacct VALUES (%1$s, '%1$s', '%1$s', '%2$s', '127.0.0.1', '%3$s', '%4$s', %5$s, %6$s, %7$s);"
                        .formatted(
                                lines.size(),
                                user,
                                now.minusSeconds(age),
                                now.minusSeconds(age - seconds),
                                seconds,
                                input,
                                output));
    }

    private void describeSite() {
        lines.add(
                "rows CREATE TABLE radacct (radacctid integer, acctsessionid text, acctuniqueid text, username text, nasipaddress text,"
                        + " acctstarttime timestamptz, acctstoptime timestamptz, acctsessiontime bigint, acctinputoctets bigint, acctoutputoctets bigint);");
        counter(
                "Mikrotik-Total-Limit",
                "Mikrotik-Total-Limit",
                "never",
                "SELECT (SUM(acctinputoctets) + SUM(acctoutputoctets))" + OF_USER);
        counter(
                "Monthly-Download",
                "Mikrotik-Xmit-Limit",
                "monthly",
                "SELECT IFNULL(SUM(acctoutputoctets), 0)"
                        + OF_USER
                        + " AND "
                        + START
                        + " + acctsessiontime > %%b");
        counter(
                "Daily-Data",
                "",
                "daily",
                "SELECT SUM(acctinputoctets + acctoutputoctets)"
                        + OF_USER
                        + " AND "
                        + START
                        + " + acctsessiontime >= %%b");
        counter("Card-Time", "Session-Timeout", "never", "SELECT SUM(acctsessiontime)" + OF_USER);
        for (String state : List.of("new", "half", "spent")) {
            user("card-" + state, "Mikrotik-Total-Limit := 1000000");
            user("month-" + state, "Monthly-Download := 600000");
            user("hour-" + state, "Card-Time := 3600");
        }
        session("card-half", LONG_AGO, 10, 100_000, 400_000);
        session("card-spent", LONG_AGO, 10, 100_000, 400_000);
        session("card-spent", 0, 0, 100_000, 400_000);
        session("month-half", LONG_AGO, 10, 100_000, 400_000);
        session("month-half", 0, 0, 100_000, 400_000);
        session("month-spent", 0, 0, 1, 600_000);
        session("hour-half", LONG_AGO, 1800, 1, 1);
        session("hour-spent", LONG_AGO, 3600, 1, 1);
        user("day-spent", "Daily-Data := 5000");
        session("day-spent", 0, 0, 1, 5_000);
        user("capped", "Mikrotik-Total-Limit := 1000000");
        lines.add("radreply capped Mikrotik-Total-Limit := 500");
        user("member", "Card-Time := 60");
        lines.addAll(
                List.of(
                        "radusergroup member plan 1",
                        "radgroupcheck plan Mikrotik-Total-Limit := 900",
                        "radgroupreply plan Mikrotik-Rate-Limit := 2M/2M"));
        session("member", LONG_AGO, 20, 100, 200);
    }

    @Test
    void usersOfASitesOwnCountersGetTheRepliesOfFreeRadius(@TempDir Path data) throws Exception {
        assumeTrue(Files.isExecutable(SourceSite.PROGRAM), "FreeRADIUS is not installed");
        assumeTrue(Files.isReadable(Path.of("/etc/freeradius/3.0/policy.d")), "needs root");
        describeSite();
        try (PartPostgres postgres = new PartPostgres();
                SourceSite source = new SourceSite(data, lines)) {
            postgres.query("CREATE SCHEMA site; SET search_path = site;" + source.sql());
            ImportedSite imported =
                    new ImportedSite(
                            "--users",
                            source.directory().resolve("users").toString(),
                            "--database",
                            "postgresql://part@"
                                    + postgres.place().addresses()
                                    + "/postgres?currentSchema=site");
            RadiusTables.writable(postgres::place).connect().close();
            Map<String, String> theirs = new TreeMap<>();
            Map<String, String> ours = new TreeMap<>();
            try (Connection connection = RadiusTables.writable(postgres::place).connect()) {
                storeSessions(imported, connection);
                LoginRequests requests = new LoginRequests();
                for (String user : source.after("login").toList()) {
                    byte[] request = requests.encode(user + " pap one");
                    Packet answer = source.ask(request);
                    theirs.put(
                            user,
                            shown(answer.code() == Packet.ACCESS_ACCEPT, answer.attributes()));
                    ours.put(
                            user,
                            answer(ImportedSite.ask(imported.policy(), request), user, connection));
                }
            }
            // The one intended difference: a volume quota asks for interim updates.
            theirs.replaceAll(
                    (user, reply) ->
                            reply.replace(
                                    "accept [Mikrotik",
                                    "accept [Acct-Interim-Interval = 300, Mikrotik"));
            assertEquals(theirs, ours);
            assertEquals(
                    "accept [Acct-Interim-Interval = 300, Mikrotik-Total-Limit = 500000]",
                    ours.get("card-half"));
            assertEquals(4, ours.values().stream().filter(one -> one.startsWith("reject")).count());
        }
    }

    private static String answer(LoginVerdict login, String user, Connection connection)
            throws SQLException {
        ZonedDateTime time = ZonedDateTime.now(ZoneId.systemDefault());
        LoginVerdict verdict =
                QuotaVerdicts.limited(
                        login,
                        UsageRepository.balances(
                                connection, user, user::equals, login.terms().quotas(), time),
                        time);
        return shown(verdict.outcome() == LoginVerdict.Outcome.ACCEPTED, verdict.answer());
    }

    private static String shown(boolean accepted, List<Attribute> attributes) {
        return (accepted ? "accept " : "reject ")
                + attributes.stream()
                        .map(Dictionary::shown)
                        .filter(line -> !line.startsWith("Message-Auth"))
                        .sorted()
                        .toList();
    }

    private static void storeSessions(ImportedSite imported, Connection connection)
            throws SQLException {
        List<String> columns =
                MigrationTable.RADACCT.columns().stream().map(MigrationColumn::name).toList();
        for (String[] row : imported.rows()) {
            if (row[0].equals("radacct")) {
                BoundSql.change(
                        connection,
                        "INSERT INTO radacct (acctsessionid, nasipaddress, acctuniqueid, username, acctstarttime, acctstoptime, acctsessiontime, acctinputoctets, acctoutputoctets)"
                                + " VALUES ('1', '127.0.0.1', ?, ?, to_timestamp(?::bigint), to_timestamp(?::bigint), ?::bigint, ?::bigint, ?::bigint)",
                        Stream.of(
                                        "acctuniqueid",
                                        "username",
                                        "acctstarttime",
                                        "acctstoptime",
                                        "acctsessiontime",
                                        "acctinputoctets",
                                        "acctoutputoctets")
                                .map(column -> row[1 + columns.indexOf(column)])
                                .toArray());
            }
        }
    }
}
