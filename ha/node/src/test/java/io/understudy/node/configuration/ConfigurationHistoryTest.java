package io.understudy.node.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConfigurationHistoryTest {

    private static final String GROUP =
            "group: campus\nnodes: [alpha, beta]\ninstances:\n- name: nms\n";
    private static final Document FIRST = document(1, GROUP);
    private static final Document SECOND =
            document(2, GROUP + "  services: [{name: web, kind: process, start: [web]}]");
    private static final Document THIRD = document(3, GROUP + "failover: manual");

    private final ConfigurationHistory complete =
            new ConfigurationHistory(
                    () -> List.of(FIRST, SECOND, THIRD), () -> fail("asked a peer"));

    private static Document document(long revision, String text) {
        return new Document(
                new ConfigurationVersion(7, revision),
                "id" + revision,
                text,
                "ann",
                NodeName.of("alpha"),
                "2026-11-20T10:00:00Z");
    }

    private static List<String> lines(ConfigurationHistory history) {
        return history.list().stream().map(one -> one.version() + " " + one.summary()).toList();
    }

    @Test
    void listsWhatEachVersionChanged() {
        assertEquals(
                List.of(
                        "7.3 Removed service web of nms; Changed group campus (failover)",
                        "7.2 Added service web of nms",
                        "7.1 Added group campus"),
                lines(complete));
    }

    @Test
    void comparesWithThePreviousVersionUnlessOneIsNamed() throws RefusedException {
        assertEquals("7.2", complete.diff(Optional.empty(), "7.3").from());
        assertEquals("0.0", complete.diff(Optional.empty(), "7.1").from());
        assertEquals(
                List.of("~ campus.failover: manual -> automatic"),
                complete.diff(Optional.of("7.3"), "7.1").differences());
    }

    @Test
    void nodeThatMissedAVersionReadsItFromItsPeer() throws RefusedException {
        ConfigurationHistory history =
                new ConfigurationHistory(
                        () -> List.of(FIRST, THIRD), () -> List.of(FIRST, SECOND, THIRD));
        assertEquals(lines(complete), lines(history));
        assertEquals(SECOND.text(), history.document("7.2"));
    }

    @Test
    void missingVersionIsRefusedAndItsChangesAreAttributedToNoUser() {
        ConfigurationHistory history =
                new ConfigurationHistory(() -> List.of(FIRST, THIRD), List::of);
        assertEquals(List.of("7.3 null", "7.1 Added group campus"), lines(history));
        assertEquals(
                ErrorCode.NOT_FOUND,
                assertThrows(RefusedException.class, () -> history.document("7.2")).code());
    }
}
