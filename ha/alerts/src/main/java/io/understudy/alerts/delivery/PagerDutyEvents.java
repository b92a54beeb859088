package io.understudy.alerts.delivery;

import io.understudy.alerts.config.AlertDestination.Urgency;
import io.understudy.alerts.rule.DueNotifications;
import io.understudy.alerts.rule.Notification;
import io.understudy.alerts.rule.NotificationText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Translates an alert into events of the PagerDuty Events API v2. Each instance has one PagerDuty
 * alert per severity: a trigger with the key of an open warning would page nobody for an outage.
 */
record PagerDutyEvents(String cluster, String node, String routingKey) {

    private static final int MAX_SUMMARY = 1024;
    private static final int MAX_KEY = 255;

    List<Map<String, Object>> of(NotificationText text, Map<String, Object> details) {
        Notification notice = text.notice();
        boolean wasAlarm = DueNotifications.urgency(notice.gravest()) == Urgency.ALARM;
        List<Map<String, Object>> events = new ArrayList<>();
        for (String subject : subjects(text)) {
            boolean over = notice.kind() == Notification.Kind.OVER;
            if (!over) {
                events.add(trigger(key(subject, text.urgency()), text, details));
            }
            if (wasAlarm && text.urgency() != Urgency.ALARM) {
                events.add(resolve(key(subject, Urgency.ALARM)));
            }
            if (over) {
                events.add(resolve(key(subject, Urgency.WARNING)));
            } else if (notice.kind() == Notification.Kind.TEST) {
                events.add(resolve(key(subject, text.urgency())));
            }
        }
        return events;
    }

    /** Instances that fail together may recover one by one, so each has its own key. */
    private List<String> subjects(NotificationText text) {
        Notification notice = text.notice();
        if (notice.kind() == Notification.Kind.TEST) {
            return List.of("test/" + node);
        }
        if (notice.kind() == Notification.Kind.EVENT) {
            return List.of("event/" + notice.number());
        }
        return notice.matter().headline() == null || text.instances().isEmpty()
                ? List.of(notice.matter().about())
                : text.instances().stream().map(notice.matter()::about).toList();
    }

    private String key(String subject, Urgency urgency) {
        String key = cluster + "/" + subject + "/" + severity(urgency);
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= MAX_KEY ? key : UUID.nameUUIDFromBytes(bytes).toString();
    }

    private Map<String, Object> trigger(
            String key, NotificationText text, Map<String, Object> details) {
        Map<String, Object> payload =
                Map.of(
                        "summary", WebhookRequests.cut(text.title(), MAX_SUMMARY),
                        "source", cluster,
                        "severity", severity(text.urgency()),
                        "timestamp", text.notice().since().toString(),
                        "class", text.notice().matter().situation(),
                        "custom_details", details);
        return Map.of(
                "routing_key", routingKey,
                "event_action", "trigger",
                "dedup_key", key,
                "client", "Understudy",
                "payload", payload);
    }

    private Map<String, Object> resolve(String key) {
        return Map.of("routing_key", routingKey, "event_action", "resolve", "dedup_key", key);
    }

    private static String severity(Urgency urgency) {
        return switch (urgency) {
            case ALARM -> "critical";
            case WARNING -> "warning";
            case INFO -> "info";
        };
    }
}
