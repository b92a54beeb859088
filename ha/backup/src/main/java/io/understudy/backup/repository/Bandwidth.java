package io.understudy.backup.repository;

import io.understudy.core.config.parse.Lookalikes;
import java.time.LocalTime;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A limit for transfers, which may depend on the time of day.
 *
 * @param timetable in the syntax of rclone's {@code --bwlimit}
 */
public record Bandwidth(String timetable) {
    public static final Bandwidth UNLIMITED = new Bandwidth("off");

    private static final Pattern SLOT =
            Pattern.compile("(?:([01]?\\d|2[0-3]):([0-5]\\d),)?(off|[1-9]\\d{0,5})");

    /** Parses Mbit/s: {@code 20}, {@code off} or {@code 08:00,5 19:00,off}. Empty if malformed. */
    public static Optional<Bandwidth> parse(String typed) {
        String[] slots =
                Lookalikes.plain(Lookalikes.bare(typed))
                        .replaceAll("(?i)\\s*mbit(/s)?|\\s*(?-i:[Mm]bps)", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll(",\\s+", ",")
                        .split("\\s+");
        // rclone needs the times in order.
        Map<String, String> rates = new TreeMap<>();
        for (String slot : slots) {
            Matcher parts = SLOT.matcher(slot);
            if (!parts.matches() || (parts.group(1) == null) != (slots.length == 1)) {
                return Optional.empty();
            }
            String time =
                    slots.length == 1
                            ? ""
                            : LocalTime.of(
                                            Integer.parseInt(parts.group(1)),
                                            Integer.parseInt(parts.group(2)))
                                    + ",";
            String rate =
                    parts.group(3).equals("off")
                            ? "off"
                            : Long.parseLong(parts.group(3)) * 125_000 / 1024 + "k";
            if (rates.put(time, time + rate) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(new Bandwidth(String.join(" ", rates.values())));
    }
}
