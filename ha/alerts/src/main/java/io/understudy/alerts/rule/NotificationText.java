package io.understudy.alerts.rule;

import io.understudy.alerts.config.AlertDestination.Urgency;
import io.understudy.alerts.rule.Notification.Kind;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.EventView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.core.view.Headline;
import io.understudy.text.Messages;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A notification rendered in the configured language, with the same texts as the console.
 *
 * @param notice the notification
 * @param urgency its severity
 * @param title severity and summary in one line
 * @param what the summary alone
 * @param lines start time, cause, effect, next step and sender
 * @param next the next step; empty if there is none
 */
public record NotificationText(
        Notification notice,
        Urgency urgency,
        String title,
        String what,
        List<String> lines,
        String next) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss XXX", Locale.ROOT);
    private static final Pattern ISO_TIME =
            Pattern.compile("\\b\\d{4}-\\d\\d-\\d\\dT\\d\\d:[\\d:.]+(Z|[+-]\\d\\d:\\d\\d)");

    /** Copies the list. */
    public NotificationText {
        lines = List.copyOf(lines);
    }

    /** The sender, language and time zone for rendering. */
    public record Context(String cluster, String node, Locale language, ZoneId zone) {}

    /** Returns the affected instances. */
    public List<String> instances() {
        List<String> all = new ArrayList<>(notice.also());
        all.add(0, notice.matter().instance());
        all.removeIf(String::isEmpty);
        return all;
    }

    /** Renders a notification. */
    public static NotificationText of(Notification notice, Context context) {
        Messages words = Messages.in(context.language());
        Headline headline = notice.matter().headline();
        String what =
                headline == null ? event(notice.matter(), words) : sentence(headline.what(), words);
        what = localTimes(what, context);
        boolean over = notice.kind() == Kind.OVER;
        String why = headline == null ? "" : localTimes(sentence(headline.why(), words), context);
        String next = headline == null || over ? "" : sentence(headline.next(), words);
        Urgency urgency = DueNotifications.urgency(notice.matter().gravity());
        String mark = words.text("notice." + (over ? "OVER" : urgency.name()));
        List<String> lines = new ArrayList<>();
        if (!notice.also().isEmpty()) {
            lines.add(words.text("notice.also", Map.of("names", String.join(", ", notice.also()))));
        }
        lines.add(
                words.text(
                        notice.kind() == Kind.LASTS ? "notice.lasts" : "notice.since",
                        Map.of("time", time(notice, context))));
        Optional.of(why).filter(w -> !w.isEmpty()).ifPresent(lines::add);
        if (notice.matter().effect() != null) {
            lines.add(
                    words.text(
                            "alarms.effect",
                            Map.of(
                                    "effect",
                                    localTimes(
                                            sentence(notice.matter().effect(), words), context))));
        }
        if (!next.isEmpty()) {
            lines.add(words.text("notice.next", Map.of("next", next)));
        }
        lines.add(
                words.text(
                        "notice.from",
                        Map.of("cluster", context.cluster(), "node", context.node())));
        return new NotificationText(notice, urgency, mark + ": " + what, what, lines, next);
    }

    /** Not for the next step, whose commands need the time as it is. */
    private static String localTimes(String text, Context context) {
        return ISO_TIME.matcher(text)
                .replaceAll(
                        found -> {
                            try {
                                return TIME.format(
                                        OffsetDateTime.parse(found.group())
                                                .atZoneSameInstant(context.zone()));
                            } catch (DateTimeParseException e) {
                                return found.group();
                            }
                        });
    }

    private static String time(Notification notice, Context context) {
        return TIME.format(notice.since().atZone(context.zone()).truncatedTo(ChronoUnit.SECONDS));
    }

    /** Falls back to English for a key that only a newer node knows. */
    private static String sentence(Sentence said, Messages words) {
        return words.has(said.key()) ? words.text(said.key(), said.arguments()) : said.text();
    }

    private static String event(Alert alert, Messages words) {
        EventView event = alert.event();
        if (alert.situation().equals(FailoverAlerts.CODE)) {
            return FailoverAlerts.sentence(event, words);
        }
        return words.has("event." + event.code())
                ? words.event(
                        event.code(),
                        Optional.ofNullable(event.instance()).map(InstanceName::of),
                        event.values())
                : event.message();
    }

    /** Returns a test notification. */
    public static Notification trial(String destination, String by, String time) {
        EventView event =
                new EventView(
                        0,
                        time,
                        "",
                        null,
                        Urgency.INFO.name(),
                        "NOTICE_TRIED",
                        Map.of("destination", destination, "by", by),
                        "");
        Notification told = EventAlerts.told(event);
        return new Notification(
                0, Kind.TEST, told.matter(), List.of(), told.gravest(), told.since(), told.time());
    }
}
