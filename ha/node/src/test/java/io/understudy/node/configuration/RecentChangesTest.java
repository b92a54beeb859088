package io.understudy.node.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.explain.PartChange;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.service.ServiceEnd;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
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
    private int revision;
    private RecentChanges changes =
            new RecentChanges(List.of(document(BEFORE)), RecentChangesTest::read, () -> now);

    private static List<GroupConfiguration> read(String text) {
        return YamlDocument.groups(text, ValidationContext.unknown()).value().orElseThrow();
    }

    private Document document(String text) {
        revision++;
        return new Document(
                new ConfigurationVersion(1, revision),
                "id",
                text,
                "Li",
                NodeName.of("alpha"),
                "2026-11-20");
    }

    private void startWith(String command) {
        changes.learned(document(BEFORE.replace("old", command)));
        now += Duration.ofSeconds(40).toNanos();
    }

    private Map<String, String> blamedFor(String service) {
        return changes.before(
                NMS,
                EventCode.SERVICE_FAILED,
                Map.of("why", Phrase.of("heard.service", service, ServiceEnd.said(1))));
    }

    @Test
    void aFailureSoonAfterAChangeNamesItAndTheVersionToReturnTo() {
        assertEquals(Map.of(), blamedFor("web"));
        startWith("new");
        Map<String, String> details = new HashMap<>(blamedFor("web"));
        details.putAll(Map.of("node", "alpha", "why", "it ended"));
        assertEquals(
                "A critical service of nms failed on alpha: it ended. This happened 40 s after Li"
                        + " changed services[web]. To roll back: understudy config rollback 1.1",
                Messages.in(Locale.ENGLISH).event("SERVICE_FAILED", Optional.of(NMS), details));
        assertEquals(Map.of(), blamedFor("radius"));
        assertEquals(List.of(), changes.of(InstanceName.of("other")));
    }

    @Test
    void anOldChangeIsNotTheCause() {
        startWith("new");
        now += PartChange.SUSPECT_FOR.toNanos();
        assertEquals(Map.of(), blamedFor("web"));
    }

    @Test
    void aRollbackIsNotBlamedButTheSameMistakeAgainIs() {
        startWith("broken");
        startWith("old");
        assertEquals(Map.of(), blamedFor("web"));
        startWith("broken");
        assertEquals("1.3", blamedFor("web").get("version"));
    }

    @Test
    void aRollbackIsRecognizedAfterARestartOfTheNode() {
        changes =
                new RecentChanges(
                        List.of(document(BEFORE), document(BEFORE.replace("old", "broken"))),
                        RecentChangesTest::read,
                        () -> now);
        startWith("old");
        assertEquals(List.of(true), changes.of(NMS).stream().map(PartChange::rollback).toList());
    }

    @Test
    void addingAServiceDoesNotChangeTheOneAfterIt() {
        changes.learned(
                document(
                        BEFORE.replace(
                                "- { name: web",
                                "- { name: cache, kind: process, start: [x] }\n      - { name: web")));
        assertEquals(
                List.of("services[cache]"),
                changes.of(NMS).stream().map(PartChange::part).toList());
    }
}
