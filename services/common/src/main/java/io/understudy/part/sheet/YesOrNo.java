package io.understudy.part.sheet;

import java.util.Locale;
import java.util.Set;

/** Parses the spellings of yes and no in spreadsheets. */
public final class YesOrNo {

    private static final Set<String> YES =
            Set.of(
                    "yes",
                    "y",
                    "true",
                    "1",
                    "x",
                    "on",
                    "\u662f",
                    "\u5bf9",
                    "\u5c0d",
                    "\uc608",
                    "\u306f\u3044",
                    "\u221a",
                    "\u2713",
                    "\u25cb",
                    "o");

    private static final Set<String> NO =
            Set.of(
                    "",
                    "no",
                    "n",
                    "false",
                    "0",
                    "-",
                    "off",
                    "\u5426",
                    "\uc544\ub2c8\uc624",
                    "\uc544\ub2c8\uc694",
                    "\u3044\u3044\u3048",
                    "\u00d7");

    private YesOrNo() {}

    /** Returns {@code yes} or {@code no} for their synonyms, and other text in lower case. */
    public static String normalise(String text) {
        String word = Cells.narrow(text).toLowerCase(Locale.ROOT);
        if (YES.contains(word)) {
            return "yes";
        }
        // Where there is a third choice, an empty cell or a dash does not mean no.
        return NO.contains(word) && !word.isEmpty() && !word.equals("-") ? "no" : word;
    }

    /** Parses a cell, and reports a fault if it is neither yes nor no. */
    public static boolean read(FieldReader reader, String field, String text) {
        String word = Cells.narrow(text).toLowerCase(Locale.ROOT);
        if (!YES.contains(word) && !NO.contains(word)) {
            reader.add(field, FieldFault.NO_CHOICE, text);
        }
        return YES.contains(word);
    }
}
