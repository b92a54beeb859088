package io.understudy.ejb.aaa.quota;

import io.understudy.aaa.policy.QuotaType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes times and data volumes with units. A GB is 10^9 bytes, a GiB 2^30. */
final class Amounts {

    private static final Pattern AMOUNT =
            Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9})?)\\s*([A-Za-z]+)");
    private static final long MAX_SECONDS = 0xffff_ffffL;

    private static final List<Unit> TIMES =
            List.of(
                    new Unit("d", "d|days?", 86_400),
                    new Unit("h", "h|hours?", 3_600),
                    new Unit("min", "m|min|minutes?", 60),
                    new Unit("s", "s|seconds?", 1));
    private static final List<Unit> VOLUMES =
            List.of(
                    new Unit("TiB", "tib", 1L << 40),
                    new Unit("TB", "tb?", 1_000_000_000_000L),
                    new Unit("GiB", "gib", 1L << 30),
                    new Unit("GB", "gb?", 1_000_000_000),
                    new Unit("MiB", "mib", 1L << 20),
                    new Unit("MB", "mb?", 1_000_000),
                    new Unit("KiB", "kib", 1L << 10),
                    new Unit("kB", "kb?", 1_000),
                    new Unit("B", "b|bytes?", 1));

    private record Unit(String symbol, String spellings, long size) {}

    private Amounts() {}

    /** Returns seconds or bytes. A unit is required: a bare 5 is hardly meant as five bytes. */
    static Optional<Long> parse(QuotaType type, String text) {
        Matcher amount = AMOUNT.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC).strip());
        if (!amount.matches()) {
            return Optional.empty();
        }
        return units(type).stream()
                .filter(unit -> amount.group(2).toLowerCase(Locale.ROOT).matches(unit.spellings()))
                .findFirst()
                .map(
                        unit ->
                                new BigDecimal(amount.group(1))
                                        .multiply(BigDecimal.valueOf(unit.size()))
                                        .toBigInteger())
                .filter(value -> value.bitLength() < Long.SIZE)
                .map(BigInteger::longValue)
                .filter(value -> !type.isTime() || value <= MAX_SECONDS);
    }

    /** Returns an amount exactly, in the largest unit that divides it. */
    static String format(QuotaType type, long amount) {
        Unit unit =
                units(type).stream()
                        .filter(one -> amount % one.size() == 0)
                        .findFirst()
                        .orElseThrow();
        return amount / unit.size() + " " + unit.symbol();
    }

    private static List<Unit> units(QuotaType type) {
        return type.isTime() ? TIMES : VOLUMES;
    }
}
