package io.understudy.alerts.delivery;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertDestination.Urgency;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.os.io.Digests;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;

/** Builds and signs the HTTP requests for an alert, in the format of its destination. */
final class WebhookRequests {

    private static final int WECOM_MAX_BYTES = 2048;

    /** Leaves room for JSON escapes below the 20 KB that DingTalk, Feishu and Teams accept. */
    private static final int CHAT_MAX_BYTES = 8000;

    private final String cluster;
    private final String node;

    /**
     * One POST.
     *
     * @param bearer the token for the Authorization header, or empty
     * @param body becomes JSON
     */
    record Request(String url, String bearer, Map<String, Object> body) {}

    WebhookRequests(String cluster, String node) {
        this.cluster = cluster;
        this.node = node;
    }

    /**
     * Returns the requests that together deliver an alert.
     *
     * @param now for signatures, which the services accept for an hour
     */
    List<Request> of(AlertDestination to, NotificationText text, Instant now) {
        String url = to.address();
        return switch (to.format().resolve(url)) {
            case AUTO, GENERIC -> List.of(new Request(url, to.token(), generic(text)));
            case DINGTALK ->
                    List.of(new Request(dingTalkUrl(to, now), "", robot(text, CHAT_MAX_BYTES)));
            case WECOM -> List.of(new Request(url, "", robot(text, WECOM_MAX_BYTES)));
            case FEISHU -> List.of(new Request(url, "", feishu(text, to.token(), now)));
            case TEAMS -> List.of(new Request(url, to.token(), teams(text)));
            case PAGERDUTY ->
                    new PagerDutyEvents(cluster, node, to.token())
                            .of(text, generic(text)).stream()
                                    .map(event -> new Request(url, "", event))
                                    .toList();
        };
    }

    private static String whole(NotificationText text) {
        return text.title() + "\n" + String.join("\n", text.lines());
    }

    static String cut(String text, int maxBytes) {
        return new String(ShortText.of(text, maxBytes), StandardCharsets.UTF_8);
    }

    private Map<String, Object> generic(NotificationText text) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("text", whole(text));
        body.put("cluster", cluster);
        body.put("node", node);
        body.put("kind", text.notice().kind());
        body.put("severity", text.urgency());
        body.put("code", text.notice().matter().situation());
        body.put("instances", text.instances());
        body.put("what", text.what());
        body.put("next", text.next());
        body.put("since", text.notice().since().toString());
        return body;
    }

    /** Starts with the product's name, so that a robot can use it as its keyword. */
    private static String chat(NotificationText text, int maxBytes) {
        return cut("[Understudy] " + whole(text), maxBytes);
    }

    /** DingTalk and WeCom share this body. */
    private static Map<String, Object> robot(NotificationText text, int maxBytes) {
        return Map.of("msgtype", "text", "text", Map.of("content", chat(text, maxBytes)));
    }

    /** DingTalk signs milliseconds and secret, with the secret as key. */
    private static String dingTalkUrl(AlertDestination to, Instant now) {
        if (to.token().isEmpty()) {
            return to.address();
        }
        long millis = now.toEpochMilli();
        String sign = hmac(to.token(), millis + "\n" + to.token());
        String url = to.address().replaceFirst("#.*", "");
        return url
                + (url.contains("?") ? "&" : "?")
                + "timestamp="
                + millis
                + "&sign="
                + URLEncoder.encode(sign, StandardCharsets.UTF_8);
    }

    /** Feishu signs the empty message, with seconds and secret as key. */
    private static Map<String, Object> feishu(NotificationText text, String secret, Instant now) {
        Map<String, Object> body = new LinkedHashMap<>();
        if (!secret.isEmpty()) {
            String seconds = Long.toString(now.getEpochSecond());
            body.put("timestamp", seconds);
            body.put("sign", hmac(seconds + "\n" + secret, ""));
        }
        body.put("msg_type", "text");
        body.put("content", Map.of("text", chat(text, CHAT_MAX_BYTES)));
        return body;
    }

    /** An Adaptive Card. Text runs are not read as Markdown, so commands stay as they are. */
    private static Map<String, Object> teams(NotificationText text) {
        List<Object> blocks = new ArrayList<>();
        for (String line : cut(whole(text), CHAT_MAX_BYTES).lines().toList()) {
            Map<String, Object> run = new LinkedHashMap<>(Map.of("type", "TextRun", "text", line));
            if (blocks.isEmpty()) {
                run.put("weight", "Bolder");
                run.put("color", color(text.urgency()));
            }
            blocks.add(Map.of("type", "RichTextBlock", "inlines", List.of(run)));
        }
        Map<String, Object> card =
                Map.of(
                        "$schema", "http://adaptivecards.io/schemas/adaptive-card.json",
                        "type", "AdaptiveCard",
                        "version", "1.2",
                        "body", blocks);
        Map<String, Object> attachment =
                Map.of("contentType", "application/vnd.microsoft.card.adaptive", "content", card);
        return Map.of("type", "message", "attachments", List.of(attachment));
    }

    private static String color(Urgency urgency) {
        return switch (urgency) {
            case ALARM -> "Attention";
            case WARNING -> "Warning";
            case INFO -> "Default";
        };
    }

    private static String hmac(String key, String message) {
        Mac mac = Digests.hmacSha256(key.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder()
                .encodeToString(mac.doFinal(message.getBytes(StandardCharsets.UTF_8)));
    }
}
