package io.understudy.node.configuration;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.database.DatabaseConfiguration.Protection;
import io.understudy.core.config.database.DatabaseConfiguration.WithoutStandby;
import io.understudy.core.config.database.DatabaseSetting;
import io.understudy.core.config.database.DatabaseSettings;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.node.hostcheck.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Notices about the databases of a group file in which nothing is wrong. */
final class DatabaseNotices {

    private DatabaseNotices() {}

    /** Returns a sentence for each thing; one promise has a gap, and some settings need a start. */
    static List<Sentence> of(List<GroupConfiguration> before, List<GroupConfiguration> applied) {
        List<Sentence> notices = new ArrayList<>();
        for (InstanceConfiguration instance :
                applied.stream().flatMap(group -> group.instances().stream()).toList()) {
            for (DatabaseConfiguration database : instance.databases()) {
                if (!instance.alone() && waits(database)) {
                    notices.add(Findings.notice("WAITS", Map.of("database", database.name())));
                }
                String later = needStart(former(before, instance, database), database);
                if (!later.isEmpty()) {
                    notices.add(
                            Findings.notice(
                                    "SETTINGS_WAIT",
                                    Map.of("database", database.name(), "settings", later)));
                }
            }
        }
        return notices;
    }

    private static Optional<DatabaseConfiguration> former(
            List<GroupConfiguration> before,
            InstanceConfiguration instance,
            DatabaseConfiguration database) {
        return FixedParts.find(before, instance).stream()
                .flatMap(i -> i.databases().stream())
                .filter(d -> d.name().equals(database.name()))
                .findFirst();
    }

    /** Returns the names of settings that changed and that a running database cannot change. */
    private static String needStart(
            Optional<DatabaseConfiguration> former, DatabaseConfiguration database) {
        if (former.isEmpty()) {
            return "";
        }
        Map<String, String> old = former.get().settings();
        Map<String, String> now = database.settings();
        return DatabaseSettings.all().values().stream()
                .filter(DatabaseSetting::restart)
                .map(DatabaseSetting::name)
                .filter(name -> !Objects.equals(old.get(name), now.get(name)))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static boolean waits(DatabaseConfiguration database) {
        return database.protection() == Protection.SYNCHRONOUS
                && database.withoutStandby() == WithoutStandby.WAIT;
    }
}
