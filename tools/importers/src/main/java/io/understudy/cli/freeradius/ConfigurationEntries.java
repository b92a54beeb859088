package io.understudy.cli.freeradius;

import io.understudy.aaa.policy.RuleSupport;
import io.understudy.cli.freeradius.Findings.Effect;
import java.util.List;

/**
 * Turns the restrictions of a configuration directory into entries above the {@code users} file.
 */
final class ConfigurationEntries {

    private final SiteBuilder site;
    private final SiteConfiguration configuration;
    private int count;

    ConfigurationEntries(SiteBuilder site, SiteConfiguration configuration) {
        this.site = site;
        this.configuration = configuration;
    }

    /**
     * @param admitsUnknownNames whether {@code DEFAULT} entries were imported
     */
    void add(boolean admitsUnknownNames) {
        boolean profile =
                configuration
                        .defaultProfile()
                        .filter(line -> site.hasUser(line.value()))
                        .isPresent();
        if (profile) {
            ConfigNode line = configuration.defaultProfile().orElseThrow();
            String group =
                    addEntry(
                            line.source(),
                            List.of(
                                    SourceRule.of(
                                            line.source(), "User-Profile", ":=", line.value())));
            site.findings().add(Effect.SAME, line.source(), group, "profile-entry");
        }
        if (configuration.filtersNames() && (admitsUnknownNames || profile)) {
            String source = "filter_username";
            List<SourceRule> checks =
                    List.of(
                            SourceRule.of(
                                    source,
                                    "User-Name",
                                    "=~",
                                    SiteConfiguration.FILTERED_NAME.pattern()),
                            reject(source));
            site.findings().add(Effect.SAME, source, addEntry(source, checks), "filtered-name");
        }
    }

    /** No later entry replaces a Reject with "+=". */
    private static SourceRule reject(String source) {
        return SourceRule.of(source, "Auth-Type", "+=", "Reject");
    }

    private String addEntry(String source, List<SourceRule> checks) {
        count++;
        String group = RuleSupport.DEFAULT_GROUP + "0." + count;
        List<SourceRule> replies =
                List.of(SourceRule.of(source, SourceRule.FALL_THROUGH, "=", "Yes"));
        site.addEntryGroup(group, new UsersEntry(0, source, "DEFAULT", checks, replies));
        return group;
    }
}
