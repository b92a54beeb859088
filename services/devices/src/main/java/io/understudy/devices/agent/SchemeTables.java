package io.understudy.devices.agent;

import static io.understudy.devices.agent.AgentRows.set;
import static io.understudy.devices.agent.AgentRows.sizedIndex;

import io.understudy.devices.intent.FactDifference;
import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.LoginTimers;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.snapshot.ConfigurationLine;
import io.understudy.devices.speak.DeviceTroubleException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.VariableBinding;

/**
 * The RADIUS schemes of an H3C device (HH3C-RADIUS-MIB): a row for logins and one for accounting,
 * each with two places for servers. Both are indexed by the scheme's name with its length in front.
 *
 * <p>Secrets can be written there and not read. So a server of somebody else, which could not be
 * put back, is never replaced.
 */
public final class SchemeTables {

    /** The tables to be read. */
    public static final List<OID> TABLES =
            List.of(
                    new OID("1.3.6.1.4.1.25506.2.13.1.1.1"),
                    new OID("1.3.6.1.4.1.25506.2.13.1.2.1"));

    /** Below it are H3C's own objects: an agent without it has no such tables. */
    public static final OID MAKER = new OID("1.3.6.1.4.1.25506");

    private static final int CREATE_AND_GO = 4;
    private static final int DESTROY = 6;
    private static final int IPV4 = 1;
    private static final int PLACES = 2;

    private final String device;
    private final LoginIntent intent;
    private final AgentRows rows;
    private final OID row;
    private final List<AgentChange> changes = new ArrayList<>();

    private SchemeTables(String device, LoginIntent intent, AgentRows rows) {
        this.device = device;
        this.intent = intent;
        this.rows = rows;
        row = findRow(intent.scheme(), rows);
    }

    /** Comware compares scheme names without case, so the device's own spelling is used. */
    private static OID findRow(String scheme, AgentRows rows) {
        List<OID> matches =
                Stream.of(LOGINS, ACCOUNTING)
                        .flatMap(columns -> rows.rows(columns.table(), columns.status()).stream())
                        .filter(one -> AgentRows.sizedName(one).equalsIgnoreCase(scheme))
                        .toList();
        return matches.isEmpty() || matches.contains(sizedIndex(scheme))
                ? sizedIndex(scheme)
                : matches.get(0);
    }

    /** The columns of one of the two tables. */
    private record Columns(
            OID table,
            int firstType,
            int firstAddress,
            int firstPort,
            int firstKey,
            int secondType,
            int secondAddress,
            int secondPort,
            int secondKey,
            int tries,
            int seconds,
            int minutes,
            int status,
            int firstVpn,
            int secondVpn) {}

    private static final Columns LOGINS =
            new Columns(TABLES.get(0), 11, 12, 3, 8, 13, 14, 6, 19, 9, 10, 16, 18, 20, 21);
    private static final Columns ACCOUNTING =
            new Columns(TABLES.get(1), 2, 3, 4, 10, 6, 7, 8, 26, 11, 12, 14, 22, 27, 28);
    private static final int START_NOTICE = 23;

    /**
     * Returns what the device lacks.
     *
     * @throws DeviceTroubleException if the intent has more than two servers, or a place is taken
     *     by somebody else's
     */
    public static List<AgentChange> changes(String device, LoginIntent intent, AgentRows rows)
            throws DeviceTroubleException {
        SchemeTables tables = new SchemeTables(device, intent, rows);
        if (intent.servers().size() > PLACES) {
            throw DeviceTroubleException.of(
                    Cause.NOT_POSSIBLE,
                    device
                            + " supports two servers by SNMP, and "
                            + intent.servers().size()
                            + " are wanted: configure it by SSH",
                    "what",
                    String.valueOf(intent.servers().size()));
        }
        tables.compare(LOGINS, Subject.LOGIN_SERVER, intent.loginPort());
        tables.compare(ACCOUNTING, Subject.ACCOUNTING_SERVER, intent.accountingPort());
        return tables.changes;
    }

    /**
     * Returns the status of the accounting row that these values create, if they do. A device that
     * shows each scheme in both tables has that row as soon as the login row exists.
     */
    public static Optional<OID> createdAccountingRow(List<VariableBinding> values) {
        OID status = AgentRows.cell(ACCOUNTING.table(), ACCOUNTING.status(), new OID());
        return values.stream()
                .map(VariableBinding::getOid)
                .filter(one -> one.startsWith(status))
                .findFirst();
    }

    /** Returns the servers and timers of all schemes as lines. Secrets cannot be read. */
    public static List<ConfigurationLine> lines(AgentRows rows) {
        List<ConfigurationLine> lines = new ArrayList<>();
        for (Columns columns : List.of(LOGINS, ACCOUNTING)) {
            OID table = columns.table();
            String kind = columns.equals(LOGINS) ? "login scheme " : "accounting scheme ";
            for (OID row : rows.rows(table, columns.status())) {
                List<String> values = new ArrayList<>();
                values.add(
                        "primary "
                                + server(
                                        rows,
                                        row,
                                        columns.firstAddress(),
                                        columns.firstPort(),
                                        table));
                values.add(
                        "secondary "
                                + server(
                                        rows,
                                        row,
                                        columns.secondAddress(),
                                        columns.secondPort(),
                                        table));
                values.add("retry " + rows.number(table, columns.tries(), row));
                values.add("timeout " + rows.number(table, columns.seconds(), row));
                values.add("quiet " + rows.number(table, columns.minutes(), row));
                if (columns.equals(ACCOUNTING)) {
                    values.add("accounting-on " + rows.number(table, START_NOTICE, row));
                }
                values.forEach(
                        text ->
                                lines.add(
                                        ConfigurationLine.in(
                                                kind + AgentRows.sizedName(row), text)));
            }
        }
        return lines;
    }

    private void compare(Columns columns, Subject subject, int port) throws DeviceTroubleException {
        if (rows.number(columns.table(), columns.status(), row) < 0) {
            make(columns, subject, port);
            return;
        }
        String first =
                server(rows, row, columns.firstAddress(), columns.firstPort(), columns.table());
        String second =
                server(rows, row, columns.secondAddress(), columns.secondPort(), columns.table());
        List<String> wanted = intent.servers().stream().map(one -> one + ":" + port).toList();
        for (String one : List.of(first, second)) {
            if (!one.isEmpty() && !wanted.contains(one)) {
                throw DeviceTroubleException.of(
                        Cause.NOT_POSSIBLE,
                        device
                                + " asks "
                                + one
                                + " too, whose secret cannot be read by SNMP and so not put back:"
                                + " take that server out by hand, or configure the device by SSH",
                        "what",
                        one);
            }
        }
        boolean secondIsMissing = wanted.size() == PLACES && !second.equals(wanted.get(1));
        if (!first.equals(wanted.get(0)) || secondIsMissing) {
            setServers(columns, subject, port, first, second);
        }
        compareTimers(columns);
    }

    private void make(Columns columns, Subject subject, int port) {
        LoginTimers timers = intent.timers();
        List<VariableBinding> values = new ArrayList<>(servers(columns, port));
        values.add(set(columns.table(), columns.tries(), row, timers.tries()));
        values.add(set(columns.table(), columns.seconds(), row, timers.answerSeconds()));
        values.add(set(columns.table(), columns.minutes(), row, timers.quietMinutes()));
        if (subject == Subject.ACCOUNTING_SERVER) {
            values.add(set(columns.table(), START_NOTICE, row, 1));
        }
        values.add(set(columns.table(), columns.status(), row, CREATE_AND_GO));
        String all = String.join(", ", intent.servers());
        changes.add(
                new AgentChange(
                        missing(subject, port, List.of()),
                        "scheme " + intent.scheme() + ": ask " + all + " at port " + port,
                        List.of(values),
                        List.of(List.of(set(columns.table(), columns.status(), row, DESTROY))),
                        List.of()));
    }

    /** Both places in one request, which holds as a whole: no moment is without a server. */
    private void setServers(
            Columns columns, Subject subject, int port, String first, String second) {
        List<VariableBinding> values = new ArrayList<>();
        List<VariableBinding> back = new ArrayList<>();
        // A new server is reached through the same VPN instance as the one that is there.
        String vpn =
                rows.text(
                        columns.table(),
                        first.isEmpty() ? columns.secondVpn() : columns.firstVpn(),
                        row);
        for (int i = 0; i < intent.servers().size(); i++) {
            boolean isFirst = i == 0;
            String now = isFirst ? first : second;
            String wanted = intent.servers().get(i) + ":" + port;
            // A server that stays keeps its secret, which no rollback could restore.
            if (!now.equals(wanted)) {
                values.addAll(place(columns, isFirst, wanted));
                back.addAll(
                        now.isEmpty() ? cleared(columns, isFirst) : place(columns, isFirst, now));
                int column = isFirst ? columns.firstVpn() : columns.secondVpn();
                if (!rows.text(columns.table(), column, row).equals(vpn)) {
                    values.add(set(columns.table(), column, row, new OctetString(vpn)));
                    back.addAll(rows.again(columns.table(), row, List.of(column)));
                }
            }
        }
        List<FactDifference> differences = missing(subject, port, List.of(first, second));
        if (differences.isEmpty()) {
            String wanted = intent.servers().get(0);
            differences =
                    List.of(
                            new FactDifference(
                                    Subject.FIRST_SERVER, wanted + ":" + port, first, wanted));
        }
        String all = String.join(", ", intent.servers());
        changes.add(
                new AgentChange(
                        differences,
                        "scheme " + intent.scheme() + ": ask " + all + " at port " + port,
                        List.of(values),
                        List.of(back),
                        List.of()));
    }

    private List<FactDifference> missing(Subject subject, int port, List<String> present) {
        return intent.servers().stream()
                .filter(server -> !present.contains(server + ":" + port))
                .map(server -> new FactDifference(subject, server + ":" + port, "", server))
                .toList();
    }

    private List<VariableBinding> cleared(Columns columns, boolean first) {
        int address = first ? columns.firstAddress() : columns.secondAddress();
        // RFC 4001 wants an address and its type to be set together.
        return List.of(
                set(columns.table(), first ? columns.firstType() : columns.secondType(), row, IPV4),
                set(
                        columns.table(),
                        address,
                        row,
                        new OctetString(new byte[AgentRows.IPV4_LENGTH])));
    }

    private List<VariableBinding> servers(Columns columns, int port) {
        List<VariableBinding> values = new ArrayList<>();
        for (int i = 0; i < intent.servers().size(); i++) {
            values.addAll(place(columns, i == 0, intent.servers().get(i) + ":" + port));
        }
        return values;
    }

    private List<VariableBinding> place(Columns columns, boolean first, String server) {
        String[] parts = server.split(":");
        OID table = columns.table();
        return List.of(
                set(table, first ? columns.firstType() : columns.secondType(), row, IPV4),
                set(
                        table,
                        first ? columns.firstAddress() : columns.secondAddress(),
                        row,
                        AgentRows.octets(parts[0])),
                set(
                        table,
                        first ? columns.firstPort() : columns.secondPort(),
                        row,
                        Integer.parseInt(parts[1])),
                set(
                        table,
                        first ? columns.firstKey() : columns.secondKey(),
                        row,
                        new OctetString(intent.secret().word())));
    }

    private void compareTimers(Columns columns) {
        LoginTimers timers = intent.timers();
        boolean ofLogins = columns == LOGINS;
        if (ofLogins) {
            setting(columns.table(), columns.tries(), Subject.TRIES, timers.tries());
            setting(
                    columns.table(),
                    columns.seconds(),
                    Subject.ANSWER_SECONDS,
                    timers.answerSeconds());
        } else {
            setting(columns.table(), START_NOTICE, Subject.START_NOTICE, 1);
        }
        setting(columns.table(), columns.minutes(), Subject.QUIET_MINUTES, timers.quietMinutes());
    }

    private void setting(OID table, int column, Subject subject, int wanted) {
        int now = rows.number(table, column, row);
        // Older software does not have every column.
        if (now == wanted || now < 0) {
            return;
        }
        changes.add(
                new AgentChange(
                        List.of(
                                new FactDifference(
                                        subject,
                                        intent.scheme(),
                                        String.valueOf(now),
                                        String.valueOf(wanted))),
                        "scheme " + intent.scheme() + ": " + subject + " " + wanted,
                        List.of(List.of(set(table, column, row, wanted))),
                        List.of(List.of(set(table, column, row, now))),
                        List.of()));
    }

    private static String server(AgentRows rows, OID row, int address, int port, OID table) {
        byte[] octets = rows.bytes(table, address, row);
        return Arrays.equals(octets, new byte[octets.length])
                ? ""
                : AgentRows.address(octets) + ":" + rows.number(table, port, row);
    }
}
