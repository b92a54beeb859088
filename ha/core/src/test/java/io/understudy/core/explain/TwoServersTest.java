package io.understudy.core.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.CastingView;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What alpha tells an operator about a pair without a witness. */
class TwoServersTest {

    private static final String PARTED = "2026-11-20T08:59:00Z";

    private static NodePart[] bothReady() {
        return new NodePart[] {
            new NodePart("alpha", true, "ACTIVE", null, List.of(), List.of()),
            new NodePart("beta", true, "STANDBY", null, List.of(), List.of())
        };
    }

    private static CastingView apart(String role, String arbiter, boolean mayAsk, String problem) {
        return new CastingView(
                role,
                4,
                "beta",
                arbiter,
                "beta",
                true,
                1000,
                PARTED,
                mayAsk,
                Seen.message(problem),
                null,
                arbiter,
                null,
                null);
    }

    private static CastingView together(String arbiter, Object peerProblem, String peerConfigured) {
        return new CastingView(
                "TOGETHER",
                4,
                "alpha",
                arbiter,
                "beta",
                true,
                1000,
                PARTED,
                true,
                null,
                Seen.message(peerProblem),
                arbiter,
                peerConfigured,
                null);
    }

    private static ExplanationView serving(CastingView casting) {
        return Seen.serving("alpha").withoutWitness(casting).explain(Map.of(), bothReady());
    }

    private static Headline unserved(CastingView casting) {
        return Seen.nobody().lost("beta", "SILENT").withoutWitness(casting).headline(Map.of());
    }

    private static List<String> keys(ExplanationView view, String prefix) {
        return view.facts().stream()
                .map(Sentence::key)
                .filter(key -> key.startsWith(prefix))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "GATEWAY, TAKEN_OVER",
        "SHARE, TAKEN_OVER",
        "FENCE, TAKEN_OVER",
        "OPERATOR, PEER_IS_OFF"
    })
    void aHealthyPairNamesItsProtectionAndWhatEachLossWouldDo(String arbiter, String lossOfActive) {
        ExplanationView view = serving(together(arbiter, null, arbiter));
        assertEquals("normal", view.headline().situation());
        assertEquals(List.of("protected." + arbiter), keys(view, "protected."));
        assertEquals(List.of("preview." + lossOfActive, "preview.STAYS"), keys(view, "preview."));
        assertEquals(List.of(), keys(view, "casting."));
        view.facts().forEach(fact -> assertFalse(fact.text().equals(fact.key()), fact::key));
    }

    @Test
    void anArbiterThatOnlyTheStandbyHasLostIsReportedOnTheActiveNode() {
        ExplanationView view = serving(together("SHARE", "The share hangs.", "SHARE"));
        assertEquals("arbiter-lost", view.headline().situation());
        assertEquals("beta reports: The share hangs.", view.headline().why().text());
        assertEquals(List.of("preview.PEER_IS_OFF", "preview.STAYS"), keys(view, "preview."));
    }

    @Test
    void aMissingFenceDrillIsAWarningAndNoObstacle() {
        Phrase problem = Phrase.of("heard.arbiter.drill-missing", "fence_ipmilan");
        ExplanationView view = serving(together("FENCE", problem, "FENCE"));
        assertEquals(List.of("casting.problem"), keys(view, "casting."));
        assertEquals(List.of("preview.TAKEN_OVER", "preview.STAYS"), keys(view, "preview."));
    }

    @ParameterizedTest
    @CsvSource({"GATEWAY, next.move-blocked", "OPERATOR, next.move-blocked-operator"})
    void aMoveThatAFullDiskBlocksNamesTheNodeAndTheDirectory(String arbiter, String next) {
        Phrase problem =
                Phrase.of("heard.casting-disk", "beta", "/data/casting", "No space left on device");

        Headline headline =
                Seen.nobody()
                        .withoutWitness(together(arbiter, problem, arbiter))
                        .headline(
                                Map.of(),
                                new NodePart("alpha", true, "STANDBY", null, List.of(), List.of()),
                                new NodePart(
                                        "beta", true, "DEACTIVATING", null, List.of(), List.of()));

        assertEquals("ALARM", headline.gravity());
        assertEquals(
                "nms cannot be moved, because beta cannot write to its disk.",
                headline.what().text());
        assertTrue(headline.why().text().contains("/data/casting: No space left on device"));
        assertEquals(next, headline.next().key());
    }

    @Test
    void aFullDiskIsNotBlamedOnTheArbiter() {
        Phrase problem = Phrase.of("heard.casting-disk", "beta", "/data", "full");

        Headline headline = serving(together("GATEWAY", problem, "GATEWAY")).headline();

        assertEquals("not-rejoined", headline.situation());
        assertTrue(headline.why().text().contains("/data: full"), headline.why()::text);
    }

    @Test
    void aReportThatIsNoLongerRenewedIsNeverHealthy() {
        Headline headline =
                Seen.serving("alpha")
                        .from("beta")
                        .staleReportOf("alpha")
                        .headline(Map.of(), bothReady());

        assertEquals("ALARM", headline.gravity());
        assertEquals("The state of nms on alpha is unknown.", headline.what().text());
    }

    @Test
    void onlyANodeItselfSaysThatItsChecksHangAndNoneAdvisesAPowerOff() {
        Seen stale = Seen.serving("alpha").staleReportOf("alpha");
        Headline own = stale.headline(Map.of(), bothReady());
        Headline peers = stale.from("beta").headline(Map.of(), bothReady());

        assertEquals("why.report-stale", own.why().key());
        assertEquals("why.report-missing", peers.why().key());
        assertEquals("Check the disks and the load of alpha.", own.next().text());
        assertTrue(peers.next().text().contains("Keep alpha running"), peers.next()::text);
    }

    @Test
    void differentArbitersAreBothNamed() {
        Headline headline = serving(together("OPERATOR", null, "SHARE")).headline();
        assertEquals("arbiters-differ", headline.situation());
        assertTrue(headline.why().text().contains("operator on alpha and share on beta"));
    }

    @Test
    void aNodeAloneWarnsOfItsOneDisk() {
        ExplanationView view =
                Seen.serving("alpha")
                        .lost("beta", "SILENT")
                        .withoutWitness(apart("ALONE", "SHARE", false, null))
                        .explain(Map.of());
        assertEquals("what.standby-down-one-copy", view.headline().what().key());
        assertEquals(List.of("casting.one-disk"), keys(view, "casting."));
    }

    @ParameterizedTest
    @CsvSource({
        "OUT, SHARE, false, , why.vote-elsewhere",
        "TOGETHER, OPERATOR, false, , why.needs-operator",
        "TOGETHER, GATEWAY, false, , why.interrupted",
        "TOGETHER, SHARE, true, The share hangs., casting.problem"
    })
    void aWaitingNodeSaysWhyAndHowToContinue(
            String role, String arbiter, boolean mayAsk, String problem, String why) {
        Headline headline = unserved(apart(role, arbiter, mayAsk, problem));
        assertEquals("ALARM", headline.gravity());
        assertEquals(why, headline.why().key());
        assertTrue(
                headline.next().text().endsWith("on alpha: understudy failover nms --peer-is-off"));
        assertNull(headline.remedy());
    }

    @Test
    void nobodyIsToldToForceAFailoverThatIsUnderWay() {
        assertEquals("next.wait", unserved(apart("TOGETHER", "GATEWAY", true, null)).next().key());
    }

    @Test
    void aSettledSplitStaysInTheHeadlineAfterAWitnessWasAdded() {
        Headline headline = Seen.serving("alpha").split("s7").headline(Map.of(), bothReady());
        assertTrue(headline.next().text().endsWith("understudy instance split show s7"));
    }
}
