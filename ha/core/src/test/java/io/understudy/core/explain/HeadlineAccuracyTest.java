package io.understudy.core.explain;

import static io.understudy.core.explain.DrivenPair.ALPHA;
import static io.understudy.core.explain.DrivenPair.BETA;
import static io.understudy.core.explain.DrivenPair.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Event;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.Headline;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The colour, cause, advice and button of a headline agree with the facts. */
class HeadlineAccuracyTest {

    private static final Map<String, Long> NO_AGES = Map.of();
    private static final String NO_ANSWER = "no answer within 2 s";

    private static NodePart part(DrivenPair node) {
        return NodeExplainer.explain(node.evidence());
    }

    private static NodePart silent(String node) {
        return NodeExplainer.silent("nms", node);
    }

    private static DrivenPair active(NodeName node) {
        return DrivenPair.node(node, true, false).serving(entry(node, false, ALPHA, BETA));
    }

    private static DrivenPair betaWatching(NodeName... inSync) {
        return DrivenPair.node(BETA, true, false).watching(ALPHA, entry(ALPHA, false, inSync));
    }

    private static ExplanationView explained(Seen seen) {
        return seen.explain(NO_AGES, part(active(ALPHA)), part(betaWatching(ALPHA, BETA)));
    }

    private static Headline atHome(Seen seen) {
        return explained(seen).headline();
    }

    private static ExplanationView failedOver(Seen seen) {
        DrivenPair alpha =
                DrivenPair.node(ALPHA, true, false).watching(BETA, entry(BETA, false, ALPHA, BETA));
        return seen.explain(NO_AGES, part(alpha), part(active(BETA)));
    }

    private static void assertIs(String gravity, String situation, Headline headline) {
        assertEquals(gravity + " " + situation, headline.gravity() + " " + headline.situation());
        for (var sentence : List.of(headline.what(), headline.why(), headline.next())) {
            assertTrue(Sentences.has(sentence.key()), sentence::key);
            // A placeholder without a value is shown as a dash.
            assertFalse(sentence.text().matches("(.* )?(-|null)([ ,:.].*)?"), sentence::text);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "alpha, DOWN, ALARM, service-down",
        "alpha, FAILED, ALARM, service-down",
        "alpha, STARTING, ALARM, service-starting",
        "alpha, RUNNING, WARN, service-impaired",
        "beta, DOWN, WARN, service-failed",
        "beta, FAILED, WARN, service-failed",
        "beta, STARTING, WARN, service-not-ready",
        "beta, RUNNING, WARN, service-impaired",
    })
    void aServiceOnBothNodesWithAProblemIsNamedWithNodeAndCause(
            String node, String condition, String gravity, String situation) {
        Headline headline = atHome(Seen.serving("alpha").radius(node, condition, NO_ANSWER));
        assertIs(gravity, situation, headline);
        assertTrue(headline.what().text().contains("radius"), headline.what()::text);
        assertTrue(headline.what().text().contains("on " + node), headline.what()::text);
        assertEquals("Error: " + NO_ANSWER, headline.why().text());
    }

    @Test
    void healthyServicesAreGreen() {
        Seen seen =
                Seen.serving("alpha").web("alpha", "RUNNING", null).web("beta", "STOPPED", null);
        seen.radius("alpha", "RUNNING", null).radius("beta", "RUNNING", null);
        assertIs("GOOD", "normal", atHome(seen));
    }

    @Test
    void aCriticalServiceIsRedFromItsFirstFailedProbeAndNotBlamedOnAnother() {
        Seen seen = Seen.serving("alpha").reports("DOWN", "other").web("alpha", "DOWN", NO_ANSWER);
        Headline headline = atHome(seen);
        assertIs("ALARM", "service-restarting", headline);
        assertEquals("web", headline.what().values().get("service"));
        assertEquals("Error: " + NO_ANSWER, headline.why().text());
        assertEquals("next.service-restarting", headline.next().key());
        assertEquals("next.fix-service", atHome(seen.onlyInSync("alpha")).next().key());
        Seen failed = Seen.serving("alpha").reports("DOWN", "other").failing("alpha", NO_ANSWER);
        assertEquals("Error: " + NO_ANSWER, atHome(failed).why().text());
    }

    @Test
    void otherFailuresOfTheActiveNodeAreNotGreen() {
        assertIs("WARN", "service-failed", atHome(Seen.serving("alpha").reports("DOWN", "x")));
        assertIs("ALARM", "check-failing", atHome(Seen.serving("alpha").volume("DOWN", "slow")));
        Seen stopped = Seen.serving("alpha").radius("alpha", "STOPPED", "it was stopped by hand");
        assertIs("ALARM", "service-stopped", atHome(stopped));
        assertIs("WARN", "held", atHome(stopped.heldBy("ann", "upgrade")));
    }

    @Test
    void neitherMaintenanceNorAMissingStandbyHidesAFailedService() {
        Seen held = Seen.serving("alpha").heldBy("ann", "disk").web("alpha", "DOWN", NO_ANSWER);
        assertIs("ALARM", "held-down", atHome(held));
        Seen alone = Seen.serving("alpha").lost("beta", "GONE").radius("alpha", "DOWN", NO_ANSWER);
        assertIs("ALARM", "service-down", atHome(alone));
    }

    @Test
    void aRebuildHidesNoWarning() {
        Seen service = Seen.serving("alpha").resyncing("beta", 5).radius("beta", "FAILED", "x");
        assertIs("WARN", "service-failed", atHome(service));
        Seen witness = Seen.serving("alpha").resyncing("beta", 5).lost("witness", "SILENT");
        assertIs("WARN", "not-redundant", atHome(witness));
    }

    @Test
    void aSwitchoverIsOfferedOnlyIfTheFailedServiceWorksOnTheStandby() {
        for (String standby : List.of("RUNNING", "DOWN")) {
            Seen seen = Seen.serving("alpha").offering("SWITCHOVER");
            seen.radius("alpha", "FAILED", NO_ANSWER).radius("beta", standby, null);
            assertEquals(standby.equals("RUNNING") ? "SWITCHOVER" : null, atHome(seen).remedy());
        }
    }

    @Test
    void writesThatWaitForAMissingReplicaAreAnOutage() {
        assertIs("ALARM", "writes-blocked", atHome(Seen.serving("alpha").replicaDetached("WAIT")));
    }

    @Test
    void theLedgerOutweighsAStandbyThatBelievesItselfInSync() {
        ExplanationView view = failedOver(Seen.serving("beta").onlyInSync("beta"));
        assertIs("WARN", "not-in-sync", view.headline());
        assertFalse(view.nodes().get(0).promotable().promotable());
        assertFalse(view.nodes().get(0).promotable().lossless());
    }

    @Test
    void aStandbyThatHasNotReadTheLedgerIsNotCalledReady() {
        DrivenPair started = DrivenPair.node(ALPHA, true, false).after(0, new Event.Start());
        for (NodePart alpha : List.of(part(started), silent("alpha"))) {
            Headline headline = Seen.serving("beta").headline(NO_AGES, alpha, part(active(BETA)));
            assertIs("BUSY", "standby-preparing", headline);
        }
    }

    @Test
    void coldAndAsynchronousStandbysAreNotSaidToHaveOrToGetEverything() {
        Headline cold = failedOver(Seen.serving("beta").cold()).headline();
        assertEquals("what.waits-for-fallback-cold", cold.what().key());
        assertEquals("why.normal-cold", atHome(Seen.serving("alpha").cold()).why().key());
        Headline asynchronous = atHome(Seen.serving("alpha").asynchronous());
        assertIs("WARN", "not-in-sync", asynchronous);
        assertEquals("next.asynchronous", asynchronous.next().key());
    }

    private static Seen hangingAlpha(String loss, long millis) {
        Seen seen = Seen.nobody().from("beta").lost("alpha", "SILENT").how("alpha", loss);
        return seen.because("ON_ADMIN_REQUEST").unservedFor(millis).silentFor(millis);
    }

    @Test
    void aHungServerIsCalledHungWithTheTimeOfThisIncident() {
        Map<String, Long> previousMove = Map.of("TAKING_OVER", 900_000L);
        DrivenPair beta = betaWatching(ALPHA, BETA).contact(Contact.SILENT);
        Headline waiting =
                hangingAlpha("HANGING", 900).headline(previousMove, silent("alpha"), part(beta));
        assertIs("BUSY", "holder-silent", waiting);
        assertEquals("loss.UNRESPONSIVE", waiting.why().key());
        assertEquals(900L, waiting.sinceMillis());
        beta.contact(Contact.GONE);
        Headline taking =
                hangingAlpha("HUNG", 1_500).headline(previousMove, silent("alpha"), part(beta));
        assertIs("BUSY", "moving", taking);
        assertEquals("loss.HUNG", taking.why().key());
        assertEquals(1_500L, taking.sinceMillis());
    }

    @Test
    void anInterruptionThatLastsIsAnAlarm() {
        NodePart beta = part(betaWatching(ALPHA, BETA).contact(Contact.SILENT));
        Headline headline = hangingAlpha("SILENT", 30_000).headline(NO_AGES, silent("alpha"), beta);
        assertIs("ALARM", "holder-silent", headline);
    }

    @ParameterizedTest
    @CsvSource({
        "HANGING, loss.HANGING, next.restart-member",
        "HUNG, loss.HUNG, next.back-after-restart",
        "ENDED, why.stale-copy, next.stale-copy",
    })
    void withAStaleStandbyOnlyANodeThatHasEndedIsToBeStarted(String loss, String why, String next) {
        NodePart beta = part(betaWatching(ALPHA).contact(Contact.SILENT));
        Headline headline = hangingAlpha(loss, 12_000).headline(NO_AGES, silent("alpha"), beta);
        assertIs("ALARM", "stale-copy", headline);
        assertEquals(why, headline.why().key());
        assertEquals(next, headline.next().key());
        assertTrue(headline.next().text().contains("alpha"), headline.next()::text);
    }

    @Test
    void anEventFromBeforeTheInstanceWasLastWellDoesNotDateAFailure() {
        Seen seen = Seen.serving("alpha").web("alpha", "DOWN", NO_ANSWER);
        NodePart[] parts = {part(active(ALPHA)), part(betaWatching(ALPHA, BETA))};
        Map<String, Long> old = Map.of("SERVICE_ENDED", 60_000L, Observed.LAST_WELL, 3_000L);
        assertNull(seen.headline(old, parts).sinceMillis());
        Map<String, Long> recent = Map.of("SERVICE_ENDED", 2_000L, Observed.LAST_WELL, 3_000L);
        assertEquals(2_000L, seen.headline(recent, parts).sinceMillis());
    }

    @Test
    void aShutdownWithAStaleStandbyIsRedAndOffersNoDataLoss() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, false).watching(null, entry(ALPHA, true, ALPHA));
        Seen seen = Seen.nobody().from("beta").lost("alpha", "GONE").parked();
        Headline headline =
                seen.offeringWithLoss("FAILOVER").headline(NO_AGES, silent("alpha"), part(beta));
        assertIs("ALARM", "node-stopped", headline);
        assertEquals("next.node-stopped-with-data", headline.next().key());
        assertNull(headline.remedy());
    }

    @Test
    void aShutdownOfTheActiveBackupOffersTheActionThatItsTextNames() {
        DrivenPair alpha =
                DrivenPair.node(ALPHA, true, false).watching(null, entry(BETA, true, ALPHA, BETA));
        Seen seen = Seen.nobody().assignedTo("beta").lost("beta", "GONE").parked();
        Headline headline = seen.offering("RECOVER").headline(NO_AGES, part(alpha), silent("beta"));
        assertIs("ALARM", "node-stopped", headline);
        assertEquals("next.node-stopped-recover", headline.next().key());
        assertEquals("RECOVER", headline.remedy());
    }

    @Test
    void explainSaysServingOnlyWhileClientsAreServed() {
        String down = "alpha is the active node, but clients are not fully served.";
        assertEquals(down, part(active(ALPHA).failing("exit 1")).facts().get(0).text());
        ExplanationView radius = explained(Seen.serving("alpha").radius("alpha", "DOWN", "x"));
        assertEquals(down, radius.nodes().get(0).facts().get(0).text());
        ExplanationView well = explained(Seen.serving("alpha"));
        assertEquals("alpha is active.", well.nodes().get(0).facts().get(0).text());
    }

    @Test
    void anUntriedChangeIsShownInsteadOfTheFailbackThatWouldApplyIt() {
        Seen seen = Seen.serving("beta").offering("FALLBACK").changeWaiting("web");
        Headline headline = failedOver(seen).headline();
        assertIs("WARN", "change-waiting", headline);
        assertNull(headline.remedy());
        assertTrue(
                headline.next().text().endsWith("understudy service restart nms web --node beta"));
    }
}
