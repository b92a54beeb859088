package io.understudy.ejb.aaa.user;

import io.understudy.aaa.quota.Credits;
import io.understudy.ejb.aaa.BulkSql;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes a chunk of imported users with a fixed number of statements. */
final class UserBulkWriter {

    /** One index lookup per rule; a join could be planned as a scan of the whole index. */
    private static final String DELETE_RULES =
            """
            WITH r (username, attribute, op, value) AS (SELECT * FROM unnest(?, ?, ?, ?))
            DELETE FROM %1$s WHERE id = ANY (ARRAY(
                SELECT unnest(ARRAY(SELECT id FROM %1$s t WHERE t.username = r.username
                    AND t.attribute = r.attribute AND t.op = r.op AND t.value = r.value))
                FROM r))
            """;

    private static final String INSERT_RULES =
            "INSERT INTO %s (username, attribute, op, value) SELECT * FROM unnest(?, ?, ?, ?)";

    private final Connection connection;
    private final Collection<RadiusUser> before;
    private final Collection<RadiusUser> after;

    UserBulkWriter(
            Connection connection, Collection<RadiusUser> before, Collection<RadiusUser> after) {
        this.connection = connection;
        this.before = before;
        this.after = after;
    }

    /** Replaces the users {@code before} with the users {@code after}. */
    void write() throws SQLException {
        BulkSql.usingIndexes(
                connection,
                () -> {
                    writeRules("radcheck", RadiusUser::checks);
                    writeRules("radreply", RadiusUser::replies);
                    writeMemberships();
                    writeProfiles();
                    Set<String> existing =
                            before.stream().map(RadiusUser::name).collect(Collectors.toSet());
                    Credits.startAtZero(
                            connection,
                            after.stream()
                                    .map(RadiusUser::name)
                                    .filter(name -> !existing.contains(name))
                                    .map(RadiusUser::key)
                                    .toList());
                });
    }

    /** Unchanged rows keep their IDs, which the login log refers to. */
    private void writeRules(String table, Function<RadiusUser, List<AttributeRule>> rules)
            throws SQLException {
        Set<List<String>> stored = rows(before, rules);
        Set<List<String>> wanted = rows(after, rules);
        ManyRows.execute(connection, DELETE_RULES.formatted(table), difference(stored, wanted));
        ManyRows.execute(connection, INSERT_RULES.formatted(table), difference(wanted, stored));
    }

    private static Set<List<String>> rows(
            Collection<RadiusUser> users, Function<RadiusUser, List<AttributeRule>> rules) {
        Set<List<String>> rows = new LinkedHashSet<>();
        for (RadiusUser user : users) {
            for (AttributeRule rule : rules.apply(user)) {
                rows.add(List.of(user.name(), rule.attribute(), rule.op(), rule.value()));
            }
        }
        return rows;
    }

    private static List<String[]> difference(Set<List<String>> rows, Set<List<String>> excluded) {
        return rows.stream()
                .filter(row -> !excluded.contains(row))
                .map(row -> row.toArray(String[]::new))
                .toList();
    }

    private void writeMemberships() throws SQLException {
        deleteFrom("radusergroup");
        List<String[]> rows = new ArrayList<>();
        for (RadiusUser user : after) {
            for (int i = 0; i < user.groups().size(); i++) {
                rows.add(new String[] {user.name(), user.groups().get(i), Integer.toString(i + 1)});
            }
        }
        ManyRows.execute(
                connection,
                "INSERT INTO radusergroup (username, groupname, priority)"
                        + " SELECT * FROM unnest(?, ?, ?::integer[])",
                rows);
    }

    private void writeProfiles() throws SQLException {
        deleteFrom("understudy_user");
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_user (username, note, host)"
                        + " SELECT * FROM unnest(?, ?, ?) ON CONFLICT (username)"
                        + " DO UPDATE SET note = EXCLUDED.note, host = EXCLUDED.host",
                after.stream()
                        .filter(RadiusUser::hasProfile)
                        .map(user -> new String[] {user.name(), user.note(), user.host()})
                        .toList());
    }

    private void deleteFrom(String table) throws SQLException {
        ManyRows.execute(
                connection,
                "DELETE FROM " + table + " WHERE username = ANY (?)",
                before.stream().map(user -> new String[] {user.name()}).toList());
    }
}
