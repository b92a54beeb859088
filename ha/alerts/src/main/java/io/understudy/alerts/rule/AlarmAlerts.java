package io.understudy.alerts.rule;

import io.understudy.core.alarm.AlarmKey;
import io.understudy.core.alarm.Severity;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Turns the list of alarms into alerts. The most urgent situation of an instance is one alert that
 * changes as the incident develops. Every other alarm is an alert of its own.
 */
public final class AlarmAlerts {

    /** The key prefix of an instance's most urgent situation. */
    static final String INSTANCE = "instance/";

    /** The key prefix of all other alarms. */
    static final String ALARM = "alarm/";

    private AlarmAlerts() {}

    /**
     * Returns the alerts, and for an instance without alarms the headline that resolves its own.
     */
    public static List<Alert> of(ClusterView view) {
        List<Alert> alerts = new ArrayList<>();
        Set<String> inTrouble = new HashSet<>();
        for (AlarmView alarm : view.alarms()) {
            boolean active = alarm.state() == AlarmState.ACTIVE;
            boolean first = AlarmKey.isSituation(alarm.code()) && inTrouble.add(alarm.instance());
            if (first) {
                alerts.add(alert(INSTANCE + alarm.instance(), alarm, active));
            }
            alerts.add(alert(ALARM + AlarmKey.of(alarm).path(), alarm, active && !first));
        }
        view.groups().stream()
                .flatMap(group -> group.instances().stream())
                .map(ClusterView.Instance::headline)
                .filter(
                        h ->
                                AlarmKey.isSituation(h.situation())
                                        && !inTrouble.contains(h.instance()))
                .map(AlarmAlerts::withoutAlarm)
                .forEach(alerts::add);
        return alerts;
    }

    private static Alert alert(String key, AlarmView alarm, boolean sent) {
        Gravity gravity = sent ? Severity.valueOf(alarm.severity()).gravity() : Gravity.BUSY;
        return new Alert(
                key, alarm.code(), gravity, false, alarm.headline(null), null, alarm.effect());
    }

    private static Alert withoutAlarm(Headline headline) {
        return new Alert(
                INSTANCE + headline.instance(),
                headline.situation(),
                Gravity.valueOf(headline.gravity()),
                false,
                headline,
                null,
                null);
    }
}
