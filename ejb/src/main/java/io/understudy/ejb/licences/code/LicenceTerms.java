package io.understudy.ejb.licences.code;

import io.understudy.licences.file.LicenceGrant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Calculates the terms that authorisation codes grant. */
final class LicenceTerms {

    private LicenceTerms() {}

    /** Returns the last day of a term. */
    static LocalDate lastDay(LocalDate firstDay, int months) {
        return firstDay.plusMonths(months).minusDays(1);
    }

    /** Adds up the quantities for each last day. The perpetual grant comes last. */
    static List<LicenceGrant> sum(List<LicenceGrant> changes) {
        Map<String, Long> byEnd =
                new TreeMap<>(
                        Comparator.comparing(String::isEmpty)
                                .thenComparing(Comparator.naturalOrder()));
        changes.forEach(change -> byEnd.merge(change.ends(), change.quantity(), Long::sum));
        return byEnd.entrySet().stream()
                .filter(entry -> entry.getValue() != 0)
                .map(entry -> new LicenceGrant(entry.getValue(), entry.getKey()))
                .toList();
    }

    /** Returns the quantity that has a term, expired or not. */
    static long renewable(List<LicenceGrant> grants) {
        return withTerm(grants).mapToLong(LicenceGrant::quantity).sum();
    }

    /**
     * Returns the changes that extend a quantity from its current end, or from today if it has
     * expired. It takes the grants that end nearest to today.
     */
    static List<LicenceGrant> renew(
            List<LicenceGrant> grants, long quantity, int months, LocalDate today) {
        Comparator<LicenceGrant> order =
                Comparator.comparingLong(
                        grant ->
                                Math.abs(
                                        ChronoUnit.DAYS.between(
                                                today, LocalDate.parse(grant.ends()))));
        List<LicenceGrant> changes = new ArrayList<>();
        long remaining = quantity;
        for (LicenceGrant grant : withTerm(grants).sorted(order).toList()) {
            long taken = Math.min(remaining, grant.quantity());
            LocalDate next = LocalDate.parse(grant.ends()).plusDays(1);
            changes.add(new LicenceGrant(-taken, grant.ends()));
            changes.add(
                    new LicenceGrant(
                            taken,
                            lastDay(next.isBefore(today) ? today : next, months).toString()));
            remaining -= taken;
        }
        return sum(changes);
    }

    private static Stream<LicenceGrant> withTerm(List<LicenceGrant> grants) {
        return grants.stream().filter(grant -> !grant.ends().isEmpty());
    }
}
