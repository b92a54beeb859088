package io.understudy.node.status;

import io.understudy.core.explain.PauseAdvice;
import io.understudy.core.view.EventView;
import io.understudy.node.face.Events;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** When the newest event of each code was, about each instance or about none. */
public final class EventTimes {

    private static final int RECALLED = 500;
    private static final String CLUSTER = "";
    private static final String STOP = "stop ";

    private final Map<String, Map<String, Instant>> newest = new HashMap<>();
    private final Map<String, Map<String, String>> stoppedBy = new HashMap<>();
    private final Map<String, PauseAdvice> pauses = new HashMap<>();

    /** Takes an event; those of an operator's request also by what was asked for. */
    public synchronized void happened(EventView event) {
        Map<String, Instant> codes =
                newest.computeIfAbsent(
                        event.instance() == null ? CLUSTER : event.instance(),
                        instance -> new HashMap<>());
        Instant time = OffsetDateTime.parse(event.time()).toInstant();
        codes.put(event.code(), time);
        if (event.code().equals(PauseAdvice.AVOIDABLE)
                || event.code().equals(PauseAdvice.TOO_LONG)) {
            pauses.put(event.instance(), new PauseAdvice(event.code(), event.details()));
        }
        String asked = event.details() == null ? null : event.details().get("operation");
        if (asked != null) {
            codes.put(event.code() + ":" + asked.split(" ")[0], time);
            if (event.code().equals("OPERATOR_REQUEST") && asked.startsWith(STOP)) {
                stoppedBy
                        .computeIfAbsent(event.instance(), instance -> new HashMap<>())
                        .compute(
                                asked.substring(STOP.length()),
                                (service, earlier) -> event.details().get("by"));
            }
        }
    }

    /** Returns who last asked to stop each service of an instance, by service name. */
    synchronized Map<String, String> stoppedBy(String instance) {
        return Map.copyOf(stoppedBy.getOrDefault(instance, Map.of()));
    }

    /** Returns the advice on the latest failover of an instance that a pause has caused. */
    synchronized Optional<PauseAdvice> pause(String instance) {
        return Optional.ofNullable(pauses.get(instance));
    }

    /** Takes what was logged before this process began. */
    public void recall(Events log) {
        log.events(Math.max(0, log.lastEvent() - RECALLED), RECALLED).forEach(this::happened);
    }

    /** Returns how many milliseconds before {@code now} the newest event of each code was. */
    synchronized Map<String, Long> ages(String instance, Instant now) {
        Map<String, Long> ages = new HashMap<>();
        for (String about : new String[] {CLUSTER, instance}) {
            newest.getOrDefault(about, Map.of())
                    .forEach(
                            (code, time) ->
                                    ages.merge(
                                            code,
                                            Math.max(0, now.toEpochMilli() - time.toEpochMilli()),
                                            Math::min));
        }
        return ages;
    }
}
