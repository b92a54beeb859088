package io.understudy.cli.freeradius;

import io.understudy.aaa.migration.MigrationTable;
import io.understudy.aaa.policy.ConditionLine;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.cli.freeradius.Findings.Effect;
import io.understudy.cli.text.Columns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts a {@code huntgroups} file to device groups. Neighbouring entries with the same name and
 * the same access list become one group. The first match counts, so other entries of that name keep
 * their place as {@code NAME#2} and so on.
 */
final class HuntgroupsFile {

    private static final int MAX_NAME_LENGTH = 200;

    /** FreeRADIUS matches huntgroups before it derives these. */
    private static final String DERIVED_LATER = "(?i)Realm|Stripped-User-Name|Huntgroup-Name";

    private final SiteBuilder site;
    private final Map<String, Integer> parts = new HashMap<>();
    private String name = "";
    private List<String> allowed = List.of();
    private String group;

    HuntgroupsFile(SiteBuilder site) {
        this.site = site;
    }

    void convert(List<UsersEntry> entries) {
        for (UsersEntry entry : entries) {
            List<String> admits =
                    entry.replies().stream().map(item -> line(entry, List.of(item))).toList();
            if (group == null || !entry.name().equals(name) || !admits.equals(allowed)) {
                begin(entry, admits);
            }
            // An assignment matches every request.
            List<SourceRule> checks =
                    entry.checks().stream().filter(item -> !item.assigns()).toList();
            add(entry, MigrationTable.DEVICE_GROUP_DEVICE, line(entry, checks));
        }
    }

    private void begin(UsersEntry entry, List<String> admits) {
        name = entry.name();
        allowed = admits;
        String base = Columns.cut(name, MAX_NAME_LENGTH);
        int part = parts.merge(base, 1, Integer::sum);
        boolean plain = part == 1 && RuleSupport.huntgroupName(base).equals(base);
        group = plain ? base : base + "#" + part;
        site.addDeviceGroup(entry.source(), group);
        site.findings().add(Effect.SAME, entry.source(), group, "huntgroup");
        admits.forEach(line -> add(entry, MigrationTable.DEVICE_GROUP_CONDITION, line));
    }

    private void add(UsersEntry entry, MigrationTable table, String line) {
        if (!site.add(entry.source(), table, group, line)) {
            site.add(entry.source(), table, group, format(List.of(blocking(entry, name))));
        }
    }

    /** What cannot be represented makes a device line reject, and an access line admit nobody. */
    private String line(UsersEntry entry, List<SourceRule> items) {
        List<SourceRule> rows = new ArrayList<>();
        for (SourceRule item : items) {
            if (item.assigns()
                    || item.isPassword()
                    || RuleSupport.isControl(item.attribute())
                    || item.attribute().matches(DERIVED_LATER)) {
                site.findings()
                        .add(
                                Effect.LOSS,
                                item.source(),
                                entry.name() + " (" + item.attribute() + ")",
                                "huntgroup-item");
                rows.add(blocking(entry, item.attribute()));
            } else {
                rows.addAll(site.convert(entry.name(), false, List.of(item)));
            }
        }
        return format(rows);
    }

    private static SourceRule blocking(UsersEntry entry, String what) {
        return SourceRule.blocking(entry.source(), what);
    }

    private static String format(List<SourceRule> rows) {
        return ConditionLine.format(
                rows.stream()
                        .map(row -> new ConditionLine.Term(row.attribute(), row.op(), row.value()))
                        .toList());
    }
}
