package io.understudy.licences.pair;

import io.understudy.licences.file.LicenceGrant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The next reduction of the quantity that a product may use on a node. */
public record QuantityFall(LocalDate lastDay, long before, long after) {

    /** Finds it from the grants of each of the node's licences, of which the largest applies. */
    public static Optional<QuantityFall> next(List<List<LicenceGrant>> licences, LocalDate today) {
        long now = quantityOn(licences, today);
        return licences.stream()
                .flatMap(List::stream)
                .map(LicenceGrant::ends)
                .filter(ends -> !ends.isEmpty())
                .map(LocalDate::parse)
                .sorted()
                .map(day -> new QuantityFall(day, now, quantityOn(licences, day.plusDays(1))))
                .filter(fall -> fall.after < now)
                .findFirst();
    }

    private static long quantityOn(List<List<LicenceGrant>> licences, LocalDate day) {
        return licences.stream()
                .mapToLong(grants -> LicenceGrant.quantityOn(grants, day))
                .max()
                .orElse(0);
    }
}
