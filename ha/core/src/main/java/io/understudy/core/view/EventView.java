package io.understudy.core.view;

import io.understudy.text.Phrase;
import java.util.Map;

/**
 * One line of the replicated event log.
 *
 * @param number its place in the cluster's order, from 1
 * @param time wall time, ISO 8601 with offset
 * @param node who reported it
 * @param instance the instance it is about, or null
 * @param severity INFO, WARNING or ALARM
 * @param code stable code, e.g. FAILOVER_INVOKED; also the message key
 * @param details named values of the message
 * @param message the English sentence
 * @param messages the code and arguments of each detail that is a message
 */
public record EventView(
        long number,
        String time,
        String node,
        String instance,
        String severity,
        String code,
        Map<String, String> details,
        String message,
        Map<String, Phrase> messages) {

    /** Creates one whose details hold no message. */
    public EventView(
            long number,
            String time,
            String node,
            String instance,
            String severity,
            String code,
            Map<String, String> details,
            String message) {
        this(number, time, node, instance, severity, code, details, message, Map.of());
    }

    /** An event that was stored before 1.0 has only English. */
    @Override
    public Map<String, Phrase> messages() {
        return messages == null ? Map.of() : messages;
    }

    /** Returns the details for translation: each a text or a {@link Phrase}. */
    public Map<String, Object> values() {
        return Phrase.merged(details, messages());
    }
}
