package io.understudy.aaa.packet;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A hardware address. Devices spell the same one in six ways, and in small or capital letters.
 *
 * @param digits its twelve hexadecimal digits in small letters
 */
public record MacAddress(String digits) {

    private static final Pattern SPELLINGS =
            Pattern.compile(
                    "[0-9a-f]{12}"
                            + "|[0-9a-f]{2}([:-])[0-9a-f]{2}(\\1[0-9a-f]{2}){4}"
                            + "|[0-9a-f]{4}([.:-])[0-9a-f]{4}\\3[0-9a-f]{4}"
                            + "|[0-9a-f]{6}[:-][0-9a-f]{6}",
                    Pattern.CASE_INSENSITIVE);

    /** Reads an address in any spelling; empty if the text is none. */
    public static Optional<MacAddress> read(String text) {
        // Most names are no addresses, and this is asked for each login.
        if (text.length() < 12 || text.length() > 17 || !SPELLINGS.matcher(text).matches()) {
            return Optional.empty();
        }
        return Optional.of(new MacAddress(text.replaceAll("[.:-]", "").toLowerCase(Locale.ROOT)));
    }

    /** Returns the address as devices may have written it before they hashed it. */
    public List<String> spellings() {
        return Stream.of(
                        digits,
                        split(2, "-"),
                        split(2, ":"),
                        split(4, "."),
                        split(4, "-"),
                        split(4, ":"),
                        split(6, "-"))
                .flatMap(text -> Stream.of(text, text.toUpperCase(Locale.ROOT)))
                .toList();
    }

    private String split(int length, String separator) {
        return digits.replaceAll("(.{" + length + "})(?!$)", "$1" + separator);
    }
}
