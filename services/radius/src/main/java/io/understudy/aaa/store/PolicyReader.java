package io.understudy.aaa.store;

import io.understudy.aaa.devicegroup.DeviceGroupTable;
import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import io.understudy.aaa.policy.PolicyTables.DeviceRow;
import io.understudy.aaa.policy.UserLimit;
import io.understudy.aaa.policy.UserTable;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.SealedSecrets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads snapshots. Each call is one transaction, so each snapshot is consistent. Thread-safe. */
final class PolicyReader {

    /** A primary that lost power never answers, and changes wait until that is noticed. */
    private static final int POLL_TIMEOUT_MILLIS = 3_000;

    /** Without indexes, the database sorts all users before it sends the first. */
    private static final int READ_TIMEOUT_MILLIS = 120_000;

    private static final int UPDATE_TIMEOUT_MILLIS = 20_000;

    private final Optional<SealedSecrets> secrets;
    private final UserLimit limit;

    PolicyReader(Optional<SealedSecrets> secrets, UserLimit limit) {
        this.secrets = secrets;
        this.limit = limit;
    }

    /** Returns the current position of the tables. */
    ChangeLog.Position poll(Connection connection) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, POLL_TIMEOUT_MILLIS);
        ChangeLog.Position position = ChangeLog.position(connection);
        connection.commit();
        return position;
    }

    /** Applies the changes since a snapshot; empty if the change log does not have them. */
    Optional<PolicySnapshot> update(Connection connection, PolicySnapshot base)
            throws SQLException {
        ChangeLog.Position position = begin(connection, UPDATE_TIMEOUT_MILLIS);
        Optional<ChangeLog.Changes> changes =
                ChangeLog.between(connection, base.position(), position);
        if (changes.isEmpty()) {
            connection.commit();
            return Optional.empty();
        }
        PolicySnapshot.Shared shared = changes.get().shared() ? shared(connection) : base.shared();
        UserTable.Editor users = base.users().edit(limit);
        new UserReader(connection, new SecretDecryptor(secrets))
                .read(changes.get().usernames(), users);
        connection.commit();
        return Optional.of(new PolicySnapshot(position, shared, users.build()));
    }

    /** Reads all rows. Users that equal those in {@code former} take no additional memory. */
    PolicySnapshot readAll(Connection connection, UserTable former) throws SQLException {
        ChangeLog.Position position = begin(connection, READ_TIMEOUT_MILLIS);
        PolicySnapshot.Shared shared = shared(connection);
        UserTable.Editor users = former.replace(limit);
        new UserReader(connection, new SecretDecryptor(secrets)).readAll(users);
        connection.commit();
        return new PolicySnapshot(position, shared, users.build());
    }

    private static ChangeLog.Position begin(Connection connection, int timeoutMillis)
            throws SQLException {
        connection.setNetworkTimeout(Runnable::run, timeoutMillis);
        BoundSql.change(
                connection,
                "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY; SET LOCAL jit = off;"
                        + " SET LOCAL max_parallel_workers_per_gather = 0");
        return ChangeLog.position(connection);
    }

    private PolicySnapshot.Shared shared(Connection connection) throws SQLException {
        SecretDecryptor decryptor = new SecretDecryptor(secrets);
        List<DeviceRow> devices =
                BoundSql.all(
                        connection,
                        "SELECT id, nasname, shortname, secret, messageauthenticator,"
                                + " changeport FROM nas ORDER BY id",
                        row -> device(row, decryptor));
        return new PolicySnapshot.Shared(
                new PolicyTables(
                        devices,
                        null,
                        null,
                        null,
                        groupRows(connection, "radgroupcheck"),
                        groupRows(connection, "radgroupreply"),
                        DeviceGroupTable.read(connection),
                        BoundSql.number(connection, "SELECT count(to_regclass('understudy_realm'))")
                                        == 0
                                ? null
                                : BoundSql.all(
                                        connection,
                                        "SELECT name FROM understudy_realm ORDER BY 1",
                                        row -> row.getString(1))),
                decryptor.takeCount());
    }

    /** A secret that cannot be decrypted becomes empty, so its device is left out. */
    private static DeviceRow device(ResultSet row, SecretDecryptor decryptor) throws SQLException {
        String address = row.getString(2);
        return new DeviceRow(
                row.getInt(1),
                address,
                row.getString(3),
                decryptor.decrypt(row.getString(4), () -> "the secret of " + address).orElse(""),
                row.getString(5),
                row.getObject(6, Integer.class));
    }

    private static List<AttributeRow> groupRows(Connection connection, String table)
            throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT id, groupname, attribute, op, value FROM " + table + " ORDER BY id",
                row ->
                        new AttributeRow(
                                row.getInt(1),
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getString(5)));
    }
}
