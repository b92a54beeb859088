package io.understudy.aaa.migration;

import static io.understudy.aaa.migration.MigrationColumn.optional;
import static io.understudy.aaa.migration.MigrationColumn.required;

import io.understudy.aaa.migration.MigrationColumn.Type;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The kinds of rows in an upload. Each row is a JSON array of strings: the table, then its columns.
 * The last row is {@code ["end"]}, so that a truncated upload is recognised.
 */
public enum MigrationTable {
    /** Names a kind of source that was read, such as {@link #FROM_USERS}, even if it is empty. */
    SOURCE(required("source", Type.NAME)),
    /**
     * Names the source of a user, group, client or pool address. The kind is the label of its
     * table; a pool address is named by the address, a space and the pool.
     */
    ORIGIN(required("kind", Type.NAME), required("name", Type.TEXT), required("source", Type.NAME)),
    /** Declares a user, once and before its other rows. */
    USER(required("username", Type.NAME)),
    /** Declares a group, once and before its rules. */
    GROUP(required("groupname", Type.NAME)),
    /** Declares a device group, once and before its lines. The order of these rows counts. */
    DEVICE_GROUP(required("name", Type.NAME)),
    DEVICE_GROUP_DEVICE(required("name", Type.NAME), required("line", Type.TEXT)),
    DEVICE_GROUP_CONDITION(required("name", Type.NAME), required("line", Type.TEXT)),
    RADCHECK(rule("username")),
    RADREPLY(rule("username")),
    RADGROUPCHECK(rule("groupname")),
    RADGROUPREPLY(rule("groupname")),
    RADUSERGROUP(
            required("username", Type.NAME),
            required("groupname", Type.NAME),
            required("priority", Type.INTEGER)),
    UNDERSTUDY_USER(required("username", Type.NAME), required("note", Type.TEXT)),
    NAS(
            required("nasname", Type.NAME),
            required("shortname", Type.NAME),
            required("type", Type.NAME),
            required("secret", Type.NAME),
            optional("messageauthenticator", Type.TEXT),
            optional("description", Type.TEXT)),
    RADACCT(
            required("acctuniqueid", Type.NAME),
            required("acctsessionid", Type.TEXT),
            optional("username", Type.TEXT),
            optional("realm", Type.TEXT),
            required("nasipaddress", Type.ADDRESS),
            optional("nasportid", Type.TEXT),
            optional("nasporttype", Type.TEXT),
            required("acctstarttime", Type.TIME),
            optional("acctupdatetime", Type.TIME),
            optional("acctstoptime", Type.TIME),
            optional("acctinterval", Type.BIGINT),
            optional("acctsessiontime", Type.BIGINT),
            optional("acctauthentic", Type.TEXT),
            optional("connectinfo_start", Type.TEXT),
            optional("connectinfo_stop", Type.TEXT),
            optional("acctinputoctets", Type.BIGINT),
            optional("acctoutputoctets", Type.BIGINT),
            optional("calledstationid", Type.TEXT),
            optional("callingstationid", Type.TEXT),
            optional("acctterminatecause", Type.TEXT),
            optional("servicetype", Type.TEXT),
            optional("framedprotocol", Type.TEXT),
            optional("framedipaddress", Type.ADDRESS),
            optional("framedipv6address", Type.ADDRESS),
            optional("framedipv6prefix", Type.ADDRESS),
            optional("framedinterfaceid", Type.TEXT),
            optional("delegatedipv6prefix", Type.ADDRESS)),
    RADIPPOOL(
            required("pool_name", Type.NAME),
            required("framedipaddress", Type.ADDRESS),
            required("nasipaddress", Type.TEXT),
            required("pool_key", Type.TEXT),
            required("calledstationid", Type.TEXT),
            required("callingstationid", Type.TEXT),
            required("username", Type.TEXT),
            required("expiry_time", Type.TIME));

    public static final String FROM_USERS = "users";
    public static final String FROM_CLIENTS = "clients";
    public static final String FROM_HUNTGROUPS = "huntgroups";
    public static final String FROM_DATABASE = "database";
    public static final String FROM_CONFIGURATION = "configuration";

    /** The only value of the last row. */
    public static final String END = "end";

    /** The limit for the rows of one upload. */
    public static final int MAX_ROWS = 20_000_000;

    /** The limit for the size of one upload, as it is sent. */
    public static final int MAX_BYTES = 512 << 20;

    @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list of records.
    private final List<MigrationColumn> columns;

    MigrationTable(MigrationColumn... columns) {
        this.columns = List.of(columns);
    }

    private static MigrationColumn[] rule(String owner) {
        return new MigrationColumn[] {
            required(owner, Type.NAME),
            required("attribute", Type.TEXT),
            required("op", Type.OPERATOR),
            required("value", Type.TEXT)
        };
    }

    /** Returns the name in uploads and in SQL. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public List<MigrationColumn> columns() {
        return columns;
    }

    /** Returns the first column whose value cannot be stored, given one value for each. */
    public Optional<String> invalidColumn(String... values) {
        return IntStream.range(0, columns.size())
                .filter(i -> !columns.get(i).accepts(values[i]))
                .mapToObj(i -> columns.get(i).name())
                .findFirst();
    }
}
