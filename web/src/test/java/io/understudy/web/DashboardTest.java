package io.understudy.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.capacity.ConnectionUsage;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ClientView;
import io.understudy.core.view.AvailabilityView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.MoveView;
import io.understudy.json.Json;
import io.understudy.node.availability.AvailabilityHistory;
import io.understudy.text.Phrase;
import io.understudy.web.browser.Browser;
import io.understudy.web.node.Pair;
import io.understudy.web.node.RememberingNode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard and the availability report, over HTTP and in a real browser. */
class DashboardTest {

    private static final InstanceName NMS = InstanceName.of("nms");
    private static final NodeName ALPHA = NodeName.of("alpha");

    @TempDir private Path data;

    /** Records 100 s from noon of 15 January, of which the last 10 are an ongoing outage. */
    private static void recordHistory(RememberingNode node, String problem) {
        node.members = Pair.members("HEARD");
        node.groups = Pair.group(Pair.instance("nms", "alpha", "GOOD", "normal"));
        for (int second = 0; second <= 100; second++) {
            node.historyTime = Instant.parse("2026-01-15T12:00:00Z").plusSeconds(second);
            if (second < 90) {
                node.availability.served(NMS, ALPHA);
            } else {
                node.availability.unserved(NMS, "NO_MAJORITY", Duration.ZERO);
            }
            node.availability.service(
                    NMS,
                    "radius",
                    second < 90 ? Optional.of(ALPHA) : Optional.empty(),
                    ClientView.UP);
            node.availability.hosts().recordLoad(second / 200.0, 0.4);
            node.availability.hosts().recordDisk("/var", 0.62);
            node.availability
                    .hosts()
                    .recordConnections(
                            NMS, "tickets", new ConnectionUsage(second, 247, 250, Map.of()));
        }
        ClusterView view = node.view();
        node.availability.sampleLag(view);
        node.availability.verified(
                Optional.of(NMS), "tickets 7", Optional.of(Phrase.plain(problem)));
    }

    @Test
    void aServiceOnBothNodesIsUpWhileEitherAnswersAndItsVirtualAddressCountsSeparately()
            throws Exception {
        try (RestServer server = server()) {
            AvailabilityHistory history = server.node.availability;
            for (int second = 0; second <= 100; second++) {
                server.node.historyTime = Instant.parse("2026-01-15T12:00:00Z").plusSeconds(second);
                // The service fails on the active node for 10 s, and later no node is active for 20
                // s.
                boolean failed = second >= 50 && second < 60;
                Optional<NodeName> active = second < 80 ? Optional.of(ALPHA) : Optional.empty();
                active.ifPresentOrElse(
                        node -> history.served(NMS, node),
                        () -> history.unserved(NMS, "FAILED", Duration.ZERO));
                history.serviceOnBoth(
                        NMS,
                        "radius",
                        active,
                        failed ? ClientView.DOWN : ClientView.UP,
                        List.of(failed ? NodeName.of("beta") : ALPHA));
            }
            AvailabilityView report = history.report(Optional.empty(), ZoneOffset.UTC, 10);
            assertEquals(
                    List.of("radius 100.0", "radius@vip 70.0"),
                    report.services().stream()
                            .map(one -> one.service() + " " + one.uptime().percent())
                            .toList());
            assertEquals(70.0, report.total().percent());
            assertEquals(List.of("radius@vip"), report.outages().get(0).services());
        }
    }

    private RestServer server() throws Exception {
        return new RestServer(Files.writeString(data.resolve("token"), RestServer.TOKEN));
    }

    @Test
    void theExportHasUptimeOutagesAndVerificationsInTheTimeZoneAndNoFormula() throws Exception {
        try (RestServer server = server()) {
            recordHistory(server.node, "=1+1");
            String csv =
                    server.send(
                                    server.operator("/availability?month=2026-01&zone=Asia/Tokyo")
                                            .header("Accept", "text/csv"))
                            .body();
            String period = "2026-01-01T00:00:00+09:00,2026-01-15T21:01:40+09:00";
            assertEquals(
                    List.of(
                            "total,," + period + ",90.0,90.000,10.000,1285200.000,,,,,,,,",
                            "uptime,nms," + period + ",90.0,90.000,10.000,1285200.000,,,,,,,,",
                            "outage,nms,2026-01-15T21:01:30+09:00,,,,10.000,,NO_MAJORITY,,,,,,,radius",
                            "service-uptime,nms,"
                                    + period
                                    + ",90.0,90.000,10.000,1285200.000,,,,,,,,radius",
                            "service-outage,nms,2026-01-15T21:01:30+09:00,,,,10.000,,NO_MAJORITY,,,,,,,radius",
                            "verification,nms,2026-01-15T21:01:40+09:00,,,,,,,,,alpha,tickets 7,FAILED,'=1+1,"),
                    csv.replace("\"", "").lines().skip(1).toList());
        }
    }

    @Test
    void listsAreLimitedAndWrongParametersAreNamed() throws Exception {
        try (RestServer server = server()) {
            recordHistory(server.node, "damaged");
            ObjectMapper json = Json.builder().build();
            JsonNode report = json.readTree(server.get("/availability?limit=0").body());
            assertEquals(0, report.get("outages").size());
            assertEquals(1, report.get("outageCount").asInt());
            JsonNode lag = json.readTree(server.get("/dashboard/replication-lag").body());
            assertEquals("null 0", lag.at("/58/bytes") + " " + lag.at("/59/bytes"));
            JsonNode hosts = json.readTree(server.get("/dashboard/hosts").body());
            assertEquals("[29.5,50.0]", hosts.at("/series/0/values").toString());
            assertEquals(400, server.get("/dashboard/hosts?hours=169").statusCode());
            for (String query : List.of("month=2026-13", "month=", "zone=Mars", "limit=1001")) {
                HttpResponse<String> answer = server.get("/availability?" + query);
                assertEquals(400, answer.statusCode(), query);
                assertTrue(
                        answer.body().contains(query.substring(0, query.indexOf('='))),
                        answer.body());
            }
            assertEquals(401, server.send(server.request("/availability")).statusCode());
        }
    }

    @Test
    @Tag("servers")
    @Tag("full")
    void thePagesShowAnOngoingOutageAndCallTheRestUnknown() throws Exception {
        try (OpenConsole console = OpenConsole.in(data)) {
            Browser browser = console.browser();
            ConsoleUser user = new ConsoleUser(console.server(), browser);
            recordHistory(console.server().node, ConsoleUser.MARKUP);
            console.server().node.happens("RECOVER");
            user.signInAsViewer();
            user.visit("index.html");
            user.sees("#dashboard-health", "tickets");
            user.sees("#dashboard-availability", "90 %");
            user.sees("#dashboard-availability", "The rest is unknown");

            user.sees("#dashboard-replication", "In sync");
            user.sees("#dashboard-expiry", "Days left: 12");
            user.sees("#dashboard-backups", "Cluster backup");
            user.sees("#dashboard-events", "nms");
            assertEquals(0, user.count(".dash-panel [data-key=error]"));
            browser.look("dashboard");
            assertEquals(
                    900,
                    browser.value("document.documentElement.scrollHeight").asInt(),
                    "fits the window");
            browser.size(400, 900);
            browser.click("#dashboard-health .dash-toggle");
            user.sees("#dashboard-health", "tickets");
            browser.size(1440, 900);

            assertEquals(0, user.count("#dashboard-health .alarm, #dashboard-expiry .warn"));
            console.server().node.faults =
                    List.of(
                            Fault.of(
                                            "DATABASE_CONNECTIONS_EXHAUSTED",
                                            Severity.ALARM,
                                            "tickets",
                                            "alpha",
                                            247,
                                            247,
                                            250,
                                            "shop: 240",
                                            "")
                                    .inInstance("nms")
                                    .onNode("alpha")
                                    .about("tickets"));
            user.sees("#dashboard-alarms", "has run out of connections");
            user.sees("#dashboard-health .alarm", "Primary");
            console.server().node.members = Pair.members("SILENT");
            browser.language("zh-CN");
            user.sees("#dashboard-health", "节点不可达");
            browser.language("en");

            seesChartsWithOneAxisAndAMove(user);
            user.visit("availability.html?month=2026-01");
            user.sees("[data-list=outages]", "No quorum");
            user.sees("[data-list=outages]", "Ongoing");
            user.sees("[data-list=services]", "nms / radius");
            user.sees("[data-list=service-outages]", "radius");
            user.sees("[data-list=verifications]", ConsoleUser.MARKUP);
            browser.look("availability");
            assertTrue(user.download("#report-csv").contains("NO_MAJORITY"));
            user.visit("availability.html?month=2025-12");
            user.sees("#report-summary .dash-figures", "Unknown");
            user.sees("[data-list=outages]", "no records");
        }
    }

    private static void seesChartsWithOneAxisAndAMove(ConsoleUser user) throws Exception {
        String time = "2026-01-15T20:00:30+08:00";
        user.server()
                .node
                .moves
                .add(
                        new MoveView(
                                "nms",
                                time,
                                "FAILOVER",
                                "beta",
                                "alpha",
                                7,
                                "PEER_DOWN",
                                true,
                                900,
                                List.of()));
        user.server().node.groups =
                Pair.group(
                        Pair.instance("nms", "alpha", "GOOD", "normal")
                                .replace(
                                        "\"epoch\": 7",
                                        "\"lastMove\": {\"time\": \"" + time + "\"}"));
        String axes =
                "window.Chart && Object.values(Chart.instances).filter((one) => one.data.labels.length === %s && one.options.plugins.marks.indexes[0] === %s).length === 5";
        user.visit("charts.html");
        user.browser().until(axes.formatted(60, 58));
        user.browser().look("charts");
        user.browser().click("[data-what=period][data-id='168']");
        user.browser().until(axes.formatted(336, 335));
    }
}
