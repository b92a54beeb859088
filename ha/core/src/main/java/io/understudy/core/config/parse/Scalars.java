package io.understudy.core.config.parse;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a single value as the type that its key expects. Quotation marks in the file make no
 * difference: {@code "52032"} is a number for a port, and {@code 52032} is text for a description.
 */
public final class Scalars {

    private static final Pattern WHOLE =
            Pattern.compile("([-+]?)(?:([0-9]{1,18})|0x([0-9a-fA-F]{1,15})|0b([01]{1,62}))");
    private static final Pattern DECIMAL =
            Pattern.compile("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]{1,2})?");

    private Scalars() {}

    /** Returns the text of a value; empty for a map, a list and null. */
    public static Optional<String> text(Object value) {
        return value instanceof String || value instanceof Number || value instanceof Boolean
                ? Optional.of(value.toString())
                : Optional.empty();
    }

    /** Accepts the words of YAML 1.1 in any case. */
    public static Optional<Boolean> flag(Object value) {
        return switch (text(value).orElse("").strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Returns a whole number within limits. A leading zero does not make it octal. */
    public static Optional<Integer> whole(Object value, int least, int most) {
        Matcher parts = WHOLE.matcher(digits(value));
        if (!parts.matches()) {
            return Optional.empty();
        }
        int form = parts.group(2) != null ? 2 : parts.group(3) != null ? 3 : 4;
        int radix = form == 2 ? 10 : form == 3 ? 16 : 2;
        long number = Long.parseLong(parts.group(1) + parts.group(form), radix);
        return number < least || number > most ? Optional.empty() : Optional.of((int) number);
    }

    /** Returns a number that may have a fraction. */
    public static Optional<Double> decimal(Object value) {
        return Optional.of(digits(value)).filter(DECIMAL.asMatchPredicate()).map(Double::valueOf);
    }

    /** YAML groups digits with underscores. */
    private static String digits(Object value) {
        return text(value).orElse("").strip().replace("_", "");
    }
}
