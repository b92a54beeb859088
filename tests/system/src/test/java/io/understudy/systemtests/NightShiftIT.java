package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.view.ClusterView;
import io.understudy.web.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Night-shift incidents 1 to 12 and a node that is cut off, each caused on a real pair: the first
 * lines of page, {@code status} and {@code explain} give the state, the start time, the cause and
 * the next step, whose command is then run as printed, on the other node where there is one. Each
 * ends without an alarm.
 *
 * <p>{@link ServiceHealthIT} causes the incidents that need a running RADIUS server:
 *
 * <ul>
 *   <li>13, RADIUS hangs: {@code hungServiceIsReportedAndRestarted}
 *   <li>14, the nodes have different keys: {@code wrongKeyIsReportedAndTheAdviceFixesIt}
 *   <li>15, its port is in use on one node: {@code portInUseOnTheStandbyIsNamedAndTheAdviceFixesIt}
 * </ul>
 */
@Tag("slow")
@Order(8)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.OnPayara.class)
class NightShiftIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String DESK = "ticket-desk";

    /** It runs for a moment each time, so that it is not given up. */
    private static final String CRASHING =
            """
                  - name: fee-desk
                    kind: process
                    start: ["/bin/sh", "-c", "sleep 1; echo cannot read table fees; exit 3"]
                    after: []
                    restarts: 100
                    critical: true
                databases:
            """;

    @TempDir private static Path profiles;
    private static WokenReader reader;

    @BeforeAll
    static void whereThereIsABrowser() {
        assumeTrue(Browser.program().isPresent(), "this host has no Chromium");
        reader = new WokenReader(profiles);
    }

    @AfterEach
    void theAlarmsClear(Cluster cluster) {
        Advice.awaitNoAlarm(cluster);
    }

    @AfterAll
    static void close() {
        if (reader != null) {
            reader.close();
        }
    }

    private static long desk(Cluster cluster, String node) {
        return Await.value(
                DESK + " runs on " + node,
                LIMIT,
                cluster::describe,
                () ->
                        cluster.instance(node).stream()
                                .flatMap(i -> i.services().stream())
                                .filter(s -> s.name().equals(DESK) && s.node().equals(node))
                                .filter(s -> s.condition().equals("RUNNING") && s.pid() != null)
                                .map(ClusterView.Service::pid)
                                .findFirst());
    }

    private static boolean isServed(Cluster cluster, String node) {
        return cluster.instance(node).filter(i -> node.equals(i.active())).isPresent();
    }

    @Test
    @Order(1)
    void aServiceIsStoppedByHand(Cluster cluster) throws Exception {
        cluster.bringHome();
        WokenReader.run(cluster, Layout.ALPHA, "service", "stop", Layout.INSTANCE, DESK, "--yes");
        String user = System.getProperty("user.name");
        String next =
                reader.reads(
                        "08-stopped-by-hand",
                        cluster,
                        Layout.ALPHA,
                        "service-stopped",
                        """
                Service ticket-desk of play is DOWN: %s stopped it on alpha.
                Start ticket-desk when the work is finished: understudy service start play ticket-desk --node alpha
                """
                                .formatted(user),
                        """
                play 的服务 ticket-desk 已中断：%s 在 alpha 上停止了它。
                工作完成后请启动 ticket-desk：understudy service start play ticket-desk --node alpha
                """
                                .formatted(user));
        Advice.run(cluster, Layout.BETA, next);
        Advice.awaitNoAlarm(cluster);

        WokenReader.run(cluster, Layout.BETA, "service", "stop", Layout.INSTANCE, DESK);
        reader.page(cluster, Layout.BETA).click(".banner [data-do=START_SERVICE]");
        cluster.awaitNormal();
    }

    @Test
    @Order(2)
    void aColleagueHoldsItAndThenTheServiceDies(Cluster cluster) throws Exception {
        cluster.node(Layout.ALPHA).hold("1h", "a new disk");
        Host.signal("KILL", desk(cluster, Layout.ALPHA));
        String next =
                reader.reads(
                        "07-held",
                        cluster,
                        Layout.ALPHA,
                        "held-down",
                        """
                        play is DOWN and is not being recovered: li.wei put it into maintenance mode until … (a new disk).
                        Service ticket-desk on alpha was killed (signal 9).
                        End maintenance mode; the instance is then restarted or failed over.
                        """,
                        """
                        play 已中断，且不会自动恢复：li.wei 将其置于维护模式至 …（a new disk）。
                        alpha 上的服务 ticket-desk 被强行终止（信号 9）。
                        请结束维护模式：随后实例会重启或故障转移。
                        """);
        Advice.run(cluster, Layout.BETA, next);
        cluster.bringHome();
    }

    @Test
    @Order(3)
    void theDatabaseIsKilled(Cluster cluster) throws Exception {
        Host.signal("KILL", cluster.postgres(Layout.ALPHA));
        String next =
                reader.reads(
                        "03-database-killed",
                        cluster,
                        Layout.BETA,
                        "waits-for-fallback",
                        """
                        play is active on beta; alpha is in sync and ready for failback.
                        It was moved because the database failed on alpha.
                        Not urgent: fail back to alpha in a maintenance window.
                        """,
                        """
                        play 正在 beta 上运行；alpha 已同步，可以回切。
                        因 alpha 上的数据库故障而移动。
                        不紧急：请在维护窗口回切到 alpha。
                        """);
        String why = WokenReader.await(cluster, Layout.BETA, "waits-for-fallback").why().text();
        String log = Advice.run(cluster, Layout.BETA, why);
        assertTrue(log.contains("database system"), log);
        Advice.run(cluster, Layout.ALPHA, next);
        cluster.awaitNormal();
    }

    @Test
    @Order(4)
    void theWitnessIsGone(Cluster cluster) throws Exception {
        cluster.killNodes(List.of(Layout.WITNESS));
        reader.reads(
                "05-witness-gone",
                cluster,
                Layout.ALPHA,
                "not-redundant",
                """
                play is active on alpha, but witness is unreachable: if beta also fails, play stops.
                Understudy is not running on witness.
                Start Understudy on witness (…): systemctl start understudy-witness
                """,
                """
                play 正在 alpha 上运行，但 witness 不可达：如果 beta 也发生故障，play 就会中断。
                witness 上的 Understudy 未运行。
                在 witness (…) 上启动 Understudy：systemctl start understudy-witness
                """);
        cluster.member(Layout.WITNESS).start();
        cluster.awaitNormal();
    }

    @Test
    @Order(5)
    void theStandbyIsGoneAndThenTheWitnessToo(Cluster cluster) throws Exception {
        cluster.killNodes(List.of(Layout.BETA));
        reader.reads(
                "04-standby-gone",
                cluster,
                Layout.ALPHA,
                "standby-down",
                """
                play is active on alpha without a standby: beta is unreachable, so new data has only one copy. If witness also fails, play stops.
                Understudy is not running on beta.
                replace it (understudy cluster invite beta --recover). Otherwise start Understudy on beta (…): systemctl start understudy-node
                """,
                """
                play 正在 alpha 上运行，但没有备用节点：beta 不可达，新数据只有一份。如果 witness 也发生故障，play 就会中断。
                beta 上的 Understudy 未运行。
                在 beta (…) 上启动 Understudy：systemctl start understudy-node
                """);
        cluster.killNodes(List.of(Layout.WITNESS));
        reader.reads(
                "06-standby-and-witness-gone",
                cluster,
                Layout.ALPHA,
                "no-majority",
                """
                play is DOWN: beta, witness cannot be reached, and alpha must not run it alone.
                Either one is enough to restore the majority, and no data is lost. Repair the network, or start Understudy on witness at … (systemctl start understudy-witness) or on beta at …: systemctl start understudy-node
                """,
                """
                play 已中断：无法连接 beta, witness，而 alpha 不得单独提供服务。
                恢复其中任一成员即可重新构成多数，且不会丢失数据。请修复网络，或在 witness (…) 上启动 Understudy（systemctl start understudy-witness），或在 beta (…) 上启动：systemctl start understudy-node
                """);
        cluster.startAll(List.of(Layout.BETA, Layout.WITNESS));
        cluster.awaitNormal();
    }

    @Test
    @Order(6)
    void theActiveServerIsKilled(Cluster cluster) throws Exception {
        reader.page(cluster, Layout.BETA);
        Host.signal("KILL", cluster.server(Layout.ALPHA));
        reader.reads(
                "01-active-killed",
                cluster,
                Layout.BETA,
                "home-back-soon",
                """
                play is active on beta; alpha failed and is restarting automatically. Until it is back, new data has only one copy.
                The server process on alpha exited and is being restarted.
                No action is needed.
                """,
                """
                play 正在 beta 上运行；alpha 发生故障，正在自动重启。
                alpha 上的服务器进程已退出，正在重新启动。
                无需操作。
                """);
        cluster.awaitWhole(Layout.BETA);
        cluster.bringHome();
    }

    @Test
    @Order(7)
    void theActiveServerHangs(Cluster cluster) throws Exception {
        String active = cluster.active();
        String other = Layout.other(active);
        reader.page(cluster, other);
        cluster.stop(cluster.server(active));
        reader.reads(
                "10-active-hangs",
                cluster,
                other,
                "home-back-soon",
                """
                play is active on %s; %s failed and is restarting automatically.
                The server process on %2$s hung; it was killed and is being restarted.
                No action is needed.
                """
                        .formatted(other, active),
                """
                play 正在 %s 上运行；%s 发生故障，正在自动重启。
                %2$s 上的服务器进程曾挂起，已被终止，正在重新启动。
                无需操作。
                """
                        .formatted(other, active));
        cluster.awaitWhole(other);
        assertEquals(
                "It was moved because the server process on alpha hung.",
                WokenReader.await(cluster, other, "waits-for-fallback").why().text());
        cluster.bringHome();
    }

    @Test
    @Order(8)
    void theActiveHostIsRebooted(Cluster cluster) throws Exception {
        Member alpha = cluster.member(Layout.ALPHA);
        alpha.askToStop();
        String next =
                reader.reads(
                        "09-reboot",
                        cluster,
                        Layout.BETA,
                        "node-stopped",
                        """
                        play is DOWN: alpha was shut down without a handover.
                        It starts automatically when alpha is back. To run it on beta until then, recover it.
                        """,
                        """
                        play 已中断：alpha 已关闭，且未进行切换。
                        alpha 启动后它会自动恢复。若要在此期间由 beta 提供服务，
                        """);
        assertTrue(alpha.awaitEnd(LIMIT).isPresent(), alpha::lastWords);
        Advice.run(cluster, Layout.BETA, next);
        cluster.awaitServing(Layout.BETA, LIMIT);
        alpha.start();
        cluster.bringHome();
    }

    @Test
    @Order(9)
    void allAreKilledAtOnce(Cluster cluster) throws Exception {
        // A node records every 5 s that the instance is up, and the last test has just moved it.
        Await.pass(Duration.ofSeconds(7));
        long before = cluster.node(Layout.ALPHA).told("OUTAGE");
        cluster.killNodes(Layout.MEMBERS);
        cluster.startAll(Layout.MEMBERS);
        Await.until(
                "a node serves again",
                Cluster.SETTLE,
                cluster::describe,
                () -> Layout.NODES.stream().anyMatch(node -> isServed(cluster, node)));
        cluster.bringHome();
        cluster.node(Layout.ALPHA).awaitTold("OUTAGE", before + 1);
        String what = WokenReader.await(cluster, Layout.ALPHA, "normal").what().text();
        assertTrue(what.contains("An outage ended"), what);
        reader.readsEvent(
                "12-all-killed",
                cluster,
                Layout.ALPHA,
                "play was down from … the nodes were offline.",
                "各节点处于离线状态。");
    }

    @Test
    @Order(10)
    void aServiceCrashesAgainAndAgain(Cluster cluster) throws Exception {
        String group = Files.readString(cluster.layout().groupFile());
        cluster.apply(group.replace("    databases:\n", CRASHING));
        String next =
                reader.reads(
                        "02-service-crashes",
                        cluster,
                        Layout.ALPHA,
                        "service-unsteady",
                        """
                        play keeps failing: its service fee-desk has failed … times.
                        Service fee-desk on alpha exited with status 3. See its log: understudy service log play fee-desk
                        li.wei changed the configuration … s ago (services[…]). If that is the cause, roll back: understudy config rollback …
                        """,
                        """
                        play 反复发生故障：其服务 fee-desk 已发生 … 次故障。
                        alpha 上的服务 fee-desk 以状态 3 退出。请查看其日志：understudy service log play fee-desk
                        li.wei 在此前 … 秒更改了配置（services[…]）。如果原因在此，请回滚：understudy config rollback …
                        """);
        String log =
                Advice.run(
                        cluster,
                        Layout.BETA,
                        Advice.await(cluster, Layout.BETA, "roll back").alarm().why().text());
        assertTrue(log.contains("cannot read table fees"), log);
        Advice.run(cluster, Layout.BETA, next);
        cluster.bringHome();
    }

    @Test
    @Order(11)
    void aColleagueAppliesAWrongConfiguration(Cluster cluster) throws Exception {
        String group = Files.readString(cluster.layout().groupFile());
        String broken = group.replace("cli.demo.TicketDesk", "cli.demo.TicketDisk");
        cluster.apply(broken);
        reader.reads(
                "11-change-not-in-effect",
                cluster,
                Layout.ALPHA,
                "change-waiting",
                """
                play is active on alpha; a change to ticket-desk is not in effect on alpha yet.
                li.wei changed services[ticket-desk].
                Before any move, undo the change (understudy config rollback …), or restart the service … wrong settings cause an outage
                """,
                """
                play 正在 alpha 上运行；对 ticket-desk 的更改尚未在 alpha 上生效。
                在任何切换之前，请撤销更改（understudy config rollback …），或在维护窗口重启该服务
                """);
        Advice.await(cluster, Layout.ALPHA, "undo the change").followOn(Layout.BETA);
        Advice.awaitNoAlarm(cluster);

        long database = cluster.postgres(Layout.ALPHA);
        cluster.apply(broken);
        WokenReader.await(cluster, Layout.ALPHA, "change-waiting");
        String failed =
                WokenReader.run(
                        1, cluster, Layout.BETA, "service", "restart", "play", "ticket-desk");
        assertTrue(failed.contains("first start with new settings"), failed);
        Advice.await(cluster, Layout.BETA, "If that is the cause").followOn(Layout.BETA);
        cluster.awaitNormal();
        assertEquals(database, cluster.postgres(Layout.ALPHA), "the instance has moved");

        cluster.apply(broken);
        WokenReader.await(cluster, Layout.ALPHA, "change-waiting");
        // A service goes on as it was started, until it fails for any reason.
        Host.signal("KILL", desk(cluster, Layout.ALPHA));
        String next =
                reader.reads(
                        "11-wrong-configuration",
                        cluster,
                        Layout.ALPHA,
                        "failed-mode",
                        """
                        play is DOWN: it failed, and no other node can take over.
                        Service ticket-desk on … exited with status 1. See its log: understudy service log play ticket-desk
                        li.wei changed the configuration … s ago (services[…]). If that is the cause, roll back: understudy config rollback …
                        """,
                        """
                        play 已中断：它发生故障，且没有其他节点能接管。
                        … 上的服务 ticket-desk 以状态 1 退出。请查看其日志：understudy service log play ticket-desk
                        li.wei 在此前 … 秒更改了配置（services[…]）。如果原因在此，请回滚：understudy config rollback …
                        """);
        Browser page = reader.page(cluster, Layout.BETA);
        page.click(".banner a[href*=rollback]");
        page.click("#ask[open] button.main");
        cluster.bringHome();
        // Following the advice a second time must not bring the broken command back.
        Advice.run(cluster, Layout.BETA, next);
        assertFalse(
                WokenReader.run(cluster, Layout.ALPHA, "config", "show").contains("TicketDisk"));
    }

    /** The others live, so for all that alpha can know one of them may serve. */
    @Test
    @Order(12)
    void theAskedNodeIsCutOff(Cluster cluster) throws Exception {
        List<Long> others = List.of(cluster.server(Layout.BETA), cluster.server(Layout.WITNESS));
        others.forEach(cluster::stop);
        reader.reads(
                "cut-off",
                cluster,
                Layout.ALPHA,
                "cut-off",
                """
                The state of play is unknown: alpha cannot reach beta.
                It may be active on beta, which alpha cannot check.
                Check the status on beta. If the instance is not active there, start beta, witness or repair the network; it then recovers automatically.
                """,
                """
                play 的状态未知：alpha 无法连接 beta。
                它可能正在 beta 上运行，而 alpha 无法确认。
                请在 beta 上查看状态。如果实例未在那里运行，请启动 beta, witness 或修复网络；随后会自动恢复。
                """);
        others.forEach(cluster::cont);
        cluster.bringHome();
    }
}
