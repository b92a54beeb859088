package io.understudy.aaa.store;

import io.understudy.aaa.policy.PolicyTables;
import io.understudy.part.health.Health;
import io.understudy.part.store.Copies;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.SealedSecrets;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps the snapshot like the database: from the copy that takes changes if it answers, else from
 * any other, and never back to an older state because only an older copy is left.
 */
public final class PolicyFollower {

    private static final System.Logger LOG = System.getLogger(PolicyFollower.class.getName());
    private static final String NO_TABLE = "42P01";
    private static final long LOOK_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Supplier<PartDatabase> place;
    private final PolicyReader reader;
    private final SavedPolicy saved;
    private final Consumer<PolicyTables> use;

    private Connection connection;
    private PartDatabase connected;
    private boolean writable;
    private long since;
    private long version = -1;
    private String problem = "";

    /**
     * @param use given each new snapshot, from the thread that calls {@link #look}
     */
    public PolicyFollower(
            Supplier<PartDatabase> place,
            Optional<SealedSecrets> secrets,
            Path saved,
            Consumer<PolicyTables> use) {
        this.place = place;
        this.reader = new PolicyReader(secrets);
        this.saved = new SavedPolicy(saved, secrets);
        this.use = use;
    }

    /** Begins with what was known before the last stop; without that the database is waited for. */
    public void begin() {
        try {
            saved.read().ifPresent(use);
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
            long now = reader.version(connection);
            if (writable ? now != version : now > version) {
                PolicyTables tables = reader.read(connection);
                use.accept(tables);
                version = now;
                saved.write(tables);
            }
            if (!problem.isEmpty()) {
                problem = "";
                LOG.log(System.Logger.Level.INFO, "devices and users are read again");
            }
        } catch (SQLException | IOException e) {
            close();
            tell(e);
        }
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

    private void tell(Exception e) {
        if (e instanceof SQLException refused && NO_TABLE.equals(refused.getSQLState())) {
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

    /** Returns whether the key decrypted the secrets that were read last. Any thread. */
    public Health health(String keyFile) {
        PolicyReader.SecretCount count = reader.lastCount();
        return Health.ofSecrets(keyFile, count.unreadable(), count.encrypted());
    }

    /** Leaves the database. */
    public void close() {
        Copies.close(connection);
        connection = null;
    }
}
