package io.understudy.core.explain;

import static io.understudy.core.explain.DrivenPair.ALPHA;
import static io.understudy.core.explain.DrivenPair.BETA;
import static io.understudy.core.explain.DrivenPair.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.Phase;
import io.understudy.core.recovery.Settings;
import io.understudy.core.recovery.Step;
import io.understudy.core.time.Moment;
import io.understudy.core.view.ExplanationView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.Headline;
import io.understudy.core.view.PromotableView;
import io.understudy.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Each situation of docs/operate/troubleshooting.md, made by the core: what, since when, why, what
 * next.
 */
class SituationsTest {

    private static final Path RULES =
            Path.of("src/main/java/io/understudy/core/recovery/Rules.java");
    private static final Map<String, Long> NO_AGES = Map.of();

    private static NodePart part(DrivenPair pair) {
        return NodeExplainer.explain(pair.evidence());
    }

    private static NodePart silent(String node) {
        return NodeExplainer.silent("nms", node);
    }

    private static DrivenPair standby() {
        return DrivenPair.node(BETA, true, false).watching(ALPHA, entry(ALPHA, false, ALPHA, BETA));
    }

    private static DrivenPair alphaServes() {
        return DrivenPair.node(ALPHA, true, false).serving(entry(ALPHA, false, ALPHA, BETA));
    }

    private static DrivenPair betaServes() {
        return DrivenPair.node(BETA, true, false).serving(entry(BETA, false, ALPHA, BETA));
    }

    private static void check(
            ExplanationView view, String situation, String why, String next, Long since) {
        assertEquals(situation, view.headline().situation());
        String what = view.headline().what().key().replaceFirst("-one-copy$", "");
        assertTrue(what.endsWith("-last") || what.equals("what." + situation), what);
        assertEquals(why, view.headline().why().key());
        assertEquals(next, view.headline().next().key());
        assertEquals(since, view.headline().sinceMillis());
        for (ExplanationView.Sentence said :
                List.of(view.headline().what(), view.headline().why(), view.headline().next())) {
            // A name without a value is shown as a dash.
            assertFalse(said.text().matches("(.* )?-([ ,:].*)?"), said::text);
        }
        assertFalse(view.headline().what().text().contains("{"), view.headline().what()::text);
        assertFalse(view.headline().what().text().contains("null"), view.headline().what()::text);
    }

    private static PromotableView promotable(ExplanationView view, String node) {
        return view.nodes().stream()
                .filter(n -> n.node().equals(node))
                .map(NodePart::promotable)
                .findFirst()
                .orElseThrow();
    }

    private static String rule(ExplanationView view, String obstacle) {
        return view.nodes().stream()
                .flatMap(n -> n.whyNot().stream())
                .filter(w -> w.obstacle().equals(obstacle))
                .findFirst()
                .orElseThrow()
                .rule();
    }

    @Test
    void all_is_well() {
        ExplanationView view =
                Seen.serving("alpha").explain(NO_AGES, part(alphaServes()), part(standby()));
        check(view, "normal", "why.normal", "advice.normal", null);
        PromotableView beta = promotable(view, "beta");
        assertTrue(beta.promotable() && beta.lossless() && !beta.serves());
        assertTrue(beta.expectedOutageMillis() > 300 && beta.expectedOutageMillis() < 3000);
        assertTrue(beta.longestOutageMillis() > beta.expectedOutageMillis());
        assertTrue(promotable(view, "alpha").serves());
        assertEquals("ONE_VOTE", rule(view, "HOLDER_LIVES"));
    }

    @Test
    void standby_down() {
        DrivenPair alpha = alphaServes().contact(Contact.SILENT);
        ExplanationView view =
                Seen.serving("alpha")
                        .lost("beta", "SILENT")
                        .explain(Map.of("PEER_SILENT", 7000L), part(alpha), silent("beta"));
        check(view, "standby-down", "loss.SILENT", "next.check-or-replace", 1000L);
        assertEquals(List.of("NOT_SEEN"), promotable(view, "beta").reasons());
    }

    @Test
    void active_killed() {
        DrivenPair beta = standby().contact(Contact.GONE);
        assertEquals(Phase.CLAIMING, beta.phase());
        ExplanationView during =
                Seen.nobody()
                        .from("beta")
                        .lost("alpha", "GONE")
                        .explain(NO_AGES, silent("alpha"), part(beta));
        check(during, "moving", "loss.GONE", "next.wait", null);
        ExplanationView after =
                Seen.serving("beta")
                        .from("beta")
                        .lost("alpha", "GONE")
                        .explain(
                                Map.of("PEER_GONE", 5000L, "FAILOVER_ACTIVE", 4200L),
                                silent("alpha"),
                                part(betaServes().contact(Contact.GONE)));
        check(after, "home-down", "loss.GONE", "next.start-or-replace", 1000L);
    }

    @Test
    void active_hung() {
        ExplanationView view =
                Seen.nobody()
                        .from("beta")
                        .lost("alpha", "SILENT")
                        .explain(
                                Map.of("PEER_SILENT", 900L),
                                silent("alpha"),
                                part(standby().contact(Contact.SILENT)));
        check(view, "holder-silent", "why.holder-silent", "next.holder-silent", 1000L);
        assertEquals(
                "nms is interrupted: alpha is not responding, and beta will take over within seconds.",
                view.headline().what().text());
    }

    @Test
    void witness_lost() {
        ExplanationView view =
                Seen.serving("alpha")
                        .lost("witness", "SILENT")
                        .explain(
                                Map.of("NOT_REDUNDANT", 60_000L),
                                part(alphaServes()),
                                part(standby()));
        check(view, "not-redundant", "loss.SILENT", "next.look-at-host", 1000L);
        assertEquals(List.of("NOT_REDUNDANT"), promotable(view, "beta").reasons());
        assertFalse(promotable(view, "beta").promotable());
    }

    @Test
    void membersThatDoNotVoteTakeNothingAwayAndAddNothing() {
        ExplanationView well =
                Seen.serving("alpha")
                        .others(2)
                        .explain(Map.of(), part(alphaServes()), part(standby()));
        assertEquals(List.of(), promotable(well, "beta").reasons());
        ExplanationView witnessLost =
                Seen.serving("alpha")
                        .others(2)
                        .lost("witness", "GONE")
                        .explain(Map.of(), part(alphaServes()), part(standby()));
        assertEquals(List.of("NOT_REDUNDANT"), promotable(witnessLost, "beta").reasons());
    }

    private static DrivenPair betaWithoutMajority() {
        DrivenPair beta = standby().contact(Contact.SILENT);
        return beta.after(300, new Event.Wake(false))
                .after(50, new Event.LeaseRead(Optional.empty()));
    }

    @Test
    void no_majority() {
        ExplanationView view =
                Seen.nobody()
                        .from("beta")
                        .lost("alpha", "GONE")
                        .how("alpha", "ENDED")
                        .lost("witness", "SILENT")
                        .explain(
                                Map.of("LEASE_LOST", 10L),
                                silent("alpha"),
                                part(betaWithoutMajority()));
        check(view, "no-majority", "why.no-majority", "next.start-either", 10L);
        assertEquals(
                "nms is DOWN: alpha, witness cannot be reached, and beta must not run it alone.",
                view.headline().what().text());
        assertEquals("L4", rule(view, "NO_MAJORITY"));
    }

    @Test
    void a_node_that_is_cut_off_does_not_say_that_nobody_serves() {
        DrivenPair beta = betaWithoutMajority();
        Seen seen = Seen.nobody().from("beta").lost("alpha", "SILENT").lost("witness", "SILENT");
        ExplanationView view = seen.explain(NO_AGES, silent("alpha"), part(beta));
        check(view, "cut-off", "why.cut-off", "next.cut-off", 1000L);
        assertEquals(
                "The state of nms is unknown: beta cannot reach alpha.",
                view.headline().what().text());
        ExplanationView held =
                seen.heldBy("ann", "new disk").explain(NO_AGES, silent("alpha"), part(beta));
        assertEquals("cut-off", held.headline().situation());
    }

    @Test
    void a_host_that_went_off_after_its_process_may_serve_again_out_of_sight() {
        ExplanationView view =
                Seen.nobody()
                        .from("beta")
                        .lost("alpha", "GONE")
                        .how("alpha", "SILENT")
                        .lost("witness", "SILENT")
                        .explain(NO_AGES, silent("alpha"), part(betaWithoutMajority()));
        assertEquals("cut-off", view.headline().situation());
    }

    @Test
    void stopped_on_purpose() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, false).watching(null, entry(ALPHA, true, ALPHA, BETA));
        beta.contact(Contact.GONE);
        ExplanationView view =
                Seen.nobody()
                        .from("beta")
                        .lost("alpha", "GONE")
                        .parked()
                        .explain(Map.of("PARKED", 60L), silent("alpha"), part(beta));
        check(view, "node-stopped", "why.node-stopped", "next.node-stopped", 60L);
        assertEquals("R9", rule(view, "PARKED"));
    }

    @Test
    void resync_running() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, false).watching(ALPHA, entry(ALPHA, false, ALPHA));
        ExplanationView view =
                Seen.serving("alpha")
                        .lag("alpha", 4096)
                        .resyncing("beta", 45)
                        .explain(Map.of("UNPROTECTED", 9000L), part(alphaServes()), part(beta));
        check(view, "resync", "why.resync", "advice.standby-loading", 9000L);
        PromotableView promotable = promotable(view, "beta");
        assertEquals(List.of("NOT_IN_SYNC"), promotable.reasons());
        assertEquals(4096L, promotable.lossBytes());
        assertEquals(9000L, promotable.lossSinceMillis());
        assertEquals("R5", rule(view, "NOT_IN_SYNC"));
    }

    @Test
    void replication_lagging() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, false).watching(ALPHA, entry(ALPHA, false, ALPHA));
        ExplanationView view =
                Seen.serving("alpha")
                        .onlyInSync("alpha")
                        .explain(NO_AGES, part(alphaServes()), part(beta));
        check(view, "not-in-sync", "stop.NO_STREAM", "advice.standby-loading", null);
        assertEquals("R8", rule(view, "NO_STREAM"));
    }

    @Test
    void of_more_than_three_members_the_voters_are_told_apart() {
        ExplanationView three = Seen.serving("alpha").explain(NO_AGES, part(alphaServes()));
        assertEquals("3 of 3 members are voting.", three.facts().get(0).text());
        ExplanationView five =
                Seen.serving("alpha").others(2).explain(NO_AGES, part(alphaServes()));
        assertEquals(
                "3 of 3 voting members are voting; the cluster has 5 members.",
                five.facts().get(0).text());
    }

    @Test
    void service_stopped() {
        ExplanationView view =
                Seen.serving("alpha")
                        .stoppedByHand("alpha")
                        .explain(
                                Map.of("OPERATOR_REQUEST:stop", 4_000L, "OPERATOR_REQUEST", 1_000L),
                                part(alphaServes()),
                                part(standby()));
        check(view, "service-stopped", "why.service-stopped", "next.start-service", 4_000L);
        assertEquals(Headline.START_SERVICE, view.headline().remedy());
        assertEquals("web", view.headline().next().values().get("service"));
        ExplanationView onTheStandby =
                Seen.serving("alpha")
                        .stoppedByHand("beta")
                        .explain(NO_AGES, part(alphaServes()), part(standby()));
        assertEquals("normal", onTheStandby.headline().situation());
    }

    @Test
    void a_service_that_moves_nothing_fails_on_both_nodes() {
        ExplanationView view =
                Seen.serving("alpha")
                        .failingBeside("alpha", 1)
                        .failingBeside("beta", 1)
                        .explain(NO_AGES, part(alphaServes()), part(standby()));
        check(view, "service-failed", "why.exited", "next.fix-retried-service", null);
        assertEquals("WARN", view.headline().gravity());
        assertEquals(
                "nms is active on alpha; its service radius has failed on alpha, beta.",
                view.headline().what().text());
    }

    @Test
    void failed_mode() {
        DrivenPair alpha =
                alphaServes().failing("exit status 1").stepFails(Step.SERVICES_START, "no");
        ExplanationView view =
                Seen.serving("alpha")
                        .lost("beta", "GONE")
                        .explain(Map.of("SERVICE_FAILED", 3L), part(alpha), silent("beta"));
        check(view, "failed-mode", "why.trouble", "next.failed-alone", 3L);
        assertEquals(
                "Start beta, which is unreachable, or fix the error on alpha and recover the instance.",
                view.headline().next().text());
        assertTrue(view.headline().why().text().contains("exit status 1"));
    }

    @Test
    void volume_full_on_the_active_while_the_standby_is_not_in_sync() {
        DrivenPair alpha = alphaServes().failing("/data: no space left on device");
        DrivenPair beta =
                DrivenPair.node(BETA, true, false).watching(ALPHA, entry(ALPHA, false, ALPHA));
        ExplanationView view = Seen.serving("alpha").explain(NO_AGES, part(alpha), part(beta));
        check(view, "degraded", "why.trouble", "next.degraded", null);
        assertTrue(view.headline().why().text().contains("no space left"));
    }

    @Test
    void volume_failing_on_the_standby() {
        DrivenPair beta = standby().failing("/data: fsync hangs");
        ExplanationView view =
                Seen.serving("alpha")
                        .failing("beta", "/data: fsync hangs")
                        .explain(NO_AGES, part(alphaServes()), part(beta));
        check(view, "standby-unable", "why.trouble", "next.fix-standby-service", null);
        assertTrue(view.headline().why().text().contains("fsync hangs"));
    }

    @Test
    void waits_for_fallback() {
        DrivenPair alpha =
                DrivenPair.node(ALPHA, true, false).watching(BETA, entry(BETA, false, ALPHA, BETA));
        ExplanationView view =
                Seen.serving("beta")
                        .explain(
                                Map.of("FAILOVER_ACTIVE", 8L),
                                part(alpha),
                                part(betaServes().contact(Contact.HEARD)));
        check(view, "waits-for-fallback", "moved.PEER_DOWN", "next.waits-for-fallback", 8L);
        assertEquals("FALLBACK_MANUAL", rule(view, "FALLBACK_MANUAL"));
    }

    @Test
    void goes_home_by_itself_soon() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, true, Settings.Data.NONE)
                        .serving(entry(BETA, false, ALPHA, BETA))
                        .contact(Contact.HEARD)
                        .after(1, new Event.PeerReport(Phase.STANDBY, true, false))
                        .after(500, new Event.Wake(false));
        DrivenPair alpha =
                DrivenPair.node(ALPHA, true, true).watching(BETA, entry(BETA, false, ALPHA, BETA));
        ExplanationView view = Seen.serving("beta").explain(NO_AGES, part(alpha), part(beta));
        check(view, "fallback-soon", "moved.PEER_DOWN", "next.fallback-soon", null);
        assertTrue(view.headline().next().text().contains("1m"), view.headline().next()::text);
    }

    @Test
    void waits_for_an_operator() {
        DrivenPair beta =
                DrivenPair.node(BETA, false, false)
                        .watching(ALPHA, entry(ALPHA, false, ALPHA, BETA))
                        .contact(Contact.SILENT);
        ExplanationView view =
                Seen.nobody()
                        .from("beta")
                        .lost("alpha", "SILENT")
                        .explain(NO_AGES, silent("alpha"), part(beta));
        check(view, "waits-for-operator", "rule.FAILOVER_MANUAL", "next.waits-for-operator", 1000L);
    }

    @Test
    void held_for_maintenance() {
        DrivenPair beta = standby();
        Moment until = beta.now().plus(Duration.ofHours(1));
        beta.after(1, new Event.Hold(Optional.of(new Event.HoldTime(until, until))));
        ExplanationView view =
                Seen.serving("alpha")
                        .heldBy("ann", "new disk")
                        .explain(Map.of("HELD", 5L), part(alphaServes()), part(beta));
        check(view, "held", "why.held", "next.held", 5L);
        assertEquals("Reason given by ann: new disk", view.headline().why().text());
        assertEquals("R16", rule(view, "HELD"));
        assertEquals(List.of("HELD"), promotable(view, "beta").reasons());
    }

    @Test
    void down_while_it_is_held() {
        ExplanationView view =
                Seen.serving("alpha")
                        .heldBy("ann", "new disk")
                        .failing("alpha", "/data: no space left on device")
                        .explain(NO_AGES, part(alphaServes()), part(standby()));
        check(view, "held-down", "why.trouble", "next.held-down", null);
        assertEquals("ALARM", view.headline().gravity());
        assertEquals(Headline.RELEASE, view.headline().remedy());
    }

    @Test
    void the_other_server_hung_and_its_guard_starts_it_again() {
        Seen seen = Seen.serving("beta").from("beta").lost("alpha", "GONE").how("alpha", "HUNG");
        ExplanationView view =
                seen.explain(NO_AGES, silent("alpha"), part(betaServes().contact(Contact.GONE)));
        check(view, "home-back-soon", "loss.HUNG", "next.restarted", 1000L);
        assertEquals("BUSY", view.headline().gravity(), "it needs nobody");
    }

    @Test
    void a_host_that_is_off_is_not_called_restarted() {
        Seen seen = Seen.serving("beta").from("beta").lost("alpha", "GONE").how("alpha", "SILENT");
        ExplanationView view =
                seen.explain(NO_AGES, silent("alpha"), part(betaServes().contact(Contact.GONE)));
        check(view, "home-down", "loss.SILENT", "next.check-or-replace", 1000L);
    }

    @Test
    void a_server_that_hangs_is_restarted_by_hand() {
        Seen seen =
                Seen.serving("alpha")
                        .lost("beta", "SILENT")
                        .how("beta", "HANGING")
                        .silentFor(12_000);
        ExplanationView view =
                seen.explain(NO_AGES, part(alphaServes().contact(Contact.SILENT)), silent("beta"));
        check(view, "standby-down", "loss.HANGING", "next.restart-member", 12_000L);
    }

    @Test
    void what_stands_alone_hides_nothing_that_failed() {
        Seen well = Seen.serving("alpha").alone();
        assertEquals(
                "stand-alone",
                well.headline(NO_AGES, part(alphaServes())).situation(),
                "nothing is missing");
        assertEquals(
                "service-failed",
                well.failingBeside("alpha", 1).headline(NO_AGES, part(alphaServes())).situation());
        Seen stopped = Seen.serving("alpha").alone().stoppedByHand("alpha");
        assertEquals("service-stopped", stopped.headline(NO_AGES, part(alphaServes())).situation());
        Seen last = Seen.serving("alpha").alone().lost("witness", "SILENT");
        assertEquals("not-redundant", last.headline(NO_AGES, part(alphaServes())).situation());
    }

    @Test
    void a_service_that_crashes_again_and_again_is_one_situation_however_it_is_moved() {
        Seen onAlpha = Seen.serving("alpha").endingAgain("desk", "alpha", 4, 3);
        Seen moving = Seen.nobody().unservedFor(900).endingAgain("desk", "alpha", 4, 3);
        Seen onBeta =
                Seen.serving("beta")
                        .endingAgain("desk", "alpha", 4, 3)
                        .endingAgain("desk", "beta", 1, 3);
        for (Seen seen : List.of(onAlpha, moving, onBeta)) {
            ExplanationView view =
                    seen.explain(
                            Map.of(Observed.FAILING + "desk", 9000L),
                            part(standby()),
                            part(standby()));
            check(view, "service-unsteady", "why.exited", "next.crash-loop", 9000L);
        }
        assertEquals(
                "nms keeps failing: its service desk has failed 5 times.",
                onBeta.headline(NO_AGES, part(standby())).what().text());
        Seen failedHere = onAlpha.failing("alpha", "it ended");
        assertEquals(
                "service-unsteady",
                failedHere.headline(NO_AGES, part(alphaServes().failing("it ended"))).situation());
    }

    @Test
    void a_service_that_runs_on_the_other_node_is_unsteady_no_more() {
        Seen moved = Seen.serving("beta").endingAgain("desk", "alpha", 4, 3);
        DrivenPair alpha =
                DrivenPair.node(ALPHA, true, false).watching(BETA, entry(BETA, false, ALPHA, BETA));
        Headline said = moved.headline(NO_AGES, part(alpha), part(betaServes()));
        assertEquals("waits-for-fallback", said.situation());
        Seen stopped = Seen.nobody().parked().endingAgain("desk", "alpha", 4, 3);
        assertEquals("stopped-on-purpose", stopped.headline(NO_AGES, part(standby())).situation());
    }

    @Test
    void between_the_end_here_and_the_beginning_there_nobody_is_alarmed() {
        Seen seen = Seen.nobody().unservedFor(1_200);
        ExplanationView view = seen.explain(NO_AGES, part(standby()), part(standby()));
        assertEquals("moving", view.headline().situation());
        assertEquals("BUSY", view.headline().gravity());
    }

    @Test
    void where_both_nodes_are_heard_none_is_called_missing() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, false).watching(ALPHA, entry(ALPHA, false, ALPHA));
        ExplanationView lacking = Seen.nobody().explain(NO_AGES, part(standby()), part(beta));
        check(lacking, "nobody-serves", "why.nobody-serves", "next.nobody-serves", null);
        beta.after(300, new Event.Wake(false)).after(50, new Event.LeaseRead(Optional.empty()));
        ExplanationView agreeing = Seen.nobody().explain(NO_AGES, part(beta));
        assertEquals("nobody-serves", agreeing.headline().situation());
    }

    @Test
    void only_a_stale_copy_is_left() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, false)
                        .watching(ALPHA, entry(ALPHA, false, ALPHA))
                        .contact(Contact.GONE);
        ExplanationView view =
                Seen.nobody()
                        .from("beta")
                        .lost("alpha", "GONE")
                        .explain(Map.of("UNPROTECTED", 90L), silent("alpha"), part(beta));
        check(view, "stale-copy", "why.stale-copy", "next.stale-copy", 90L);
        assertFalse(promotable(view, "beta").lossless());
    }

    @Test
    void a_cut_link_is_no_reason_to_accept_a_loss() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, false)
                        .watching(ALPHA, entry(ALPHA, false, ALPHA))
                        .contact(Contact.SILENT);
        ExplanationView view =
                Seen.nobody()
                        .from("beta")
                        .lost("alpha", "SILENT")
                        .explain(Map.of(), silent("alpha"), part(beta));
        assertEquals("holder-unreachable", view.headline().situation());
    }

    @Test
    void version_skew() {
        ExplanationView view =
                Seen.serving("alpha")
                        .witnessRuns("0.9")
                        .explain(NO_AGES, part(alphaServes()), part(standby()));
        check(view, "version-skew", "why.versions", "next.version-skew", null);
        assertEquals("Versions: 0.9 (witness), 1.0 (alpha + beta).", view.headline().why().text());
    }

    @Test
    void a_node_that_just_started_asks_voters_and_ledger_first() {
        DrivenPair beta = DrivenPair.node(BETA, true, false);
        beta.after(0, new Event.Start());
        ExplanationView view =
                Seen.nobody().from("beta").explain(NO_AGES, silent("alpha"), part(beta));
        assertEquals("L4", rule(view, "WATCHING"));
        assertEquals("R6", rule(view, "LEDGER_UNKNOWN"));
    }

    @Test
    void every_row_and_rule_has_its_texts_and_the_runbook_has_every_row() throws IOException {
        Messages english = Messages.in(Locale.ENGLISH);
        String runbook = Files.readString(Path.of("../..", "docs", "operate/troubleshooting.md"));
        for (HeadlineRow row : Headlines.rows()) {
            assertTrue(english.has("what." + row.situation()), row::situation);
            assertTrue(runbook.contains("`" + row.situation() + "`"), row::situation);
        }
        for (String rule : Stops.RULES.values()) {
            assertTrue(english.has("rule." + rule), rule);
        }
        Matcher rule =
                Pattern.compile("/\\*\\*\\s+\\**\\s*(R[0-9]+)\\.").matcher(Files.readString(RULES));
        int rules = 0;
        while (rule.find()) {
            rules++;
            assertTrue(english.has("rule." + rule.group(1)), rule::group);
            assertTrue(runbook.contains("| " + rule.group(1) + " |"), rule::group);
        }
        assertTrue(rules >= 16, rules + " rules");
    }
}
