package io.understudy.core.copy;

import java.time.Duration;
import java.util.Locale;

/** Sizes, rates and times in symbols that every language reads. */
public final class Quantities {

    private static final String[] SIZES = {"B", "kB", "MB", "GB", "TB", "PB"};

    private Quantities() {}

    /** Returns a size with one decimal from 1 kB on, in powers of ten. */
    public static String bytes(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1000 && unit + 1 < SIZES.length) {
            value /= 1000;
            unit++;
        }
        return unit == 0 ? bytes + " B" : decimal(value) + " " + SIZES[unit];
    }

    /** Returns megabits per second. */
    static String rate(long bitsPerSecond) {
        return decimal(bitsPerSecond / 1e6) + " Mbit/s";
    }

    /** Returns milliseconds below a second, and seconds from there on. */
    static String span(Duration span) {
        double millis = span.toNanos() / 1e6;
        return Math.abs(millis) < 1000 ? decimal(millis) + " ms" : decimal(millis / 1000) + " s";
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
