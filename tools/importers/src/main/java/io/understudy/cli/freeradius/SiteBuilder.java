package io.understudy.cli.freeradius;

import io.understudy.aaa.migration.MigrationTable;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.policy.HostName;
import io.understudy.aaa.policy.QuotaType;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.aaa.policy.UserTable;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.freeradius.Findings.Effect;
import io.understudy.cli.text.Columns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Collects the rows of all sources: checks each one, and writes it to the upload. */
final class SiteBuilder {

    /** The console refuses to save an object with a longer note. */
    private static final int MAX_NOTE_LENGTH = 500;

    /** Stands in for an empty group name, which cannot be stored. */
    private static final String NAMELESS_GROUP = "(none)";

    private final Console console;
    private final UploadFile upload;
    private final Findings findings;
    private final Map<String, KnownUser> users = new HashMap<>();
    private final Set<String> groups = new HashSet<>();
    private final Set<String> ranges = new HashSet<>();
    private final Map<MigrationTable, Integer> counts = new EnumMap<>(MigrationTable.class);
    private final Set<String> huntgroups = new HashSet<>();
    private final RuleSupport support = new RuleSupport(huntgroups);
    private final ReplyConverter replies;
    private SiteConfiguration configuration = SiteConfiguration.UNKNOWN;
    private String origin = "";
    private boolean knowsHuntgroups;
    private boolean groupsLimitSessions;
    private boolean periodicQuotas;
    private boolean totalQuotas;

    /** What later rows of a user depend on. */
    private static final class KnownUser {
        private final String name;
        private long lastPriority = Integer.MIN_VALUE;
        private boolean hasChecks;
        private boolean hasOtherSpelling;

        /** The last group, if it has no rows. */
        private Optional<String> emptyGroup = Optional.empty();

        KnownUser(String name) {
            this.name = name;
        }
    }

    SiteBuilder(Console console, UploadFile upload) {
        this.console = console;
        this.upload = upload;
        this.findings = new Findings(console);
        this.replies = new ReplyConverter(findings, support);
    }

    /** Sets what is known of the site's configuration, before any row is added. */
    void use(SiteConfiguration read) {
        configuration = read;
    }

    /** Says which kind of source the next rows come from. */
    void readFrom(String source) {
        origin = source;
        upload.add(MigrationTable.SOURCE.label(), source);
    }

    /** Returns whether there is anything to store. */
    boolean isEmpty() {
        return counts.isEmpty();
    }

    SiteConfiguration configuration() {
        return configuration;
    }

    Findings findings() {
        return findings;
    }

    int count(MigrationTable table) {
        return counts.getOrDefault(table, 0);
    }

    /** Returns whether a rule counts the sessions of the current day, week or month. */
    boolean hasPeriodicQuotas() {
        return periodicQuotas;
    }

    /** Returns whether a rule counts sessions of any age. */
    boolean hasTotalQuotas() {
        return totalQuotas;
    }

    boolean hasUser(String name) {
        return users.get(UserTable.key(name)) != null;
    }

    /** Returns whether a user has rows in the source's radcheck. */
    boolean hasChecks(String name) {
        KnownUser user = users.get(UserTable.key(name));
        return user != null && user.hasChecks;
    }

    void addUserChecks(String name, List<SourceRule> items) {
        String source = items.get(0).source();
        user(source, name)
                .ifPresent(
                        user -> {
                            user.hasChecks = true;
                            storeUserChecks(user, source, convert(name, false, items));
                        });
    }

    /** Here a user's own limit would take precedence over a group's, so it becomes a bound. */
    private void storeUserChecks(KnownUser user, String source, List<SourceRule> rows) {
        List<SourceRule> stored = new ArrayList<>();
        for (SourceRule row : rows) {
            boolean bound = groupsLimitSessions && row.is("Simultaneous-Use");
            stored.add(bound ? row.with("<=", row.value()) : row);
        }
        storeChecks(MigrationTable.RADCHECK, user.name, source, stored);
    }

    /** FreeRADIUS reads radreply only for a user who has rows in radcheck. */
    void addUserReplies(String name, List<SourceRule> items) {
        if (hasChecks(name)) {
            user(items.get(0).source(), name)
                    .ifPresent(user -> storeReplies(false, user.name, items));
        } else {
            items.forEach(item -> findings.add(Effect.SAME, item.source(), name, "reply-unread"));
        }
    }

    /**
     * Adds a user's only entry of a {@code users} file as its own rows.
     *
     * @param ordered whether there are {@code DEFAULT} entries, among which it has a place
     */
    void addOwnEntry(UsersEntry entry, boolean ordered) {
        user(entry.source(), entry.name())
                .ifPresent(
                        user -> {
                            storeUserChecks(
                                    user,
                                    entry.source(),
                                    entryChecks(entry.name(), entry, ordered));
                            storeReplies(
                                    false,
                                    user.name,
                                    entry.replies().stream()
                                            .filter(
                                                    item ->
                                                            ordered
                                                                    || !item.is(
                                                                            SourceRule
                                                                                    .FALL_THROUGH))
                                            .toList());
                        });
    }

    /** Adds an entry of a {@code users} file as a group. */
    void addEntryGroup(String name, UsersEntry entry) {
        List<SourceRule> rows = entryChecks(name, entry, true);
        if (groups.contains(name)) {
            findings.add(
                    Effect.LOSS, entry.source(), name, "rejects", findings.reason("group-name"));
            rows.add(SourceRule.blocking(entry.source(), name));
        }
        if (group(entry.source(), name)) {
            storeChecks(MigrationTable.RADGROUPCHECK, name, entry.source(), rows);
            storeReplies(true, name, entry.replies());
        }
    }

    private List<SourceRule> entryChecks(String owner, UsersEntry entry, boolean ordered) {
        List<SourceRule> rows = convert(owner, false, entry.checks());
        if (ordered) {
            rows.add(
                    SourceRule.of(
                            entry.source(),
                            RuleSupport.ENTRY,
                            ":=",
                            Integer.toString(entry.position())));
        }
        return rows;
    }

    void addGroupChecks(String name, List<SourceRule> items) {
        String source = items.get(0).source();
        if (group(source, name)) {
            groupsLimitSessions |= items.stream().anyMatch(item -> item.is("Simultaneous-Use"));
            storeChecks(MigrationTable.RADGROUPCHECK, name, source, convert(name, true, items));
        }
    }

    void addGroupReplies(String name, List<SourceRule> items) {
        String source = items.get(0).source();
        boolean isNew = !groups.contains(name);
        if (group(source, name) && storeReplies(true, name, items) == 0 && isNew) {
            storeChecks(MigrationTable.RADGROUPCHECK, name, source, List.of());
        }
    }

    private boolean group(String source, String name) {
        if (!groups.contains(name) && add(source, MigrationTable.GROUP, name)) {
            groups.add(name);
        }
        return groups.contains(name);
    }

    /** Adds the entries of the site's {@code huntgroups} file, before any rule. */
    void addHuntgroups(List<UsersEntry> entries) {
        readFrom(MigrationTable.FROM_HUNTGROUPS);
        new HuntgroupsFile(this).convert(entries);
        knowsHuntgroups = !configuration.computesHuntgroups();
    }

    void addDeviceGroup(String source, String name) {
        if (add(source, MigrationTable.DEVICE_GROUP, name)) {
            huntgroups.add(RuleSupport.huntgroupName(name));
        }
    }

    /** A huntgroup that the file lacks matches nothing. Here that takes an empty device group. */
    private void addMissingHuntgroup(SourceRule item) {
        RuleSupport.namedDeviceGroup(item.op(), item.value())
                .filter(
                        name ->
                                !huntgroups.contains(name)
                                        && RuleSupport.huntgroupName(name).equals(name))
                .ifPresent(
                        name -> {
                            findings.add(Effect.SAME, item.source(), name, "huntgroup-missing");
                            addDeviceGroup(item.source(), name);
                        });
    }

    List<SourceRule> convert(String owner, boolean group, List<SourceRule> items) {
        if (knowsHuntgroups) {
            items.stream()
                    .filter(item -> item.is(RuleSupport.DEVICE_GROUP) && !item.assigns())
                    .forEach(this::addMissingHuntgroup);
        }
        return new CheckConverter(findings, support, configuration, owner, group, items).convert();
    }

    private void storeChecks(
            MigrationTable table, String owner, String source, List<SourceRule> rows) {
        for (SourceRule row : rows.isEmpty() ? List.of(SourceRule.placeholder(source)) : rows) {
            Optional<QuotaType> quota = QuotaType.named(row.attribute());
            periodicQuotas |= quota.filter(type -> type.period().resets()).isPresent();
            totalQuotas |= quota.filter(type -> !type.period().resets()).isPresent();
            if (!store(table, owner, row)) {
                store(table, owner, SourceRule.blocking(row.source(), row.attribute()));
            }
        }
    }

    /** Returns the number of rows that were written. */
    private int storeReplies(boolean group, String owner, List<SourceRule> items) {
        int before = upload.rows();
        for (SourceRule item : items) {
            ReplyConverter.Outcome outcome = replies.convert(owner, item);
            if (outcome == ReplyConverter.Outcome.BLOCKS
                    || (outcome == ReplyConverter.Outcome.KEPT
                            && !store(
                                    group ? MigrationTable.RADGROUPREPLY : MigrationTable.RADREPLY,
                                    owner,
                                    item))) {
                store(
                        group ? MigrationTable.RADGROUPCHECK : MigrationTable.RADCHECK,
                        owner,
                        SourceRule.blocking(item.source(), item.attribute()));
            }
        }
        return upload.rows() - before;
    }

    private boolean store(MigrationTable table, String owner, SourceRule row) {
        return add(row.source(), table, owner, row.attribute(), row.op(), row.value());
    }

    /** Adds an SQL group after the user's earlier ones. */
    void addMembership(String source, String name, String group, long priority) {
        user(source, name)
                .ifPresent(
                        user -> {
                            user.emptyGroup.ifPresent(empty -> endListAt(source, user, empty));
                            user.emptyGroup =
                                    Optional.of(group).filter(one -> !groups.contains(one));
                            if (!group.isEmpty()) {
                                join(source, user, group, priority);
                            }
                        });
    }

    /**
     * In FreeRADIUS a group without rows applies, and hides the later ones. Here it needs a row.
     */
    private void endListAt(String source, KnownUser user, String emptyGroup) {
        String name = emptyGroup.isEmpty() ? NAMELESS_GROUP : emptyGroup;
        if (!groups.contains(name) && group(source, name)) {
            findings.add(Effect.SAME, source, name, "empty-group");
            storeChecks(MigrationTable.RADGROUPCHECK, name, source, List.of());
        }
        if (emptyGroup.isEmpty()) {
            join(source, user, name, 0);
        }
    }

    /** Attaches a group that holds an entry of the user. */
    void addEntryMembership(String source, String name, String group) {
        user(source, name).ifPresent(user -> join(source, user, group, 1));
    }

    /** Ties are renumbered, so that edits keep the order. */
    private void join(String source, KnownUser user, String group, long priority) {
        user.lastPriority = Math.max(priority, user.lastPriority + 1);
        if (!add(
                source,
                MigrationTable.RADUSERGROUP,
                user.name,
                group,
                Long.toString(user.lastPriority))) {
            store(MigrationTable.RADCHECK, user.name, SourceRule.blocking(source, "groupname"));
        }
    }

    /** Adds a note to a user who has other rows. */
    void addNote(String source, String name, String note) {
        KnownUser user = users.get(UserTable.key(name));
        if (user != null && !note.isBlank()) {
            add(source, MigrationTable.UNDERSTUDY_USER, user.name, shortened(note));
        }
    }

    private static String shortened(String note) {
        return Columns.cut(note.replaceAll("[\\s\\p{Cc}]+", " ").strip(), MAX_NOTE_LENGTH);
    }

    private Optional<KnownUser> user(String source, String name) {
        KnownUser user =
                users.computeIfAbsent(
                        UserTable.key(name), key -> declareUser(source, name).orElse(null));
        if (user != null && !user.name.equals(name) && !user.hasOtherSpelling) {
            user.hasOtherSpelling = true;
            findings.add(
                    Effect.LOSS,
                    source,
                    name + " -> " + user.name,
                    "rejects",
                    findings.reason("mac-twice"));
            store(MigrationTable.RADCHECK, user.name, SourceRule.blocking(source, name));
        }
        return Optional.ofNullable(user);
    }

    private Optional<KnownUser> declareUser(String source, String name) {
        if (!add(source, MigrationTable.USER, name)) {
            return Optional.empty();
        }
        store(
                MigrationTable.RADCHECK,
                name,
                SourceRule.of(source, RuleSupport.EXACT_NAME, ":=", "Yes"));
        if (configuration.filtersNames() && SiteConfiguration.FILTERED_NAME.matcher(name).find()) {
            findings.add(Effect.SAME, source, name, "filtered-name");
            store(MigrationTable.RADCHECK, name, SourceRule.blocking(source, "filter_username"));
        }
        return Optional.of(new KnownUser(name));
    }

    void addClient(SourceClient client) {
        String name = client.name().isBlank() ? client.address() : client.name();
        String address = client.address().equals("*") ? "0.0.0.0/0" : client.address().strip();
        Optional<AddressRange> range = AddressRange.read(address);
        if (range.isEmpty() && !HostName.isValid(address)) {
            findings.add(Effect.LOSS, client.source(), client.address(), "invalid", "nasname");
            return;
        }
        if (!ranges.add(
                range.map(one -> Arrays.toString(one.first()) + one.prefix()).orElse(address))) {
            findings.add(Effect.SAME, client.source(), name, "duplicate-client");
            return;
        }
        if (!client.server().isEmpty() && !client.server().equals("default")) {
            findings.add(Effect.WIDER, client.source(), name, "virtual-server", client.server());
        }
        add(
                client.source(),
                MigrationTable.NAS,
                address,
                name,
                client.type().isBlank() ? "other" : client.type(),
                client.secret(),
                client.messageAuthenticator().isEmpty() ? null : client.messageAuthenticator(),
                client.description().isBlank() ? null : shortened(client.description()));
    }

    /** Writes a row, or reports that it cannot be stored and returns false. */
    boolean add(String source, MigrationTable table, String... values) {
        Optional<String> invalid = table.invalidColumn(values);
        if (invalid.isPresent()) {
            findings.add(
                    Effect.LOSS,
                    source,
                    Objects.requireNonNullElse(values[0], ""),
                    "invalid",
                    invalid.get());
            return false;
        }
        if (upload.rows() >= MigrationTable.MAX_ROWS - 1) {
            throw tooLarge();
        }
        upload.add(table.label(), values);
        counts.merge(table, 1, Integer::sum);
        if (table == MigrationTable.RADIPPOOL) {
            upload.add(
                    MigrationTable.ORIGIN.label(),
                    table.label(),
                    values[1] + " " + values[0],
                    origin);
        } else if (table == MigrationTable.USER
                || table == MigrationTable.GROUP
                || table == MigrationTable.DEVICE_GROUP
                || table == MigrationTable.NAS) {
            upload.add(MigrationTable.ORIGIN.label(), table.label(), values[0], origin);
        }
        return true;
    }

    Failure tooLarge() {
        return console.failure(
                ExitCode.FAILED,
                "migrate.too-large",
                MigrationTable.MAX_ROWS,
                MigrationTable.MAX_BYTES >> 20);
    }
}
