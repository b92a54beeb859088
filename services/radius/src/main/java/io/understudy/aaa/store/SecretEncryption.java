package io.understudy.aaa.store;

import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import io.understudy.part.store.SealedSecrets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Which secrets are encrypted in the tables. Other programs cannot read an encrypted one. */
public enum SecretEncryption {
    /** Those that were entered through Understudy. Rows of other tools are left alone. */
    OWN,
    /** Also the device secrets that other tools write. */
    ALL,
    /** None: encrypted device secrets, passwords and TOTP secrets are decrypted. */
    NONE;

    private static final System.Logger LOG = System.getLogger(SecretEncryption.class.getName());
    private static final int BATCH = 50_000;
    private static final String SEALED = " LIKE '" + SealedSecrets.MARK + "%'";
    private static final String PLAIN_DEVICES = "secret <> '' AND secret NOT" + SEALED;

    /** The device service marks its rows, as it may not have this server's key. */
    private static final String OF_DEVICE_SERVICE = " AND type = 'understudy'";

    /**
     * Reads the setting.
     *
     * @throws IllegalArgumentException if it is no known value, or there is no key to apply it with
     */
    public static SecretEncryption read(Optional<String> text, boolean hasKey) {
        String word = RadiusKeys.ENCRYPT_SECRETS.choose(text);
        if (!word.equals("own") && !hasKey) {
            throw new IllegalArgumentException(
                    RadiusKeys.ENCRYPT_SECRETS
                            + "="
                            + word
                            + " needs radius.key-file: set that, or remove this line");
        }
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Converts the rows that are not yet stored this way. The caller commits. */
    void apply(Connection connection, SealedSecrets secrets) throws SQLException {
        if (this == NONE) {
            convert(connection, "nas", "secret", "secret" + SEALED, secrets::open);
            convert(connection, "radcheck", "value", "value" + SEALED, secrets::open);
            convert(connection, "understudy_totp", "secret", "secret" + SEALED, secrets::open);
        } else {
            String rows = this == ALL ? PLAIN_DEVICES : PLAIN_DEVICES + OF_DEVICE_SERVICE;
            convert(connection, "nas", "secret", rows, text -> Optional.of(secrets.seal(text)));
        }
    }

    /** A value of another key stays as it is; reading the policy reports it. */
    private void convert(
            Connection connection,
            String table,
            String column,
            String condition,
            Function<String, Optional<String>> conversion)
            throws SQLException {
        String sql =
                "SELECT id, %s FROM %s WHERE %s AND id > ? ORDER BY id LIMIT ?"
                        .formatted(column, table, condition);
        long last = Long.MIN_VALUE;
        Map<String, String> stored;
        do {
            stored = BoundSql.byFirst(connection, sql, row -> row.getString(2), last, BATCH);
            convertBatch(connection, table, column, stored, conversion);
            last = stored.keySet().stream().mapToLong(Long::parseLong).max().orElse(last);
        } while (stored.size() == BATCH);
    }

    private void convertBatch(
            Connection connection,
            String table,
            String column,
            Map<String, String> stored,
            Function<String, Optional<String>> conversion)
            throws SQLException {
        List<String[]> rows = new ArrayList<>();
        stored.forEach(
                (id, value) ->
                        conversion
                                .apply(value)
                                .ifPresent(next -> rows.add(new String[] {id, value, next})));
        if (rows.isEmpty()) {
            return;
        }
        ManyRows.execute(
                connection,
                "UPDATE "
                        + table
                        + " t SET "
                        + column
                        + " = r.next FROM unnest(?, ?, ?) r (id, former, next)"
                        + " WHERE t.id = r.id::bigint AND t."
                        + column
                        + " = r.former",
                rows);
        LOG.log(
                System.Logger.Level.INFO,
                "{0} {1} values of {2}.{3} ({4}={5})",
                this == NONE ? "decrypting" : "encrypting",
                rows.size(),
                table,
                column,
                RadiusKeys.ENCRYPT_SECRETS,
                name().toLowerCase(Locale.ROOT));
    }
}
