package io.understudy.ejb.aaa.migration;

import io.understudy.aaa.migration.MigrationColumn;
import io.understudy.aaa.migration.MigrationTable;
import io.understudy.aaa.policy.KnownPassword;
import io.understudy.aaa.policy.TotpRequirement;
import io.understudy.aaa.policy.UserTable;
import io.understudy.aaa.pool.PoolRepository;
import io.understudy.aaa.store.UserIndexes;
import io.understudy.ejb.aaa.BulkSql;
import io.understudy.ejb.aaa.nas.NasAddresses;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import io.understudy.part.store.SealedSecrets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up and stores chunks of uploaded rows, in the caller's transaction. */
final class MigrationRepository {

    private static final List<String> USER_TABLES =
            List.of("radcheck", "radreply", "radusergroup", "understudy_user");
    private static final List<String> GROUP_TABLES = List.of("radgroupcheck", "radgroupreply");
    private static final List<String> DEVICE_GROUP_TABLES = List.of("understudy_huntgroup");

    /** The old server does not know of a token, and importing a user again must not lift it. */
    private static final String EXCEPT_TOTP =
            " AND attribute NOT ILIKE '" + TotpRequirement.ATTRIBUTE + "'";

    /** The position of a rule's value, and of a client's secret. */
    private static final int SECRET = 3;

    private final Connection connection;
    private final Optional<SealedSecrets> cipher;
    private final NasAddresses clients;
    private final OriginRepository origins;
    private final DeviceGroupImport deviceGroups;

    MigrationRepository(Connection connection, Optional<SealedSecrets> cipher) throws SQLException {
        this.connection = connection;
        this.cipher = cipher;
        this.clients = NasAddresses.read(connection);
        this.origins = new OriginRepository(connection);
        this.deviceGroups = new DeviceGroupImport(connection);
    }

    OriginRepository origins() {
        return origins;
    }

    /** Returns the stored users, groups or clients that these rows would replace. */
    List<String> existing(MigrationTable table, List<String[]> rows) throws SQLException {
        List<String> found = new ArrayList<>();
        BulkSql.usingIndexes(
                connection,
                () ->
                        found.addAll(
                                switch (table) {
                                    case USER -> find(USER_TABLES, "username", spellings(rows));
                                    case GROUP -> find(GROUP_TABLES, "groupname", keys(rows));
                                    case DEVICE_GROUP ->
                                            find(DEVICE_GROUP_TABLES, "name", keys(rows));
                                    case NAS ->
                                            keys(rows).stream()
                                                    .filter(
                                                            address ->
                                                                    clientId(address).isPresent())
                                                    .toList();
                                    default -> List.<String>of();
                                }));
        return found;
    }

    /** Stores rows. If {@code replaces}, declaring a user or group deletes its former rows. */
    void store(MigrationTable table, List<String[]> rows, boolean replaces) throws SQLException {
        BulkSql.usingIndexes(
                connection,
                () -> {
                    switch (table) {
                        case SOURCE -> {
                            // It only limits what is removed.
                        }
                        case ORIGIN -> origins.store(rows);
                        case USER ->
                                delete(
                                        USER_TABLES,
                                        "username",
                                        replaces ? spellings(rows) : List.of());
                        case GROUP ->
                                delete(
                                        GROUP_TABLES,
                                        "groupname",
                                        replaces ? keys(rows) : List.of());
                        case DEVICE_GROUP -> deviceGroups.declare(rows);
                        case DEVICE_GROUP_DEVICE -> deviceGroups.append("devices", rows);
                        case DEVICE_GROUP_CONDITION -> deviceGroups.append("conditions", rows);
                        case RADCHECK -> storeChecks(rows);
                        case RADREPLY, RADGROUPCHECK, RADGROUPREPLY, RADUSERGROUP ->
                                insert(table, rows, "");
                        case UNDERSTUDY_USER -> insert(table, rows, " ON CONFLICT DO NOTHING");
                        case NAS -> storeClients(rows);
                        case RADACCT -> storeSessions(rows);
                        case RADIPPOOL -> storeAddresses(rows);
                    }
                });
    }

    /** Deletes users, groups, clients or pool addresses by the names of their origins. */
    void remove(MigrationTable table, List<String[]> names) throws SQLException {
        switch (table) {
            case NAS -> {
                for (String address : keys(names)) {
                    BoundSql.change(
                            connection,
                            "DELETE FROM nas WHERE id = ?",
                            clientId(address).orElse(-1L));
                }
            }
            case DEVICE_GROUP -> delete(DEVICE_GROUP_TABLES, "name", keys(names));
            case RADIPPOOL ->
                    ManyRows.execute(
                            connection,
                            "DELETE FROM radippool p USING unnest(?, ?) r (address, pool)"
                                    + " WHERE p.framedipaddress = r.address::inet AND p.pool_name IS NOT DISTINCT FROM r.pool",
                            keys(names).stream().map(name -> name.split(" ", 2)).toList());
            case USER -> {
                BulkSql.usingIndexes(
                        connection,
                        () ->
                                BoundSql.change(
                                        connection,
                                        "DELETE FROM radcheck WHERE username = ANY (?)",
                                        spellings(names)));
                delete(List.of("understudy_totp"), "username", spellings(names));
                store(table, names, true);
            }
            default -> store(table, names, true);
        }
    }

    private void storeChecks(List<String[]> rows) throws SQLException {
        rows.stream().filter(row -> KnownPassword.isPassword(row[1])).forEach(this::encrypt);
        insert(MigrationTable.RADCHECK, rows, "");
    }

    /** An existing client keeps its ID and its CoA port. */
    private void storeClients(List<String[]> rows) throws SQLException {
        List<String[]> added = new ArrayList<>();
        for (String[] row : rows) {
            encrypt(row);
            Optional<Long> id = clientId(row[0]);
            if (id.isPresent()) {
                BoundSql.change(
                        connection,
                        "UPDATE nas SET ("
                                + columns(MigrationTable.NAS)
                                + ") = (?, ?, ?, ?, ?, ?) WHERE id = ?",
                        Stream.<Object>concat(Stream.of(row), id.stream()).toArray());
            } else {
                added.add(row);
            }
        }
        ManyRows.execute(
                connection,
                "INSERT INTO nas ("
                        + columns(MigrationTable.NAS)
                        + ") SELECT * FROM unnest(?, ?, ?, ?, ?, ?)",
                added);
    }

    /** A session with a key has been continued by this server, whose row is the newer one. */
    private void storeSessions(List<String[]> rows) throws SQLException {
        BoundSql.change(
                connection,
                "DELETE FROM radacct WHERE acctuniqueid = ANY (?) AND coalesce(sessionkey, '') = ''",
                keys(rows));
        insert(MigrationTable.RADACCT, rows, " ON CONFLICT DO NOTHING");
    }

    /** Of two leases of one address, the one that ends later is kept. */
    private void storeAddresses(List<String[]> rows) throws SQLException {
        // This also holds up allocations until the commit, so the command sends pools last.
        PoolRepository.createTables(connection);
        // Unlike "=", this comparison cannot make the planner scan a whole pool for each address.
        String same =
                " WHERE p.framedipaddress = r.framedipaddress AND p.pool_name IS NOT DISTINCT FROM r.pool_name";
        ManyRows.execute(
                connection,
                "DELETE FROM radippool p USING "
                        + relation(MigrationTable.RADIPPOOL)
                        + same
                        + " AND p.expiry_time < r.expiry_time",
                rows);
        insert(
                MigrationTable.RADIPPOOL,
                rows,
                " WHERE NOT EXISTS (SELECT FROM radippool p" + same + ")");
    }

    private void encrypt(String[] row) {
        if (cipher.isPresent() && !SealedSecrets.isSealed(row[SECRET])) {
            row[SECRET] = cipher.get().seal(row[SECRET]);
        }
    }

    private Optional<Long> clientId(String address) {
        return clients.byKey(NasAddresses.key(address));
    }

    /** Returns the users' names, and every stored spelling of those that are MAC addresses. */
    private List<String> spellings(List<String[]> users) throws SQLException {
        List<String> names = new ArrayList<>(keys(users));
        names.addAll(
                UserIndexes.spellings(connection, names.stream().map(UserTable::key).toList()));
        return names;
    }

    private List<String> find(List<String> tables, String column, List<String> names)
            throws SQLException {
        Set<String> found = new TreeSet<>();
        for (String table : tables) {
            found.addAll(
                    BoundSql.all(
                            connection,
                            "SELECT %1$s FROM %2$s WHERE %1$s = ANY (?)".formatted(column, table),
                            row -> row.getString(1),
                            names));
        }
        return List.copyOf(found);
    }

    private void delete(List<String> tables, String column, List<String> names)
            throws SQLException {
        if (!names.isEmpty()) {
            for (String table : tables) {
                BoundSql.change(
                        connection,
                        "DELETE FROM "
                                + table
                                + " WHERE "
                                + column
                                + " = ANY (?)"
                                + (table.equals("radcheck") ? EXCEPT_TOTP : ""),
                        names);
            }
        }
    }

    private void insert(MigrationTable table, List<String[]> rows, String suffix)
            throws SQLException {
        ManyRows.execute(
                connection,
                "INSERT INTO %s (%s) SELECT * FROM %s%s"
                        .formatted(table.label(), columns(table), relation(table), suffix),
                rows);
    }

    /** Returns the relation {@code r} of a chunk's rows, with one parameter for each column. */
    private static String relation(MigrationTable table) {
        String values =
                table.columns().stream()
                        .map(MigrationRepository::typed)
                        .collect(Collectors.joining(", "));
        String parameters = String.join(", ", Collections.nCopies(table.columns().size(), "?"));
        return "(SELECT %s FROM unnest(%s) u (%3$s)) r (%3$s)"
                .formatted(values, parameters, columns(table));
    }

    private static String typed(MigrationColumn column) {
        return switch (column.type()) {
            case TEXT, NAME, OPERATOR -> column.name();
            case ADDRESS -> column.name() + "::inet";
            case INTEGER, BIGINT -> column.name() + "::bigint";
            case TIME -> "to_timestamp(" + column.name() + "::bigint)";
        };
    }

    private static String columns(MigrationTable table) {
        return table.columns().stream()
                .map(MigrationColumn::name)
                .collect(Collectors.joining(", "));
    }

    private static List<String> keys(List<String[]> rows) {
        return rows.stream().map(row -> row[0]).toList();
    }
}
