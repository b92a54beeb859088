package io.understudy.core.time;

import io.understudy.text.Phrase;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A field of a cron expression: lists, ranges, steps and names, as crontab(5) has them. */
enum CronField {
    MINUTE(Phrase.of("cron-minute"), 0, 59, List.of()),
    HOUR(Phrase.of("cron-hour"), 0, 23, List.of()),
    DAY(Phrase.of("cron-day"), 1, 31, List.of()),
    MONTH(
            Phrase.of("cron-month"),
            1,
            12,
            List.of(
                    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov",
                    "dec")),
    /** Sunday is 0, and 7 too. */
    WEEKDAY(
            Phrase.of("cron-weekday"),
            0,
            7,
            List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat"));

    private static final Pattern PART =
            Pattern.compile("(?:(\\*)|(\\w+)(?:-(\\w+))?)(?:/([0-9]{1,2}))?");

    private final Phrase words;
    private final int least;
    private final int most;
    private final List<String> names;

    CronField(Phrase words, int least, int most, List<String> names) {
        this.words = words;
        this.least = least;
        this.most = most;
        this.names = names;
    }

    /** Returns the values that {@code text} names; a Sunday is always 0. */
    BitSet read(String text) throws Unreadable {
        BitSet values = new BitSet();
        for (String part : text.split(",", -1)) {
            Matcher matcher = PART.matcher(part);
            if (!matcher.matches()) {
                throw unreadable(part);
            }
            addPart(matcher, values);
        }
        if (this == WEEKDAY && values.get(7)) {
            values.clear(7);
            values.set(0);
        }
        return values;
    }

    private void addPart(Matcher matcher, BitSet values) throws Unreadable {
        boolean any = matcher.group(1) != null;
        int from = any ? least : value(matcher.group(2));
        int to = any ? most : matcher.group(3) == null ? from : value(matcher.group(3));
        if (this == WEEKDAY) {
            // "*" is seven days, not eight; and "sat-sun" ends with the Sunday after.
            to = any ? 6 : to == 0 && from > 0 ? 7 : to;
        }
        if (from > to) {
            throw new Unreadable(
                    Phrase.of("cron-backwards", words, matcher.group()),
                    Phrase.of("write-two-ranges"));
        }
        String step = matcher.group(4);
        if (step != null && (Integer.parseInt(step) == 0 || !any && matcher.group(3) == null)) {
            throw new Unreadable(
                    Phrase.of("cron-has", words, matcher.group()), Phrase.of("write-step"));
        }
        for (int value = from; value <= to; value += step == null ? 1 : Integer.parseInt(step)) {
            values.set(value);
        }
    }

    private int value(String text) throws Unreadable {
        int name = names.indexOf(text.toLowerCase(Locale.ROOT));
        if (name >= 0) {
            return name + least;
        }
        boolean number = text.length() <= 2 && text.chars().allMatch(c -> c >= '0' && c <= '9');
        if (number && Integer.parseInt(text) >= least && Integer.parseInt(text) <= most) {
            return Integer.parseInt(text);
        }
        throw unreadable(text);
    }

    private Unreadable unreadable(String part) {
        return new Unreadable(
                Phrase.of("cron-has-part", words, part),
                names.isEmpty()
                        ? Phrase.of("write-cron", least, most)
                        : Phrase.of("write-cron-or-name", least, most, names.get(0), last()));
    }

    private String last() {
        return names.get(names.size() - 1);
    }
}
