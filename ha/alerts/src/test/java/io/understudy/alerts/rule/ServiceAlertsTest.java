package io.understudy.alerts.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.alerts.config.AlertSettings;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.EventView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceAlertsTest {

    private static final AlertSettings SETTINGS =
            AlertSettingsFile.read(
                            Map.of(
                                    "destinations",
                                    List.of(
                                            Map.of(
                                                    "name",
                                                    "log",
                                                    "kind",
                                                    "syslog",
                                                    "address",
                                                    "127.0.0.1:514"))))
                    .orThrow();

    private AlertState state = AlertState.from(0).kept(SETTINGS.destinations());
    private Instant now = Instant.parse("2026-01-02T03:12:00Z");
    private int failures;

    private void serviceFails() {
        failures++;
        Map<String, String> details =
                Map.of("node", "alpha", "service", "radius", "times", "" + failures, "why", "hung");
        EventView event =
                new EventView(
                        failures,
                        now.toString(),
                        "alpha",
                        "nms",
                        "WARNING",
                        "SERVICE_ENDED",
                        details,
                        "failed");
        state = NotificationRules.read(state, List.of(event));
    }

    /** Looks once, two seconds later, and returns the new alerts. */
    private List<String> look(String situation, Gravity gravity) {
        return look(situation, gravity, "radius", situation);
    }

    private List<String> look(String situation, Gravity gravity, String service, String cause) {
        Sentence text = new Sentence("x", Map.of("service", service), cause);
        Headline headline =
                new Headline(situation, gravity.name(), "nms", text, null, text, text, null);
        Alert alert = new Alert("instance/nms", situation, gravity, false, headline, null, null);
        long before = state.made();
        now = now.plusSeconds(2);
        state = NotificationRules.look(state, List.of(alert), SETTINGS, now);
        return state.notices().stream()
                .filter(n -> n.number() > before)
                .map(n -> n.kind() + " " + n.matter().situation())
                .toList();
    }

    @Test
    void aFailedServiceIsReportedAtOnceAndOnlyOnce() {
        serviceFails();
        assertEquals(List.of("BEGAN service-down"), look("service-down", Gravity.ALARM));
        assertEquals(List.of(), look("service-down", Gravity.ALARM));
        assertEquals(List.of(), look("normal", Gravity.GOOD));
    }

    @Test
    void aFailureThatEndsBetweenTwoLooksIsReportedAndItsRepetitionIsNot() {
        serviceFails();
        assertEquals(List.of("HAPPENED SERVICE_ENDED"), look("normal", Gravity.GOOD));
        serviceFails();
        assertEquals(List.of(), look("normal", Gravity.GOOD));
    }

    @Test
    void anotherServiceOrAnotherCauseIsReportedWhileTheAlertIsOpen() {
        List<String> changed = List.of("CHANGED service-down");
        look("service-down", Gravity.ALARM, "radius", "no answer in 4 s");

        assertEquals(changed, look("service-down", Gravity.ALARM, "licences", "no answer in 4 s"));
        assertEquals(changed, look("service-down", Gravity.ALARM, "radius", "wrong key"));
        assertEquals(List.of(), look("service-down", Gravity.ALARM, "radius", "no answer in 10 s"));
    }

    @Test
    void anOrdinaryStartIsNotReported() {
        assertEquals(List.of(), look("service-starting", Gravity.ALARM));
        assertEquals(List.of(), look("normal", Gravity.GOOD));
    }

    @Test
    void servicesThatStartAfterARestartAreReportedOnlyAfterAMinute() {
        for (int seconds = 0; seconds < 60; seconds += 2) {
            assertEquals(
                    List.of(),
                    look("service-not-ready", Gravity.WARN, "s" + seconds / 8, "starting"));
        }
        assertEquals(List.of("BEGAN service-not-ready"), look("service-not-ready", Gravity.WARN));
    }
}
