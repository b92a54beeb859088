package io.understudy.alerts.rule;

import io.understudy.core.recovery.EventCode;
import io.understudy.core.state.Gravity;
import io.understudy.core.view.EventView;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Derives alerts from events that no instance headline covers. Lasting conditions are listed here;
 * any other warning or alarm is sent once.
 */
final class EventAlerts {

    /** A condition that one event opens and another resolves, matched by the details {@code of}. */
    private record Lasting(Set<String> begin, Set<String> end, List<String> of) {

        static Optional<Lasting> with(String code) {
            return LASTING.stream()
                    .filter(row -> row.begin().contains(code) || row.end().contains(code))
                    .findFirst();
        }
    }

    private static final List<Lasting> LASTING =
            List.of(
                    row("VOLUME_FAILED", "VOLUME_MENDED", "node", "directory"),
                    row(
                            "VOLUME_WARNING VOLUME_SERIOUS VOLUME_CRITICAL",
                            "VOLUME_NORMAL",
                            "node",
                            "directory"),
                    row("ADDRESSES_IMPOSSIBLE", "ADDRESSES_POSSIBLE", "node"),
                    row(
                            "ADDRESS_ELSEWHERE ADDRESS_ELSEWHERE_MEMBER ADDRESS_UNHEARD",
                            "ADDRESS_MENDED ADDRESS_CONFIRMED",
                            "address"),
                    row("ARBITER_LOST", "ARBITER_BACK", "node"),
                    row("DIRECT_LINK_LOST", "DIRECT_LINK_RETURNED", "node", "peer"),
                    row("MAIN_LINK_LOST", "MAIN_LINK_RETURNED", "node", "peer"),
                    row("COPY_FAILED COPY_LATE", "COPY_DONE", "database"),
                    row("CLUSTER_BACKUP_FAILED", "CLUSTER_BACKUP_DONE"),
                    row("CLUSTER_BACKUP_LOG_FAILED", "CLUSTER_BACKUP_LOG_SAVED", "database"),
                    row("CLUSTER_DRILL_FAILED", "CLUSTER_DRILL_PASSED"),
                    row("STANDBY_DIFFERS", "STANDBY_EQUAL", "database"),
                    row("LAST_COPY_FAILED", "LAST_COPY_DONE TAKING_OVER"),
                    row("NOTICES_FAIL", "NOTICES_ARRIVE", "destination"));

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
                    "VERSION_DIFFERS");

    private static final Set<String> OF_RECOVERY =
            Arrays.stream(EventCode.values()).map(Enum::name).collect(Collectors.toSet());

    private static final String STARTED = "NODE_STARTED";
    private static final String REMOVED = "NODE_REMOVED";
    private static final String UNTOLD = "NOTICES_FAIL";

    private EventAlerts() {}

    private static Lasting row(String begin, String end, String... of) {
        return new Lasting(Set.of(begin.split(" ")), Set.of(end.split(" ")), List.of(of));
    }

    /** Returns the alerts after applying further events. */
    static Map<String, Alert> after(Map<String, Alert> before, List<EventView> events) {
        Map<String, Alert> alerts = new HashMap<>(before);
        for (EventView event : events) {
            if (event.code().equals(STARTED) || event.code().equals(REMOVED)) {
                alerts.replaceAll((about, m) -> isSeenNoMore(m, event) ? m.over() : m);
            }
            if (FailoverAlerts.isFailover(event)) {
                Alert failover = FailoverAlerts.matter(event);
                alerts.put(failover.about(), failover);
            }
            Optional<Lasting> row = Lasting.with(event.code());
            String about = about(event, row);
            if (row.filter(r -> r.end().contains(event.code())).isPresent()) {
                alerts.computeIfPresent(about, (a, m) -> of(event, a, Gravity.GOOD, false));
            } else if (row.isPresent() || isTold(event)) {
                alerts.put(about, of(event, about, gravity(event), row.isEmpty()));
            }
        }
        return alerts;
    }

    /**
     * Returns whether a restart or removal resolves the alert. A restarted node reports remaining
     * faults again but never resolves earlier ones, and a removed node reports nothing.
     */
    private static boolean isSeenNoMore(Alert alert, EventView event) {
        String node = details(event).getOrDefault("node", event.node());
        Map<String, String> seen = details(alert.event());
        boolean concerned =
                node.equals(seen.get("node"))
                        || event.code().equals(REMOVED) && node.equals(seen.get("peer"));
        return concerned
                && Lasting.with(alert.situation())
                        .filter(row -> row.of().contains("node"))
                        .isPresent();
    }

    /** Returns the keys of delivery failure alerts whose destination was removed. */
    static Set<String> ofOthers(Map<String, Alert> alerts, Set<String> destinations) {
        return alerts.values().stream()
                .filter(alert -> alert.situation().equals(UNTOLD))
                .filter(alert -> !destinations.contains(destination(alert)))
                .map(Alert::about)
                .collect(Collectors.toSet());
    }

    private static String destination(Alert alert) {
        return details(alert.event()).getOrDefault("destination", "");
    }

    private static Map<String, String> details(EventView event) {
        return event.details() == null ? Map.of() : event.details();
    }

    private static boolean isTold(EventView event) {
        return !event.severity().equals("INFO")
                && !BY_HEADLINE.contains(event.code())
                && !OF_RECOVERY.contains(event.code());
    }

    /** Returns the alert key. Values are sorted, so both ends of a link produce the same key. */
    private static String about(EventView event, Optional<Lasting> row) {
        Map<String, String> details = details(event);
        // Repeated failures of a service are one alert, whatever their count and cause.
        List<String> keys =
                event.code().equals(ServiceAlerts.EVENT)
                        ? List.of("node", "service")
                        : List.copyOf(details.keySet());
        String values =
                row.map(Lasting::of).orElse(keys).stream()
                        .map(name -> details.getOrDefault(name, ""))
                        .sorted()
                        .collect(Collectors.joining("/"));
        String kind = row.map(r -> String.join("/", new TreeSet<>(r.end()))).orElse(event.code());
        String instance = event.instance() == null ? "" : event.instance();
        return "event/" + kind + "/" + instance + "/" + values;
    }

    private static Gravity gravity(EventView event) {
        return switch (event.severity()) {
            case "ALARM" -> Gravity.ALARM;
            case "WARNING" -> Gravity.WARN;
            default -> Gravity.GOOD;
        };
    }

    private static Alert of(EventView event, String about, Gravity gravity, boolean once) {
        return new Alert(about, event.code(), gravity, once, null, event);
    }

    /** Wraps an event in a notification. */
    static Notification told(EventView event) {
        Instant time = OffsetDateTime.parse(event.time()).toInstant();
        Gravity gravity = gravity(event);
        return new Notification(
                event.number(),
                Notification.Kind.EVENT,
                of(event, "event", gravity, true),
                List.of(),
                gravity,
                time,
                time);
    }
}
