package io.understudy.alerts.rule;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The open alerts and the delivery progress. The dispatcher copies this state to the other nodes
 * after each change, so that any of them can take over.
 *
 * @param read the number of the last processed event
 * @param happened alerts from events, by subject
 * @param open the history of each open alert, by subject
 * @param made the number of the newest notification
 * @param notices notifications that some destination has not received yet, in order
 * @param courses the delivery progress, by destination name
 */
public record AlertState(
        long read,
        Map<String, Alert> happened,
        Map<String, OpenAlert> open,
        long made,
        List<Notification> notices,
        Map<String, DeliveryState> courses) {

    /** Maximum notifications queued for an unreachable destination. */
    static final int MAX_NOTICES = 200;

    /** Copies the collections. Fields that an older member omitted are empty. */
    public AlertState {
        happened = happened == null ? Map.of() : Map.copyOf(happened);
        open = open == null ? Map.of() : Map.copyOf(open);
        notices = notices == null ? List.of() : List.copyOf(notices);
        courses = courses == null ? Map.of() : Map.copyOf(courses);
    }

    /** Returns an empty state that starts after the given event. */
    public static AlertState from(long event) {
        return new AlertState(event, Map.of(), Map.of(), 0, List.of(), Map.of());
    }

    AlertState with(long until, Map<String, Alert> alerts) {
        return new AlertState(until, alerts, open, made, notices, courses);
    }

    AlertState with(
            Map<String, Alert> alerts, Map<String, OpenAlert> remembered, List<Notification> more) {
        List<Notification> all = new ArrayList<>(notices);
        all.addAll(more);
        long newest = all.isEmpty() ? made : Math.max(made, all.get(all.size() - 1).number());
        int from = Math.max(0, all.size() - MAX_NOTICES);
        return new AlertState(
                read, alerts, remembered, newest, all.subList(from, all.size()), courses);
    }

    /**
     * Rewinds the state to an event log that ends at {@code last}, because this node lacks the
     * previous dispatcher's last events or the log was reset. Later events may be sent twice;
     * earlier ones are not sent again.
     */
    public AlertState within(long last) {
        if (read <= last) {
            return this;
        }
        Map<String, DeliveryState> all = new HashMap<>();
        courses.forEach((name, progress) -> all.put(name, progress.within(last)));
        return new AlertState(last, happened, open, made, notices, all);
    }

    /**
     * Adjusts the state to these destinations. New ones start at the current position, and
     * notifications that all have received are dropped.
     */
    public AlertState kept(List<AlertDestination> destinations) {
        Map<String, DeliveryState> present = new TreeMap<>();
        for (AlertDestination one : destinations) {
            present.put(
                    one.name(), courses.getOrDefault(one.name(), DeliveryState.from(read, made)));
        }
        long taken = present.values().stream().mapToLong(DeliveryState::notice).min().orElse(made);
        List<Notification> left = notices.stream().filter(n -> n.number() > taken).toList();
        boolean same = present.equals(courses) && left.size() == notices.size();
        return same ? this : new AlertState(read, happened, open, made, left, present);
    }

    /** Returns the state after a successful delivery. */
    public AlertState delivered(String destination, Notification notice, Instant now) {
        return on(destination, progress -> progress.delivered(notice, now));
    }

    /** Returns the state after a failed delivery, with the requested retry delay or zero. */
    public AlertState failed(String destination, Phrase why, Instant now, Duration pause) {
        return on(destination, progress -> progress.failed(why, now, pause));
    }

    /** Returns the state after everything in {@code due} was delivered or skipped. */
    public AlertState past(String destination, DueNotifications due) {
        return on(destination, c -> c.past(due.event(), due.notice(), due.givenUp()));
    }

    private AlertState on(String destination, UnaryOperator<DeliveryState> change) {
        if (!courses.containsKey(destination)) {
            // It was removed meanwhile.
            return this;
        }
        Map<String, DeliveryState> all = new HashMap<>(courses);
        all.computeIfPresent(destination, (name, progress) -> change.apply(progress));
        return all.equals(courses)
                ? this
                : new AlertState(read, happened, open, made, notices, all);
    }
}
