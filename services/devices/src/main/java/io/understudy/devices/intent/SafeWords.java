package io.understudy.devices.intent;

import io.understudy.part.view.SheetFault;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The values that may stand in a command. A shell ends a command at a line end or {@code ;}, asks
 * for help at {@code ?}, and reads quotes and {@code |} in its own way, so none of these gets
 * there.
 */
public final class SafeWords {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,31}");
    private static final Pattern SECRET = Pattern.compile("[!-~&&[^;?\"'`|\\\\]]{1,64}");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(?:\\.(?!$)|$)){4}");
    private static final int MOST_ADDRESSES = 4;
    private static final int MOST_PORT = 65535;

    private SafeWords() {}

    /** Returns whether a text can be the name of something on a device. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Returns whether a text is an IPv4 address. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** Returns whether a secret can be written in a command. */
    public static boolean isSecret(String text) {
        return SECRET.matcher(text).matches();
    }

    static void name(String field, String value, List<SheetFault> faults) {
        if (!isName(value)) {
            faults.add(new SheetFault(0, field, "NO_NAME", value));
        }
    }

    static void secret(String field, HiddenWord value, List<SheetFault> faults) {
        if (!isSecret(value.word())) {
            faults.add(new SheetFault(0, field, "NO_SAFE_SECRET", ""));
        }
    }

    static void addresses(String field, List<String> values, List<SheetFault> faults) {
        if (values.isEmpty() || values.size() > MOST_ADDRESSES) {
            faults.add(new SheetFault(0, field, "NO_ADDRESSES", String.valueOf(values.size())));
        }
        HashSet<String> seen = new HashSet<>();
        for (String value : values) {
            if (!isAddress(value)) {
                faults.add(new SheetFault(0, field, "NO_ADDRESS", value));
            } else if (!seen.add(value)) {
                faults.add(new SheetFault(0, field, "TWICE", value));
            }
        }
    }

    static void port(String field, int value, List<SheetFault> faults) {
        between(field, value, 1, MOST_PORT, faults);
    }

    static void between(String field, int value, int least, int most, List<SheetFault> faults) {
        if (value < least || value > most) {
            faults.add(new SheetFault(0, field, "OUT_OF_RANGE", String.valueOf(value)));
        }
    }
}
