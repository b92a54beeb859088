package io.understudy.licences.file;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/**
 * A part of a licence's quantity, with its own term.
 *
 * @param ends the last day in ISO 8601; empty if it is perpetual
 */
public record LicenceGrant(long quantity, String ends) {

    /** Returns the sum of the grants that have not expired on a day. */
    public static long quantityOn(List<LicenceGrant> grants, LocalDate day) {
        return grants.stream()
                .filter(grant -> grant.ends.isEmpty() || !LocalDate.parse(grant.ends).isBefore(day))
                .mapToLong(LicenceGrant::quantity)
                .sum();
    }

    /** Returns the last day of the longest grant; empty if one is perpetual. */
    public static String lastDay(List<LicenceGrant> grants) {
        return grants.stream().anyMatch(grant -> grant.ends.isEmpty())
                ? ""
                : grants.stream().map(LicenceGrant::ends).max(String::compareTo).orElse("");
    }

    /** Returns the stored form, such as {@code 100/2027-12-31 50/}. */
    public static String format(List<LicenceGrant> grants) {
        return String.join(
                " ", grants.stream().map(grant -> grant.quantity + "/" + grant.ends).toList());
    }

    /** Reads what {@link #format} has written. */
    public static List<LicenceGrant> parse(String stored) {
        return Stream.of(stored.split(" "))
                .filter(grant -> !grant.isEmpty())
                .map(grant -> grant.split("/", 2))
                .map(parts -> new LicenceGrant(Long.parseLong(parts[0]), parts[1]))
                .toList();
    }
}
