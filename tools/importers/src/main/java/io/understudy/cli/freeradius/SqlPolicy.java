package io.understudy.cli.freeradius;

import io.understudy.aaa.migration.MigrationTable;
import io.understudy.cli.freeradius.Findings.Effect;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads users, groups and clients from the tables of FreeRADIUS and daloRADIUS. */
final class SqlPolicy {

    private static final String ALL = "TRUE";
    private static final List<String> BY_ID = List.of("id");
    private static final List<String> NOTE =
            List.of("firstname", "lastname", "email", "department", "company", "notes");

    private final SourceDatabase database;
    private final SiteBuilder site;
    private final SqlNames users;
    private final SqlNames groups;

    SqlPolicy(SourceDatabase database, SiteBuilder site) {
        this.database = database;
        this.site = site;
        this.users = new SqlNames(database.ignoresCase("radcheck", "username"));
        this.groups = new SqlNames(database.ignoresCase("radgroupcheck", "groupname"));
    }

    /** Reads the tables, and returns the spellings of the users' names. */
    SqlNames read() throws SQLException {
        if (database.ignoresCase("radcheck", "username")) {
            site.findings().add(Effect.LOSS, "radcheck", "username", "case");
        }
        for (String table : List.of("radreply", "radgroupcheck", "radgroupreply", "radusergroup")) {
            if (!database.has(table)) {
                site.findings().add(Effect.WIDER, table, "", "no-table");
            }
        }
        // The groups come first, since their limits decide how those of users are written.
        readRules(MigrationTable.RADGROUPCHECK, groups, site::addGroupChecks);
        readRules(MigrationTable.RADGROUPREPLY, groups, site::addGroupReplies);
        readRules(MigrationTable.RADCHECK, users, site::addUserChecks);
        readRules(MigrationTable.RADREPLY, users, site::addUserReplies);
        database.forEach(
                "radusergroup",
                List.of("id", "username", "groupname", "priority"),
                ALL,
                List.of("priority", "id", "ctid"),
                this::addMembership);
        database.forEach(
                "nas",
                List.of(
                        "id",
                        "nasname",
                        "shortname",
                        "type",
                        "secret",
                        "description",
                        "server",
                        "require_ma"),
                ALL,
                BY_ID,
                this::addClient);
        database.forEach(
                "userinfo",
                Stream.concat(Stream.of("id", "username"), NOTE.stream()).toList(),
                ALL,
                BY_ID,
                this::addNote);
        return users;
    }

    /** Passes on the rows of one user or group at a time. */
    private void readRules(
            MigrationTable table, SqlNames names, BiConsumer<String, List<SourceRule>> target)
            throws SQLException {
        String column = table.columns().get(0).name();
        Batch batch = new Batch(target);
        database.forEach(
                table.label(),
                List.of("id", column, "attribute", "op", "value"),
                ALL,
                List.of(column, "id"),
                row -> {
                    String source = source(table.label(), row);
                    batch.add(
                            name(names, source, row.get(column)),
                            new SourceRule(
                                    source,
                                    row.get("attribute").strip(),
                                    row.get("op").strip(),
                                    row.get("value"),
                                    SourceRule.Syntax.TABLE));
                });
        batch.flush();
    }

    /** Collects consecutive rows with one owner. */
    private static final class Batch {
        private final BiConsumer<String, List<SourceRule>> target;
        private final List<SourceRule> rules = new ArrayList<>();
        private String owner = "";

        Batch(BiConsumer<String, List<SourceRule>> target) {
            this.target = target;
        }

        void add(String name, SourceRule rule) {
            if (!name.equals(owner)) {
                flush();
                owner = name;
            }
            rules.add(rule);
        }

        void flush() {
            if (!rules.isEmpty()) {
                target.accept(owner, List.copyOf(rules));
                rules.clear();
            }
        }
    }

    private void addMembership(Map<String, String> row) {
        String source = source("radusergroup", row);
        if (row.get("username").equals("DEFAULT") && !site.configuration().isKnown()) {
            site.findings().add(Effect.GAIN, source, row.get("groupname"), "default-profile");
        }
        site.addMembership(
                source,
                name(users, source, row.get("username")),
                name(groups, source, row.get("groupname")),
                row.get("priority").matches("-?\\d{1,9}")
                        ? Long.parseLong(row.get("priority"))
                        : 0);
    }

    private void addClient(Map<String, String> row) {
        if (site.configuration().ignoresClientTable()) {
            site.findings().add(Effect.GAIN, source("nas", row), "read_clients", "query");
        }
        site.addClient(
                new SourceClient(
                        source("nas", row),
                        row.get("nasname"),
                        row.get("shortname"),
                        row.get("type"),
                        row.get("secret"),
                        row.get("require_ma").matches("yes|no") ? row.get("require_ma") : "",
                        row.get("description"),
                        row.get("server")));
    }

    private void addNote(Map<String, String> row) {
        site.addNote(
                source("userinfo", row),
                users.find(SqlNames.unescape(row.get("username"))),
                NOTE.stream().map(row::get).collect(Collectors.joining(" ")));
    }

    private String name(SqlNames names, String source, String stored) {
        String name = names.register(stored);
        if (!name.equals(stored)) {
            site.findings().add(Effect.SAME, source, stored + " -> " + name, "spelling");
        }
        return name;
    }

    private static String source(String table, Map<String, String> row) {
        return (table + " " + row.get("id")).strip();
    }
}
