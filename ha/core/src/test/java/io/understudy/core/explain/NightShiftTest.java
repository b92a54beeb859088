package io.understudy.core.explain;

import static io.understudy.core.explain.DrivenPair.ALPHA;
import static io.understudy.core.explain.DrivenPair.BETA;
import static io.understudy.core.explain.DrivenPair.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Event;
import io.understudy.core.service.ServiceEnd;
import io.understudy.core.text.Messages;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.ExplanationView.WhyNot;
import io.understudy.core.view.Headline;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The headlines of twelve incidents, in two languages, for somebody who was woken up. */
class NightShiftTest {

    private static final Map<String, Long> NO_AGES = Map.of();

    /** Words that nobody knows who has not read the manual. */
    private static final Pattern INSIDERS_WORD =
            Pattern.compile(
                    "(?i)epoch|voter|seated|quorum|promot|ledger|\\blease|in charge|\\bturn\\b|resync"
                            + "|peer|failed mode|provisional|\\b[RL][0-9]+\\b|[A-Z]+_[A-Z]+");

    private static NodePart part(DrivenPair pair) {
        return NodeExplainer.explain(pair.evidence());
    }

    private static NodePart silent(String node) {
        return NodeExplainer.silent("nms", node);
    }

    private static DrivenPair alphaServes() {
        return DrivenPair.node(ALPHA, true, false).serving(entry(ALPHA, false, ALPHA, BETA));
    }

    private static DrivenPair betaServes() {
        return DrivenPair.node(BETA, true, false).serving(entry(BETA, false, ALPHA, BETA));
    }

    private static DrivenPair standby() {
        return DrivenPair.node(BETA, true, false).watching(ALPHA, entry(ALPHA, false, ALPHA, BETA));
    }

    private static NodePart triedInVain(String node) {
        Sentence because = Sentences.of("obstacle.FAILED_HERE");
        return new NodePart(
                node,
                true,
                "STANDBY",
                null,
                List.of(),
                List.of(new WhyNot("TAKE_OVER", "FAILED_HERE", null, null, because)));
    }

    private static void reads(Headline said, String english, String chinese) {
        assertEquals(english, told(said, Locale.ENGLISH));
        assertEquals(chinese, told(said, Locale.SIMPLIFIED_CHINESE));
    }

    private static String told(Headline headline, Locale language) {
        Messages words = Messages.in(language);
        return Stream.of(headline.what(), headline.why(), headline.next())
                        .map(s -> words.text(s.key(), s.values()))
                        .collect(Collectors.joining("\n"))
                + (headline.remedy() == null ? "" : "\n[" + headline.remedy() + "]")
                + "\n";
    }

    @Test
    void theActiveProcessIsKilled() {
        Seen seen =
                Seen.serving("beta").from("beta").lost("alpha", "GONE").how("alpha", "RESTARTING");
        reads(
                seen.headline(NO_AGES, silent("alpha"), part(betaServes().contact(Contact.GONE))),
                """
                beta serves nms; alpha failed and is coming back by itself.
                The server of alpha ended and is being started again.
                Nothing needs to be done.
                """,
                """
                beta 为 nms 提供服务；alpha 发生故障，正在自行恢复。
                alpha 的服务器已结束，正在重新启动。
                无需操作。
                """);
    }

    @Test
    void aServiceCrashesAgainAndAgain() {
        Seen seen =
                Seen.serving("alpha")
                        .endingAgain("ticket-desk", "alpha", 4, 3)
                        .changedBy("li.wei from 10.0.0.7", "services", 80);
        reads(
                seen.headline(NO_AGES, part(alphaServes()), part(standby())),
                """
                nms keeps failing: its service ticket-desk has failed 4 times.
                Service ticket-desk on alpha ended with status 3. Read its last words there: understudy log nms ticket-desk
                li.wei changed the configuration 80 s ago (services). If that is the cause, go back: understudy apply --previous
                """,
                """
                nms 反复发生故障：其服务 ticket-desk 已发生 4 次故障。
                alpha 上的服务 ticket-desk 以状态 3 结束。请在该节点上查看它最后的输出：understudy log nms ticket-desk
                li.wei 在此前 80 秒更改了配置（services）。如果原因在此，请退回：understudy apply --previous
                """);
    }

    @Test
    void theDatabaseIsKilled() {
        Seen seen = Seen.serving("beta").because("DATABASE_FAILURE").offering("FALLBACK");
        DrivenPair alpha =
                DrivenPair.node(ALPHA, true, false).watching(BETA, entry(BETA, false, ALPHA, BETA));
        reads(
                seen.headline(NO_AGES, part(alpha), part(betaServes().contact(Contact.HEARD))),
                """
                beta serves nms; alpha is ready again, and nothing is missing.
                It was moved because the database failed on alpha.
                There is no hurry: move it back to alpha at a quiet hour.
                [FALLBACK]
                """,
                """
                beta 为 nms 提供服务；alpha 已重新就绪，什么都不缺。
                因 alpha 上的数据库故障而移动。
                不急：在空闲时段将其移回 alpha。
                [FALLBACK]
                """);
    }

    @Test
    void theStandbyIsGoneForGood() {
        Seen seen = Seen.serving("alpha").lost("beta", "GONE").how("beta", "ENDED");
        reads(
                seen.headline(NO_AGES, part(alphaServes().contact(Contact.GONE)), silent("beta")),
                """
                alpha serves nms, and nobody stands by: beta is missing. If witness fails too, nms stops.
                Understudy has ended on beta.
                Start Understudy on beta (127.0.0.1): systemctl start understudy-node
                """,
                """
                alpha 为 nms 提供服务，但无人待命：beta 缺失。如果 witness 也发生故障，nms 就会中断。
                beta 上的 Understudy 已结束。
                在 beta (127.0.0.1) 上启动 Understudy：systemctl start understudy-node
                """);
    }

    @Test
    void theWitnessIsGone() {
        Seen seen = Seen.serving("alpha").lost("witness", "SILENT");
        reads(
                seen.headline(NO_AGES, part(alphaServes()), part(standby())),
                """
                alpha serves nms, but witness is missing: if beta fails too, nms stops.
                witness does not answer: its host is off, or the network to it is cut.
                Look at the host of witness (127.0.0.1) and at the network to it.
                """,
                """
                alpha 为 nms 提供服务，但 witness 缺失：如果 beta 也发生故障，nms 就会中断。
                witness 无响应：其主机已关闭，或到它的网络已中断。
                检查 witness (127.0.0.1) 的主机及到它的网络。
                """);
    }

    private static DrivenPair betaAlone() {
        DrivenPair beta = standby().contact(Contact.SILENT);
        return beta.after(300, new Event.Wake(false))
                .after(50, new Event.LeaseRead(Optional.empty()));
    }

    @Test
    void oneNodeIsLeft() {
        Seen seen = Seen.nobody().from("beta").lost("alpha", "GONE").lost("witness", "GONE");
        reads(
                seen.headline(NO_AGES, silent("alpha"), part(betaAlone())),
                """
                nms is DOWN: alpha, witness cannot be reached, and beta must not serve alone.
                It takes two members to decide who may serve: so two nodes never serve at once.
                Start alpha, witness, or mend the network: nms then comes back by itself, and nothing is lost.
                """,
                """
                nms 已中断：无法连接 alpha, witness，而 beta 不得单独提供服务。
                需要两个成员才能决定由谁提供服务：这样绝不会有两个节点同时提供服务。
                启动 alpha, witness，或修复网络：nms 随后会自行恢复，不会丢失任何数据。
                """);
    }

    @Test
    void theAskedNodeIsCutOff() {
        Seen seen = Seen.nobody().from("beta").lost("alpha", "SILENT").lost("witness", "SILENT");
        reads(
                seen.headline(NO_AGES, silent("alpha"), part(betaAlone())),
                """
                From beta nobody can tell whether nms is served: alpha cannot be reached.
                alpha may be serving it where beta cannot see that.
                Look at alpha itself. If it does not serve there, start alpha, witness, or mend the network: it then comes back by itself.
                """,
                """
                从 beta 无法得知 nms 是否有节点提供服务：无法连接 alpha。
                alpha 可能正在为其提供服务，只是 beta 看不到。
                请直接查看 alpha。如果那里也没有提供服务，请启动 alpha, witness，或修复网络：随后会自行恢复。
                """);
    }

    @Test
    void aColleagueHoldsItAndThenTheServiceDies() {
        Seen seen =
                Seen.serving("alpha")
                        .heldBy("li.wei from 10.0.0.7", "new disk")
                        .failing("alpha", ServiceEnd.said(137));
        reads(
                seen.headline(NO_AGES, part(alphaServes()), part(standby())),
                """
                nms is DOWN, and held for maintenance by li.wei until 11:00: nothing is done about it.
                Service disk on alpha was killed (signal 9).
                Release it: then it is started again or taken over.
                [RELEASE]
                """,
                """
                nms 已中断，且由 li.wei 为维护而保留至 11:00：系统不会处理。
                alpha 上的服务 disk 被强行终止（信号 9）。
                请解除保留：随后它会重新启动或被接管。
                [RELEASE]
                """);
    }

    @Test
    void aServiceWasStoppedByHand() {
        reads(
                Seen.serving("alpha")
                        .stoppedByHand("alpha")
                        .headline(NO_AGES, part(alphaServes()), part(standby())),
                """
                Service web of nms is DOWN: an operator stopped it on alpha.
                It stays stopped until it is started by hand or the instance is started anew.
                Start web when the work is done.
                [START_SERVICE]
                """,
                """
                nms 的服务 web 已中断：操作员在 alpha 上停止了它。
                在手动启动它或重新启动实例之前，它保持停止。
                工作完成后请启动 web。
                [START_SERVICE]
                """);
    }

    @Test
    void theActiveHostIsRebooted() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, false).watching(null, entry(ALPHA, true, ALPHA, BETA));
        Seen seen = Seen.nobody().from("beta").lost("alpha", "GONE").parked().offering("FAILOVER");
        reads(
                seen.headline(NO_AGES, silent("alpha"), part(beta.contact(Contact.GONE))),
                """
                nms is DOWN: alpha was shut down without a handover.
                What is stopped on purpose is not taken over by itself.
                It comes back by itself with alpha. To serve it on beta meanwhile, say failover.
                [FAILOVER]
                """,
                """
                nms 已中断：alpha 已关闭，且未进行切换。
                有意停止的不会被自动接管。
                alpha 启动后它会自行恢复。若要在此期间由 beta 提供服务，请执行故障转移。
                [FAILOVER]
                """);
    }

    @Test
    void theActiveServerHangs() {
        Seen seen = Seen.serving("beta").from("beta").lost("alpha", "GONE").how("alpha", "HUNG");
        reads(
                seen.headline(NO_AGES, silent("alpha"), part(betaServes().contact(Contact.GONE))),
                """
                beta serves nms; alpha failed and is coming back by itself.
                The server of alpha hung; it was ended and is being started again.
                Nothing needs to be done.
                """,
                """
                beta 为 nms 提供服务；alpha 发生故障，正在自行恢复。
                alpha 的服务器曾挂起，已被终止，正在重新启动。
                无需操作。
                """);
    }

    @Test
    void aColleagueAppliedAWrongConfiguration() {
        DrivenPair alpha = alphaServes().failing("service 'web': " + ServiceEnd.said(127));
        Seen seen = Seen.serving("alpha").changedBy("li.wei", "services", 40).offering("RECOVER");
        reads(
                seen.headline(NO_AGES, part(alpha), triedInVain("beta")),
                """
                nms is DOWN: it failed, and no other node can take it.
                Service web on alpha ended with status 127. Read its last words there: understudy log nms web
                li.wei changed the configuration 40 s ago (services). If that is the cause, go back: understudy apply --previous
                """,
                """
                nms 已中断：它发生故障，且没有其他节点能接管。
                alpha 上的服务 web 以状态 127 结束。请在该节点上查看它最后的输出：understudy log nms web
                li.wei 在此前 40 秒更改了配置（services）。如果原因在此，请退回：understudy apply --previous
                """);
    }

    @Test
    void allWereKilledAtOnce() {
        Map<String, String> outage =
                Map.of("from", "03:12:08", "to", "03:12:32", "seconds", "24", "cause", "OFF");
        Optional<InstanceName> nms = Optional.of(InstanceName.of("nms"));
        assertEquals(
                "Nobody served nms from 03:12:08 to 03:12:32, 24 s: the nodes were off.",
                Messages.in(Locale.ENGLISH).event("OUTAGE", nms, outage));
        assertEquals(
                "从 03:12:08 到 03:12:32 无节点为 nms 提供服务，共 24 秒：各节点已关闭。",
                Messages.in(Locale.SIMPLIFIED_CHINESE).event("OUTAGE", nms, outage));
    }

    @Test
    void noHeadlineNeedsAGlossary() {
        Messages english = Messages.in(Locale.ENGLISH);
        for (String key : english.keys()) {
            if (key.matches("(what|why|next|loss|moved)\\..*") && !key.equals("why.problem")) {
                String said = english.text(key).replaceAll("understudy [a-z-]+.*|\\{[a-z]+}", "");
                assertFalse(INSIDERS_WORD.matcher(said).find(), () -> key + ": " + said);
            }
        }
    }
}
