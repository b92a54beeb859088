package io.understudy.part.sheet;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads dates that end with the year, such as {@code 01.02.2027}, where their column proves the
 * order of day and month. All rows are first {@linkplain #observe observed}, then {@linkplain
 * #resolve resolved}. Not thread safe.
 */
public final class DateOrders {

    private static final Set<String> FIELDS = Set.of("begins", "ends");
    private static final Pattern YEAR_LAST =
            Pattern.compile(
                    "(?<first>\\d{1,2}) ?(?<separator>[-/.]) ?(?<second>\\d{1,2}) ?\\k<separator> ?"
                            + "(?<year>\\d{4})\\.?(?<time>[ ,].*)?");

    /** Dates with another separator may come from another source, and prove nothing. */
    private record Proof(String field, String separator, boolean dayFirst) {}

    private final Set<Proof> proofs = new HashSet<>();

    /** Notes the dates of a row that can be read in one order only. */
    public void observe(Map<String, String> cells) {
        for (String field : FIELDS) {
            Matcher parts = parts(cells.getOrDefault(field, ""));
            if (parts.matches()) {
                boolean dayFirst = date(parts, true).isPresent();
                if (dayFirst != date(parts, false).isPresent()) {
                    proofs.add(new Proof(field, parts.group("separator"), dayFirst));
                }
            }
        }
    }

    /** Returns a cell with its date in ISO order if that is certain, otherwise as it is. */
    public String resolve(String field, String cell) {
        Matcher parts = parts(FIELDS.contains(field) ? cell : "");
        if (!parts.matches()) {
            return cell;
        }
        boolean dayFirst = proofs.contains(new Proof(field, parts.group("separator"), true));
        boolean monthFirst = proofs.contains(new Proof(field, parts.group("separator"), false));
        Optional<LocalDate> date = date(parts, dayFirst);
        if (dayFirst == monthFirst && !date.equals(date(parts, !dayFirst))) {
            return cell;
        }
        String time = parts.group("time") == null ? "" : parts.group("time");
        return date.map(day -> day + time).orElse(cell);
    }

    private static Matcher parts(String cell) {
        return YEAR_LAST.matcher(Cells.narrow(cell));
    }

    private static Optional<LocalDate> date(Matcher parts, boolean dayFirst) {
        try {
            return Optional.of(
                    LocalDate.of(
                            Integer.parseInt(parts.group("year")),
                            Integer.parseInt(parts.group(dayFirst ? "second" : "first")),
                            Integer.parseInt(parts.group(dayFirst ? "first" : "second"))));
        } catch (DateTimeException impossible) {
            return Optional.empty();
        }
    }
}
