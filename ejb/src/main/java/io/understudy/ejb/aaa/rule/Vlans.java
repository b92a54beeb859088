package io.understudy.ejb.aaa.rule;

import io.understudy.part.sheet.Cells;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates the VLAN that is sent to switches: an ID, a list or range of IDs, or a name. */
final class Vlans {

    private static final int HIGHEST = 4094;
    private static final int LONGEST = 32;
    private static final String ID = "(?:[1-9]\\d{0,2}|[1-3]\\d{3}|40[0-8]\\d|409[0-4])";
    private static final Pattern LIST = Pattern.compile(ID + "(?:[ -]" + ID + ")+");

    /** Placeholders that mean an empty cell. */
    private static final Set<String> PLACEHOLDERS =
            Set.of("n/a", "null", "nan", "无", "無", "なし", "없음", "ー");

    private Vlans() {}

    /** Returns the value to store; empty if the text is not a VLAN. */
    static Optional<String> parse(String text) {
        OptionalInt id = Cells.wholeNumber(text);
        if (id.isPresent()) {
            return Optional.of(id.getAsInt())
                    .filter(number -> number >= 1 && number <= HIGHEST)
                    .map(String::valueOf);
        }
        String narrow = Cells.narrow(text);
        if (text.length() > LONGEST || Cells.damage("vlan", narrow).isPresent()) {
            return Optional.empty();
        }
        if (LIST.matcher(narrow).matches()) {
            return Cells.hasGrouping(text) ? Optional.empty() : Optional.of(narrow);
        }
        boolean isName =
                text.codePoints().anyMatch(Character::isLetter)
                        && !PLACEHOLDERS.contains(narrow.toLowerCase(Locale.ROOT));
        return isName ? Optional.of(text) : Optional.empty();
    }
}
