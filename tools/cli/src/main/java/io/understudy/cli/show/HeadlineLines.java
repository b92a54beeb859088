package io.understudy.cli.show;

import io.understudy.cli.Console;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.Durations;
import io.understudy.cli.text.Wrapping;
import io.understudy.core.alarm.AlarmList;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The headline that all faces share, as {@code status} and {@code explain} begin with it. */
public final class HeadlineLines {

    private static final int WIDTH = 80;
    private static final int MAX_FURTHER_ALARMS = 4;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

    /** Situations whose headline says already which member is missing, and what that means. */
    private static final Set<String> OF_MEMBERS =
            Set.of(
                    Headline.CUT_OFF,
                    "no-majority",
                    "home-back-soon",
                    "standby-back-soon",
                    "voter-back-soon",
                    "home-down",
                    "standby-down",
                    "members-joining",
                    "not-redundant");

    /** Healthy situations whose next step says how to undo them. */
    private static final Set<String> WITHOUT_STANDBY_OR_SERVICE =
            Set.of("stand-alone", "service-disabled");

    private final AnswerWords words;
    private final Style style;
    private final OffsetDateTime now;
    private final List<String> lines = new ArrayList<>();

    private HeadlineLines(String time, AnswerWords words, Style style) {
        this.now = OffsetDateTime.parse(time);
        this.words = words;
        this.style = style;
    }

    /**
     * Returns the lines about one instance.
     *
     * @param time when the node said it, ISO 8601
     */
    public static List<String> of(Headline headline, String time, AnswerWords words, Style style) {
        HeadlineLines all = new HeadlineLines(time, words, style);
        all.whole(headline);
        return all.lines;
    }

    /** Returns the cluster's headline, then the other alarms. */
    static List<String> of(ClusterView view, AnswerWords words, Style style) {
        HeadlineLines all = new HeadlineLines(view.time(), words, style);
        int instances = view.groups().stream().mapToInt(g -> g.instances().size()).sum();
        List<AlarmView> shown = view.alarms().stream().filter(a -> a.hiddenBy() == null).toList();
        if (!shown.isEmpty()) {
            all.whole(view.headline());
            all.state(shown.get(0));
            shown.stream().skip(1).limit(MAX_FURTHER_ALARMS).forEach(all::alarm);
            if (shown.size() > MAX_FURTHER_ALARMS + 1) {
                all.wrapped(
                        0,
                        words.text("alarms.more", shown.size() - MAX_FURTHER_ALARMS - 1),
                        style::warning);
            }
        } else if (view.headline() != null && instances > 1 && isGood(view.headline())) {
            all.wrapped(0, words.text("status.all-well", instances), style::good);
        } else if (view.headline() != null) {
            all.whole(view.headline());
        }
        return all.lines;
    }

    /** Returns each alarm with its ID and its effect on clients. */
    public static List<String> ofAlarms(
            List<AlarmView> alarms, boolean withHidden, String time, Console console) {
        AnswerWords words = new AnswerWords(console.messages());
        HeadlineLines all = new HeadlineLines(time, words, Style.of(console));
        List<AlarmView> shown =
                alarms.stream().filter(a -> withHidden || a.hiddenBy() == null).toList();
        for (AlarmView alarm : shown) {
            if (!all.lines.isEmpty()) {
                all.lines.add("");
            }
            all.lines.add(
                    String.join(
                            "  ", alarm.id(), words.of("notice", alarm.severity()), alarm.code()));
            all.alarm(alarm);
            all.wrapped(
                    2,
                    words.shared("alarms.effect", Map.of("effect", words.sentence(alarm.effect()))),
                    UnaryOperator.identity());
        }
        if (alarms.isEmpty()) {
            all.lines.add(words.of("alarms", "none"));
        } else if (shown.size() < alarms.size()) {
            all.lines.add(words.text("alarms.hidden", alarms.size() - shown.size()));
        }
        return all.lines;
    }

    private void alarm(AlarmView alarm) {
        whole(
                alarm.headline(
                        Duration.between(OffsetDateTime.parse(alarm.since()), now).toMillis()));
        state(alarm);
    }

    private void state(AlarmView alarm) {
        if (alarm.hiddenBy() != null) {
            String key = alarm.hiddenBy().equals(AlarmList.NODE_OFFLINE) ? "offline" : "HIDDEN";
            Map<String, String> values =
                    Map.of("code", alarm.hiddenBy(), "node", String.valueOf(alarm.node()));
            wrapped(2, words.shared("alarms." + key, values), style::faint);
        } else if (alarm.note() != null) {
            AlarmView.OperatorNote note = alarm.note();
            String time = LocalTimes.show(Objects.requireNonNullElse(note.until(), note.time()));
            String text =
                    words.shared("alarms." + alarm.state(), Map.of("by", note.by(), "time", time));
            wrapped(2, Columns.printable(text + " " + note.comment()), style::faint);
        }
    }

    /**
     * Returns whether the headline says it already if the loss of a member would not be survived.
     */
    static boolean tellsOfMembers(ClusterView view) {
        return view.headline() != null && OF_MEMBERS.contains(view.headline().situation());
    }

    private static boolean isGood(Headline headline) {
        return "GOOD".equals(headline.gravity());
    }

    private void whole(Headline headline) {
        wrapped(0, words.sentence(headline.what()), paint(headline));
        if (isGood(headline)) {
            wrapped(
                    0,
                    WITHOUT_STANDBY_OR_SERVICE.contains(headline.situation())
                                    || "next.longer-lease".equals(headline.next().key())
                            ? words.sentence(headline.next())
                            : words.text("status.next-nothing"),
                    style::good);
            return;
        }
        if (headline.sinceMillis() != null) {
            String clock =
                    now.minus(headline.sinceMillis(), ChronoUnit.MILLIS)
                            .atZoneSameInstant(ZoneId.systemDefault())
                            .format(CLOCK);
            String span = Durations.show(headline.sinceMillis());
            wrapped(2, words.text("status.since", clock, span), UnaryOperator.identity());
        }
        wrapped(
                2,
                words.text("explain.why", words.sentence(headline.why())),
                UnaryOperator.identity());
        wrapped(2, words.text("explain.next", words.sentence(headline.next())), style::strong);
        if (headline.remedy() != null
                && !words.sentence(headline.next()).contains(command(headline))) {
            lines.add("    " + style.strong(command(headline)));
        }
    }

    /** Returns what an operator types to do the next step. */
    static String command(Headline headline) {
        return switch (headline.remedy()) {
            case Headline.START_SERVICE ->
                    "understudy service start "
                            + headline.instance()
                            + " "
                            + headline.next().values().get("service");
            case "RECOVER" -> "understudy instance recover " + headline.instance();
            case Headline.RELEASE -> "understudy instance maintenance off " + headline.instance();
            case "RESYNC" -> "understudy db resync " + headline.instance();
            case "FALLBACK" -> "understudy failback " + headline.instance();
            default ->
                    "understudy "
                            + headline.remedy().toLowerCase(Locale.ROOT)
                            + " "
                            + headline.instance();
        };
    }

    private UnaryOperator<String> paint(Headline headline) {
        return switch (headline.gravity()) {
            case "GOOD", "AWAY" -> style::good;
            case "ALARM" -> style::bad;
            default -> style::warning;
        };
    }

    private void wrapped(int indent, String text, UnaryOperator<String> paint) {
        int rest = indent == 0 ? 0 : indent + 2;
        int at = indent;
        for (String part : Wrapping.wrap(text, WIDTH - indent, WIDTH - rest)) {
            lines.add(" ".repeat(at) + paint.apply(part));
            at = rest;
        }
    }
}
