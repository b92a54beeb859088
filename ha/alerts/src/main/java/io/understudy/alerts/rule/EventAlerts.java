package io.understudy.alerts.rule;

import io.understudy.core.alarm.Fault;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.EventView;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives one-time alerts from the warning events that no alarm stands for. */
final class EventAlerts {

    /** Events that an instance's headline already reports. */
    private static final Set<String> BY_HEADLINE =
            Set.of(
                    "PEER_SILENT",
                    "PEER_GONE",
                    "OUTAGE",
                    "OUTAGE_UNSEEN",
                    "MOVE_FAILED",
                    "HELD",
                    "NOT_REDUNDANT",
                    "CASTING_ALONE",
                    "ARBITER_LOST",
                    "VERSION_DIFFERS");

    private static final Set<String> OF_RECOVERY =
            Arrays.stream(EventCode.values()).map(Enum::name).collect(Collectors.toSet());

    private EventAlerts() {}

    /** Returns the alerts after applying further events. */
    static Map<String, Alert> after(Map<String, Alert> before, List<EventView> events) {
        Map<String, Alert> alerts = new HashMap<>(before);
        for (EventView event : events) {
            if (FailoverAlerts.isFailover(event)) {
                Alert failover = FailoverAlerts.matter(event);
                alerts.put(failover.about(), failover);
            } else if (isTold(event)) {
                alerts.put(about(event), of(event, about(event)));
            }
        }
        return alerts;
    }

    /** Resolves a lasting alert that an earlier release stored. An alarm now stands for it. */
    static Alert current(Alert stored) {
        return stored.once() ? stored : stored.with(Gravity.GOOD);
    }

    private static boolean isTold(EventView event) {
        return !event.severity().equals("INFO")
                && !BY_HEADLINE.contains(event.code())
                && !OF_RECOVERY.contains(event.code())
                && !Fault.isCode(event.code());
    }

    /** Returns the alert key. Values are sorted, so both nodes' reports produce the same key. */
    private static String about(EventView event) {
        Map<String, String> details = event.details() == null ? Map.of() : event.details();
        // Repeated failures of a service are one alert, whatever their count and cause.
        List<String> keys =
                event.code().equals(ServiceAlerts.EVENT)
                        ? List.of("node", "service")
                        : List.copyOf(details.keySet());
        String values =
                keys.stream()
                        .map(name -> details.getOrDefault(name, ""))
                        .sorted()
                        .collect(Collectors.joining("/"));
        String instance = event.instance() == null ? "" : event.instance();
        return "event/" + event.code() + "/" + instance + "/" + values;
    }

    private static Gravity gravity(EventView event) {
        return switch (event.severity()) {
            case "ALARM" -> Gravity.ALARM;
            case "WARNING" -> Gravity.WARN;
            default -> Gravity.GOOD;
        };
    }

    private static Alert of(EventView event, String about) {
        return new Alert(about, event.code(), gravity(event), true, null, event, null);
    }

    /** Wraps an event in a notification. */
    static Notification told(EventView event) {
        Instant time = OffsetDateTime.parse(event.time()).toInstant();
        Gravity gravity = gravity(event);
        return new Notification(
                event.number(),
                Notification.Kind.EVENT,
                of(event, "event"),
                List.of(),
                gravity,
                time,
                time);
    }
}
