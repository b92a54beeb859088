package io.understudy.alerts.rule;

import static io.understudy.core.view.AlarmView.AlarmState.ACTIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.alerts.config.AlertSettings;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.alerts.rule.Notification.Kind;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.EventView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NotificationRulesTest {

    private static final Instant START = Instant.parse("2026-01-02T03:12:00Z");

    private static final AlertSettings SETTINGS =
            AlertSettingsFile.read(
                            Map.of(
                                    "repeat-alarms",
                                    "1h",
                                    "destinations",
                                    List.of(
                                            syslog("all", "info", true),
                                            syslog("alarms", "alarm", false))))
                    .orThrow();

    private AlertState state = AlertState.from(7).kept(SETTINGS.destinations());
    private Instant now = START;

    private static Map<String, Object> syslog(String name, String from, boolean events) {
        return Map.of(
                "name", name,
                "kind", "syslog",
                "address", "127.0.0.1:514",
                "from", from,
                "events", events);
    }

    private static Alert instance(String name, String situation, Gravity gravity) {
        Sentence what = new Sentence("x", Map.of(), name + " " + situation);
        Sentence why = new Sentence("x", Map.of(), "why " + situation);
        Headline headline =
                new Headline(situation, gravity.name(), name, what, null, why, why, null);
        return new Alert("instance/" + name, situation, gravity, false, headline, null, null);
    }

    private static EventView event(long number, String severity, String code, String... details) {
        Map<String, String> map =
                details.length == 0 ? Map.of() : Map.of("node", details[0], "directory", "/srv");
        return new EventView(
                number, "2026-01-02T03:12:00Z", "alpha", null, severity, code, map, code);
    }

    /** Looks at matters that stay as they are for a time, every two seconds; returns the news. */
    private List<String> look(Duration time, Alert... alerts) {
        long before = state.made();
        for (Instant end = now.plus(time); !now.isAfter(end); now = now.plusSeconds(2)) {
            state = NotificationRules.look(state, List.of(alerts), SETTINGS, now);
        }
        return state.notices().stream()
                .filter(n -> n.number() > before)
                .map(n -> n.kind() + " " + n.matter().situation() + n.also())
                .toList();
    }

    @Test
    void whatLastsIsToldOnceAndAgainAfterItsTimeAndWhenItIsOver() {
        Alert down = instance("nms", "nobody-serves", Gravity.ALARM);
        assertEquals(List.of(), look(Duration.ofSeconds(8), down));
        assertEquals(List.of("BEGAN nobody-serves[]"), look(Duration.ofMinutes(59), down));
        assertEquals(List.of("LASTS nobody-serves[]"), look(Duration.ofMinutes(30), down));
        Alert normal = instance("nms", "normal", Gravity.GOOD);
        assertEquals(List.of("OVER normal[]"), look(Duration.ofMinutes(5), normal));
        assertEquals(Map.of(), state.open());
    }

    @Test
    void whatPassesWithinSecondsIsNotTold() {
        look(Duration.ofSeconds(6), instance("nms", "nobody-serves", Gravity.ALARM));
        look(Duration.ofSeconds(60), instance("nms", "moving", Gravity.BUSY));
        look(Duration.ofSeconds(60), instance("nms", "normal", Gravity.GOOD));
        assertEquals(List.of(), state.notices());
    }

    @Test
    void whatComesAndGoesIsOneMatter() {
        Alert unsteady = instance("nms", "service-unsteady", Gravity.ALARM);
        Alert degraded = instance("nms", "degraded", Gravity.ALARM);
        Alert normal = instance("nms", "normal", Gravity.GOOD);
        Duration time = Duration.ofSeconds(20);
        assertEquals(List.of("BEGAN service-unsteady[]"), look(time, unsteady));
        assertEquals(List.of("CHANGED degraded[]"), look(time, degraded));
        for (int i = 0; i < 5; i++) {
            assertEquals(List.of(), look(time, normal));
            assertEquals(List.of(), look(time, unsteady));
            assertEquals(List.of(), look(time, degraded));
        }
    }

    @Test
    void anAlarmThatComesBackAfterSomethingMilderIsToldAgain() {
        Alert down = instance("nms", "nobody-serves", Gravity.ALARM);
        Alert away = instance("nms", "home-down", Gravity.WARN);
        Duration time = Duration.ofSeconds(20);
        assertEquals(List.of("BEGAN nobody-serves[]"), look(time, down));
        assertEquals(List.of("CHANGED home-down[]"), look(time, away));
        assertEquals(List.of("CHANGED nobody-serves[]"), look(time, down));
        assertEquals(List.of(), look(time, away));
        assertEquals(List.of(), look(time, down));
    }

    @Test
    void instancesThatSufferFromOneCauseAreToldTogether() {
        Alert[] all =
                Stream.of("crm", "dns", "nms")
                        .map(name -> instance(name, "home-down", Gravity.WARN))
                        .toArray(Alert[]::new);
        assertEquals(List.of("BEGAN home-down[dns, nms]"), look(Duration.ofMinutes(1), all));
    }

    @Test
    void aDestinationForAlarmsHearsHowAnAlarmGoesOn() {
        look(Duration.ofSeconds(20), instance("nms", "nobody-serves", Gravity.ALARM));
        look(Duration.ofSeconds(20), instance("nms", "home-down", Gravity.WARN));
        look(Duration.ofSeconds(60), instance("nms", "normal", Gravity.GOOD));
        look(Duration.ofSeconds(20), instance("nms", "standby-down", Gravity.WARN));
        assertEquals(
                List.of(Kind.BEGAN, Kind.CHANGED, Kind.OVER),
                due("alarms", List.of()).notices().stream().map(Notification::kind).toList());
        assertEquals(4, due("all", List.of()).notices().size());
    }

    private DueNotifications due(String destination, List<EventView> events) {
        return DueNotifications.of(
                state, SETTINGS.destination(destination).orElseThrow(), events, now);
    }

    @Test
    void alarmIsSentWithItsEffectEscalatedAndResolvedWhenNoLongerListed() {
        assertEquals(
                List.of("BEGAN VOLUME_WARNING[]"),
                listed(alarm("VOLUME_WARNING", "WARNING", null, ACTIVE)));
        assertTrue(english(newest()).lines().contains("Effect: VOLUME_WARNING"));
        assertEquals(
                List.of("CHANGED VOLUME_CRITICAL[]"),
                listed(alarm("VOLUME_CRITICAL", "ALARM", null, ACTIVE)));
        assertEquals(List.of("OVER VOLUME_CRITICAL[]"), listed());
        assertEquals("Resolved: VOLUME_CRITICAL", english(newest()).title());
        assertEquals(Map.of(), state.open());
    }

    @Test
    void alarmThatIsNotActiveSendsOnlyItsResolution() {
        for (AlarmState quiet : EnumSet.complementOf(EnumSet.of(ACTIVE))) {
            for (String code : List.of("degraded", "COPY_FAILED")) {
                assertEquals(List.of(), listed(alarm(code, "ALARM", "nms", quiet)));
                assertEquals(
                        List.of("BEGAN " + code + "[]"),
                        listed(alarm(code, "ALARM", "nms", ACTIVE)));
                now = now.plus(Duration.ofDays(2));
                assertEquals(List.of(), listed(alarm(code, "ALARM", "nms", quiet)));
                assertEquals(List.of("OVER " + code + "[]"), listed());
            }
        }
    }

    @Test
    void outageDoesNotResolveTheAlarmsThatItPutsOutOfSight() {
        assertEquals(
                List.of("BEGAN held[]", "BEGAN not-redundant[]"),
                listed(
                        alarm("held", "WARNING", "nms", ACTIVE),
                        alarm("not-redundant", "WARNING", "nms", ACTIVE)));
        assertEquals(
                List.of("CHANGED held-down[]"), listed(alarm("held-down", "ALARM", "nms", ACTIVE)));
        assertEquals(2, listed().size());
    }

    @Test
    void eventForWhichAnAlarmStandsIsNoSecondAlert() {
        state = NotificationRules.read(state, List.of(event(8, "WARNING", "NOTICES_FAIL")));
        assertEquals(List.of(), listed());
    }

    private static AlarmView alarm(
            String code, String severity, String instance, AlarmState state) {
        Sentence text = new Sentence("x", Map.of(), code);
        return new AlarmView(
                code, code, severity, state, instance, null, null, "", text, text, text, text, null,
                null, null);
    }

    /** Returns the notifications of a minute in which these alarms are listed. */
    private List<String> listed(AlarmView... alarms) {
        ClusterView view =
                new ClusterView(
                        "campus",
                        "alpha",
                        "1",
                        "",
                        "",
                        true,
                        null,
                        List.of(),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of(alarms));
        return look(Duration.ofMinutes(1), AlarmAlerts.of(view).toArray(Alert[]::new));
    }

    private static NotificationText english(Notification notice) {
        return NotificationText.of(
                notice,
                new NotificationText.Context(
                        "campus", "beta", Locale.ENGLISH, java.time.ZoneOffset.UTC));
    }

    @Test
    void whatHappenedOnceIsToldOnceADay() {
        EventView reset = event(8, "WARNING", "STORE_RESET", "alpha");
        state = NotificationRules.read(state, List.of(reset));
        assertEquals(List.of("HAPPENED STORE_RESET[]"), look(Duration.ofMinutes(2)));
        state = NotificationRules.read(state, List.of(reset));
        assertEquals(List.of(), look(Duration.ofMinutes(2)));
        look(Duration.ofDays(1));
        state = NotificationRules.read(state, List.of(reset));
        assertEquals(List.of("HAPPENED STORE_RESET[]"), look(Duration.ofMinutes(2)));
    }

    @Test
    void eventsOfAMoveAreLeftToTheHeadlineAndToWhoWantsEveryEvent() {
        List<EventView> events =
                List.of(
                        event(8, "WARNING", "PEER_GONE", "beta"),
                        event(9, "INFO", "LEASE_CLAIMED", "beta"),
                        event(10, "WARNING", "FAILOVER_ACTIVE", "beta"));
        state = NotificationRules.read(state, events);
        assertEquals(List.of(), look(Duration.ofMinutes(1)));
        DueNotifications all = due("all", events);
        assertEquals(
                List.of(8L, 9L, 10L), all.notices().stream().map(Notification::number).toList());
        assertEquals(10, all.event());
        assertEquals(List.of(), due("alarms", events).notices());
    }

    @Test
    void aDestinationGoesOnWhereItWasAndGivesUpWhatIsADayOld() {
        List<EventView> events =
                List.of(event(8, "INFO", "PARKED"), event(9, "INFO", "NODE_STARTED"));
        state = state.delivered("all", due("all", events).notices().get(0), now);
        assertEquals(
                List.of(9L),
                due("all", events).notices().stream().map(Notification::number).toList());
        now = START.plus(Duration.ofHours(25));
        DueNotifications late = due("all", events);
        assertEquals(List.of(), late.notices());
        state = state.past("all", late);
        assertEquals(1, state.courses().get("all").lost());
        assertEquals(9, state.courses().get("all").event());
    }

    @Test
    void nothingNewLeavesTheBookAsItIs() {
        look(Duration.ofSeconds(20), instance("nms", "normal", Gravity.GOOD));
        AlertState before = state;
        look(Duration.ofSeconds(20), instance("nms", "normal", Gravity.GOOD));
        assertSame(before, state);
        assertSame(before, state.kept(SETTINGS.destinations()));
        assertSame(before, state.past("all", due("all", List.of())));
    }

    @Test
    void theMessageTellsTheStoryOfTheConsoleInTheSitesLanguage() {
        Sentence what =
                new Sentence("what.nobody-serves", Map.of("instance", "nms"), "nms is DOWN");
        Sentence next = new Sentence("no-such-key", Map.of(), "Call ann.");
        Headline headline =
                new Headline("nobody-serves", "ALARM", "nms", what, null, next, next, null);
        Alert alert =
                new Alert(
                        "instance/nms",
                        "nobody-serves",
                        Gravity.ALARM,
                        false,
                        headline,
                        null,
                        null);
        state = AlertState.from(0);
        look(Duration.ofSeconds(20), alert);
        NotificationText text =
                NotificationText.of(
                        state.notices().get(0),
                        new NotificationText.Context(
                                "campus", "beta", Locale.KOREAN, java.time.ZoneOffset.UTC));
        assertTrue(text.title().startsWith("경보: nms"), text.title());
        assertEquals("Call ann.", text.next());
        assertTrue(String.join("\n", text.lines()).contains("2026-01-02 03:12:00 Z"));
    }

    @Test
    void anOutageAfterAnEarlierWarningHasItsOwnStartTime() {
        look(Duration.ofMinutes(10), instance("nms", "home-down", Gravity.WARN));
        Instant outage = now;
        Alert down = instance("nms", "nobody-serves", Gravity.ALARM);
        look(Duration.ofSeconds(20), down);
        assertEquals(outage, newest().since());
        look(Duration.ofSeconds(20), instance("nms", "normal", Gravity.GOOD));
        Instant second = now;
        assertEquals(List.of("LASTS nobody-serves[]"), look(Duration.ofHours(1), down));
        assertEquals(second, newest().since());
    }

    private Notification newest() {
        return state.notices().get(state.notices().size() - 1);
    }

    private static EventView moved(long number, String instance, String kind) {
        Map<String, String> details =
                Map.of(
                        "movekind",
                        kind,
                        "from",
                        "alpha",
                        "to",
                        "beta",
                        "reason",
                        "PEER_DOWN",
                        "total",
                        "1180");
        return new EventView(
                number, "2026-01-02T03:11:55Z", "beta", instance, "INFO", "MOVED", details, "");
    }

    @Test
    void everyFailoverIsReportedWithItsDurationEvenIfAllIsWellAgain() {
        Alert normal = instance("nms", "normal", Gravity.GOOD);
        state = NotificationRules.read(state, List.of(moved(8, "nms", "FAILOVER")));
        assertEquals(List.of("HAPPENED FAILED_OVER[]"), look(Duration.ofMinutes(1), normal));
        NotificationText text =
                NotificationText.of(
                        newest(),
                        new NotificationText.Context(
                                "campus", "beta", Locale.ENGLISH, java.time.ZoneOffset.UTC));
        assertEquals(
                "Warning: nms failed over from alpha to beta in 1.2 s. Reason: Peer Down.",
                text.title());
        assertEquals(Instant.parse("2026-01-02T03:11:55Z"), newest().since());

        state = NotificationRules.read(state, List.of(moved(9, "nms", "SWITCHOVER")));
        assertEquals(List.of(), look(Duration.ofMinutes(1), normal));

        state =
                NotificationRules.read(
                        state, List.of(moved(10, "nms", "FAILOVER"), moved(11, "erp", "FAILOVER")));
        assertEquals(1, look(Duration.ofMinutes(1), normal).size());
        assertEquals(1, newest().also().size());
    }
}
