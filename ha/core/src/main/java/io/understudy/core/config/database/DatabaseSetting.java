package io.understudy.core.config.database;

import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.text.Phrase;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parameter of a database engine and its valid values.
 *
 * @param name the parameter name
 * @param type the value type
 * @param unit the default unit of a number; empty if there is none
 * @param least the minimum, in {@code unit}
 * @param most the maximum, in {@code unit}
 * @param words the values of an enumeration
 * @param restart whether a change needs a restart of the database
 */
public record DatabaseSetting(
        String name,
        Type type,
        String unit,
        double least,
        double most,
        List<String> words,
        boolean restart) {

    /** The kinds of values. */
    public enum Type {
        /** On or off. */
        BOOL,
        /** A whole number, perhaps with a unit. */
        INTEGER,
        /** A number, perhaps with a unit. */
        REAL,
        /** An enumeration. */
        ENUM,
        /** A time zone. */
        ZONE
    }

    private static final Pattern NUMBER = Pattern.compile("(-?[0-9]+(?:\\.[0-9]+)?) ?([A-Za-z]*)");
    private static final List<String> FLAGS =
            List.of("on", "off", "true", "false", "yes", "no", "1", "0");

    /** In bytes. */
    private static final Map<String, Double> SIZES =
            Map.of(
                    "B", 1.0,
                    "kB", 1024.0,
                    "8kB", 8192.0,
                    "MB", 1048576.0,
                    "GB", 1073741824.0,
                    "TB", 1099511627776.0);

    /** In milliseconds. */
    private static final Map<String, Double> TIMES =
            Map.of("us", 0.001, "ms", 1.0, "s", 1000.0, "min", 60e3, "h", 3600e3, "d", 86400e3);

    /** Parses an entry of the parameter table. */
    static DatabaseSetting parse(String name, String text) {
        String[] cells = text.split(";", -1);
        return new DatabaseSetting(
                name,
                Type.valueOf(cells[0].strip().toUpperCase(Locale.ROOT)),
                cells[1].strip(),
                cells[2].isBlank() ? 0 : Double.parseDouble(cells[2]),
                cells[3].isBlank() ? 0 : Double.parseDouble(cells[3]),
                cells[4].isBlank() ? List.of() : List.of(cells[4].strip().split("\\|")),
                cells[5].strip().equals("restart"));
    }

    /** Returns whether the engine accepts {@code value}. */
    public boolean fits(String value) {
        return switch (type) {
            case BOOL -> FLAGS.contains(value.toLowerCase(Locale.ROOT));
            case ENUM -> words.contains(value.toLowerCase(Locale.ROOT)) || isFlagAsWord(value);
            case ZONE -> ZoneId.getAvailableZoneIds().contains(value);
            case INTEGER, REAL -> isInRange(value);
        };
    }

    /** YAML parsers read {@code on} as {@code true}. */
    private boolean isFlagAsWord(String value) {
        return words.contains("on") && (value.equals("true") || value.equals("false"));
    }

    private boolean isInRange(String value) {
        Matcher matcher = NUMBER.matcher(value);
        if (!matcher.matches()) {
            return false;
        }
        double number = Double.parseDouble(matcher.group(1));
        if (!matcher.group(2).isEmpty()) {
            Map<String, Double> units = units();
            if (!units.containsKey(matcher.group(2)) || matcher.group(2).equals("8kB")) {
                return false;
            }
            number *= units.get(matcher.group(2)) / units.get(unit);
        }
        double taken = type == Type.INTEGER ? Math.rint(number) : number;
        return taken >= least && taken <= most;
    }

    private Map<String, Double> units() {
        return SIZES.containsKey(unit) ? SIZES : TIMES.containsKey(unit) ? TIMES : Map.of();
    }

    /** Returns a hint that describes the valid values. */
    Phrase mend() {
        return switch (type) {
            case BOOL -> Phrase.of("write-or", "on", "off");
            case ENUM -> ConfigSyntax.write(words);
            case ZONE -> Phrase.of("write-setting-zone");
            case INTEGER, REAL -> {
                Phrase number =
                        type == Type.INTEGER
                                ? Phrase.of("write-whole", shown(least), shown(most))
                                : Phrase.of("write-number", shown(least), shown(most));
                yield units().isEmpty()
                        ? number
                        : Phrase.of(units() == SIZES ? "in-sizes" : "in-times", number, unit);
            }
        };
    }

    private static String shown(double number) {
        return number == Math.rint(number) && Math.abs(number) < 1e15
                ? Long.toString((long) number)
                : Double.toString(number);
    }
}
