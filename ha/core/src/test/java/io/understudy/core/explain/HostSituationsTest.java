package io.understudy.core.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.service.ServiceFacts;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.Headline;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The headline takes into account what an administrator has done. */
class HostSituationsTest {

    private static NodePart part(String node, String phase) {
        return new NodePart(node, true, phase, null, List.of(), List.of());
    }

    private static Headline headline(Seen seen) {
        return seen.headline(Map.of(), part("alpha", "ACTIVE"), part("beta", "STANDBY"));
    }

    @Test
    void anUpdatedJavaAsksForRestartsInOrder() {
        Headline headline =
                headline(
                        Seen.serving("alpha")
                                .hostCheck(ServiceFacts.JAVA, "alpha", "RUNNING", "changed")
                                .hostCheck(ServiceFacts.JAVA, "beta", "RUNNING", "changed"));

        assertEquals("WARN", headline.gravity());
        assertTrue(headline.what().text().contains("Java was updated on alpha, beta"));
        assertTrue(headline.next().text().contains("the standby first"));
    }

    @Test
    void aStandbyThatCannotStartProcessesIsNotReady() {
        Headline headline =
                headline(
                        Seen.serving("alpha")
                                .hostCheck(ServiceFacts.PROCESSES, "beta", "FAILED", "no memory"));

        assertEquals("standby-unable", headline.situation());
        assertTrue(headline.why().text().contains("no memory"), headline.why()::text);
    }

    @Test
    void aDisabledServiceIsNotCalledActive() {
        assertEquals(
                "The service radius is disabled; the database and addresses of nms remain on alpha.",
                headline(Seen.serving("alpha").database("radius")).what().text());
        assertEquals("normal", headline(Seen.serving("alpha").database("shop")).situation());
        Seen enabled = Seen.serving("alpha").database("radius").radius("alpha", "RUNNING", null);
        assertEquals("normal", headline(enabled).situation());
    }

    @Test
    void afterATearDownTheServerIsStandAloneAndWaitsForNobody() {
        CastingView alone =
                new CastingView(
                        "ALONE", 4, "alpha", "GATEWAY", "beta", true, 1000, null, true, null, null,
                        "GATEWAY", null, null);
        ExplanationView view =
                Seen.serving("alpha")
                        .alone()
                        .removed("beta")
                        .withoutWitness(alone)
                        .explain(Map.of(), part("alpha", "ACTIVE"));

        assertEquals("stand-alone", view.headline().situation());
        assertTrue(
                view.headline().next().text().endsWith("understudy cluster invite beta --recover"));
        assertEquals(
                List.of("casting.peer-removed"),
                view.facts().stream()
                        .map(f -> f.key())
                        .filter(key -> key.startsWith("casting."))
                        .toList());
    }

    @Test
    void aRemovedVoterIsToBeReplacedAndNotStarted() {
        Headline headline = headline(Seen.serving("alpha").removed("witness"));

        assertEquals("not-redundant", headline.situation());
        assertEquals("witness was removed by an operator.", headline.why().text());
        assertTrue(headline.next().text().endsWith("understudy cluster invite witness --recover"));
    }

    @Test
    void aRestartedBackupNodeIsNotSaidToBeMoving() {
        Headline headline =
                Seen.serving("beta")
                        .because("NORMAL")
                        .headline(Map.of(), part("alpha", "STANDBY"), part("beta", "ACTIVE"));

        assertEquals("waits-for-fallback", headline.situation());
        assertEquals("why.stayed-on-backup", headline.why().key());
    }
}
