package io.understudy.alerts.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.WebhookFormat;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.SingleLine;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether a webhook accepted an alert. Several services refuse with HTTP 200. */
final class WebhookResponse {

    /** A longer Retry-After is cut to this, so that one response cannot silence alerts for days. */
    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    private static final Duration RATE_LIMIT_PAUSE = Duration.ofMinutes(1);

    /** "Too many requests" of Teams, Feishu, WeCom and DingTalk. */
    private static final Set<Long> RATE_LIMIT_CODES = Set.of(429L, 11232L, 45009L, 130101L);

    private static final Pattern TEAMS_ERROR =
            Pattern.compile("Microsoft Teams endpoint returned HTTP error (\\d{3})");

    private static final int MAX_REASON_BYTES = 300;

    private final int status;
    private final HttpHeaders headers;
    private final String text;
    private final JsonNode json;

    WebhookResponse(int status, HttpHeaders headers, byte[] body) {
        this.status = status;
        this.headers = headers;
        this.text = new String(body, StandardCharsets.UTF_8).strip();
        this.json = parse(body);
    }

    private static JsonNode parse(byte[] body) {
        try {
            JsonNode parsed = PeerJson.read(body, JsonNode.class);
            return parsed == null ? MissingNode.getInstance() : parsed;
        } catch (IOException notJson) {
            return MissingNode.getInstance();
        }
    }

    /**
     * Returns normally if the alert was accepted.
     *
     * @throws IOException with the service's reason and without the destination's secrets; a {@link
     *     RetryLaterException} if the service asks for a pause
     */
    void requireAccepted(AlertDestination to, Instant now) throws IOException {
        WebhookFormat format = to.format().resolve(to.address());
        Optional<Long> code = errorCode(format);
        boolean success = status >= 200 && status <= 299;
        if (success && code.isEmpty() && isConfirmed(format)) {
            return;
        }
        String reason =
                WebhookRequests.cut(SingleLine.of(to.redact(reason())), MAX_REASON_BYTES).strip();
        Phrase problem;
        if (code.isPresent()) {
            problem = Phrase.of("heard.hook-code", code.get().toString(), orDash(reason));
        } else if (success) {
            problem = Phrase.of("heard.hook-unconfirmed", orDash(reason));
        } else if (reason.isEmpty()) {
            problem = Phrase.of("heard.hook-status", status);
        } else {
            problem = Phrase.of("heard.hook-status-reason", status, reason);
        }
        Optional<Duration> pause =
                retryAfter(now)
                        .or(
                                () ->
                                        code.filter(RATE_LIMIT_CODES::contains)
                                                .map(c -> RATE_LIMIT_PAUSE));
        throw pause.isPresent()
                ? new RetryLaterException(problem, pause.get())
                : new PhrasedIOException(problem);
    }

    private static String orDash(String reason) {
        return reason.isEmpty() ? "-" : reason;
    }

    /** Also recognises the services behind a generic webhook, such as a proxy. */
    private Optional<Long> errorCode(WebhookFormat format) {
        Matcher teams = TEAMS_ERROR.matcher(text);
        if (teams.find()) {
            return Optional.of(Long.valueOf(teams.group(1)));
        }
        long errcode = json.path("errcode").asLong();
        if (errcode != 0) {
            return Optional.of(errcode);
        }
        long code = feishuCode().asLong();
        // Other programs put anything into "code", including 200 for success.
        boolean feishu =
                format == WebhookFormat.FEISHU
                        || (json.has("msg")
                                && (code == 9499 || code == 11232 || code / 1000 == 19));
        return feishu && code != 0 ? Optional.of(code) : Optional.empty();
    }

    private JsonNode feishuCode() {
        return json.has("code") ? json.path("code") : json.path("StatusCode");
    }

    /** The login page of a proxy is an HTTP 200 too. */
    private boolean isConfirmed(WebhookFormat format) {
        return switch (format) {
            case DINGTALK, WECOM -> json.path("errcode").asText().equals("0");
            case FEISHU -> feishuCode().asText().equals("0");
            case PAGERDUTY -> json.path("status").asText().equals("success");
            // A workflow answers 202, an incoming webhook "1".
            case TEAMS -> status == 202 || text.isEmpty() || text.equals("1");
            case AUTO, GENERIC -> json.path("ok").asBoolean(true);
        };
    }

    private String reason() {
        if (!json.isContainerNode()) {
            return text.startsWith("<") ? "" : text;
        }
        return Stream.of(
                        "/errmsg",
                        "/msg",
                        "/StatusMessage",
                        "/errors/0",
                        "/error/message",
                        "/error",
                        "/message")
                .map(pointer -> json.at(pointer).asText())
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** RFC 9110, section 10.2.3: seconds, or a date by the server's clock. */
    private Optional<Duration> retryAfter(Instant now) {
        String value = headers.firstValue("Retry-After").orElse("").strip();
        Instant sent = headers.firstValue("Date").flatMap(WebhookResponse::date).orElse(now);
        Optional<Duration> pause =
                value.matches("[0-9]{1,18}")
                        ? Optional.of(Duration.ofSeconds(Long.parseLong(value)))
                        : date(value).map(until -> Duration.between(sent, until));
        return pause.filter(p -> !p.isNegative())
                .map(p -> p.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : p);
    }

    private static Optional<Instant> date(String value) {
        try {
            return Optional.of(
                    ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
        } catch (DateTimeParseException noDate) {
            return Optional.empty();
        }
    }
}
