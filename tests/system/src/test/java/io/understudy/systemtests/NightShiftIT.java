package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.view.ClusterView;
import io.understudy.web.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Twelve incidents of a night, each caused on a real pair: the first lines of page, {@code status}
 * and {@code explain} say who serves, since when, what is wrong and why, and the next step, which
 * is then taken. Each ends with the pair whole again; those about the configuration come last, as
 * for minutes every failure is told with the change before it.
 */
@Tag("slow")
@Order(8)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterExtension.class)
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
        reader.reads(
                "08-stopped-by-hand",
                cluster,
                Layout.ALPHA,
                "service-stopped",
                """
                Service ticket-desk of play is DOWN: an operator stopped it on alpha.
                Start ticket-desk when the work is done.
                """,
                """
                play 的服务 ticket-desk 已中断：操作员在 alpha 上停止了它。
                工作完成后请启动 ticket-desk。
                """);
        reader.page(cluster, Layout.ALPHA).click(".banner [data-do=START_SERVICE]");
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
                        play is DOWN, and held for maintenance by li.wei until …: nothing is done about it.
                        Service ticket-desk on alpha was killed (signal 9).
                        Release it: then it is started again or taken over.
                        """,
                        """
                        play 已中断，且由 li.wei 为维护而保留至 …：系统不会处理。
                        alpha 上的服务 ticket-desk 被强行终止（信号 9）。
                        请解除保留：随后它会重新启动或被接管。
                        """);
        reader.does(cluster, Layout.ALPHA, next);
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
                        beta serves play; alpha is ready again, and nothing is missing.
                        It was moved because the database failed on alpha.
                        There is no hurry: move it back to alpha at a quiet hour.
                        """,
                        """
                        beta 为 play 提供服务；alpha 已重新就绪，什么都不缺。
                        因 alpha 上的数据库故障而移动。
                        不急：在空闲时段将其移回 alpha。
                        """);
        reader.does(cluster, Layout.BETA, next);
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
                alpha serves play, but witness is missing: if beta fails too, play stops.
                Understudy has ended on witness.
                Start Understudy on witness (…): systemctl start understudy-witness
                """,
                """
                alpha 为 play 提供服务，但 witness 缺失：如果 beta 也发生故障，play 就会中断。
                witness 上的 Understudy 已结束。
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
                alpha serves play, and nobody stands by: beta is missing. If witness fails too, play stops.
                Understudy has ended on beta.
                Start Understudy on beta (…): systemctl start understudy-node
                """,
                """
                alpha 为 play 提供服务，但无人待命：beta 缺失。如果 witness 也发生故障，play 就会中断。
                beta 上的 Understudy 已结束。
                在 beta (…) 上启动 Understudy：systemctl start understudy-node
                """);
        cluster.killNodes(List.of(Layout.WITNESS));
        reader.reads(
                "06-standby-and-witness-gone",
                cluster,
                Layout.ALPHA,
                "no-majority",
                """
                play is DOWN: beta, witness cannot be reached, and alpha must not serve alone.
                Start beta, witness, or mend the network: play then comes back by itself, and nothing is lost.
                """,
                """
                play 已中断：无法连接 beta, witness，而 alpha 不得单独提供服务。
                启动 beta, witness，或修复网络：play 随后会自行恢复，不会丢失任何数据。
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
                beta serves play; alpha failed and is coming back by itself.
                The server of alpha ended and is being started again.
                Nothing needs to be done.
                """,
                """
                beta 为 play 提供服务；alpha 发生故障，正在自行恢复。
                alpha 的服务器已结束，正在重新启动。
                无需操作。
                """);
        cluster.awaitWhole(Layout.BETA);
    }

    /** The instance is still where the incident before has brought it, and so goes home. */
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
                (active.equals(Layout.ALPHA) ? "home" : "standby") + "-back-soon",
                """
                %s serves play; %s failed and is coming back by itself.
                The server of %2$s hung; it was ended and is being started again.
                Nothing needs to be done.
                """
                        .formatted(other, active),
                """
                %s 为 play 提供服务；%s 发生故障，正在自行恢复。
                %2$s 的服务器曾挂起，已被终止，正在重新启动。
                无需操作。
                """
                        .formatted(other, active));
        cluster.awaitWhole(other);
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
                        It comes back by itself with alpha. To serve it on beta meanwhile, say failover.
                        """,
                        """
                        play 已中断：alpha 已关闭，且未进行切换。
                        alpha 启动后它会自行恢复。若要在此期间由 beta 提供服务，请执行故障转移。
                        """);
        assertTrue(alpha.awaitEnd(LIMIT).isPresent(), alpha::lastWords);
        reader.does(cluster, Layout.BETA, next);
        cluster.awaitServing(Layout.BETA, LIMIT);
        alpha.start();
        cluster.bringHome();
    }

    @Test
    @Order(9)
    void allAreKilledAtOnce(Cluster cluster) throws Exception {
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
        reader.readsEvent(
                "12-all-killed",
                cluster,
                Layout.ALPHA,
                "Nobody served play from … the nodes were off.",
                "各节点已关闭。");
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
                        Service fee-desk on alpha ended with status 3. Read its last words there: understudy log play fee-desk
                        li.wei changed the configuration … s ago (services). If that is the cause, go back: understudy apply --previous
                        """,
                        """
                        play 反复发生故障：其服务 fee-desk 已发生 … 次故障。
                        alpha 上的服务 fee-desk 以状态 3 结束。请在该节点上查看它最后的输出：understudy log play fee-desk
                        li.wei 在此前 … 秒更改了配置（services）。如果原因在此，请退回：understudy apply --previous
                        """);
        String log = WokenReader.run(cluster, Layout.ALPHA, "log", Layout.INSTANCE, "fee-desk");
        assertTrue(log.contains("cannot read table fees"), log);
        reader.does(cluster, Layout.ALPHA, next);
        cluster.bringHome();
    }

    @Test
    @Order(11)
    void aColleagueAppliesAWrongConfiguration(Cluster cluster) throws Exception {
        String group = Files.readString(cluster.layout().groupFile());
        cluster.apply(group.replace("cli.demo.TicketDesk", "cli.demo.TicketDisk"));
        // A service goes on as it was started, until it fails for any reason.
        Host.signal("KILL", desk(cluster, Layout.ALPHA));
        String next =
                reader.reads(
                        "11-wrong-configuration",
                        cluster,
                        Layout.ALPHA,
                        "failed-mode",
                        """
                        play is DOWN: it failed, and no other node can take it.
                        Service ticket-desk on … ended with status 1. Read its last words there: understudy log play ticket-desk
                        li.wei changed the configuration … s ago (services). If that is the cause, go back: understudy apply --previous
                        """,
                        """
                        play 已中断：它发生故障，且没有其他节点能接管。
                        … 上的服务 ticket-desk 以状态 1 结束。请在该节点上查看它最后的输出：understudy log play ticket-desk
                        li.wei 在此前 … 秒更改了配置（services）。如果原因在此，请退回：understudy apply --previous
                        """);
        reader.does(cluster, Layout.ALPHA, next);
        cluster.bringHome();
    }

    /** The others live, so for all that alpha can know one of them may serve. */
    @Test
    @Order(12)
    void theAskedNodeIsCutOff(Cluster cluster) throws Exception {
        List<Long> others = List.of(cluster.server(Layout.BETA), cluster.server(Layout.WITNESS));
        others.forEach(cluster::stop);
        reader.reads(
                "13-cut-off",
                cluster,
                Layout.ALPHA,
                "cut-off",
                """
                From alpha nobody can tell whether play is served: beta cannot be reached.
                beta may be serving it where alpha cannot see that.
                Look at beta itself. If it does not serve there, start beta, witness, or mend the network: it then comes back by itself.
                """,
                """
                从 alpha 无法得知 play 是否有节点提供服务：无法连接 beta。
                beta 可能正在为其提供服务，只是 alpha 看不到。
                请直接查看 beta。如果那里也没有提供服务，请启动 beta, witness，或修复网络：随后会自行恢复。
                """);
        others.forEach(cluster::cont);
        cluster.bringHome();
    }
}
