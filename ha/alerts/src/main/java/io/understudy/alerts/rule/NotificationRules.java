package io.understudy.alerts.rule;

import io.understudy.alerts.config.AlertSettings;
import io.understudy.alerts.rule.Notification.Kind;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.EventView;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when an alert causes a notification: after it has lasted a few seconds, when it changes,
 * at the reminder interval, and when it is resolved. A flapping condition is one alert.
 */
public final class NotificationRules {

    /** Conditions that end within this time are not reported. */
    static final Duration SETTLED = Duration.ofSeconds(10);

    /** After a node's restart, its services become ready one by one within this time. */
    private static final Duration STARTUP = Duration.ofMinutes(1);

    /** An alert is resolved only after this long without a recurrence. */
    static final Duration RESOLVE_DELAY = Duration.ofSeconds(30);

    /** Maximum one-time alerts remembered for deduplication. */
    private static final int MAX_REMEMBERED = 300;

    private final AlertSettings settings;
    private final Instant now;
    private final Map<String, OpenAlert> open;
    private final Map<String, Alert> happened;
    private final Map<String, Notification> due = new LinkedHashMap<>();
    private long number;

    private NotificationRules(AlertState state, AlertSettings settings, Instant now) {
        this.settings = settings;
        this.now = now;
        this.open = new HashMap<>(state.open());
        this.happened = new HashMap<>(state.happened());
        this.number = state.made();
    }

    /** Returns the state after applying further events, oldest first. */
    public static AlertState read(AlertState state, List<EventView> events) {
        return events.isEmpty()
                ? state
                : state.with(
                        events.get(events.size() - 1).number(),
                        EventAlerts.after(state.happened(), events));
    }

    /**
     * Returns the state with the due notifications added.
     *
     * @param alarms from {@link AlarmAlerts}; an open alert that is not among them is resolved
     */
    public static AlertState look(
            AlertState state, List<Alert> alarms, AlertSettings settings, Instant now) {
        NotificationRules rules = new NotificationRules(state, settings, now);
        List<Alert> all = new ArrayList<>(alarms);
        all.addAll(rules.cleared(alarms));
        state.happened().values().stream().map(EventAlerts::current).forEach(all::add);
        all.forEach(rules::look);
        rules.forget(all);
        boolean same =
                rules.due.isEmpty()
                        && rules.open.equals(state.open())
                        && rules.happened.equals(state.happened());
        return same
                ? state
                : state.with(rules.happened, rules.open, List.copyOf(rules.due.values()));
    }

    /** While an instance is down its other alarms are out of sight, which does not resolve them. */
    private List<Alert> cleared(List<Alert> alarms) {
        Set<String> listed = alarms.stream().map(Alert::about).collect(Collectors.toSet());
        Set<String> down =
                alarms.stream()
                        .filter(alert -> alert.about().startsWith(AlarmAlerts.INSTANCE))
                        .filter(alert -> Gravity.ALARM.name().equals(alert.headline().gravity()))
                        .map(Alert::instance)
                        .collect(Collectors.toSet());
        return open.entrySet().stream()
                .filter(o -> o.getValue().what() != null && !listed.contains(o.getKey()))
                .map(o -> o.getValue().cleared(o.getKey()))
                .map(alert -> down.contains(alert.instance()) ? alert.with(Gravity.BUSY) : alert)
                .toList();
    }

    private void look(Alert alert) {
        if (ServiceAlerts.isCovered(
                alert, open.get(AlarmAlerts.INSTANCE + alert.instance()), now)) {
            happened.remove(alert.about());
            return;
        }
        Optional<OpenAlert> before = Optional.ofNullable(open.get(alert.about()));
        switch (alert.gravity()) {
            case BUSY -> {
                // Transient, acknowledged, silenced or hidden: wait for the outcome.
            }
            case GOOD, AWAY ->
                    before.ifPresentOrElse(
                            o -> calm(alert, o.calm(now)), () -> happened.remove(alert.about()));
            case WARN, ALARM ->
                    last(
                            alert,
                            before.map(o -> o.seen(alert, now))
                                    .orElseGet(() -> OpenAlert.begin(alert, now)));
        }
    }

    private void calm(Alert alert, OpenAlert known) {
        if (known.wasTold() && now.isBefore(known.calm().plus(RESOLVE_DELAY))) {
            open.put(alert.about(), known);
            return;
        }
        if (known.wasTold()) {
            tell(Kind.OVER, alert, known);
        }
        open.remove(alert.about());
        happened.remove(alert.about());
    }

    private void last(Alert alert, OpenAlert known) {
        open.put(alert.about(), known);
        if (alert.once()) {
            happened.remove(alert.about());
            if (!known.wasTold()) {
                tell(Kind.HAPPENED, alert, known);
            }
            return;
        }
        if (now.isBefore(known.since().plus(SETTLED)) && !ServiceAlerts.isImmediate(alert)) {
            return;
        }
        if (alert.situation().equals("service-not-ready")
                && now.isBefore((known.wasTold() ? known.last() : known.since()).plus(STARTUP))) {
            return;
        }
        Duration again =
                alert.gravity() == Gravity.ALARM
                        ? settings.repeatAlarms()
                        : settings.repeatWarnings();
        boolean other = !known.told().containsKey(ServiceAlerts.subject(alert, known.told()));
        // Always report an escalation: destinations rely on the last severity sent.
        boolean graver = alert.gravity().compareTo(known.newest()) > 0;
        if (!known.wasTold()) {
            tell(Kind.BEGAN, alert, known);
        } else if (other || graver) {
            tell(Kind.CHANGED, alert, known);
        } else if (!now.isBefore(known.last().plus(again))) {
            tell(Kind.LASTS, alert, known);
        }
    }

    /** Queues a notification, merged with others of the same cause. */
    private void tell(Kind kind, Alert alert, OpenAlert known) {
        open.computeIfPresent(alert.about(), (about, o) -> o.told(alert, now));
        due.merge(
                kind + "/" + alert.situation() + "/" + alert.cause(),
                new Notification(
                        0, kind, alert, List.of(), known.gravest(), since(kind, alert, known), now),
                (first, next) -> first.with(next.matter().instance()));
    }

    /** An outage that follows a warning starts with the outage, not with the warning. */
    private static Instant since(Kind kind, Alert alert, OpenAlert known) {
        if (kind == Kind.HAPPENED && alert.event() != null) {
            return OffsetDateTime.parse(alert.event().time()).toInstant();
        }
        return kind == Kind.OVER ? known.began() : known.unbrokenSince();
    }

    /** Numbers the notifications and prunes the state. One-time alerts are kept for a day. */
    private void forget(List<Alert> seen) {
        due.replaceAll((cause, notice) -> notice.numbered(++number));
        Set<String> present = seen.stream().map(Alert::about).collect(Collectors.toSet());
        open.entrySet()
                .removeIf(o -> !present.contains(o.getKey()) && isPast(o.getKey(), o.getValue()));
        open.keySet().stream()
                .filter(about -> !present.contains(about))
                .sorted(Comparator.comparing(about -> open.get(about).last()))
                .limit(Math.max(0, open.size() - present.size() - MAX_REMEMBERED))
                .toList()
                .forEach(open::remove);
    }

    private boolean isPast(String about, OpenAlert known) {
        return about.startsWith(AlarmAlerts.INSTANCE)
                || about.startsWith(AlarmAlerts.ALARM)
                || now.isAfter(known.last().plus(DueNotifications.KEPT));
    }
}
