package io.understudy.aaa.store;

import io.understudy.aaa.devicegroup.DeviceGroupTable;
import io.understudy.aaa.search.SearchFunctions;
import io.understudy.aaa.totp.TotpRepository;
import io.understudy.part.secret.CommandMask;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import io.understudy.part.store.SealedSecrets;
import io.understudy.part.store.WritableCopy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Corrects stored rows in the background: applies {@link SecretEncryption}, creates the {@link
 * UserIndexes}, and masks commands that an earlier release logged. This is no schema migration,
 * because during a rolling upgrade the old node must keep working, and keeps adding such commands.
 * For one thread.
 */
public final class TableMaintenance {

    private static final System.Logger LOG = System.getLogger(TableMaintenance.class.getName());

    /** Commands per run; limits the load that a large log causes. */
    private static final int BATCH = 5_000;

    /** Runs between two attempts to update the {@link SearchFunctions}. */
    private static final int RETRY_RUNS = 10;

    private final WritableCopy copy;
    private final Optional<SealedSecrets> secrets;
    private final SecretEncryption encryption;

    private Connection connection;
    private long policyVersion;
    private long lastCommand;
    private boolean accountsReported;
    private boolean indexed;
    private boolean functionsUpdated;
    private int runsUntilUpdate;
    private boolean failing;

    public TableMaintenance(
            WritableCopy copy, Optional<SealedSecrets> secrets, SecretEncryption encryption) {
        this.copy = copy;
        this.secrets = secrets;
        this.encryption = encryption;
    }

    /** Does the next part of the work. After a database error the next call starts again. */
    public void run() {
        try {
            Connection current = copy.connection();
            if (!current.equals(connection)) {
                TotpRepository.SCHEMA.bringUpToDate(current);
                DeviceGroupTable.prepare(current);
                connection = current;
                // This may be another copy, or a restored one.
                policyVersion = -1;
                lastCommand = 0;
                indexed = false;
                functionsUpdated = false;
            }
            maskCommands();
            convertSecrets();
            if (!accountsReported) {
                UnverifiedAccounts.report(connection);
                connection.commit();
                accountsReported = true;
            }
            if (!indexed) {
                UserIndexes.create(connection);
                indexed = true;
            }
            if (!functionsUpdated && --runsUntilUpdate < 0) {
                functionsUpdated = SearchFunctions.update(connection);
                runsUntilUpdate = functionsUpdated ? 0 : RETRY_RUNS;
            }
            failing = false;
        } catch (SQLException e) {
            copy.close();
            if (!failing) {
                // Further lines may quote a row with its secret.
                LOG.log(
                        System.Logger.Level.WARNING,
                        "table maintenance failed; retrying: {0}",
                        String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
            }
            failing = true;
        }
    }

    private void convertSecrets() throws SQLException {
        long version = BoundSql.number(connection, "SELECT version FROM understudy_policy");
        if (version != policyVersion && secrets.isPresent()) {
            encryption.apply(connection, secrets.get());
        }
        connection.commit();
        policyVersion = version;
    }

    /** Rows are committed in the order of their ids, as their writers hold one lock. */
    private void maskCommands() throws SQLException {
        List<Map.Entry<Long, String>> commands =
                BoundSql.all(
                        connection,
                        "SELECT id, command FROM understudy_command WHERE id > ? ORDER BY id"
                                + " LIMIT "
                                + BATCH,
                        row -> Map.entry(row.getLong(1), row.getString(2)),
                        lastCommand);
        List<String[]> changes = new ArrayList<>();
        for (Map.Entry<Long, String> command : commands) {
            String masked = CommandMask.apply(command.getValue());
            if (!masked.equals(command.getValue())) {
                changes.add(new String[] {command.getKey().toString(), masked});
            }
            lastCommand = command.getKey();
        }
        ManyRows.execute(
                connection,
                "UPDATE understudy_command c SET command = r.masked"
                        + " FROM unnest(?, ?) r (id, masked) WHERE c.id = r.id::bigint",
                changes);
        connection.commit();
    }

    /** Closes the database connection. */
    public void close() {
        copy.close();
    }
}
