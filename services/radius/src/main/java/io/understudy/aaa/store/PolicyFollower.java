package io.understudy.aaa.store;

import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.SecretCount;
import io.understudy.aaa.policy.UserLimit;
import io.understudy.aaa.policy.UserTable;
import io.understudy.part.health.DatabaseStatus;
import io.understudy.part.health.Health;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.store.Copies;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.SealedSecrets;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Keeps the snapshot like the database: from the copy that takes changes if it answers, else from
 * any other, and never back to an older state because only an older copy is left. It reads only the
 * users that the {@link ChangeLog} names, and all of them if the log cannot tell.
 */
public final class PolicyFollower {

    private static final System.Logger LOG = System.getLogger(PolicyFollower.class.getName());
    private static final String NO_TABLE = "42P01";
    private static final long LOOK_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long VERIFY_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long SAVE_RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The pause after a verification, as a multiple of the time that it took. */
    private static final int VERIFY_PAUSE_FACTOR = 4;

    private final Supplier<PartDatabase> place;
    private final PolicyReader reader;
    private final DatabaseStatus status = DatabaseStatus.ofPeriodicTask();
    private final SavedPolicy saved;
    private final BiConsumer<PolicyTables, UserTable> use;

    /** A result of {@link #verify}, which {@link #look} brings up to date and publishes. */
    private final AtomicReference<PolicySnapshot> verified = new AtomicReference<>();

    private volatile PolicySnapshot current = PolicySnapshot.EMPTY;
    private volatile boolean upToDate;
    private volatile Connection verifying;
    private volatile long verifyAt = System.nanoTime();
    private long verifyNotBefore = System.nanoTime();

    private Connection connection;
    private PartDatabase connected;
    private boolean writable;
    private long since;
    private boolean unsaved;
    private boolean saveFailing;
    private long saveAt = System.nanoTime();
    private String problem = "";

    /**
     * @param use given the devices and groups, and the users, of each new snapshot, from the thread
     *     that calls {@link #look}
     */
    public PolicyFollower(
            Supplier<PartDatabase> place,
            Optional<SealedSecrets> secrets,
            Path saved,
            UserLimit limit,
            BiConsumer<PolicyTables, UserTable> use) {
        this.place = place;
        this.reader = new PolicyReader(secrets, limit);
        this.saved = new SavedPolicy(saved, secrets, limit);
        this.use = use;
    }

    /** Begins with what was known before the last stop; without that the database is waited for. */
    public void begin() {
        try {
            saved.read().ifPresent(this::publish);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "devices and users come from the database only, as what was kept of them here"
                            + " cannot be read: {0}",
                    e.getMessage());
        }
    }

    /** Looks for changes once; may take some seconds. */
    public void look() {
        try {
            if (connection == null || !place.get().equals(connected) || isForBetter()) {
                connect();
            }
            ChangeLog.Position position = reader.poll(connection);
            if (writable || position.equals(current.position())) {
                adoptVerified();
            }
            if (writable
                    ? !position.equals(current.position())
                    : position.version() > current.position().version()) {
                catchUp();
            }
            upToDate = writable || position.equals(current.position());
            status.succeeded();
            if (!problem.isEmpty()) {
                problem = "";
                LOG.log(System.Logger.Level.INFO, "devices and users are read again");
            }
        } catch (SQLException e) {
            upToDate = false;
            close();
            tell(e);
            status.failed(e);
        }
        save();
    }

    private void catchUp() throws SQLException {
        Optional<PolicySnapshot> updated = reader.update(connection, current);
        publish(updated.isPresent() ? updated.get() : reload());
        unsaved = true;
        if (current.users().overflows()) {
            // Only reading all users finds those for whom there is room now.
            verifyAt = System.nanoTime();
        }
    }

    private PolicySnapshot reload() throws SQLException {
        upToDate = false;
        if (verifying != null) {
            // Two full reads at once would take twice the time and memory.
            verifying.abort(Runnable::run);
        }
        if (writable) {
            new ChangeLogInstaller(connection).install();
        }
        PolicySnapshot all = reader.readAll(connection, current.users());
        verifyAt = System.nanoTime() + VERIFY_NANOS;
        LOG.log(System.Logger.Level.INFO, "read all {0} users", all.users().size());
        return all;
    }

    private void adoptVerified() throws SQLException {
        PolicySnapshot base = verified.getAndSet(null);
        if (base != null) {
            reader.update(connection, base).ifPresent(this::publish);
            unsaved = true;
        }
    }

    private void publish(PolicySnapshot snapshot) {
        use.accept(snapshot.shared().tables(), snapshot.users());
        current = snapshot;
    }

    private void save() {
        if (!unsaved || System.nanoTime() - saveAt < 0) {
            return;
        }
        try {
            saved.write(current);
            unsaved = false;
            saveFailing = false;
        } catch (IOException e) {
            saveAt = System.nanoTime() + SAVE_RETRY_NANOS;
            if (!saveFailing) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "devices and users cannot be saved, so a start without the database would use older ones; check data.directory: {0}",
                        e.toString());
            }
            saveFailing = true;
        }
    }

    /**
     * Reads all rows if that is due: after a start from the saved copy, and then every hour. This
     * finds changes that bypassed the triggers, such as those of logical replication. Call it from
     * a second thread, so that other changes keep arriving meanwhile.
     */
    public void verify() {
        long start = System.nanoTime();
        if (!upToDate || start - verifyAt < 0 || start - verifyNotBefore < 0) {
            return;
        }
        verifyAt = start + VERIFY_NANOS;
        try (Connection own = place.get().connect(PartDatabase.Wanted.READABLE)) {
            verifying = own;
            verified.set(reader.readAll(own, current.users()));
        } catch (SQLException e) {
            verifyAt = start + LOOK_AGAIN_NANOS;
            LOG.log(System.Logger.Level.DEBUG, "verifying the users failed; retrying", e);
        }
        long end = System.nanoTime();
        verifyNotBefore = end + VERIFY_PAUSE_FACTOR * (end - start);
    }

    /** A copy that takes no changes may have stood still for long: another one is looked for. */
    private boolean isForBetter() {
        return !writable && System.nanoTime() - since > LOOK_AGAIN_NANOS;
    }

    private void connect() throws SQLException {
        close();
        connected = place.get();
        connection = connected.connect(PartDatabase.Wanted.READABLE);
        writable = !Copies.isStandby(connection);
        since = System.nanoTime();
    }

    private void tell(SQLException e) {
        if (NO_TABLE.equals(e.getSQLState())) {
            // A new database: the tables are about to be made.
            return;
        }
        String now = String.valueOf(e.getMessage());
        if (problem.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "no copy of the database can be read; logins go on with what is known: {0}",
                    now);
        }
        problem = now;
    }

    /** Returns whether the last look found the database and read all its changes. Any thread. */
    public boolean isUpToDate() {
        return upToDate;
    }

    /** Returns whether the key decrypted the secrets that were read last. Any thread. */
    public Health health(String keyFile) {
        PolicySnapshot snapshot = current;
        SecretCount count = snapshot.shared().secrets().plus(snapshot.users().secrets());
        return Health.ofSecrets(keyFile, count.unreadable(), count.encrypted());
    }

    /** Leaves the database. */
    public void close() {
        Copies.close(connection);
        connection = null;
    }

    /** Returns why its work in the database fails, if it does. Any thread. */
    public Optional<ServiceFault> fault() {
        return status.fault();
    }

    /** Returns the version of the tables in the last published snapshot. Any thread. */
    public long version() {
        return current.position().version();
    }
}
