package io.understudy.core.explain;

import static io.understudy.core.explain.DrivenPair.ALPHA;
import static io.understudy.core.explain.DrivenPair.BETA;
import static io.understudy.core.explain.DrivenPair.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.understudy.core.config.change.Change;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.peer.Contact;
import io.understudy.core.recovery.Event;
import io.understudy.core.service.ServiceEnd;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ExplanationView.NodePart;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.ExplanationView.WhyNot;
import io.understudy.core.view.Headline;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The headlines of fifteen night-shift incidents, in English and Chinese. */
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
                        .map(s -> words.text(s.key(), s.arguments()))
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
                nms is active on beta; alpha failed and is restarting automatically. Until it is back, new data has only one copy.
                The server process on alpha exited and is being restarted.
                No action is needed.
                """,
                """
                nms 正在 beta 上运行；alpha 发生故障，正在自动重启。在它恢复之前，新数据只有一份。
                alpha 上的服务器进程已退出，正在重新启动。
                无需操作。
                """);
    }

    @Test
    void aServiceCrashesAgainAndAgain() {
        Seen seen =
                Seen.serving("alpha")
                        .endingAgain("ticket-desk", "alpha", 4, 3)
                        .changedBy("li.wei from 10.0.0.7", "ticket-desk", 80);
        reads(
                seen.headline(NO_AGES, part(alphaServes()), part(standby())),
                """
                nms keeps failing: its service ticket-desk has failed 4 times.
                Service ticket-desk on alpha exited with status 3. See its log: understudy service log nms ticket-desk --node alpha
                li.wei changed the configuration 80 s ago (services[ticket-desk]). If that is the cause, roll back: understudy config rollback 4.4
                """,
                """
                nms 反复发生故障：其服务 ticket-desk 已发生 4 次故障。
                alpha 上的服务 ticket-desk 以状态 3 退出。请查看其日志：understudy service log nms ticket-desk --node alpha
                li.wei 在此前 80 秒更改了配置（services[ticket-desk]）。如果原因在此，请回滚：understudy config rollback 4.4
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
                nms is active on beta; alpha is in sync and ready for failback.
                It was moved because the database failed on alpha.
                Not urgent: fail back to alpha in a maintenance window.
                [FALLBACK]
                """,
                """
                nms 正在 beta 上运行；alpha 已同步，可以回切。
                因 alpha 上的数据库故障而移动。
                不紧急：请在维护窗口回切到 alpha。
                [FALLBACK]
                """);
    }

    @Test
    void theStandbyIsGoneForGood() {
        Seen seen = Seen.serving("alpha").lost("beta", "GONE").how("beta", "ENDED");
        reads(
                seen.headline(NO_AGES, part(alphaServes().contact(Contact.GONE)), silent("beta")),
                """
                nms is active on alpha without a standby: beta is unreachable, so new data has only one copy. If witness also fails, nms stops.
                Understudy is not running on beta.
                If its host is lost for good, replace it (understudy cluster invite beta --recover). Otherwise start Understudy on beta (127.0.0.1): systemctl start understudy-node
                """,
                """
                nms 正在 alpha 上运行，但没有备用节点：beta 不可达，新数据只有一份。如果 witness 也发生故障，nms 就会中断。
                beta 上的 Understudy 未运行。
                若主机已永久丢失，请替换它（understudy cluster invite beta --recover）。否则请在 beta (127.0.0.1) 上启动 Understudy：systemctl start understudy-node
                """);
    }

    @Test
    void theWitnessIsGone() {
        Seen seen = Seen.serving("alpha").lost("witness", "SILENT");
        reads(
                seen.headline(NO_AGES, part(alphaServes()), part(standby())),
                """
                nms is active on alpha, but witness is unreachable: if beta also fails, nms stops.
                witness is not responding: its host is down, or the network connection to it has failed.
                Check the host of witness (127.0.0.1) and its network connection.
                """,
                """
                nms 正在 alpha 上运行，但 witness 不可达：如果 beta 也发生故障，nms 就会中断。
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
                nms is DOWN: alpha, witness cannot be reached, and beta must not run it alone.
                A majority of two members is required, so that two nodes are never active at the same time.
                Either one is enough to restore the majority, and no data is lost. Repair the network, or start Understudy on witness at 127.0.0.1 (systemctl start understudy-witness) or on alpha at 127.0.0.1: systemctl start understudy-node
                """,
                """
                nms 已中断：无法连接 alpha, witness，而 beta 不得单独提供服务。
                需要两个成员构成多数，以免两个节点同时成为主用。
                恢复其中任一成员即可重新构成多数，且不会丢失数据。请修复网络，或在 witness (127.0.0.1) 上启动 Understudy（systemctl start understudy-witness），或在 alpha (127.0.0.1) 上启动：systemctl start understudy-node
                """);
    }

    @Test
    void theAskedNodeIsCutOff() {
        Seen seen = Seen.nobody().from("beta").lost("alpha", "SILENT").lost("witness", "SILENT");
        reads(
                seen.headline(NO_AGES, silent("alpha"), part(betaAlone())),
                """
                The state of nms is unknown: beta cannot reach alpha.
                It may be active on alpha, which beta cannot check.
                Check the status on alpha. If the instance is not active there, start alpha, witness or repair the network; it then recovers automatically.
                """,
                """
                nms 的状态未知：beta 无法连接 alpha。
                它可能正在 alpha 上运行，而 beta 无法确认。
                请在 alpha 上查看状态。如果实例未在那里运行，请启动 alpha, witness 或修复网络；随后会自动恢复。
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
                nms is DOWN and is not being recovered: li.wei put it into maintenance mode until 11:00 (new disk).
                Service disk on alpha was killed (signal 9).
                End maintenance mode; the instance is then restarted or failed over.
                [RELEASE]
                """,
                """
                nms 已中断，且不会自动恢复：li.wei 将其置于维护模式至 11:00（new disk）。
                alpha 上的服务 disk 被强行终止（信号 9）。
                请结束维护模式：随后实例会重启或故障转移。
                [RELEASE]
                """);
    }

    @Test
    void aServiceWasStoppedByHand() {
        reads(
                Seen.serving("alpha")
                        .stoppedByHand("alpha")
                        .stopRequested("web", "li.wei from 10.0.0.7")
                        .headline(NO_AGES, part(alphaServes()), part(standby())),
                """
                Service web of nms is DOWN: li.wei stopped it on alpha.
                It stays stopped until it is started manually or the instance is restarted.
                Start web when the work is finished: understudy service start nms web --node alpha
                [START_SERVICE]
                """,
                """
                nms 的服务 web 已中断：li.wei 在 alpha 上停止了它。
                在手动启动它或重新启动实例之前，它保持停止。
                工作完成后请启动 web：understudy service start nms web --node alpha
                [START_SERVICE]
                """);
    }

    @Test
    void theActiveNodeIsStoppedWithoutAHandover() {
        DrivenPair beta =
                DrivenPair.node(BETA, true, false).watching(null, entry(ALPHA, true, ALPHA, BETA));
        Seen seen = Seen.nobody().from("beta").lost("alpha", "GONE").parked().offering("FAILOVER");
        reads(
                seen.headline(NO_AGES, silent("alpha"), part(beta.contact(Contact.GONE))),
                """
                nms is DOWN: alpha was shut down without a handover.
                A stop without a handover does not trigger an automatic failover.
                It starts automatically when alpha is back. To run it on beta until then, fail over.
                [FAILOVER]
                """,
                """
                nms 已中断：alpha 已关闭，且未进行切换。
                不移交的停止不会触发自动故障转移。
                alpha 启动后它会自动恢复。若要在此期间由 beta 提供服务，请执行故障转移。
                [FAILOVER]
                """);
    }

    @Test
    void theActiveServerHangs() {
        Seen seen = Seen.serving("beta").from("beta").lost("alpha", "GONE").how("alpha", "HUNG");
        reads(
                seen.headline(NO_AGES, silent("alpha"), part(betaServes().contact(Contact.GONE))),
                """
                nms is active on beta; alpha failed and is restarting automatically. Until it is back, new data has only one copy.
                The server process on alpha hung; it was killed and is being restarted.
                No action is needed.
                """,
                """
                nms 正在 beta 上运行；alpha 发生故障，正在自动重启。在它恢复之前，新数据只有一份。
                alpha 上的服务器进程曾挂起，已被终止，正在重新启动。
                无需操作。
                """);
    }

    @Test
    void aColleagueAppliedAWrongConfiguration() {
        DrivenPair alpha =
                alphaServes().failing(Phrase.of("heard.service", "web", ServiceEnd.said(127)));
        Seen seen = Seen.serving("alpha").changedBy("li.wei", "web", 40).offering("RECOVER");
        reads(
                seen.headline(NO_AGES, part(alpha), triedInVain("beta")),
                """
                nms is DOWN: it failed, and no other node can take over.
                Service web on alpha exited with status 127. See its log: understudy service log nms web --node alpha
                li.wei changed the configuration 40 s ago (services[web]). If that is the cause, roll back: understudy config rollback 4.4
                """,
                """
                nms 已中断：它发生故障，且没有其他节点能接管。
                alpha 上的服务 web 以状态 127 退出。请查看其日志：understudy service log nms web --node alpha
                li.wei 在此前 40 秒更改了配置（services[web]）。如果原因在此，请回滚：understudy config rollback 4.4
                """);
    }

    @Test
    void allWereKilledAtOnce() {
        Map<String, String> outage =
                Map.of("from", "03:12:08", "to", "03:12:32", "seconds", "24", "cause", "OFF");
        Optional<InstanceName> nms = Optional.of(InstanceName.of("nms"));
        assertEquals(
                "nms was down from 03:12:08 to 03:12:32, 24 s: the nodes were offline.",
                Messages.in(Locale.ENGLISH).event("OUTAGE", nms, outage));
        assertEquals(
                "nms 从 03:12:08 到 03:12:32 中断，共 24 秒：各节点处于离线状态。",
                Messages.in(Locale.SIMPLIFIED_CHINESE).event("OUTAGE", nms, outage));
    }

    private static Headline atHome(Seen seen) {
        return seen.headline(NO_AGES, part(alphaServes()), part(standby()));
    }

    @Test
    void aReturnedHomeNodeIsNotCalledInSyncBeforeItIs() {
        DrivenPair alpha =
                DrivenPair.node(ALPHA, true, false).watching(BETA, entry(BETA, false, BETA));
        Seen seen = Seen.serving("beta").onlyInSync("beta").offering("FALLBACK");
        Headline headline = seen.headline(NO_AGES, part(alpha), part(betaServes()));
        assertEquals(
                "nms is active on beta; the replica on alpha is not in sync.",
                headline.what().text());
        assertNull(headline.remedy());
    }

    @Test
    void anInstanceWithoutDataIsNotSaidToHaveOneCopy() {
        Seen seen = Seen.serving("alpha").withoutData().lost("beta", "GONE");
        Headline headline =
                seen.headline(NO_AGES, part(alphaServes().contact(Contact.GONE)), silent("beta"));
        assertEquals("what.alone-last", headline.what().key());
    }

    @Test
    void aMemberThatIsRestartingIsNotToBeStartedForTheMajority() {
        Seen seen = Seen.nobody().from("beta").lost("alpha", "GONE").lost("witness", "GONE");
        Headline headline =
                seen.how("alpha", "RESTARTING")
                        .headline(NO_AGES, silent("alpha"), part(betaAlone()));
        assertEquals("next.no-majority", headline.next().key());
    }

    @Test
    void aStoppedServiceIsNotAttributedToWhoStoppedAnother() {
        Seen seen = Seen.serving("alpha").stoppedByHand("alpha").stopRequested("reports", "ann");
        assertEquals(
                "Service web of nms is DOWN: an operator stopped it on alpha.",
                atHome(seen).what().text());
    }

    @Test
    void aBrokenStartCommandWasJustApplied() {
        reads(
                atHome(Seen.serving("alpha").changeWaiting("web").changedBy("li.wei", "web", 5)),
                """
                nms is active on alpha; a change to web is not in effect on alpha yet.
                li.wei changed services[web]. The service still runs with its old settings. The next restart, failover or failback uses the new ones, and fails if they are wrong.
                Before any move, undo the change (understudy config rollback 4.4), or restart the service in a maintenance window. A restart interrupts its clients, and wrong settings cause an outage: understudy service restart nms web --node alpha
                """,
                """
                nms 正在 alpha 上运行；对 web 的更改尚未在 alpha 上生效。
                li.wei 更改了 services[web]。该服务仍按旧设置运行。下一次重启、故障转移或回切将使用新设置；若新设置有误，则会失败。
                在任何切换之前，请撤销更改（understudy config rollback 4.4），或在维护窗口重启该服务。重启会中断其客户端，设置有误则会导致停机：understudy service restart nms web --node alpha
                """);
    }

    @Test
    void radiusHangs() {
        Phrase hung = Phrase.of("heard.health-hung", 2);
        reads(
                atHome(Seen.serving("alpha").radius("alpha", "DOWN", hung)),
                """
                Service radius of nms is DOWN: it is not responding on alpha, the active node.
                Error: %s
                It is being restarted automatically. If it does not recover within a minute, see its log: understudy service log nms radius --node alpha
                """
                        .formatted(hung),
                """
                nms 的服务 radius 已中断：它在主用节点 alpha 上无响应。
                错误：%s
                它正在自动重启。若一分钟内未恢复，请查看其日志：understudy service log nms radius --node alpha
                """
                        .formatted(hung.in(Locale.SIMPLIFIED_CHINESE)));
    }

    @Test
    void theNodesHaveDifferentRadiusKeys() {
        Phrase differs = Phrase.of("heard.health-other-key", "beta");
        Phrase wrong = Phrase.of("heard.health-bad-key", "/etc/radius.key");
        Seen seen = Seen.serving("alpha").radius("alpha", "RUNNING", differs);
        assertEquals("next.align-keys", atHome(seen).next().key());
        reads(
                atHome(seen.radius("beta", "DOWN", wrong)),
                """
                nms is active on alpha; its service radius has failed on beta.
                The key /etc/radius.key on beta does not decrypt the secrets in the database.
                alpha has the original key. Copy its key file to /etc/radius.key on beta, then restart the service: understudy service restart nms radius --node beta
                """,
                """
                nms 正在 alpha 上运行；其服务 radius 在 beta 上发生故障。
                beta 上的密钥 /etc/radius.key 无法解密数据库中的机密。
                alpha 上是原始密钥。请将其密钥文件复制到 beta 上的 /etc/radius.key，然后重启服务：understudy service restart nms radius --node beta
                """);
    }

    private static String adviceWhenRadiusFailsFor(int seconds, Seen seen) {
        return seen.radius("alpha", "FAILED", ServiceEnd.said(1))
                .headline(
                        Map.of(Observed.FAILING + "radius", seconds * 1000L),
                        part(alphaServes()),
                        part(standby()))
                .next()
                .key();
    }

    private static Seen changed(String service, int seconds) {
        return Seen.serving("alpha").changedBy("li.wei", service, seconds);
    }

    @Test
    void aChangeIsBlamedOnlyIfItTouchedTheServiceShortlyBeforeItFailed() {
        assertEquals("next.roll-back", adviceWhenRadiusFailsFor(20, changed("radius", 30)));
        assertEquals("next.roll-back", adviceWhenRadiusFailsFor(3600, changed("radius", 3630)));
        assertEquals("next.fix-service", adviceWhenRadiusFailsFor(20, changed("web", 30)));
        assertEquals("next.fix-service", adviceWhenRadiusFailsFor(40, changed("radius", 30)));
        assertEquals("next.fix-service", adviceWhenRadiusFailsFor(20, changed("radius", 3600)));
    }

    private static Seen rolledBack(int seconds) {
        return Seen.serving("alpha")
                .rolledBack("radius", seconds)
                .changedBy("li.wei", "radius", 400);
    }

    @Test
    void aRollbackIsNeverBlamed() {
        assertEquals("next.rolled-back", adviceWhenRadiusFailsFor(60, rolledBack(10)));
        assertEquals("next.fix-service", adviceWhenRadiusFailsFor(5, rolledBack(10)));
        assertEquals("next.fix-service", adviceWhenRadiusFailsFor(300, rolledBack(200)));
        assertEquals(
                "next.change-waiting.SERVICE",
                atHome(rolledBack(10).changeWaiting("radius")).next().key());
    }

    private static List<ClusterView.Service> deskAfter(int endings) {
        return List.of(
                new ClusterView.Service(
                        "desk",
                        "alpha",
                        true,
                        "RUNNING",
                        0,
                        7L,
                        null,
                        "AUTOMATIC",
                        false,
                        null,
                        endings,
                        null,
                        null));
    }

    @Test
    void aCrashLoopDatesFromItsOwnFirstFailureAndEndsWhenTheServiceStaysUp() {
        FailureTimes times = new FailureTimes();
        Seen seen = Seen.serving("alpha").endingAgain("desk", "alpha", 4, 3);
        times.observe(deskAfter(1), List.of(), 0);
        times.observe(deskAfter(1), List.of(), 60_000);
        times.observe(deskAfter(2), List.of(), 100_000);
        times.observe(deskAfter(2), List.of(), 105_000);
        times.observe(deskAfter(4), List.of(), 110_000);
        Headline looping = seen.headline(times.ages(110_000), part(alphaServes()), part(standby()));
        assertEquals("service-unsteady", looping.situation());
        assertEquals(10_000L, looping.sinceMillis());
        times.observe(deskAfter(4), List.of(), 140_000);
        assertEquals(
                "normal",
                seen.headline(times.ages(140_000), part(alphaServes()), part(standby()))
                        .situation());
    }

    @Test
    void whileAFailedDatabaseCatchesUpTheCauseAndItsLogAreNamed() {
        DrivenPair alpha =
                DrivenPair.node(ALPHA, true, false).watching(BETA, entry(BETA, false, BETA));
        Seen seen =
                Seen.serving("beta")
                        .because("DATABASE_FAILURE")
                        .onlyInSync("beta")
                        .database("db")
                        .radius("alpha", "STARTING", Phrase.of("heard.health-starting"));
        assertEquals(
                "It was moved because the database failed on alpha. See its log:"
                        + " understudy service log nms database:db --node alpha",
                seen.headline(Map.of("DATABASE_FAILED", 5_000L), part(alpha), part(betaServes()))
                        .why()
                        .text());
    }

    @Test
    void aServiceStoppedOnTheStandbyIsStartedThere() {
        Headline headline =
                atHome(Seen.serving("alpha").radius("beta", "STOPPED", "it was stopped manually"));
        assertEquals(
                "Start radius when the work is finished: understudy service start nms radius --node beta",
                headline.next().text());
    }

    @Test
    void theRadiusPortIsInUseOnTheStandby() {
        reads(
                atHome(
                        Seen.serving("alpha")
                                .radius(
                                        "beta",
                                        "FAILED",
                                        Phrase.of("heard.health-port-unavailable"))),
                """
                nms is active on alpha; its service radius has failed on beta.
                Error: it cannot open its port, which another program is probably using
                Stop the program that uses the port on beta (ss -lntup lists it), then start the service again: understudy service restart nms radius --node beta
                """,
                """
                nms 正在 alpha 上运行；其服务 radius 在 beta 上发生故障。
                错误：无法打开其端口，该端口可能已被其他程序占用
                请停止 beta 上占用该端口的程序（可用 ss -lntup 查看），然后重新启动服务：understudy service restart nms radius --node beta
                """);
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

    @Test
    void aProcessThatHasJustFallenSilentIsNotCalledHung() {
        Headline headline =
                Seen.serving("alpha")
                        .lost("beta", "SILENT")
                        .how("beta", "HANGING")
                        .headline(
                                NO_AGES,
                                part(alphaServes().contact(Contact.SILENT)),
                                silent("beta"));
        assertEquals(
                "loss.UNRESPONSIVE next.wait", headline.why().key() + " " + headline.next().key());
    }

    @Test
    void aServiceOnBothNodesIsSaidToFailRepeatedlyAndToAnswerOnTheOtherNode() {
        assertEquals(
                "Service radius of nms is DOWN: it is not responding on alpha, the active node. It has failed 3 times recently. It still answers at the address of beta.",
                atHome(
                                Seen.serving("alpha")
                                        .radiusKilled("alpha", "DOWN", 3)
                                        .radius("beta", "RUNNING", null))
                        .what()
                        .text());
        assertEquals(
                "service-unsteady",
                atHome(Seen.serving("alpha").radiusKilled("alpha", "RUNNING", 3)).situation());
        assertEquals(
                "normal",
                atHome(Seen.serving("alpha").radiusKilled("alpha", "RUNNING", 2)).situation());
    }

    private static Headline afterAMoveAMinuteAgo(String condition, long failingMillis) {
        DrivenPair alpha =
                DrivenPair.node(ALPHA, true, false).watching(BETA, entry(BETA, false, ALPHA, BETA));
        return Seen.serving("beta")
                .because("CRITICAL_SERVICE_DOWN")
                .radiusKilled("alpha", condition, 4)
                .headline(
                        Map.of("TAKING_OVER", 60_000L, Observed.FAILING + "radius", failingMillis),
                        part(alpha),
                        part(betaServes()));
    }

    @Test
    void aServiceIsNamedAsTheCauseOfAMoveOnlyIfItFailedBeforeIt() {
        assertEquals(
                "nms is active on beta; its service radius has failed on alpha. That failure moved the instance.",
                afterAMoveAMinuteAgo("FAILED", 70_000).what().text());
        assertEquals(
                "It was moved because service radius failed on alpha. See its log: understudy service log nms radius --node alpha",
                afterAMoveAMinuteAgo("RUNNING", 70_000).why().text());
        assertEquals("what.service-failed", afterAMoveAMinuteAgo("FAILED", 5_000).what().key());
    }

    @Test
    void theAdviceToRollBackStaysDuringAMove() {
        Headline headline =
                Seen.nobody()
                        .unservedFor(900)
                        .endingAgain("web", "alpha", 1, 127)
                        .changedBy("li.wei", "web", 40)
                        .headline(Map.of(Observed.FAILING + "web", 9_000L), part(standby()));
        assertEquals("nms is being started or moved; this takes seconds.", headline.what().text());
        assertEquals("next.roll-back", headline.next().key());
    }

    @Test
    void aDiffOfALongCommandShowsOnlyTheWordsAroundTheChange() {
        String command =
                "[java, -Xmx64m, -cp, /opt/desk/lib/desk.jar, org.example.desk.%s, --port, 8080, --verbose]";
        assertEquals(
                "~ start: ... /opt/desk/lib/desk.jar, org.example.desk.Main, --port, ... -> ... /opt/desk/lib/desk.jar, org.example.desk.Mian, --port, ...",
                new Change(
                                Change.Kind.CHANGED,
                                "start",
                                command.formatted("Main"),
                                command.formatted("Mian"))
                        .line());
    }

    @Test
    void aRequestInChineseHasNoEnglishWords() {
        String text =
                Messages.in(Locale.SIMPLIFIED_CHINESE)
                        .event(
                                "OPERATOR_REQUEST",
                                Optional.of("nms"),
                                Map.of(
                                        "by",
                                        "ann from 10.0.0.7",
                                        "operation",
                                        "start web",
                                        "comment",
                                        ""));
        assertEquals("ann (10.0.0.7) 请求对 nms 执行 启动服务 web", text);
    }
}
