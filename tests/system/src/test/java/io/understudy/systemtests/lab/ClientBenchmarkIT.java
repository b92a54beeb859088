package io.understudy.systemtests.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.os.io.ResourceStack;
import io.understudy.presence.bench.ChatSite;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.Load;
import io.understudy.systemtests.NodeServer;
import io.understudy.systemtests.PartServices;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures real clients on two servers. {@code bin/benchmark clients} repeats each fault five
 * times.
 */
@Tag("system")
@Tag("slow")
@Order(19)
class ClientBenchmarkIT {
    private record Trial(int failed, Duration reset, Duration outage) {}

    private final Map<String, List<Trial>> trials = new TreeMap<>();

    @Test
    void everyClientWorksAgainAfterAPowerLossAndASwitchover() throws IOException {
        try (LabPair.Shared shared = new LabPair.Shared(NodeServer.PAYARA)) {
            shared.run(LabArbiter.GATEWAY, "client-benchmark", this::measure);
        }
        System.out.println(
                "| fault | client | errors | reset, ms after the takeover | working, ms after the fault |");
        trials.forEach(
                (row, all) ->
                        System.out.printf(
                                "| %s | %d | %d | %d |%n",
                                row,
                                all.stream()
                                        .map(Trial::failed)
                                        .sorted()
                                        .toList()
                                        .get(all.size() / 2),
                                RepeatedFigure.median(all, Trial::reset),
                                RepeatedFigure.median(all, Trial::outage)));
    }

    private void measure(LabPair pair) throws Exception {
        RealClients real = new RealClients(pair.lab());
        ChatSite site = new ChatSite(real.directory().resolve("site"));
        pair.cluster()
                .apply(
                        PartServices.with(
                                        real.withMariaDb(real.webGroup()),
                                        "presence",
                                        site.settings(""))
                                .replace(
                                        "    databases:\n",
                                        "      - { name: users, kind: users, delay: 30s }\n    databases:\n"));
        awaitChat(pair);
        assertEquals(
                200,
                pair.cluster()
                        .node(Layout.ALPHA)
                        .part(
                                "POST",
                                "presence/users/ann",
                                "{\"password\":\"" + ChatSite.PASSWORD + "\"}")
                        .status());
        for (int run = 0;
                run < Integer.parseInt(System.getenv().getOrDefault("UNDERSTUDY_TEST_RUNS", "1"));
                run++) {
            strike(pair, site, true);
            strike(pair, site, false);
        }
    }

    private static void awaitChat(LabPair pair) {
        PartServices.await(
                pair.cluster().node(pair.awaitReady()),
                "presence",
                LabPair.LIMIT,
                state -> state.findValuesAsText("linked").equals(List.of("true", "true")));
    }

    private void strike(LabPair pair, ChatSite site, boolean powerLoss) throws Exception {
        RealClients real = new RealClients(pair.lab());
        String active = pair.awaitReady();
        long start = System.nanoTime();
        try (ResourceStack open = new ResourceStack();
                Load load = pair.cluster().load()) {
            List<ClientLoop> clients =
                    List.of(
                            real.libpq(Lab.VIRTUAL_4, 5),
                            real.libpq(Lab.VIRTUAL_6, 5),
                            RealClients.jdbc(open.add(real.pool())),
                            RealClients.mariaDb(),
                            RealClients.idle(8000),
                            RealClients.xmpp(site, "ann"),
                            ClientLoop.requests("curl", RealClients.curl(RealClients.URL)));
            clients.forEach(open::add);
            clients.forEach(client -> client.awaitServed(start));
            Await.pass(Duration.ofSeconds(4));
            long fault = System.nanoTime();
            if (powerLoss) {
                pair.lab().cutPower(active);
            } else {
                assertEquals(202, pair.cluster().node(active).act("switchover").status());
            }
            long takeover = real.awaitAddress(Layout.other(active));
            for (ClientLoop client : clients) {
                long served = client.awaitServed(takeover);
                long reset = Math.max(takeover, client.lastUser(fault, true).orElse(takeover));
                trials.computeIfAbsent(
                                (powerLoss ? "power loss | " : "switchover | ") + client.name,
                                row -> new ArrayList<>())
                        .add(
                                new Trial(
                                        client.failuresSince(fault).size(),
                                        Duration.ofNanos(reset - takeover),
                                        Duration.ofNanos(served - fault)));
            }
            load.awaitWritesAfter(takeover, LabPair.LIMIT);
            load.finish().assertGood();
        }
        if (powerLoss) {
            pair.boot(active);
        }
        awaitChat(pair);
    }
}
