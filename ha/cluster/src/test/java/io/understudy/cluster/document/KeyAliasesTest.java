package io.understudy.cluster.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.core.config.groupfile.ValidationContext;
import org.junit.jupiter.api.Test;

class KeyAliasesTest {
    private static final String GROUP =
            """
            group: campus
            nodes: [alpha, beta]
            instances:
              - name: nms
                services: [{ name: web, kind: process, start: [understudy, radius], %s: move }]
                databases: [{ name: nms, engine: postgresql, %s: wait }]
            """;

    @Test
    void bothSpellingsGiveTheSameGroup() {
        assertEquals(
                YamlDocument.groups(
                                GROUP.formatted("manualStop", "withoutStandby"),
                                ValidationContext.unknown())
                        .orThrow(),
                YamlDocument.groups(
                                GROUP.formatted("manual-stop", "without-standby")
                                        .replace("radius", "service, run, radius"),
                                ValidationContext.unknown())
                        .orThrow());
    }

    @Test
    void bothAtOnceAreRefused() {
        assertFalse(
                YamlDocument.groups(
                                GROUP.formatted("manualStop: stay, manual-stop", "withoutStandby"),
                                ValidationContext.unknown())
                        .isGood());
    }
}
