package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.AlarmView;
import io.understudy.core.view.ClusterView;
import io.understudy.systemtests.Command;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.Load;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the operator of two servers reads while large packets between them are dropped. */
@Tag("system")
@Tag("slow")
@Order(19)
class MtuBlackHoleIT {

    private static final String CODE = "MTU_BLACK_HOLE";

    @Test
    void statusNamesItOnBothNodesUntilTheRepair() throws IOException {
        try (LabPair.Shared shared = new LabPair.Shared()) {
            shared.run(LabArbiter.SHARE, "mtu", MtuBlackHoleIT::dropLargePackets);
        }
    }

    private static void dropLargePackets(LabPair pair) throws IOException {
        String active = pair.awaitReady();
        try (Load load = pair.cluster().load()) {
            for (String node : Layout.NODES) {
                nft(
                        pair,
                        node,
                        """
                        table ip hole {
                          chain in {
                            type filter hook prerouting priority -500;
                            ip saddr %s meta length > 1000 drop
                          }
                        }
                        """
                                .formatted(Wires.address(Layout.other(node))));
            }
            String standby = Layout.other(active);
            pair.await("the promise is withdrawn", () -> !instance(pair, standby).promotable());
            assertFalse(
                    has(pair, standby, alarm -> alarm.code().equals("report-stale")),
                    "the standby promised a takeover until the last report had expired");
            assertEquals(List.of(active), instance(pair, standby).inSync());
            for (String node : Layout.NODES) {
                pair.await(
                        node + " misses the reports, and knows why",
                        () -> has(pair, node, MtuBlackHoleIT::explainsMissingReports));
            }
            for (String node : Layout.NODES) {
                String status = status(pair, node);
                for (String text :
                        List.of(
                                "Small packets pass between alpha and beta, but large ones do not",
                                "above about 1000 bytes are dropped silently in both directions",
                                "the MTU of the interface on alpha is 1500",
                                "run on alpha: ping -M do -s 1472 10.77.0.2")) {
                    assertTrue(status.contains(text), status);
                }
                assertFalse(status.contains("disks") || status.contains("power"), status);
                assertTrue(status.contains(standby + " cannot take over"), status);
            }

            Layout.NODES.forEach(node -> nft(pair, node, "delete table ip hole"));
            assertEquals(active, pair.awaitReady());
            for (String node : Layout.NODES) {
                pair.await(
                        "the alarm clears on " + node,
                        () -> !has(pair, node, alarm -> CODE.equals(alarm.code())));
                assertFalse(status(pair, node).contains("MTU"));
            }
            load.finish().assertGood();
        }
    }

    private static ClusterView.Instance instance(LabPair pair, String node) {
        return pair.cluster().instance(node).orElseThrow();
    }

    private static boolean explainsMissingReports(AlarmView alarm) {
        return alarm.code().equals("report-stale") && CODE.equals(alarm.hiddenBy());
    }

    private static boolean has(LabPair pair, String node, Predicate<AlarmView> wanted) {
        return pair.cluster().status(node).stream()
                .flatMap(view -> view.alarms().stream())
                .anyMatch(wanted);
    }

    /** Returns the command's output as one line, whatever its exit status. */
    private static String status(LabPair pair, String node) throws IOException {
        Layout layout = pair.cluster().layout();
        String token = layout.token(node).toString();
        List<String> words = List.of("status", "--url", layout.url(node), "--token-file", token);
        String output = Command.run(pair.cluster().distribution(), LabPair.LIMIT, words).output();
        System.out.println(output);
        assertTrue(output.contains(Layout.INSTANCE), output);
        return output.replaceAll("\\s+", " ");
    }

    private static void nft(LabPair pair, String node, String rules) {
        Tool.run(rules + "\n", pair.lab().place(node).command(List.of("nft", "-f", "-")));
    }
}
