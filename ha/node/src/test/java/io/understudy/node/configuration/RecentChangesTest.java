package io.understudy.node.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.text.Messages;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecentChangesTest {

    private static final InstanceName NMS = InstanceName.of("nms");
    private static final String BEFORE =
            """
            group: campus
            nodes: [alpha, beta]
            instances:
              - name: nms
                services:
                  - { name: web, kind: process, start: ["old"] }
              - name: other
            """;

    private long now = 7_000_000_000L;
    private final RecentChanges changes =
            new RecentChanges(read(BEFORE), RecentChangesTest::read, () -> now);

    private static List<GroupConfiguration> read(String text) {
        return YamlDocument.groups(text, ValidationContext.unknown()).value().orElseThrow();
    }

    private void apply(String text) {
        changes.learned(
                new Document(
                        new ConfigurationVersion(1, 2),
                        "id",
                        text,
                        "Li",
                        NodeName.of("alpha"),
                        "2026-11-20"));
    }

    @Test
    void aFailureSoonAfterAChangeNamesIt() {
        assertEquals(Map.of(), changes.before(NMS));
        apply(BEFORE.replace("old", "new"));
        now += Duration.ofSeconds(40).toNanos();
        Map<String, String> details = new HashMap<>(changes.before(NMS));
        details.putAll(Map.of("node", "alpha", "why", "it ended"));
        assertEquals(
                "A critical service of nms failed on alpha: it ended. This happened 40 s"
                        + " after Li changed services. To roll back: understudy apply --previous",
                Messages.in(Locale.ENGLISH).event("SERVICE_FAILED", Optional.of(NMS), details));
        assertEquals(Map.of(), changes.before(InstanceName.of("other")));
    }

    @Test
    void anOldChangeIsNotTheCause() {
        apply(BEFORE.replace("old", "new"));
        now += RecentChanges.SOON.plusSeconds(1).toNanos();
        assertEquals(Map.of(), changes.before(NMS));
    }
}
