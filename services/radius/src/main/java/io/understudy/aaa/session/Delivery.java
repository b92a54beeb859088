package io.understudy.aaa.session;

import io.understudy.aaa.explanation.RejectionRecorder;
import io.understudy.aaa.journal.AccountingRecord;
import io.understudy.aaa.journal.CommandRecord;
import io.understudy.aaa.journal.Journal;
import io.understudy.aaa.journal.JournalReader;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.policy.Realms;
import io.understudy.aaa.session.SessionEvent.Kind;
import io.understudy.os.io.ResourceStack;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.WritableCopy;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Brings the journal into the database. The position that has been reached is a row there, written
 * in the same transaction as the records: so each record counts once, whatever is killed and
 * whenever; and a database that an older copy has replaced is given again what that copy lacks.
 */
public final class Delivery {

    private static final System.Logger LOG = System.getLogger(Delivery.class.getName());
    private static final int TOGETHER = 1000;
    private static final Duration KEPT = Duration.ofDays(7);
    private static final Duration LOOK = Duration.ofMinutes(1);

    /** Both servers write to the same rows: one at a time. */
    private static final long LOCK = 0x1dea_aaabL;

    private final Journal journal;
    private final WritableCopy copy;
    private final DatabaseStatus status = DatabaseStatus.ofPeriodicTask();
    private final String node;
    private final Clock clock;
    private final Realms realms;
    private final DatabaseStatus refusedRecords = DatabaseStatus.ofRequests(System::nanoTime);

    private Consumer<SessionReport> listener = report -> {};
    private Connection connection;
    private JournalReader reader;
    private long reached;
    private String problem = "";
    private Instant looked = Instant.EPOCH;

    public Delivery(Journal journal, WritableCopy copy, String node, Clock clock, Realms realms) {
        this.realms = realms;
        this.journal = journal;
        this.copy = copy;
        this.node = node;
        this.clock = clock;
    }

    /** Passes on each report of a running session once it is committed. Call before delivering. */
    public void reportTo(Consumer<SessionReport> reports) {
        listener = reports;
    }

    /** Delivers all that is there; returns when there is no more, or the database fails. */
    public void deliver() {
        try {
            if (connection == null || !copy.isConnected()) {
                begin();
            }
            while (!Thread.currentThread().isInterrupted() && step()) {
                status.succeeded();
            }
            endSilent();
            status.succeeded();
            if (!problem.isEmpty()) {
                problem = "";
                LOG.log(System.Logger.Level.INFO, "the database takes records again");
            }
        } catch (SQLException | IOException e) {
            leave();
            tell(e);
            status.failed(e);
        } catch (RuntimeException | Error e) {
            // Records that were read and are not in the database are read again.
            leave();
            throw e;
        }
    }

    /** Records that the other server still has bring a session back that was ended here. */
    private void endSilent() throws SQLException {
        Instant now = clock.instant();
        if (!now.isBefore(looked.plus(LOOK))) {
            looked = now;
            new Tables(connection, clock.getZone()).endSilent(now);
            connection.commit();
        }
    }

    private void tell(Exception e) {
        if (problem.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "no database takes records; they are kept here until one does: {0}",
                    e.getMessage());
        }
        problem = String.valueOf(e.getMessage());
    }

    private void begin() throws SQLException, IOException {
        leave();
        connection = copy.connect();
        RejectionRecorder.prepare(connection);
        try (PreparedStatement insert =
                connection.prepareStatement(
                        "INSERT INTO understudy_journal VALUES (?, ?, 0) ON CONFLICT (id)"
                                + " DO UPDATE SET node = EXCLUDED.node RETURNING position")) {
            insert.setString(1, journal.id());
            insert.setString(2, node);
            try (ResultSet row = insert.executeQuery()) {
                row.next();
                reached = row.getLong(1);
            }
        }
        if (reached > journal.end()) {
            beginAnew();
        }
        connection.commit();
        reader = new JournalReader(journal, reached);
    }

    /** A host that was set back writes at positions that the database has passed already. */
    private void beginAnew() throws SQLException {
        LOG.log(
                System.Logger.Level.WARNING,
                "the database knows more of this journal than is here, as if this host had been set"
                        + " back: all of it is delivered again");
        move(0);
    }

    /** Delivers some records; returns whether there were any. */
    private boolean step() throws SQLException, IOException {
        JournalReader.Batch batch = reader.next(TOGETHER);
        if (batch.records().isEmpty()) {
            return false;
        }
        try (Statement lock = connection.createStatement()) {
            lock.execute("SELECT pg_advisory_xact_lock(" + LOCK + ")");
        }
        bring(batch.records(), new Tables(connection, clock.getZone()));
        move(batch.next());
        connection.commit();
        for (byte[] record : batch.records()) {
            AccountingRecord.read(record).flatMap(SessionReport::of).ifPresent(listener);
        }
        journal.tidy(reached, clock.instant().minus(KEPT));
        return true;
    }

    /** Brings records in. One that cannot be is found by halving, and left out: others go on. */
    private void bring(List<byte[]> records, Tables tables) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            bringAll(records, tables);
            if (records.stream().map(AccountingRecord::read).anyMatch(Optional::isPresent)) {
                refusedRecords.succeeded();
            }
        } catch (SQLException | RuntimeException e) {
            if (e instanceof SQLException refused && !isOfARecord(refused)) {
                throw e;
            }
            connection.rollback(before);
            int half = records.size() / 2;
            if (half == 0) {
                // Around its cause a batch puts the whole statement.
                Throwable why = e.getCause() == null ? e : e.getCause();
                if (AccountingRecord.read(records.get(0)).isPresent()) {
                    refusedRecords.failed(why);
                }
                LOG.log(
                        System.Logger.Level.ERROR,
                        "a record is left out, as the database cannot take it: {0}: {1}",
                        name(records.get(0)),
                        LoginRecord.quoted(why.toString()));
            } else {
                bring(records.subList(0, half), tables);
                bring(records.subList(half, records.size()), tables);
            }
        }
        connection.releaseSavepoint(before);
    }

    /** Whether a value is at fault (class 22) or a rule of the tables (23), not the database. */
    private static boolean isOfARecord(SQLException refused) {
        return String.valueOf(refused.getSQLState()).matches("2[23].*");
    }

    private static String name(byte[] record) {
        return LoginRecord.read(record)
                .map(LoginRecord::line)
                .or(() -> AccountingRecord.read(record).map(Delivery::nameOf))
                .orElse("of an unknown kind");
    }

    private static String nameOf(AccountingRecord record) {
        String session =
                SessionEvent.of(record).map(event -> event.text(Session.NUMBER)).orElse("");
        return record.arrived()
                + " accounting of "
                + record.from().getHostAddress()
                + ", session "
                + LoginRecord.quoted(session);
    }

    private void bringAll(List<byte[]> records, Tables tables) throws SQLException {
        tables.add(records.stream().map(LoginRecord::read).flatMap(Optional::stream).toList());
        tables.addCommands(
                records.stream().map(CommandRecord::read).flatMap(Optional::stream).toList());
        bringEvents(
                records.stream()
                        .map(AccountingRecord::read)
                        .flatMap(Optional::stream)
                        .map(SessionEvent::of)
                        .flatMap(Optional::stream)
                        .toList(),
                tables,
                realms);
    }

    /** Notes the position for what is committed next. */
    private void move(long next) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement(
                        "UPDATE understudy_journal SET position = ? WHERE id = ? AND position ="
                                + " ?")) {
            update.setLong(1, next);
            update.setString(2, journal.id());
            update.setLong(3, reached);
            if (update.executeUpdate() != 1) {
                throw new SQLException("another process has delivered from this journal");
            }
        }
        reached = next;
    }

    /** Brings events in, in their order; the start of a device parts those before and after it. */
    static void bringEvents(List<SessionEvent> events, Tables tables, Realms realms)
            throws SQLException {
        List<SessionEvent> together = new ArrayList<>();
        for (SessionEvent event : events) {
            if (event.kind() == Kind.DEVICE) {
                SessionBatch.apply(together, tables, realms);
                together.clear();
                tables.endAll(event);
            } else {
                together.add(event);
            }
        }
        SessionBatch.apply(together, tables, realms);
    }

    private void leave() {
        copy.close();
        connection = null;
        if (reader != null) {
            ResourceStack.closeQuietly(reader);
            reader = null;
        }
    }

    /** Leaves the database. */
    public void close() {
        leave();
    }

    /** Returns why its work in the database fails, if it does. Any thread. */
    public Optional<ServiceFault> fault() {
        return status.fault().or(refusedRecords::fault);
    }
}
