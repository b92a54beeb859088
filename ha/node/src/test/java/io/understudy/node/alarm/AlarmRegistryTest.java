package io.understudy.node.alarm;

import static io.understudy.core.view.AlarmView.AlarmState.ACKNOWLEDGED;
import static io.understudy.core.view.AlarmView.AlarmState.ACTIVE;
import static io.understudy.core.view.AlarmView.AlarmState.SILENCED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.alarm.AlarmHistory;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.core.view.ClusterView;
import io.understudy.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes share their alarms. The clock of beta is five seconds behind. */
class AlarmRegistryTest {

    private static final Instant START = Instant.parse("2026-01-02T03:00:00Z");
    private static final Fault FAULT = Fault.of("NOTICES_FAIL", Severity.WARNING, "duty", 3, "500");
    private static final String VIEW =
            """
            {"time": "%s", "groups": [],
             "members": [{"name": "alpha", "contact": "HEARD"}, {"name": "beta", "contact": "HEARD"}]}
            """;

    private long seconds;
    private boolean connected = true;
    private Host alpha = new Host(0, AlarmHistory.EMPTY);
    private final Host beta = new Host(-5, AlarmHistory.EMPTY);

    private final class Host {
        final InstantSource clock;
        final AlarmRegistry registry;
        List<Fault> faults = List.of();

        Host(int offset, AlarmHistory saved) {
            clock = () -> START.plusSeconds(seconds + offset);
            registry =
                    new AlarmRegistry(
                            () -> faults,
                            saved,
                            clock.withZone(ZoneOffset.UTC),
                            () -> seconds * 1_000_000_000L);
        }

        List<AlarmView> alarms() throws IOException {
            ClusterView view =
                    Json.LENIENT.readValue(VIEW.formatted(clock.instant()), ClusterView.class);
            return registry.addTo(view, List.of()).alarms();
        }

        AlarmView alarm() throws IOException {
            assertEquals(1, alarms().size());
            return alarms().get(0);
        }

        void set(AlarmState state) throws IOException {
            Instant until = state == SILENCED ? clock.instant().plusSeconds(600) : null;
            registry.setState(alarm(), state, until, "ann", "");
        }

        AlarmRegistry.Report report() throws IOException {
            return PeerJson.read(PeerJson.write(registry.report()), AlarmRegistry.Report.class);
        }
    }

    private void pass(int time) throws IOException {
        for (int i = 0; i < time; i += 2) {
            seconds += 2;
            alpha.alarms();
            beta.alarms();
            if (connected) {
                beta.registry.receive("alpha", alpha.report());
                alpha.registry.receive("beta", beta.report());
            }
        }
    }

    private void raise(AlarmState state) throws IOException {
        alpha.faults = List.of(FAULT);
        pass(10);
        alpha.set(state);
        pass(2);
    }

    private void recur() throws IOException {
        alpha.faults = List.of();
        pass(90);
        assertEquals(List.of(), beta.alarms());
        alpha.faults = List.of(FAULT);
        pass(4);
    }

    @Test
    void startAndAcknowledgementSurviveTheLossOfTheReportingNode() throws IOException {
        raise(ACKNOWLEDGED);
        AlarmView before = alpha.alarm();
        connected = false;
        pass(30);
        assertEquals(before, beta.alarm());
        beta.faults = List.of(FAULT);
        pass(300);
        assertEquals(before, beta.alarm());
        assertEquals(ACKNOWLEDGED, before.state());
    }

    @Test
    void silentNodeKeepsOnlyItsOwnFaultsOpen() throws IOException {
        alpha.faults = List.of(FAULT, FAULT.onNode("alpha"));
        pass(2);
        connected = false;
        pass(90);
        assertEquals("alpha", beta.alarm().node());
    }

    @Test
    void acknowledgementEndsWithTheIncident() throws IOException {
        raise(ACKNOWLEDGED);
        String since = beta.alarm().since();
        recur();
        assertEquals(ACTIVE, beta.alarm().state());
        assertNotEquals(since, beta.alarm().since());
    }

    @Test
    void silenceCoversARecurrenceUntilItsEnd() throws IOException {
        raise(SILENCED);
        recur();
        assertEquals(SILENCED, beta.alarm().state());
        pass(600);
        assertEquals(ACTIVE, beta.alarm().state());
    }

    @Test
    void higherSeverityEndsASilence() throws IOException {
        raise(SILENCED);
        alpha.faults = List.of(Fault.of(FAULT.code(), Severity.ALARM));
        assertEquals(ACTIVE, alpha.alarm().state());
    }

    @Test
    void lastDecisionWinsOnBothNodesDespiteTheirClocks() throws IOException {
        raise(ACTIVE);
        Random random = new Random(1);
        for (int step = 0; step < 200; step++) {
            AlarmState wanted = AlarmState.values()[random.nextInt(3)];
            (random.nextBoolean() ? alpha : beta).set(wanted);
            pass(2);
            assertEquals(wanted, alpha.alarm().state(), "step " + step);
            assertEquals(wanted, beta.alarm().state(), "step " + step);
        }
    }

    @Test
    void historySurvivesARestartAndADamagedFileIsIgnored(@TempDir Path data) throws IOException {
        raise(ACKNOWLEDGED);
        AlarmView before = alpha.alarm();
        new AlarmHistoryFile(data, () -> 0).save(alpha.registry.history());
        seconds += 600;
        alpha = new Host(0, new AlarmHistoryFile(data, () -> 0).load());
        alpha.faults = List.of(FAULT);
        assertEquals(before, alpha.alarm());

        for (String damaged : List.of("", "{}", "{\"incidents\": {\"a")) {
            Files.writeString(data.resolve("alarms.json"), damaged);
            assertEquals(AlarmHistory.EMPTY, new AlarmHistoryFile(data, () -> 0).load());
        }
    }
}
