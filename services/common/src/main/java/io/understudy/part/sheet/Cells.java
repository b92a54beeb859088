package io.understudy.part.sheet;

import java.text.Normalizer;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cleans single cells, and detects values that a spreadsheet program has damaged. */
public final class Cells {

    private static final Set<String> SECRETS =
            Set.of("password", "secret", "community", "enablePassword");

    /** Exports write {@code ="007"} to keep Excel from reading a number. */
    private static final Pattern TEXT_FORMULA = Pattern.compile("=\"([^\"]*)\"");

    /** Not three zeros: {@code 1.000} is a thousand in some countries. */
    private static final Pattern WHOLE_NUMBER = Pattern.compile("(\\d{1,9})(?:[.,]00?)?");

    /** Digit separators: no-break and thin spaces, and the apostrophes of Switzerland. */
    private static final String GROUPING = "[\\u00A0\\u2007\\u2009\\u202F'\\u2019]";

    private static final String GROUPED =
            "[1-9]\\d{0,2}(?:" + GROUPING + "\\d{3}){1,6}(?:[.,]00?)?";

    /** A comma or a dot groups for certain if it is repeated, or the other one follows. */
    private static final Pattern GROUPED_NUMBER =
            Pattern.compile(
                    GROUPED
                            + "|[1-9]\\d{0,2}(?:(?:,\\d{3}){2}|(?:\\.\\d{3}){2}"
                            + "|(?:,\\d{3}){1,2}\\.00?|(?:\\.\\d{3}){1,2},00?)");

    private static final Pattern GROUPING_IN_DIGITS =
            Pattern.compile("\\p{Nd}" + GROUPING + "\\p{Nd}");

    private static final Pattern SCIENTIFIC = Pattern.compile("\\d(?:[.,]\\d+)?[Ee]\\+\\d{2,3}");

    /** A student number with decimals or thousands separators. */
    private static final Pattern FORMATTED_NUMBER =
            Pattern.compile("\\d{5,}[.,]00?|\\d{1,3}(?:,\\d{3}){1,6}(?:\\.00?)?|" + GROUPED);

    private static final Pattern FORMULA_ERROR =
            Pattern.compile(
                    "#(?:N/A|NV|NAME\\?|(?:REF|VALUE|DIV/0|NUM|NULL|SPILL|CALC|WERT|BEZUG)!|#{3,})");

    private Cells() {}

    /** Returns whether the values of a field must never be shown. */
    public static boolean isSecret(String field) {
        return SECRETS.contains(field);
    }

    /** Returns the value of a cell. A secret is kept as it is, unless it is only white space. */
    static String clean(String field, String cell) {
        String trimmed = trim(cell);
        if (isSecret(field)) {
            return trimmed.isEmpty() ? "" : cell;
        }
        Matcher formula = TEXT_FORMULA.matcher(trimmed);
        String value = formula.matches() ? trim(formula.group(1)) : SheetWriter.bare(trimmed);
        return switch (field) {
            case "address" -> narrow(value);
            // macOS may decompose accents and Hangul, which would make a look-alike group.
            case "groups" -> Normalizer.normalize(value, Normalizer.Form.NFC);
            default -> value;
        };
    }

    /** Like {@link String#strip}, but also removes no-break and zero-width spaces. */
    static String trim(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isInvisible(text.charAt(from))) {
            from++;
        }
        while (from < to && isInvisible(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isInvisible(char c) {
        return Character.isWhitespace(c)
                || Character.isSpaceChar(c)
                || Character.getType(c) == Character.FORMAT;
    }

    /** Returns a text trimmed, with full-width letters, digits and signs replaced by ASCII. */
    public static String narrow(String text) {
        return trim(Normalizer.normalize(text, Normalizer.Form.NFKC));
    }

    /** Returns whether a sign that groups digits stands between two of them. */
    public static boolean hasGrouping(String text) {
        return GROUPING_IN_DIGITS.matcher(text).find();
    }

    /** Returns a number without the signs that certainly group its digits; other text as it is. */
    public static String ungrouped(String text) {
        String trimmed = trim(text);
        return GROUPED_NUMBER.matcher(trimmed).matches()
                ? trimmed.replaceAll("\\D(?=\\d{3})|[.,]00?$", "")
                : text;
    }

    /**
     * Reads {@code 10}, {@code 010}, {@code 10.0}, {@code 1'200} or full-width digits; empty for
     * other text.
     */
    public static OptionalInt wholeNumber(String text) {
        Matcher number = WHOLE_NUMBER.matcher(narrow(ungrouped(text)));
        return number.matches()
                ? OptionalInt.of(Integer.parseInt(number.group(1)))
                : OptionalInt.empty();
    }

    /** Returns why a value cannot be what its author meant. Notes may contain anything. */
    public static Optional<FieldFault> damage(String field, String value) {
        if (field.equals("note")) {
            return Optional.empty();
        }
        if (FORMULA_ERROR.matcher(value).matches()) {
            return Optional.of(FieldFault.FORMULA_ERROR);
        }
        boolean isName = field.equals("name") || field.equals("entitlement");
        return SCIENTIFIC.matcher(value).matches()
                        || (isName && FORMATTED_NUMBER.matcher(value).matches())
                ? Optional.of(FieldFault.NUMBER_FORMAT)
                : Optional.empty();
    }
}
