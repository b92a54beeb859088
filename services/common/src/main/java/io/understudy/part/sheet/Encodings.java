package io.understudy.part.sheet;

import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;

/** The charsets that users name for a file or a device. */
public final class Encodings {

    /** Windows saves supersets of the East Asian standards under the standards' names. */
    private static final Map<String, String> SUPERSETS =
            Map.of(
                    "GB2312",
                    "GB18030",
                    "GBK",
                    "GB18030",
                    "Big5",
                    "x-windows-950",
                    "EUC-KR",
                    "x-windows-949",
                    "Shift_JIS",
                    "windows-31j");

    private Encodings() {}

    /** Returns the charset with this name or alias, ignoring case; empty if there is none. */
    public static Optional<Charset> named(String name) {
        try {
            String standard = Charset.forName(name).name();
            return Optional.of(Charset.forName(SUPERSETS.getOrDefault(standard, standard)));
        } catch (IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }
}
