package io.understudy.cli.freeradius;

import io.understudy.aaa.policy.RuleSupport;
import io.understudy.cli.freeradius.Findings.Effect;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Converts a {@code users} file to rows, after the SQL tables. A user's only entry becomes the
 * user's own rows; all other entries become groups. Where order matters, an entry keeps its
 * position in a row, by which the server applies it.
 */
final class UsersFile {

    private final SiteBuilder site;
    private final boolean withDatabase;
    private int defaults;

    /** The position of the first {@code DEFAULT} entry that always ends the search. */
    private int end = Integer.MAX_VALUE;

    /**
     * @param withDatabase whether there are SQL users too, who reach every {@code DEFAULT} entry
     */
    UsersFile(SiteBuilder site, boolean withDatabase) {
        this.withDatabase = withDatabase;
        this.site = site;
    }

    /** Returns whether there are {@code DEFAULT} entries. */
    boolean convert(List<UsersEntry> entries) {
        int last =
                entries.stream()
                        .filter(entry -> !isDialUpExample(entry))
                        .mapToInt(UsersEntry::position)
                        .max()
                        .orElse(0);
        boolean reachesEnd = withDatabase || entries.stream().anyMatch(UsersEntry::fallsThrough);
        Map<String, List<UsersEntry>> users = new LinkedHashMap<>();
        for (UsersEntry entry : entries) {
            if (entry.position() > last) {
                site.findings()
                        .add(
                                reachesEnd ? Effect.CHANGED : Effect.SAME,
                                entry.source(),
                                entry.name(),
                                "dial-up");
            } else if (entry.isDefault()) {
                addDefault(isDialUpExample(entry) ? withoutHint(entry) : entry);
            } else {
                users.computeIfAbsent(entry.name(), name -> new ArrayList<>(1)).add(entry);
            }
        }
        users.forEach(this::addUser);
        return defaults > 0;
    }

    /**
     * The file that FreeRADIUS ships has three such entries, which most sites never removed. They
     * matter only for the entries below, which they can hide.
     */
    private static boolean isDialUpExample(UsersEntry entry) {
        return entry.isDefault()
                && entry.checks().size() == 1
                && entry.checks().stream()
                        .allMatch(
                                item ->
                                        (item.attribute() + item.op() + item.value())
                                                .matches("Framed-Protocol==PPP|Hint==C?SLIP"))
                && entry.replies().stream()
                        .allMatch(
                                item ->
                                        item.is("Framed-Protocol")
                                                || item.is("Framed-Compression"));
    }

    /** FreeRADIUS's own hints file sets these hints by the end of the user name. */
    private static UsersEntry withoutHint(UsersEntry entry) {
        SourceRule check = entry.checks().get(0);
        String suffix = "[.]" + check.value().toLowerCase(Locale.ROOT) + "$";
        return check.is("Hint")
                ? new UsersEntry(
                        entry.position(),
                        entry.source(),
                        entry.name(),
                        List.of(SourceRule.of(check.source(), "User-Name", "=~", suffix)),
                        entry.replies())
                : entry;
    }

    private void addDefault(UsersEntry entry) {
        defaults++;
        String group = RuleSupport.DEFAULT_GROUP + defaults;
        site.addEntryGroup(group, entry);
        site.findings().add(Effect.CHANGED, entry.source(), group, "default-entry");
        if (entry.checks().stream().anyMatch(item -> item.isAuthType("Accept"))) {
            site.findings().add(Effect.CHANGED, entry.source(), group, "default-accepts");
        }
        if (entry.endsSearch()) {
            end = Math.min(end, entry.position());
        }
    }

    private void addUser(String name, List<UsersEntry> entries) {
        List<UsersEntry> reached = new ArrayList<>(1);
        int limit = end;
        for (UsersEntry entry : entries) {
            if (entry.position() > limit) {
                site.findings().add(Effect.SAME, entry.source(), name, "unreachable");
            } else {
                reached.add(entry);
                limit = entry.endsSearch() ? entry.position() : limit;
            }
        }
        if (reached.size() == 1 && !site.hasChecks(name)) {
            site.addOwnEntry(reached.get(0), defaults > 0);
            return;
        }
        for (int i = 0; i < reached.size(); i++) {
            UsersEntry entry = reached.get(i);
            String group = name + "#" + (i + 1);
            site.addEntryGroup(group, entry);
            site.addEntryMembership(entry.source(), name, group);
            site.findings().add(Effect.CHANGED, entry.source(), group, "entry-group");
        }
    }
}
