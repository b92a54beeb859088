package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * {@code understudy instance rehearse} by the manual on booted hosts, beside an independent writer.
 */
@Tag("system")
@Tag("slow")
@Tag("release")
@Order(300)
@ExtendWith(GuidePairExtension.class)
class RehearsalGuideIT {

    private static final String PAGE = "operate/rehearsal.md";
    private static final String RUN = "understudy instance rehearse run radius --yes ";

    private BareHosts hosts;
    private QuickStart site;

    @BeforeEach
    void bringHome(QuickStart shared) {
        site = shared;
        hosts = site.hosts();
        site.bringHome();
        alphaServesAndNoTableIsLeft();
    }

    @AfterEach
    void alphaServesAndNoTableIsLeft() {
        assertEquals(ALPHA, site.awaitRedundancy());
        site.pair()
                .awaitOutput(
                        ALPHA,
                        "understudy instance rehearse run radius --dry-run",
                        "can be rehearsed");
        assertFalse(
                hosts.type(ALPHA, "understudy db shell radius -c 'SELECT tablename FROM pg_tables'")
                        .contains("rehearsal"));
    }

    private JsonNode newest() throws IOException {
        return new JsonMapper()
                .readTree(hosts.type(BETA, "understudy instance rehearse report radius --json"));
    }

    @Test
    void aSwitchoverIsMeasuredByRealRequests() throws IOException {
        try (WriteLoad load = site.startWriting()) {
            site.pair().follow(PAGE, "Rehearse now");
            load.assertNothingLost();
        }
        JsonNode report = newest();
        assertEquals("PASSED", report.path("verdict").asText());
        assertEquals(
                List.of("REQUEST", "WRITE"),
                report.at("/result/services").findValuesAsText("probe"));
        assertEquals(List.of(BETA, ALPHA), report.at("/result/moves").findValuesAsText("to"));
        assertEquals("[\"radius\"]", report.at("/result/compared").toString());
        JsonNode writes = report.at("/result/services/1");
        assertTrue(
                writes.path("unanswered").asLong() > 0 && writes.path("answered").asLong() > 0,
                writes::toString);
        assertEquals("0", writes.path("missingWrites").asText());
        String html = hosts.type(ALPHA, "cat rehearsal.html");
        assertTrue(html.contains("<h1>Failover rehearsal of radius: passed</h1>"), html);
        Files.writeString(
                BuiltPackages.checkout().resolve("tests/system/target/rehearsal.html"), html);
        site.pair().awaitOutput(BETA, "understudy events --json", "REHEARSAL_PASSED");
    }

    @Test
    void aCrashLosesNoRowAndFailsATightLimit() throws IOException {
        String server = site.process(ALPHA, QuickStart.APP_SERVER);
        Command done;
        try (WriteLoad load = site.startWriting()) {
            done = hosts.at(ALPHA).type(RUN + "--mode failover --stay 2s --max-outage 20ms");
            load.assertNothingLost();
        }
        assertEquals(1, done.status(), done.output());
        assertTrue(done.output().contains("database radius did not answer for"), done.output());
        assertNotEquals(server, site.process(ALPHA, QuickStart.APP_SERVER));
        JsonNode report = newest();
        assertEquals("FAILED", report.path("verdict").asText());
        assertEquals("FAILOVER", report.at("/result/moves/0/kind").asText());
        assertEquals("0", report.at("/result/services/1/missingWrites").asText());
    }

    @Test
    void aCancelledRehearsalMovesBackAndExcludesAnother() {
        hosts.type(ALPHA, RUN + "--stay 1h > rehearsing 2>&1 &");
        site.pair().awaitOutput(ALPHA, "cat rehearsing", "Testing the services on beta");
        assertTrue(hosts.at(BETA).type(RUN).output().contains("A rehearsal of radius is running"));
        hosts.type(BETA, "understudy instance rehearse cancel radius");
        site.pair().awaitOutput(ALPHA, "cat rehearsing", "Failover rehearsal of radius: cancelled");
    }

    @Test
    void anUnhealthyPairIsRefusedAndAScheduleWaitsForIt() throws IOException {
        site.pair().follow(PAGE, "Rehearse on a schedule");
        assertTrue(
                hosts.type(BETA, "understudy instance rehearse list").contains("-01T03:00+09:00"));
        hosts.type(BETA, "understudy service stop radius radius --node beta --yes");
        hosts.type(ALPHA, "understudy instance maintenance on radius --for 5m --reason test");
        Command refused = hosts.at(ALPHA).type(RUN);
        assertEquals(1, refused.status());
        assertTrue(refused.output().contains("radius is in maintenance mode"), refused.output());
        hosts.type(ALPHA, "understudy instance rehearse schedule radius 'every 1m' --mode check");
        hosts.type(ALPHA, "understudy instance maintenance off radius");
        assertEquals(1, hosts.at(ALPHA).type(RUN).status(), "the standby's daemon is stopped");
        hosts.type(BETA, "understudy service start radius radius --node beta");
        site.pair().awaitOutput(BETA, "understudy instance rehearse list", "radius +check +passed");
        hosts.type(ALPHA, "understudy instance rehearse schedule radius off");
        assertEquals("schedule", newest().path("by").asText());
    }
}
